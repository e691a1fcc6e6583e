#include "support/labtest.h"
#include "support/solutiontest.h"

using namespace retrylab;

/// A client's verdict must not depend on its random numbers. The expected verdicts follow from the rules of its task.
class TestClientLuck : public QObject
{
    Q_OBJECT

    static ProgramReport tested(const QString &check, const QStringList &edits)
    {
        return testOneCheck(editedSolution(ProgramStage::Client, edits), ProgramStage::Client, check);
    }

    static bool passes(const ProgramReport &report, ProgramCheck check)
    {
        return report.resultOf(check).status == CheckResult::Status::Passed && report.failures().isEmpty();
    }

    /// The program draws some numbers on import, so that each test of it sees other ones.
    static QString skipping(int numbers)
    {
        return QString("for _ in range(%1):\n    random.random(), uuid.uuid4()\ndef send").arg(numbers * 101);
    }

private Q_SLOTS:
    SLOW void testingAgainGivesTheSameRun()
    {
        for (const char *key :
             {"random.randrange(100_000)", "uuid.uuid4().int % 100_000", "__import__('secrets').randbelow(100_000)"}) {
            const ProgramReport first = tested("other-orders", {"uuid.uuid4()", key});
            QCOMPARE(failureIds(first), "other-orders shared-key");
            QCOMPARE(first.failures().constFirst().steps.size(), 2);
            QCOMPARE(problemsOf(tested("other-orders", {"uuid.uuid4()", key})), problemsOf(first));
        }
    }

    SLOW EXHAUSTIVE void shortKeysAlwaysFailAndUuidsNever()
    {
        Sample sample = Sample::everyNth(4);
        for (int test = 0; test < 20; ++test) {
            if (!sample.selects())
                continue;
            // A generator of the program's own is not seeded.
            QCOMPARE(failureIds(tested("other-orders", {"uuid.uuid4()", "own.randrange(100_000)", "def send",
                                                        "own = random.Random()\ndef send"})),
                     "other-orders shared-key");
            QVERIFY(passes(tested("other-orders", {"def send", skipping(test)}), ProgramCheck::OrderKeys));
        }
    }

    void waitsAreJudgedByTheLoad_data()
    {
        QTest::addColumn<QString>("sleep");
        QTest::addColumn<QString>("limit");
        QTest::addColumn<bool>("isCorrect");
        QTest::newRow("full jitter up to a second") << "random.uniform(0, wait)"
                                                    << "1" << true;
        QTest::newRow("doubles up to a second") << "wait"
                                                << "1" << true;
        QTest::newRow("equal jitter") << "wait * random.uniform(0.5, 1)"
                                      << "60" << true;
        QTest::newRow("a quick attempt after each wait") << "wait if (attempt := attempt + 1) % 2 == 0 else 0"
                                                         << "30" << true;
        QTest::newRow("one pause") << "1 if wait == 0.4 else 0"
                                   << "30" << false;
        QTest::newRow("one long pause") << "100 if wait == 0.4 else 0"
                                        << "30" << false;
        QTest::newRow("a pause in every tenth attempt") << "1 if (attempt := attempt + 1) % 10 == 0 else 0"
                                                        << "30" << false;
        QTest::newRow("jitter that does not grow") << "random.uniform(0, 2)"
                                                   << "30" << false;
        QTest::newRow("longer jitter that does not grow") << "random.uniform(1, 5)"
                                                          << "30" << false;
    }
    SLOW void waitsAreJudgedByTheLoad()
    {
        QFETCH(QString, sleep);
        QFETCH(QString, limit);
        QFETCH(bool, isCorrect);
        const ProgramReport report = tested("backoff", {"random.uniform(0, wait)", sleep, "wait = 1\n",
                                                        "wait, attempt = 0.1, 0\n", "wait, 30)", "wait, " + limit + ")"});
        QCOMPARE(failureIds(report), isCorrect ? "" : "backoff no-backoff");
        QCOMPARE(passes(report, ProgramCheck::OrderBackoff), isCorrect);
    }

    SLOW void untracedOrdersDoNotRunIntoLimits()
    {
        const ProgramReport report = tested("other-orders",
                                            {"    wait = 1\n", "    wait = 1\n    time.sleep(3)\n    print('x' * 2000)\n"});
        QVERIFY2(passes(report, ProgramCheck::OrderKeys), qPrintable(problemsOf(report)));
    }
};

RETRYLAB_TEST(TestClientLuck)
#include "tst_clientluck.moc"
