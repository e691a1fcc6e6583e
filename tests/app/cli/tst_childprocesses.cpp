#include "handlers/stages/externaleditor.h"
#include "handlers/tracing/tracedcommand.h"
#include "storage/labfile/scratchfolder.h"
#include "support/classfolder.h"
#include "support/labtest.h"
#include "support/terminal.h"
#include "support/tools.h"

#include <QProcess>
#include <QTemporaryDir>

#include <csignal>
#include <tuple>
#include <unistd.h>

using namespace retrylab;

/// No process that works for the app outlives it, but the user's editor does. tst_orphans covers the workers.
class TestChildProcesses : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;
    QList<qint64> m_recorded;

    QString path(const QString &name) const { return m_folder->filePath(name); }
    void writeScript(const QString &name, const QByteArray &body) const
    {
        writeClassFolder(m_folder->path(), {{name.toUtf8(), "#!/bin/sh\n" + body}});
        QVERIFY(QFile::setPermissions(path(name), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }
    /// Records its own ID and those of a child and an orphan. None of them ends in time by itself.
    static QByteArray hangingTree(const QByteArray &orphanPrefix = {})
    {
        return "trap '' INT TERM HUP; sleep 600 & (" + orphanPrefix +
               " sh -c 'echo $0 $1 $$ >\"$TMPDIR/pids\"; exec sleep 600' $$ $! &); wait\n";
    }
    /// Remembers them, because the app deletes a program's temporary folder.
    QList<qint64> recordedIds(const QByteArray &text = {})
    {
        const QByteArray ids = text.isEmpty() ? bytesOfFileBelow(m_folder->path(), "pids") : text;
        if (ids.isEmpty())
            return m_recorded;
        m_recorded.clear();
        for (const QByteArray &word : ids.simplified().split(' '))
            m_recorded << word.toLongLong();
        return m_recorded;
    }
    /// Starts the app in its own process group, as a shell does. "@" stands for the test's folder.
    void startApp(QProcess &app, const QString &command) const
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("PATH", path("bin") + ":/usr/bin:/bin");
        environment.insert("TMPDIR", m_folder->path());
        environment.remove("VIRTUAL_ENV");
        app.setProcessEnvironment(environment);
        app.setChildProcessModifier([] {
            setpgid(0, 0);
            std::signal(SIGINT, SIG_DFL); // A background job ignores it.
        });
        QStringList arguments = command.split(u' ').replaceInStrings("@", m_folder->path());
        const QString program = QCoreApplication::applicationDirPath() + '/' + arguments.takeFirst();
        app.start(program, agreeingToGrade(arguments));
    }

private Q_SLOTS:
    void init()
    {
        m_folder.emplace();
        m_recorded.clear();
    }
    void cleanup()
    {
        for (const qint64 id : recordedIds()) {
            if (processExists(id))
                kill(pid_t(id), SIGKILL);
        }
    }

    void nothingOutlivesTheApp_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("number");
        QTest::addColumn<bool>("toGroup");
        const QList<std::tuple<const char *, QString, QString>> cases{
            {"Pandoc", "bin/pandoc", "retrylab lecture -o @/lecture.docx"},
            {"build", "build.sh", "retrylab grade @/class --build @/build.sh -o @/pages"},
            {"Python shim", "bin/python3", "retrylab attack --program @/class/ada.py"},
            {"Node shim", "bin/node", "retrylab attack --program @/bin/node"},
            {"traced program", "traced.sh", "retrylab attack --program @/traced.sh"},
            {"untraced program", "mine.sh", "retrylab-tests tst_childprocesses --run-untraced @/mine.sh"},
            {"editor query", "bin/xdg-mime", "retrylab-tests tst_childprocesses --edit @/class/ada.py"},
            {"endless Python", {}, "retrylab attack --program @/class/ada.py"}};
        for (const auto &[name, script, command] : cases) {
            QTest::addRow("%s, Ctrl+C", name) << script << command << SIGINT << true;
            QTest::addRow("%s, SIGINT", name) << script << command << SIGINT << false;
            QTest::addRow("%s, SIGTERM", name) << script << command << SIGTERM << false;
            QTest::addRow("%s, SIGKILL", name) << script << command << SIGKILL << false;
        }
    }
    SLOW void nothingOutlivesTheApp()
    {
        QFETCH(QString, script);
        QFETCH(QString, command);
        QFETCH(int, number);
        QFETCH(bool, toGroup);
        writeClassFolder(path("class"), {{"ada.py", markerStatement("$TMPDIR/pids") + "while True: pass\n"}});
        if (!script.isEmpty())
            writeScript(script, hangingTree(script == "traced.sh" ? "setsid" : ""));
        QProcess app;
        startApp(app, command);
        QTRY_COMPARE(recordedIds().size(), script.isEmpty() ? 1 : 3);
        const QList<qint64> helpers = recordedIds() + childProcesses(app.processId());
        QCOMPARE(kill(pid_t(toGroup ? -app.processId() : app.processId()), number), 0);
        QVERIFY(app.waitForFinished(waitLimitMs()));
        QTRY_VERIFY(std::ranges::none_of(helpers, processExists));
        QVERIFY(!QFile::exists(path("lecture.docx")));
    }

    void aTracedProgramEndsWithItsSupervisor()
    {
        writeScript("mine.sh", R"(echo $$ $PPID >"$TMPDIR/pids"; while :; do :; done)");
        QProcess app;
        startApp(app, "retrylab attack --program @/mine.sh");
        QTRY_COMPARE(recordedIds().size(), 2);
        const QList<qint64> ids = recordedIds();
        // As "pkill -9 -f retrylab" may do it. The stopped app cannot react in between.
        QCOMPARE(kill(pid_t(app.processId()), SIGSTOP), 0);
        QCOMPARE(kill(pid_t(ids[1]), SIGKILL), 0);
        app.kill();
        QVERIFY(app.waitForFinished(waitLimitMs()));
        QTRY_VERIFY(std::ranges::none_of(ids, processExists));
    }

    void aFinishedBuildLeavesNothing()
    {
        writeClassFolder(path("class"), {{"ada.py", "print()\n"}});
        writeScript("build.sh", '(' + hangingTree() + R"sh() & until [ -s "$TMPDIR/pids" ]; do :; done
echo "error: <$(cat "$TMPDIR/pids")>"; exit 1)sh");
        QProcess app;
        startApp(app, "retrylab grade @/class --build @/build.sh -o @/pages --format=json");
        QVERIFY(app.waitForFinished(waitLimitMs()));
        const QString row = app.readAllStandardOutput();
        QVERIFY2(row.contains("The build failed"), qPrintable(row));
        QCOMPARE(recordedIds(row.section(u'<', 1).section(u'>', 0, 0).toUtf8()).size(), 3);
        QTRY_VERIFY(std::ranges::none_of(recordedIds(), processExists));
    }

    void theEditorSurvivesAndCanBeTerminated()
    {
        writeScript("bin/xdg-mime", "exit 1");
        // Not a shell script, because some shells unblock all signals.
        writeClassFolder(path("bin"), {{"code", "#!" + testPython().toUtf8() + '\n' + markerStatement(path("pids")) +
                                                    "import time; time.sleep(600)\n"}});
        QVERIFY(QFile::setPermissions(path("bin/code"), QFile::ReadOwner | QFile::ExeOwner));
        QProcess app;
        startApp(app, "retrylab-tests tst_childprocesses --edit @/mine.py");
        QTRY_COMPARE(recordedIds().size(), 1);
        const auto editor = pid_t(recordedIds().constFirst());
        QCOMPARE_NE(getsid(editor), getsid(pid_t(app.processId())));
        QCOMPARE(kill(pid_t(-app.processId()), SIGINT), 0);
        QVERIFY(app.waitForFinished(waitLimitMs()));
        QVERIFY(processExists(editor));
        QVERIFY(bytesOfFile(QString("/proc/%1/status").arg(editor)).contains("SigBlk:\t0000000000000000\n"));
        QCOMPARE(kill(editor, SIGTERM), 0);
        QTRY_VERIFY(!processExists(editor));
    }
};

/// With an option, this program stands in for the app, where no command reaches the code.
static const TestEntry childProcessesEntry(__FILE__, [](int argc, char *argv[]) {
    const QByteArray option = argc == 3 ? argv[1] : "";
    if (option != "--edit" && option != "--run-untraced") {
        TestChildProcesses test;
        return runSuite(test, argc, argv);
    }
    ScratchFolder::goWithSignals();
    if (option == "--edit")
        openInTextEditor(argv[2]);
    else
        std::ignore = runTraced(
            {.tracer = TracerKind::None, .argv = {argv[2]}, .folder = {}, .sandbox = {.writable = {QDir::tempPath()}}});
    return QCoreApplication::exec();
});

#include "tst_childprocesses.moc"
