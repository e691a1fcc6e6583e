#include "classroom/grading/suppliedprogram.h"
#include "handlers/stages/newprogram.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/stagesolution.h"
#include "support/terminal.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

using namespace retrylab;

/// The commands `new` and `test`.
class TestAssignmentCli : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    QString write(const QString &name, const QString &code) const
    {
        QFile file(m_folder.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(code.toUtf8()) < 0)
            qFatal("cannot write %s", qPrintable(name));
        return file.fileName();
    }
    QString read(const QString &name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

private Q_SLOTS:
    void newWritesTheTaskAndReplacesNothing()
    {
        QCOMPARE(retrylabRun({"new", "handler", m_folder.filePath("h.py")}).code, 0);
        QVERIFY(read("services.py").isEmpty());
        for (const char *language : {"en", "ko"}) {
            for (const Assignment *assignment : assignments()) {
                const QString name = assignment->id + language + ".py";
                QCOMPARE(retrylabRun({"new", assignment->id, m_folder.filePath(name), "--lang", language}).code, 0);
                QVERIFY(isStarterCode(read(name), *assignment) && read(name).contains("retrylab test " + name));
            }
        }
        QVERIFY(read("outboxen.py").contains("5. Call without the write lock\n   No call to mail() holds the write lock."));
        QVERIFY(read("services.py").contains("class KeyConflict"));
        write("services.py", "raise SystemExit('mine')\n");
        QCOMPARE(retrylabRun({"new", "client", m_folder.filePath("other.py")}).code, 0);
        QCOMPARE(retrylabRun({"new", "client", m_folder.filePath("h.py")}).code, 3);
        QCOMPARE(retrylabRun({"new", "retention", m_folder.filePath("r.py")}).code, 2);
        QVERIFY(read("services.py").contains("mine") && isStarterCode(read("h.py")));
    }

    /// The broken services.py of the previous test is still there, and must not be used.
    SLOW void testFindsTheAssignmentAndReportsInEachFormat()
    {
        const QString starter = write("a.py", starterCode(clientAssignment()));
        const Ended json = retrylabRun({"test", starter, "--format", "json"});
        QCOMPARE(json.code, 1);
        const QJsonObject report = QJsonDocument::fromJson(QString(json.out).toUtf8()).object();
        QCOMPARE(report["assignment"].toString(), "client");
        QCOMPARE(report["checks"].toArray().size(), clientAssignment().checks().size());
        QVERIFY(QString(retrylabRun({"test", starter, "--format", "csv"}).out).contains(",duplicate-effect"));
        QVERIFY(QString(retrylabRun({"test", starter, "--format", "junit"}).out).contains("failures=\"1\""));

        QCOMPARE(retrylabRun({"test", write("b.py", solutionOf(ProgramStage::Client))}).code, 0);
        QCOMPARE(retrylabRun({"test", starter, "--assignment", "outbox"}).code, 3);
        QCOMPARE(retrylabRun({"test", write("client.py", "def send(:\n")}).code, 3);
        QCOMPARE(retrylabRun({"test", m_folder.filePath("missing.py")}).code, 2);
    }

    void aStarterWithTheCommentOfVersion13IsUntouched()
    {
        for (const QString &language : programLanguages()) {
            const QByteArray current = programTemplate("starter." + programSuffix(language));
            const QByteArray released = QByteArray(current).replace("attack --program", "attack --strict-durability --program");
            QVERIFY(!current.contains("--strict-durability") && released != current);
            QCOMPARE(suppliedProgramIn(released, handlerAssignment()), SuppliedProgram::Starter);
        }
    }
};

RETRYLAB_TEST(TestAssignmentCli)
#include "tst_assignmentcli.moc"
