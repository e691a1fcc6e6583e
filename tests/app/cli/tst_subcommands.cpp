// Options mean the same before and after a subcommand, and their values are passed on unchanged.
#include "export/runfile/runfile.h"
#include "support/labtest.h"
#include "support/terminal.h"

using namespace retrylab;

class TestSubcommands : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// tst_commandtable parses every option in every position.
    void optionsMayComeFirst()
    {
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
