#include "export/runfile/runfile.h"
#include "support/labtest.h"
#include "support/terminal.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>

using namespace retrylab;

/// The results of the commands.
class TestCliCommands : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Whoever has mistyped a kill point or a step is told those that there are; each of them is then taken.
    void mistypedPlaces_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("known"); // Among them.
        QTest::newRow("check --kill") << "check one-commit --kill before-comit"
                                      << "before-commit";
        QTest::newRow("check --kill, relay") << "check outbox --kill relay-before-send"
                                             << "relay-before-send-message";
        QTest::newRow("check --inside") << "check one-commit --inside comit"
                                        << "commit";
        QTest::newRow("code --kill") << "code effect-first -o never.py --kill before-insert"
                                     << "before-insert-record";
        QTest::newRow("reconcile --kill") << "run reconcile --kill before-comit"
                                          << "before-commit";
        QTest::newRow("figure --kill") << "figure check one-commit -o never.png --kill before-comit"
                                       << "before-commit";
        QTest::newRow("window --kill") << "window --design one-commit --kill before-comit"
                                       << "before-commit";
    }
    void mistypedPlaces()
    {
        QFETCH(QString, command);
        QFETCH(QString, known);
        const QStringList typed = words(qPrintable(command));
        for (const char *language : {"en", "ko"}) {
            const Ended ended = retrylabRun(typed + QStringList{"--lang", language});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.err.contains(typed.constLast()), qPrintable(ended.err));
            static const QRegularExpression place(QStringLiteral("[a-z]+(-[a-z]+)*"));
            QStringList named;
            for (auto it = place.globalMatch(ended.err); it.hasNext();)
                named << it.next().captured();
            QVERIFY2(named.contains(known), qPrintable(ended.err));
        }
    }

    void lostReplyIsAFault()
    {
        const auto firstRow = [](const char *command) {
            const Ended ended = retrylabRun(words(command) + QStringList{"--lost-reply", "--format", "json"});
            return QJsonDocument::fromJson(ended.out.toUtf8())["rows"][0].toObject();
        };
        const QJsonObject checked = firstRow("check effect-only");
        QCOMPARE(checked["fault"].toString(), "lost-reply");
        QCOMPARE(checked["verdict"].toString(), "duplicate");
        const QJsonObject traffic = firstRow("run traffic effect-only --requests 10 --kill-request 4");
        QCOMPARE(traffic["lost_replies"].toInt(), 1);
        QCOMPARE(traffic["duplicate"].toInt(), 1);
        for (const char *command :
             {"check effect-only --kill 1", "check effect-only --inside insert-job", "window --power-cut"}) {
            const Ended ended = retrylabRun(words(command) + QStringList{"--lost-reply"});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.err.contains("--lost-reply"), qPrintable(ended.err));
        }
    }

    SLOW void runsAreKept()
    {
        const QTemporaryDir folder;
        const QString kept = folder.filePath("a.b"), notes = folder.filePath("notes.txt");
        const std::pair<const char *, int> commands[]{
            {"check effect-first", 5},     {"check effect-first --kill 2", 1},  {"run kill-points", 3}, {"run race", 1},
            {"schedules effect-first", 2}, {"attack effect-first", 3},          {"run submit", 1},      {"run retention", 3},
            {"run reconcile", 1},          {"chaos effect-first --kills 20", 1}};
        for (const auto &[command, count] : commands) {
            const Ended ended = retrylabRun(words(command) + QStringList{"--save-run", kept});
            QCOMPARE(ended.code, 0);
            const auto runs = loadRuns(kept); // Those of the command before are replaced.
            QVERIFY2(runs && runs->size() == count, command);
        }
        QFile file(notes);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("mine") == 4);
        file.close();
        for (const QString &wrong : {notes, folder.path(), folder.filePath("no/such")})
            QCOMPARE(retrylabRun({"check", "effect-first", "--save-run", wrong}).code, 2);
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll() == "mine");
    }

    void nothingToSaveIsReported()
    {
        const QTemporaryDir folder;
        for (const char *command : {"attack job-with-key", "chaos --kills 1"}) {
            const Ended ended = retrylabRun(words(command) + QStringList{"--save-run", folder.filePath("runs")});
            QCOMPARE(ended.code, 0);
            QVERIFY2(ended.err.contains("no run to save") && !QFile::exists(folder.filePath("runs")), qPrintable(ended.err));
        }
    }

    void dashIsStandardOutput()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath("lab.py"));
        QCOMPARE(retrylabRun({"code", "one-commit", "-o", file.fileName()}).code, 0);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(retrylabRun(words("code one-commit -o -")).out.toUtf8(), file.readAll());
        const Ended page = retrylabRun(words("page check effect-only -o -"));
        QVERIFY(page.out.startsWith("<!doctype html>") && page.out.endsWith("</html>\n") && page.err.contains("verdict"));
        QVERIFY(retrylabRun(words("run race --save-run -")).out.startsWith("retrylab-runs "));
        QVERIFY(!QFile::exists("-"));
    }

    SLOW void pagesAreReproducible()
    {
        for (const char *command :
             {"page check effect-first", "page kill-points", "page schedules effect-first", "page check outbox"}) {
            const QString page = retrylabRun(words(command) + words("-o -")).out;
            QVERIFY2(readRuns(page.toUtf8(), {}), command);
            QVERIFY2(page == retrylabRun(words(command) + words("-o -")).out, command);
        }
        const QStringList unmasked = words("page check effect-only --unmasked -o -");
        QVERIFY(retrylabRun(unmasked).out != retrylabRun(unmasked).out);
    }

    void chaosSaysHowToReproduceAFailure()
    {
        const QString found = retrylabRun(words("chaos effect-first --kills 20 --timeout 200"), {{"COLUMNS", "60"}}).out;
        const QString again = QRegularExpression("retrylab (chaos .*)\\):").match(found).captured(1);
        QVERIFY2(again.contains("--timeout 200"), qPrintable(found));
        QVERIFY(retrylabRun(again.split(' ')).out.contains("shortest counterexample"));
    }

    void runsBecomeWebPages()
    {
        const QTemporaryDir folder;
        const QString page = folder.filePath("page.html"), kept = folder.filePath("runs"), notes = folder.filePath("notes.html");
        const std::pair<QStringList, int> pages[]{{words("page check effect-only --kill 1 -o") + QStringList{page}, 1},
                                                  {words("page kill-points --output") + QStringList{page}, 3},
                                                  {words("page schedules effect-first") + QStringList{"--output=" + page}, 2},
                                                  {words("check effect-only --save-run") + QStringList{page}, 3}};
        for (const auto &[arguments, count] : pages) {
            const Ended ended = retrylabRun(arguments);
            QVERIFY2(ended.code == 0 && ended.err.contains("Web page saved"), qPrintable(ended.err));
            const auto runs = loadRuns(page);
            QVERIFY2(runs && runs->size() == count, qPrintable(arguments.join(' ')));
            QVERIFY(saveRuns(*runs, kept));
            QCOMPARE(retrylabRun({"page", kept, "--output=" + page}).code, 0);
            QCOMPARE(loadRuns(page)->size(), count);
        }
        QFile file(notes);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("<p>mine") == 7);
        file.close();
        const QStringList wrong[]{{"page"},
                                  {"page", "check", "effect-only"},
                                  {"page", kept, "-o", folder.filePath("page.txt")},
                                  {"page", kept, "-o", notes},
                                  {"page", notes, "-o", page},
                                  {"page", kept, kept, "-o", page},
                                  {"page", "check", "no-such", "-o", page}};
        for (const QStringList &arguments : wrong)
            QCOMPARE(retrylabRun(arguments).code, 2);
        QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll() == "<p>mine");
    }

    /// Under "(jobs, records)" there are two numbers, whichever command says it.
    void countsAreAPairEverywhere()
    {
        for (const char *command : {"run submit", "run kill-points", "run race", "check one-commit", "schedules one-commit"}) {
            const Ended ended = retrylabRun(words(command));
            QVERIFY2(ended.out.contains("(1, 1)") && !ended.out.contains("jobs 1, "), qPrintable(ended.out));
        }
    }

    /// One client cannot show a race, and what was not tried is said.
    EXHAUSTIVE void checkSaysThatOnlyOneClientAsked()
    {
        for (const Design &design : Sample::everyNth(14, 2).filter(builtInDesigns())) {
            const Ended ended = retrylabRun({"check", design.id});
            QVERIFY(ended.out.contains("This test used one client"));
        }
    }

    /// What the window's fields can ask for, the command line can too, within the same limits.
    void clientsAndTheirPolicy()
    {
        const Ended twenty = retrylabRun(words("run race --clients 20 --workers 2 --format json"));
        QVERIFY2(twenty.code == 0, qPrintable(twenty.err));
        QCOMPARE(rowsOf(twenty).size(), 20);
        const auto facts = [](const Ended &ended) { return QJsonDocument::fromJson(ended.out.toUtf8()).object(); };
        QCOMPARE(facts(twenty)[u"jobs"].toInt(), 1);
        const Ended apart = retrylabRun(
            words("run race --clients 3 --own-scopes --requests-each 4 --format json --expect 12,12"));
        QVERIFY2(apart.code == 0, qPrintable(apart.err));
        QCOMPARE(facts(apart)[u"records"].toInt(), 12);
        // One try and a late request: nobody waits for its answer any more.
        const Ended late = retrylabRun(words("run race --tries 1 --timeout 100 --first-try-delay 200 --format csv"));
        QVERIFY2(late.code == 0, qPrintable(late.err));
        QVERIFY(late.out.contains("no reply"));
        // What is left out of a pause is chosen by the seed.
        const auto story = [](const char *seed) {
            return retrylabRun(words("run race --design deferred-begin --schedule") + QStringList{"1 2 1 2 1 2"} +
                               words("--jitter 50 --backoff 1000 --seed") + QStringList{seed})
                .out;
        };
        QCOMPARE(story("5"), story("5"));
        QVERIFY(story("5") != story("6"));
        for (const char *wrong : {"--tries 0", "--timeout 9", "--jitter 101", "--seed -1", "--lock-wait x", "--clients 201",
                                  "--workers 33", "--requests-each 51", "--backoff 60001", "--first-try-delay 1.5"}) {
            const Ended refused = retrylabRun(words("run race") + words(wrong));
            QCOMPARE(refused.code, 2);
            QVERIFY2(refused.err.contains(QString::fromLatin1(wrong).section(u' ', 0, 0)), qPrintable(refused.err));
        }
    }

    /// Two workers of two steps have six schedules, which every format says; and what is not whole says so.
    void schedules()
    {
        const Ended json = retrylabRun(words("schedules effect-only --format json"));
        QVERIFY2(json.code == 0, qPrintable(json.err));
        QCOMPARE(rowsOf(json).size(), 1);
        QCOMPARE(rowsOf(json)[0].toObject()[u"schedules"].toInt(), 6);
        QCOMPARE(rowsOf(json)[0].toObject()[u"verdict"].toString(), "duplicate");
        QVERIFY(retrylabRun(words("schedules effect-only --format csv")).out.contains("duplicate,\"(2, 0)\",false,false,6,"));
        QVERIFY(retrylabRun(words("schedules effect-only --format markdown")).out.contains(" duplicate | (2, 0) | – | – | 6 |"));
        const QString table = retrylabRun(words("schedules effect-only")).out;
        QVERIFY2(table.contains("Shortest failing schedule: 1 "), qPrintable(table));
        QVERIFY(retrylabRun(words("schedules one-commit --kills")).out.contains("No interleaving breaks the design."));
        const Ended cut = retrylabRun(words("schedules one-commit --max-runs 2"));
        QCOMPARE(cut.code, 3);
        QVERIFY2(cut.out.contains("Incomplete.") && cut.out.contains("The search stopped at the run limit"), qPrintable(cut.out));
        for (const char *wrong : {"--workers 4", "--workers 1", "--max-runs 0", "--max-runs x", "--expect 1,1"})
            QCOMPARE(retrylabRun(words("schedules one-commit") + words(wrong)).code, 2);
    }

    /// Why a receiver that knows numbers again has taken the same mail twice.
    void mailWithoutNumber()
    {
        const QString why = "The email had no message ID";
        QVERIFY(retrylabRun(words("check mail-before-commit --kill before-commit --receiver-recognises")).out.contains(why));
        QVERIFY(!retrylabRun(words("check mail-before-commit --kill before-reply --receiver-recognises")).out.contains(why));
    }

    void killPoints_data()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("defaults") << "";
        QTest::newRow("WAL OFF") << "--journal wal --synchronous off";
        QTest::newRow("WAL EXTRA") << "--journal WAL --synchronous 3";
        QTest::newRow("DELETE NORMAL") << "--journal delete --synchronous NORMAL";
    }
    void killPoints()
    {
        QFETCH(QString, options);
        const Ended ended = retrylabRun(words("run kill-points --format json ") + options.split(u' ', Qt::SkipEmptyParts));
        QVERIFY2(ended.code == 0, qPrintable(ended.err));
        QVERIFY2(ended.err.isEmpty(), qPrintable(ended.err));
        const QJsonArray rows = rowsOf(ended);
        QCOMPARE(rows.size(), 3);
        const auto row = [&](int i, const char *name, const QList<int> &counts, const char *verdict) {
            const QJsonObject object = rows[i].toObject();
            QCOMPARE(object[u"case"].toString(), QString::fromUtf8(name));
            QCOMPARE((QList<int>{object[u"jobs_after_kill"].toInt(-1), object[u"records_after_kill"].toInt(-1),
                                 object[u"jobs_after_retry"].toInt(-1), object[u"records_after_retry"].toInt(-1)}),
                     counts);
            QCOMPARE(object[u"verdict"].toString(), QString::fromUtf8(verdict));
        };
        row(0, "before-commit", {0, 0, 1, 1}, "once");
        row(1, "after-commit", {1, 1, 1, 1}, "once");
        row(2, "effect-only", {1, 0, 2, 1}, "duplicate");
    }

    void submit()
    {
        const QJsonArray rows = rowsOf(retrylabRun(words("run submit --format json --payload report")));
        QStringList told;
        for (const auto &value : rows) {
            const QJsonObject row = value.toObject();
            told << QStringLiteral("%1 %2 (%3, %4)")
                        .arg(row[u"reply"].toString(),
                             row[u"result"].isNull() ? QString() : QString::number(row[u"result"].toInt()))
                        .arg(row[u"jobs"].toInt(-1))
                        .arg(row[u"records"].toInt(-1));
        }
        QCOMPARE(told, (QStringList{"NEW 1 (1, 1)", "REPLAY 1 (1, 1)", "PAYLOAD_CONFLICT  (1, 1)", "  (1, 0)", "NEW 2 (2, 1)"}));
    }

    SAMPLED void checkEveryDesign()
    {
        for (const Design &design : Sample::everyNth(7, 4).filter(builtInDesigns())) {
            const Ended ended = retrylabRun({QStringLiteral("check"), design.id, QStringLiteral("--format=json")});
            QVERIFY2(ended.code == 0, qPrintable(ended.err));
            QCOMPARE(rowsOf(ended).size(), design.killPointCount() + design.relayKillPointCount());
        }
    }

    void lessons()
    {
        const QJsonArray rows = rowsOf(retrylabRun({"lessons", "list", "--format", "json"}));
        QVERIFY(rows.size() >= 27);
        QTemporaryDir folder;
        const QString mine = folder.filePath("mine");
        QCOMPARE(retrylabRun({"lessons", "new", mine}).code, 0);
        QCOMPARE(retrylabRun({"lessons", "new", mine}).code, 3); // It is there.
        const Ended good = retrylabRun({"lessons", "check", mine});
        QCOMPARE(good.code, 0);
        QVERIFY(good.out.contains(": OK"));
        QFile json(mine + "/lesson.json");
        QVERIFY(json.open(QIODevice::ReadWrite));
        const QByteArray text = json.readAll();
        json.resize(0);
        json.write(QByteArray(text).replace("= NEW", "= BUSY"));
        json.close();
        const Ended wrong = retrylabRun({"lessons", "check", mine});
        QCOMPARE(wrong.code, 1);
        QVERIFY2(wrong.err.contains("main.end.reply is BUSY, but the run showed NEW"), qPrintable(wrong.err));
        QCOMPARE(retrylabRun({"lessons", "check", folder.filePath("none")}).code, 1);
        for (const QStringList &bad : {QStringList{"lessons"}, QStringList{"lessons", "learn"}, QStringList{"lessons", "new"}})
            QCOMPARE(retrylabRun(bad).code, 2);
    }
};

RETRYLAB_TEST(TestCliCommands)
#include "tst_clicommands.moc"
