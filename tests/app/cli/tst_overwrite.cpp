// Output never replaces an input file or a database.
#include "export/runfile/runfile.h"
#include "model/design/designfile.h"
#include "support/files/atomicwrite.h"
#include "support/labtest.h"
#include "support/storedfiles.h"
#include "support/terminal.h"

#include <QFileInfo>

#include <cerrno>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace retrylab;

class TestOverwrite : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void inputsAndDatabasesSurvive()
    {
        LabTest lab;
        const QString design = lab.folder() + "/mine.json", runs = lab.folder() + "/runs", services = outsidePathOf(lab.file());
        const Timeline ran = lab.run(LabTest::experiment());
        for (int twice = 0; twice < 2; ++twice) { // A file may be replaced by another of its kind.
            QVERIFY(saveDesign(*findDesign(u"effect-only"), design));
            QVERIFY(saveRuns({{{ran.experiment(), {}, ran.events()}}}, runs));
        }
        QVERIFY(OutsideFile::open(services));
        for (const QString &target : {design, runs, lab.file(), services}) {
            const QByteArray before = stored::read(target);
            QVERIFY(QFile::link(target, target + ".html") && QFile::link(target, target + ".svg"));
            QVERIFY(!writeWhole(target, "text")); // What every save dialog calls.
            QCOMPARE(retrylabRun({"code", design, "-o", target}).code, 2);
            QCOMPARE(retrylabRun({"code", design, "-o", target + ".html"}).code, 2);
            QCOMPARE(retrylabRun({"page", runs, "-o", target + ".html"}).code, 2);
            QVERIFY(retrylabRun({"check", design, "--kill", "0", "--save-run", target + ".html"}).code > 0);
            QCOMPARE(stored::read(target), before);
        }
        QCOMPARE(retrylabRun({"figure", "check", design, "-o", design + ".svg"}).code, 2);
        QVERIFY(loadDesign(design));
        for (const char *suffix : {"-journal", "-wal", "-shm"})
            QVERIFY(!writeWhole(lab.file() + suffix, "text"));
        const QString page = lab.folder() + "/page.html";
        QCOMPARE(retrylabRun({"page", runs, "-o", page}).code, 0);
        QCOMPARE(retrylabRun({"page", page, "-o", lab.folder() + "/./page.html"}).code, 2);
        const QByteArray saved = stored::read(page);
        QCOMPARE(retrylabRun({"code", design, "-o", page}).code, 2);
        QCOMPARE(stored::read(page), saved);
        QCOMPARE(retrylabRun({"page", runs, "-o", page}).code, 0);
        QVERIFY(loadDesign(runs).error().text().contains("saved runs, not a design"));
        QVERIFY(loadDesign(lab.file()).error().text().contains("database, not a design"));
    }

    void pipeIsNotReplaced()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath("pipe");
        QCOMPARE(mkfifo(qPrintable(path), 0600), 0);
        QVERIFY(!writeWhole(path, "text") && !QFileInfo(path).isFile());
    }

    void partialWriteNamesItsCause()
    {
        const QTemporaryDir folder;
        const QString path = stored::write(folder.filePath("lab.py"), "earlier");
        const Ended ended = limitedRun(RLIMIT_FSIZE, 1024, QCoreApplication::applicationDirPath() + "/retrylab",
                                       {"code", "one-commit", "-o", path});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains(qt_error_string(EFBIG)), qPrintable(ended.err));
        QCOMPARE(stored::read(path), "earlier");
    }
};

RETRYLAB_TEST(TestOverwrite)
#include "tst_overwrite.moc"
