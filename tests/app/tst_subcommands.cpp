// Options mean the same before and after a subcommand, and their values are passed on unchanged.
#include "runfile/runfile.h"
#include "support/labtest.h"
#include "support/terminal.h"

using namespace retrylab;

class TestSubcommands : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyListedOptionMayComeFirst()
    {
        const QRegularExpression listed(R"(\n  (--[a-z-]+)( <)?)");
        for (const char *text : {"run race", "run retention", "run reconcile", "page check", "page schedules"}) {
            const QStringList command = words(text);
            const QString help = retrylabRun(command + words("--help")).out;
            QVERIFY(help.contains(listed));
            QStringList withValues;
            for (auto options = listed.globalMatch(help); options.hasNext();) {
                const auto option = options.next();
                if (option.capturedLength(2) > 0)
                    withValues << option.captured(1) << "en";
                else
                    QCOMPARE(retrylabRun({command[0], option.captured(1), command[1], "--help"}).out, help);
            }
            QCOMPARE(retrylabRun(command.first(1) + withValues + command.last(1) + words("--help")).out, help);
        }
        const Ended first = retrylabRun(words("run --format csv --payload retention race"));
        QCOMPARE(first.code, 0);
        QCOMPARE(first.out, retrylabRun(words("run race --format csv --payload retention")).out);
    }

    void valuesThatLookLikeOptions()
    {
        const QTemporaryDir folder;
        const QString page = folder.filePath("x.html");
        for (const char *payload : {"-old", "-o", "--output=x", "-hello", "--lang", "--", "schedules"}) {
            const Ended ended = retrylabRun(
                {"page", "-o", page, "--journal", "WAL", "--payload", payload, "check", "one-commit", "--kill", "0"});
            QVERIFY2(ended.code == 0, qPrintable(ended.err));
            const auto runs = loadRuns(page);
            QVERIFY(runs);
            QCOMPARE(runs->first().recording.experiment.request.payload, payload);
            QCOMPARE(runs->first().recording.experiment.file.journal, Journal::Wal);
        }
    }

    void chaosListsNoOptionThatItRefuses()
    {
        const QString help = retrylabRun(words("chaos --help")).out;
        QVERIFY(help.contains("--seed"));
        for (const char *option : {"--keep", "--expect", "--tries", "--first-try-delay", "--service"})
            QVERIFY2(!help.contains(option), option);
    }
};

RETRYLAB_TEST(TestSubcommands)
#include "tst_subcommands.moc"
