// Output never replaces an input file or a database, and replaces someone's work only with --force.
#include "export/runfile/runfile.h"
#include "model/design/designfile.h"
#include "storage/labfile/labfile.h"
#include "support/files/atomicwrite.h"
#include "support/foldercontents.h"
#include "support/labtest.h"
#include "support/storedfiles.h"
#include "support/terminal.h"
#include "support/tools.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <cerrno>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace retrylab;

class TestOverwrite : public QObject
{
    Q_OBJECT

    QTemporaryDir m_inputs;
    Recording m_run;

    /// RUNS and LECTURE stand for input files, and OUT for the output folder.
    QStringList argumentsOf(const QString &command, const QTemporaryDir &out) const
    {
        return command.split(u' ')
            .replaceInStrings("RUNS", m_inputs.filePath("runs"))
            .replaceInStrings("LECTURE", m_inputs.filePath("lecture"))
            .replaceInStrings("OUT", out.path());
    }
    Ended run(const QString &command, const QTemporaryDir &out) const
    {
        const QString home = m_inputs.filePath("home");
        return retrylabRun(argumentsOf(command, out),
                           {{"QT_QPA_PLATFORM", "offscreen"}, {"XDG_DATA_HOME", home}, {"XDG_CONFIG_HOME", home}});
    }
    static void addOutputColumns()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArray>("old");
    }
    static void addOutput(const char *command, const char *name, const QByteArray &old)
    {
        QTest::addRow("%s: %s", command, name) << command << name << old;
    }
    void verifyNeedsForce(const QString &command, const QTemporaryDir &out, const QString &name, int code) const
    {
        const FolderContents before = contentsOf(out.path());
        const Ended refused = run(command, out);
        QVERIFY2(refused.code == code && refused.err.contains(name) && refused.err.contains("--force"), qPrintable(refused.err));
        QCOMPARE(refused.out, "");
        QCOMPARE(contentsOf(out.path()), before);
        const Ended forced = run(command + " --force", out);
        QVERIFY2(forced.code == 0, qPrintable(forced.err));
        QVERIFY(stored::read(out.filePath(name)) != before[name]);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const Timeline ran = LabTest().run(LabTest::experiment());
        m_run = {ran.experiment(), {}, ran.events()};
        QVERIFY(saveRuns({{m_run}}, m_inputs.filePath("runs")));
        QVERIFY(saveRuns({{m_run, "caption"}}, m_inputs.filePath("lecture")));
    }

    void workNeedsForce_data()
    {
        addOutputColumns();
        const QByteArray program = "print('mine')\n", gradebook = "Identifier,Grade\nParticipant 7,5\n", pdf = "%PDF-1.4 old";
        addOutput("code effect-first -o OUT/submit.py", "submit.py", program);
        addOutput("figure RUNS --format svg -o OUT/grades.csv", "grades.csv", gradebook);
        addOutput("figure RUNS -o OUT/program.png", "program.png", program);
        addOutput("window --picture OUT/program.png", "program.png", program);
        addOutput("lecture RUNS --as slides -o OUT/notes.md", "notes.md", "# Mine");
        addOutput("lecture RUNS --as worksheet -o OUT/exam.pdf", "exam-answers.pdf", pdf);
        addOutput("lecture RUNS -o OUT", "run-01.png", "\x89PNG old");
        addOutput("lecture RUNS --as runs -o OUT/slides.pdf", "slides.pdf", pdf);
        addOutput("lecture RUNS -o OUT/week", "week/run-01.png", {});
        addOutput("lecture RUNS -o OUT/a.retrylab", "a.retrylab", writeRuns({{.recording = m_run, .question = "Mine?"}}));
        addOutput("run race --save-run OUT/a", "a", writeRuns({{m_run, "caption"}}));
        addOutput("run race --save-run OUT/text", "text", writeRuns({{m_run}, {{}, "A text slide"}}));
        addOutput("run race --save-run OUT/newer", "newer", "retrylab-runs 999\n");
        addOutput("page RUNS -o OUT/index.html", "index.html", "<!doctype html><p>Mine");
        addOutput("page RUNS -o OUT/a.html", "a.html", run("page LECTURE -o -", m_inputs).out.toUtf8());
        addOutput("powercut --cut ack1 --keep-state 1 OUT", "lab.sqlite", program);
    }
    SLOW void workNeedsForce()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, name);
        QFETCH(const QByteArray, old);
        const QTemporaryDir out;
        QVERIFY(QDir().mkpath(QFileInfo(out.filePath(name)).path()));
        stored::write(out.filePath(name), old);
        verifyNeedsForce(command, out, name, 2);
    }

    void editedProgramNeedsForce()
    {
        const QTemporaryDir out;
        const QString command = "code effect-first -o OUT/submit.py";
        QCOMPARE(run(command, out).code, 0);
        QCOMPARE(run(command, out).code, 0);
        stored::write(out.filePath("submit.py"), stored::read(out.filePath("submit.py")).replace("INSERT", "insert"));
        verifyNeedsForce(command, out, "submit.py", 2);
    }

    void onlyEditedDocumentsNeedForce_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("name");
        for (const auto &[command, name] : {std::pair{"lecture LECTURE -o OUT/a.pptx", "a.pptx"},
                                            {"lecture LECTURE -o OUT/a.docx", "a.docx"},
                                            {"lecture LECTURE --as notes -o OUT", "notes.md"},
                                            {"lecture LECTURE --as worksheet -o OUT/a.pdf", "a-answers.pdf"},
                                            {"page LECTURE -o OUT/a.html", "a.html"}})
            QTest::newRow(name) << command << name;
    }
    SLOW void onlyEditedDocumentsNeedForce()
    {
        SKIP_WITHOUT("pandoc");
        QFETCH(const QString, command);
        QFETCH(const QString, name);
        const QTemporaryDir out;
        for (int twice = 0; twice < 2; ++twice) {
            const Ended ended = run(command, out);
            QVERIFY2(ended.code == 0, qPrintable(ended.err));
        }
        stored::write(out.filePath(name), stored::read(out.filePath(name)) + "edited");
        verifyNeedsForce(command, out, name, 2);
    }

    void typedNameIsReplaced_data()
    {
        addOutputColumns();
        addOutput("code effect-first -o OUT/empty", "empty", {});
        addOutput("lecture RUNS -o OUT/a.pdf", "a.pdf", "%PDF-1.4 old");
        addOutput("lecture RUNS --as worksheet -o OUT/a.pdf", "a.pdf", "%PDF-1.4 old");
        addOutput("figure RUNS -o OUT/a.png", "a.png", "\x89PNG old");
        addOutput("figure RUNS -o OUT/a.svg", "a.svg", run("figure LECTURE -o -", m_inputs).out.toUtf8());
        addOutput("window --picture OUT/a.png", "a.png", "\xff\xd8\xff old");
        addOutput("lecture LECTURE -o OUT/a.retrylab", "a.retrylab", writeRuns({{m_run}}));
        addOutput("page LECTURE -o OUT/a.html", "a.html", run("page RUNS -o -", m_inputs).out.toUtf8());
    }
    SLOW void typedNameIsReplaced()
    {
        QFETCH(const QString, command);
        QFETCH(const QString, name);
        QFETCH(const QByteArray, old);
        const QTemporaryDir out;
        stored::write(out.filePath(name), old);
        const Ended ended = run(command, out);
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QVERIFY(stored::read(out.filePath(name)) != old);
    }

    void keptLabFilesNeedForce()
    {
        for (const auto &[command, name] : {std::pair{"run kill-points --keep-files OUT", "effect-only.sqlite"},
                                            {"run submit --keep-files OUT", "submit.sqlite"}}) {
            const QTemporaryDir out;
            QVERIFY(LabFile::create(out.filePath(name)));
            verifyNeedsForce(command, out, name, 3);
        }
    }

    void forceSparesOtherDatabases()
    {
        const QTemporaryDir out;
        for (const char *name : {"lab.sqlite", "submit.sqlite"})
            QCOMPARE(sqliteShell(out.filePath(name), "CREATE TABLE mine(x)").code, 0);
        const FolderContents before = contentsOf(out.path());
        for (const QString command :
             {"run submit --keep-files OUT", "powercut --cut ack1 --keep-state 1 OUT", "code outbox -o OUT/lab.sqlite"}) {
            const Ended ended = run(command + " --force", out);
            QVERIFY2(ended.code >= 2 && ended.err.contains("SQLite database"), qPrintable(ended.err));
            QCOMPARE(contentsOf(out.path()), before);
        }
    }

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
                                       {"code", "one-commit", "-o", path, "--force"});
        QCOMPARE(ended.code, 3);
        QVERIFY2(ended.err.contains(qt_error_string(EFBIG)), qPrintable(ended.err));
        QCOMPARE(stored::read(path), "earlier");
    }
};

RETRYLAB_TEST(TestOverwrite)
#include "tst_overwrite.moc"
