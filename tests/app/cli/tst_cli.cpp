#include "model/design/designfile.h"
#include "model/experiment/clientmode.h"
#include "model/experiment/savedexperiment.h"
#include "support/files/typedpath.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>

using namespace retrylab;

/// What is typed in a terminal, and what is said to that.
class TestCli : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// What is typed as a path, and what is told to be typed again.
    void pathsAndWords()
    {
        QCOMPARE(pathFromText("~/x/../y"), QDir::homePath() + "/y");
        QCOMPARE(pathFromText("~"), QDir::homePath());
        QCOMPARE(pathFromText("~x"), QDir::currentPath() + "/~x");
        for (const char *word : {"one-commit", "a b (1).json", "it's", "$HOME `x` \"y\"", "설계.json", "*"}) {
            QProcess shell;
            shell.start("sh", {"-c", "printf %s " + shellWord(QString::fromUtf8(word))});
            QVERIFY(shell.waitForFinished(waitLimitMs()));
            QCOMPARE(QString::fromUtf8(shell.readAllStandardOutput()), QString::fromUtf8(word));
        }
        QCOMPARE(shellWord("one-commit"), "one-commit");
    }

    void killPointKeepsItsName()
    {
        const QStringList check{"check", "in-progress-key", "--kill", "after-reserve-record"};
        QVERIFY(retrylabRun(check).out.contains("after reserve key"));
        QCOMPARE(rowsOf(retrylabRun(check + QStringList{"--format", "json"}))[0][u"case"].toString(), "after-reserve-record");
        QVERIFY(retrylabRun({"check", "outbox", "--kill", "relay-after-send-message"}).out.contains("after send message (relay)"));
    }

    /// As in the terminal, a design may be a file.
    void windowTakesADesignFile()
    {
        QTemporaryDir folder;
        const QString design = folder.filePath("mine.json"), picture = folder.filePath("window.png");
        QVERIFY(saveDesign(*findDesign(u"effect-first"), design));
        const QHash<QString, QString> scratch{{"XDG_CONFIG_HOME", folder.path()}, {"XDG_DATA_HOME", folder.path()}, {"XDG_RUNTIME_DIR", folder.path()}, {"QT_QPA_PLATFORM", "offscreen"}};
        const Ended ended = retrylabRun({"window", "--design", design, "--kill", "after-insert-job", "--picture", picture}, scratch);
        QVERIFY2(ended.code == 0 && QFile::exists(picture), qPrintable(ended.err));
        QCOMPARE(retrylabRun({"window", "--design", folder.filePath("none.json")}, scratch).code, 2);
        // A file with rows is refused, not asked about: nobody is there to answer.
        QVERIFY(retrylabRun({"run", "submit", "--payload", "theirs", "--keep", folder.path()}).code == 0);
        const QString kept = folder.filePath("submit.sqlite");
        const Ended refused = retrylabRun({"window", "--picture", picture, kept}, scratch);
        QVERIFY2(refused.code == 1 && refused.err.contains(kept), qPrintable(refused.err));
    }

    SLOW void windowTakesClientsAndNoKill()
    {
        const QTemporaryDir folder;
        const QHash<QString, QString> scratch{{"XDG_CONFIG_HOME", folder.path()}, {"XDG_DATA_HOME", folder.path()}, {"XDG_RUNTIME_DIR", folder.path()}, {"QT_QPA_PLATFORM", "offscreen"}};
        const QList<std::pair<const char *, const char *>> cases{
            {"--clients 3", "3,3"},
            {"--kill none", "1,1"}, // Without it, the default experiment would insert a duplicate.
            {"--design effect-first --clients 2 --kill before-insert-record", "4,2"},
            {"--design effect-first --clients 2 --kill none --power-cut", "0,0"}}; // A power cut uses a copy of the file.
        int number = 0;
        for (const auto &[options, counts] : cases) {
            const QString file = folder.filePath(QString::number(++number) + ".sqlite"), picture = file + ".png";
            const Ended ended = retrylabRun(QStringList{"window", file, "--picture", picture} + words(options), scratch);
            QVERIFY2(ended.code == 0 && QFile::exists(picture), qPrintable(ended.err));
            QCOMPARE(countsByShell(file), counts);
        }
        for (const char *invalid : {"--clients 0", "--clients many", "--clients 1000000", "--kill nowhere"}) {
            const Ended ended = retrylabRun(QStringList{"window", "--picture", folder.filePath("no.png")} + words(invalid), scratch);
            QVERIFY2(ended.code == 2 && ended.err.contains(words(invalid).constFirst()), invalid);
        }
    }

    SLOW void pictureNeedsNoPrediction()
    {
        const QTemporaryDir folder;
        const QHash<QString, QString> scratch{{"XDG_CONFIG_HOME", folder.path()},
                                              {"XDG_DATA_HOME", folder.path()},
                                              {"XDG_RUNTIME_DIR", folder.path()},
                                              {"QT_QPA_PLATFORM", "offscreen"}};
        QSettings settings(folder.filePath("retrylab/retrylab.conf"), QSettings::IniFormat);
        settings.setValue("hideOutcomes", true);
        settings.sync();
        const QString file = folder.filePath("lab.sqlite"), picture = file + ".png";
        const Ended ended = retrylabRun({"window", file, "--picture", picture}, scratch);
        QVERIFY2(ended.code == 0 && QFile::exists(picture), qPrintable(ended.err));
        QCOMPARE(countsByShell(file), "2,1");
        settings.sync();
        QVERIFY(settings.value("hideOutcomes").toBool());
    }

    SLOW void pictureEndsSavedTraffic()
    {
        const QTemporaryDir folder;
        const QHash<QString, QString> scratch{{"XDG_CONFIG_HOME", folder.path()},
                                              {"XDG_DATA_HOME", folder.path()},
                                              {"XDG_RUNTIME_DIR", folder.path()},
                                              {"QT_QPA_PLATFORM", "offscreen"}};
        Experiment traffic = LabTest::experiment(u"one-commit");
        setClientsWithDefaults(traffic, 5, ClientMode::Continuous);
        const QByteArray saved = QJsonDocument(savedExperiment(traffic)).toJson(QJsonDocument::Compact);
        QSettings settings(folder.filePath("retrylab/retrylab.conf"), QSettings::IniFormat);
        settings.setValue("experiment", saved);
        settings.sync();
        const QString file = folder.filePath("lab.sqlite"), picture = file + ".png";
        const Ended ended = retrylabRun({"window", file, "--picture", picture}, scratch);
        QVERIFY2(ended.code == 0 && QFile::exists(picture), qPrintable(ended.err));
        QCOMPARE(countsByShell(file), "100,100");
        settings.sync();
        QCOMPARE(settings.value("experiment").toByteArray(), saved);
    }

    /// Commands that select among the kill points still need one.
    void noKillIsForSingleRuns()
    {
        const Ended ended = retrylabRun(words("run reconcile payment-no-key --kill none --format json"));
        QCOMPARE(ended.code, 0);
        QCOMPARE(rowsOf(ended)[0][u"charges"].toInt(), 1);
        for (const char *command : {"check one-commit --kill none", "code one-commit -o - --kill none"})
            QCOMPARE(retrylabRun(words(command)).code, 2);
    }

    void designFromAPipe()
    {
        const QTemporaryDir folder;
        const QString design = folder.filePath("mine.json");
        QVERIFY(saveDesign(*findDesign(u"effect-first"), design));
        const auto run = [&](const QString &arguments) {
            const Ended shell = runProgram("bash", {"-c", "\"$0\" check --format csv " + arguments, QCoreApplication::applicationDirPath() + "/retrylab", design});
            return std::pair(shell.code, shell.out);
        };
        const auto fromFile = run("\"$1\"");
        QVERIFY(fromFile.first == 0 && fromFile.second.contains("duplicate"));
        QVERIFY(run("<(cat \"$1\")") == fromFile);
        QVERIFY(run("- <\"$1\"") == fromFile);
        for (const char *invalid : {"<(echo nonsense)", "<(true)", "<(yes)"})
            QCOMPARE(run(invalid).first, 2);
    }

    void windowProgramPrintsNoQtWarnings()
    {
        const QTemporaryDir folder;
        const QHash<QString, QString> server{{"XDG_CONFIG_HOME", folder.path()}, {"XDG_DATA_HOME", folder.path()}, {"TMPDIR", folder.path()},
                                             {"XDG_RUNTIME_DIR", ""}, {"QT_QPA_PLATFORM", "offscreen"}};
        for (const char *command : {"window -style fusion --picture", "figure kill-points -o", "figure schedules effect-only -o"}) {
            const Ended ended = retrylabRun(words(command) << folder.filePath("a.png"), server);
            QCOMPARE(ended.err, "");
            QCOMPARE(ended.code, 0);
        }
    }

    void figureOfSavedRuns()
    {
        const QTemporaryDir folder;
        const QString runs = folder.filePath("runs");
        QCOMPARE(retrylabRun({"check", "effect-only", "--save-run", runs}).code, 0);
        const Ended first = retrylabRun({"figure", runs, "-o", "-"}), last = retrylabRun({"-o", "-", "--run", "3", "figure", runs});
        QVERIFY2(first.out.contains("<svg") && last.out.contains("<svg") && first.out != last.out, qPrintable(first.err + last.err));
        const Ended pdf = retrylabRun({"figure", runs, "-o", "-", "--format", "pdf", "--scale", "3"});
        QVERIFY(pdf.out.startsWith("%PDF-") && pdf.err.contains("--scale has no effect"));
        QCOMPARE(retrylabRun({"figure", runs, "-o", "-", "--run", "4"}).code, 2);
        QCOMPARE(retrylabRun({"figure", folder.filePath("missing"), "-o", "-"}).code, 2);
    }

    /// The help of a verb begins with how it is called.
    void helpNamesItsVerb()
    {
        for (const QString &verb : QStringList{"run", "run race", "run retention", "run reconcile", "check", "schedules", "attack", "designs", "powercut",
                                                "lessons", "figure", "page"}) {
            const Ended ran = retrylabRun(verb.split(u' ') + QStringList{"--help"});
            QCOMPARE(ran.code, 0);
            QVERIFY2(ran.out.startsWith("Usage: retrylab " + verb + " [options]"), qPrintable(ran.out));
        }
    }

    void exitCodes_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::newRow("help") << "--help" << 0;
        QTest::newRow("help of run") << "run --help" << 0;
        QTest::newRow("help of check") << "check --help" << 0;
        QTest::newRow("help of designs") << "designs --help" << 0;
        QTest::newRow("version") << "--version" << 0;
        QTest::newRow("designs") << "designs" << 0;
        QTest::newRow("as expected") << "check one-commit --kill before-commit --expect 1,1" << 0;
        QTest::newRow("all as expected") << "check one-commit --expect 1,1" << 0;
        QTest::newRow("one case as expected") << "run kill-points --case effect-only --expect 2,1" << 0;
        QTest::newRow("submit as expected") << "run submit --expect 2,1" << 0;
        QTest::newRow("otherwise than expected") << "run kill-points --expect 1,1" << 1;
        QTest::newRow("submit otherwise") << "run submit --expect 1,1" << 1;
        QTest::newRow("with another design for the retry")
            << "check effect-only --kill after-insert-job --retry-design one-commit --expect 2,1" << 0;
        QTest::newRow("unknown verb") << "dance" << 2;
        QTest::newRow("unknown option") << "run kill-points --fast" << 2;
        QTest::newRow("unknown experiment") << "run everything" << 2;
        QTest::newRow("no experiment") << "run" << 2;
        QTest::newRow("two experiments") << "run submit submit" << 2;
        QTest::newRow("no design") << "check" << 2;
        QTest::newRow("unknown design") << "check no-design" << 2;
        QTest::newRow("unknown retry design") << "check one-commit --retry-design x" << 2;
        QTest::newRow("unknown kill point") << "check one-commit --kill before-lunch" << 2;
        QTest::newRow("kill point out of range") << "check one-commit --kill 7" << 2;
        QTest::newRow("unknown case") << "run kill-points --case x" << 2;
        QTest::newRow("cases of submit") << "run submit --case effect-only" << 2;
        QTest::newRow("bad format") << "run submit --format xml" << 2;
        QTest::newRow("bad journal") << "run submit --journal MEMORY" << 2;
        QTest::newRow("bad level") << "run submit --synchronous 4" << 2;
        QTest::newRow("bad language") << "run submit --lang xx" << 2;
        QTest::newRow("language without a value") << "run submit --lang" << 2;
        QTest::newRow("value missing") << "run submit --format" << 2;
        QTest::newRow("expect words") << "run submit --expect one,two" << 2;
        QTest::newRow("expect one number") << "run submit --expect 1" << 2;
        QTest::newRow("expect negative") << "run submit --expect -1,1" << 2;
        QTest::newRow("empty rid") << "run submit --rid=" << 2;
        QTest::newRow("designs with an argument") << "designs more" << 2;
    }
    void exitCodes()
    {
        QFETCH(QString, arguments);
        QFETCH(int, code);
        const Ended ended = retrylabRun(arguments.split(u' ', Qt::SkipEmptyParts));
        QCOMPARE(ended.code, code);
        if (code == 0) {
            QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
            QVERIFY(!ended.out.isEmpty());
        } else {
            QVERIFY(ended.err.startsWith(QStringLiteral("retrylab: ")));
        }
        if (code == 2) {
            QVERIFY2(ended.out.isEmpty(), qPrintable(ended.out));
            QCOMPARE(ended.err.count(u'\n'), 1);
        }
    }

    /// Text comes through as it was given, or is refused.
    void awkwardArguments()
    {
        const QTemporaryDir folder;
        const QString text = "'; DROP TABLE jobs; -- \"%1%2\" <b>\n\t\x01 한글 👩‍💻 \u202e עברית";
        const QString keep = folder.filePath("kept");
        const Ended ended = retrylabRun({"run", "kill-points", "--case", "before-commit", "--scope", text, "--rid", text, "--payload", text, "--keep", keep});
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QProcess shell;
        shell.start("sqlite3", {keep + "/before-commit.sqlite", "SELECT hex(scope) || hex(rid) || hex(payload) FROM requests"});
        QVERIFY(shell.waitForFinished(waitLimitMs()));
        QCOMPARE(shell.readAllStandardOutput().trimmed(), text.toUtf8().toHex().toUpper().repeated(3));
        QProcess broken; // QProcess itself cannot pass on what is no text.
        broken.start("sh", {"-c", QCoreApplication::applicationDirPath() + "/retrylab run submit --lang en --rid \"$(printf 'a\\377b')\""});
        QVERIFY(broken.waitForFinished(waitLimitMs()));
        QCOMPARE(broken.exitCode(), 2);
        const QByteArray said = broken.readAllStandardError();
        QVERIFY2(said.contains("not valid UTF-8") && said.count('\n') == 1, said.constData());
    }

    /// The window's program without a display: a sentence, not a crash; what needs no display works.
    void noDisplay()
    {
        const QHash<QString, QString> none{{"DISPLAY", ""}, {"WAYLAND_DISPLAY", ""}, {"QT_QPA_PLATFORM", ""}};
        for (const QStringList &arguments : {QStringList{}, QStringList{"window"}}) {
            const Ended ended = retrylabRun(arguments, none);
            QCOMPARE(ended.code, 3);
            QCOMPARE(ended.err.count(u'\n'), 1);
        }
        QCOMPARE(retrylabRun({"window", "--help"}, none).code, 0);
        QCOMPARE(retrylabRun({"window", "--version"}, none).code, 0);
        QCOMPARE(retrylabRun({"window", "--size", "big"}, none).code, 2);
        QCOMPARE(retrylabRun({"window", "a", "b"}, none).code, 2);
        QCOMPARE(retrylabRun({"window", "--design", "x"}, none).code, 2);
    }
};

RETRYLAB_TEST(TestCli)
#include "tst_cli.moc"
