#include "narration/retentionresult.h"
#include "simulation/search/retentionruns.h"
#include "support/harm/harmoracle.h"
#include "support/labtest.h"
#include "support/sample.h"

#include <optional>

#include <QRegularExpression>

using namespace retrylab;

class TestRetentionResult : public QObject
{
    Q_OBJECT

    static RetentionResult resultOf(LabTest &lab, const RetentionSettings &settings)
    {
        std::optional<Result<RetentionResult>> result;
        const auto runs = runRetries(settings, lab.folder(), lab.pool(), [&result](const auto &ended) { result = ended; });
        [&result] { QTRY_VERIFY(result && *result); }();
        return result && *result ? **result : RetentionResult();
    }
    /// Judged from the lab file, by the oracle of the specification.
    static bool isSafeRetry(LabTest &lab, const Retention &periods, qint64 seconds)
    {
        const Timeline run = lab.run(retentionExperiment({}, periods, seconds));
        return expectedResult({run.experiment(), lab.file(), run.events()}, lab.file()).verdict == u"once";
    }
    /// Runs a retry in every second of the window.
    static bool isEveryRetrySafe(LabTest &lab, const Retention &periods)
    {
        for (qint64 seconds = 1; seconds <= periods.windowSeconds; ++seconds) {
            if (!isSafeRetry(lab, periods, seconds))
                return false;
        }
        return true;
    }

private Q_SLOTS:
    void headlines_data()
    {
        QTest::addColumn<QList<qint64>>("hours"); // The retention period, the window and the retry.
        QTest::addColumn<bool>("rejects");
        QTest::addColumn<VerdictTone>("tone");
        QTest::addColumn<QString>("text");
        const QString shortest = " The shortest safe retention period is 24 h 1 s.";
        QTest::newRow("duplicate") << QList<qint64>{1, 24, 3} << false << VerdictTone::Bad
                                   << QString("A retry after 3 h creates a second job. Allowed retries are unsafe from 1 h on." +
                                              shortest);
        QTest::newRow("equal periods")
            << QList<qint64>{24, 24, 3} << false << VerdictTone::Warning
            << QString("A retry after 3 h is safe, but a later one is not. Allowed retries are unsafe from 24 h on." + shortest);
        QTest::newRow("safe") << QList<qint64>{25, 24, 3} << false << VerdictTone::Good
                              << QString("Every allowed retry is safe. A retry after 3 h finds its record and gets REPLAY." +
                                         shortest);
        QTest::newRow("not allowed") << QList<qint64>{25, 24, 26} << false << VerdictTone::Warning
                                     << "Every allowed retry is safe, but this one is too late. A retry after 26 h creates a "
                                        "second job. Clients may retry for only 24 h.";
        QTest::newRow("unsafe, and not allowed")
            << QList<qint64>{1, 24, 26} << false << VerdictTone::Bad
            << QString("Allowed retries are unsafe from 1 h on." + shortest + " A retry after 26 h creates a second job.");
        QTest::newRow("rejected") << QList<qint64>{1, 24, 3} << true << VerdictTone::Warning
                                  << "No retry is processed twice, but late ones are rejected. A retry after 3 h is rejected "
                                     "with EXPIRED. From 1 h on, a retry does not tell the client its result.";
    }
    void headlines()
    {
        QFETCH(QList<qint64>, hours);
        QFETCH(bool, rejects);
        QFETCH(VerdictTone, tone);
        QFETCH(QString, text);
        LabTest lab;
        const Headline headline = retentionHeadline(
            resultOf(lab, {{hours[0] * 3600, hours[1] * 3600, Retention::Policy(rejects)}, hours[2] * 3600}));
        QCOMPARE(headline.whole(), text);
        QCOMPARE(verdictTone(headline.verdict.value_or(Judgement())), tone);
    }

    void theClaimAgreesWithEveryRetry_data()
    {
        QTest::addColumn<bool>("rejects");
        QTest::addColumn<int>("window");
        for (const bool rejects : {false, true}) {
            for (const int window : {1, 2, 5})
                QTest::addRow("%s, %d s", rejects ? "reject" : "new", window) << rejects << window;
        }
    }
    SLOW void theClaimAgreesWithEveryRetry()
    {
        QFETCH(bool, rejects);
        QFETCH(int, window);
        LabTest lab;
        std::optional<qint64> shortestSafe;
        QStringList details;
        for (qint64 keep = 1; keep <= window + 2; ++keep) {
            const Retention periods{keep, window, Retention::Policy(rejects)};
            const bool isSafe = isEveryRetrySafe(lab, periods);
            if (isSafe && !shortestSafe)
                shortestSafe = keep;
            for (const qint64 retry : {1, window, window + 3}) {
                const Headline headline = retentionHeadline(resultOf(lab, {periods, retry}));
                QVERIFY2(headline.text.contains(
                             QRegularExpression("^(Every allowed retry is safe|No retry is processed twice)")) == isSafe,
                         qPrintable(headline.whole()));
                QCOMPARE(headline.whole().contains("second job"), !isSafeRetry(lab, periods, retry));
                details << headline.detail;
            }
        }
        const QString stated = QString("shortest safe retention period is %1 s.").arg(shortestSafe.value_or(0));
        QCOMPARE(details.filter("shortest"), details.filter(stated));
        QCOMPARE(details.filter(stated).isEmpty(), rejects);
    }
};

RETRYLAB_TEST(TestRetentionResult)
#include "tst_retentionresult.moc"
