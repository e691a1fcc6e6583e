#include "model/history/timeline.h"
#include "support/harm/harmoracle.h"
#include "support/randomruns.h"
#include "support/harm/randomsession.h"
#include "support/testprogram.h"

#include <QMap>

using namespace retrylab;

/// Compares the app's verdicts with an independent oracle for "What counts as harm" in the manual.
class TestHarm : public QObject
{
    Q_OBJECT

    static constexpr int kSeeds = 300;

    static QString nameOf(Verdict verdict) { return verdict == Verdict::OnceNoRecord ? "once, no record" : verdictId(verdict); }
    static QString nameOf(const ExpectedOperation &one) { return one.hasNoRecord ? "once, no record" : one.verdict; }

    /// The first difference; empty if there is none.
    static QString differenceBetween(const Moment &now, const ExpectedRun &expected)
    {
        if (expected.verdict != u"corrupt") {
            if (now.assessment().requestCount() != expected.operations.size())
                return "the number of operations";
            for (int i = 0; i < expected.operations.size(); ++i) {
                const auto &actual = now.assessment().at(i);
                if (actual.request != expected.operations[i].request)
                    return QString("the request of operation %1").arg(i + 1);
                if (nameOf(actual.verdict()) != nameOf(expected.operations[i]))
                    return QString("the verdict of operation %1").arg(i + 1);
                QStringList harms;
                for (const Verdict harm : actual.harms())
                    harms << verdictId(harm);
                if (harms != expected.operations[i].harms)
                    return QString("the harms of operation %1").arg(i + 1);
                if (actual.isCorrectlyRefused() != expected.operations[i].isCorrectlyRefused)
                    return QString("whether operation %1 was correctly refused").arg(i + 1);
            }
        }
        const Verdict verdict = now.verdict() == Verdict::OnceNoRecord ? Verdict::Once : now.verdict();
        return nameOf(verdict) == expected.verdict ? QString() : "the verdict of the run";
    }

    static QString summaryOf(const Moment &now)
    {
        QStringList lines{nameOf(now.verdict())};
        for (int i = 0; i < now.assessment().requestCount(); ++i) {
            const auto &one = now.assessment().at(i);
            lines << "  " + one.request.reference() + u' ' + one.request.payload + " -> " + nameOf(one.verdict());
        }
        return lines.join(u'\n');
    }

    std::unique_ptr<WorkerPool> m_pool;
    int m_comparisons = 0;
    QMap<QString, int> m_skips; ///< By reason.

private Q_SLOTS:
    void initTestCase()
    {
        m_pool = std::make_unique<WorkerPool>(WorkerPool::defaultProgram(), 0, true);
        m_pool->forkWorkers();
    }

    void verdictsAgreeWithTheOracle_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(7);
        for (int seed = 1; seed <= seedCount(kSeeds); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }

    SAMPLED void verdictsAgreeWithTheOracle()
    {
        QFETCH(int, seed);
        QString failure;
        playRandomSession(seed, *m_pool, [&](const RandomSession &session) {
            const ExpectedRun expected = expectedResult(session.run->recording(), session.labFile);
            if (!expected.skipReason.isEmpty()) {
                ++m_skips[expected.skipReason];
                return true;
            }
            ++m_comparisons;
            const Moment &now = session.run->timeline().latest();
            if (const QString difference = differenceBetween(now, expected); !difference.isEmpty()) {
                failure = QString("They differ in %1.\n%2\nApp: %3\nOracle: %4")
                              .arg(difference, session.description(), summaryOf(now), expected.summary());
            }
            return failure.isEmpty();
        });
        if (!failure.isEmpty())
            QFAIL(qUtf8Printable(failure));
    }

    SLOW void theGeneratorReachesEveryCase()
    {
        QStringList missing{"nothing",   "once",    "once, no record", "half",      "duplicate", "lost",
                            "reused-id", "corrupt", "correct refusal", "two harms", "10 clients"};
        for (int seed = 1; seed <= kSeeds && !missing.isEmpty(); ++seed) {
            playRandomSession(seed, *m_pool, [&missing](const RandomSession &session) {
                const Recording run = session.run->recording();
                const ExpectedRun expected = expectedResult(run, session.labFile);
                missing.removeAll(expected.verdict);
                for (const ExpectedOperation &one : expected.operations) {
                    missing.removeAll(nameOf(one));
                    if (one.isCorrectlyRefused)
                        missing.removeAll("correct refusal");
                    if (one.harms.size() > 1)
                        missing.removeAll("two harms");
                    if (run.experiment.clients == 10)
                        missing.removeAll("10 clients");
                }
                return true;
            });
        }
        QVERIFY2(missing.isEmpty(), qPrintable("Never reached: " + missing.join("; ")));
    }

    void cleanupTestCase()
    {
        m_pool.reset();
        int skips = 0;
        for (auto skip = m_skips.cbegin(); skip != m_skips.cend(); ++skip) {
            qInfo("Skipped %d: %s", skip.value(), qPrintable(skip.key()));
            skips += skip.value();
        }
        qInfo("%d comparisons, %d skipped", m_comparisons, skips);
        QVERIFY2(skips * 50 <= m_comparisons + skips, "The oracle skipped more than 2% of the cases");
    }
};

RETRYLAB_TEST(TestHarm)
#include "tst_harm.moc"
