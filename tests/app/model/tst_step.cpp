// The step table: each property holds for exactly the expected steps.
#include "model/design/step.h"
#include "support/labtest.h"

using namespace retrylab;

class TestStep : public QObject
{
    Q_OBJECT

    static QString idsWhere(bool (*property)(Step))
    {
        QStringList ids;
        for (const Step step : allSteps()) {
            if (property(step))
                ids << stepId(step);
        }
        return ids.join(' ');
    }

private Q_SLOTS:
    void everyStepHasAUniqueIdAndTexts()
    {
        for (const Step step : allSteps()) {
            QVERIFY(stepFromId(stepId(step)) == step);
            QVERIFY(!stepLine(step).isEmpty() && !stepDescription(step).isEmpty());
            QCOMPARE(stepsToBuildFrom().contains(step), !isRelayStep(step));
            QVERIFY(!usesFile(step) || !callsService(step));
        }
        QVERIFY(!stepFromId(u"nonsense"));
    }

    void properties()
    {
        QCOMPARE(idsWhere(storesJob), "insert-job insert-job-with-key set-value");
        QCOMPARE(idsWhere(writesFile), "insert-job insert-record reserve-record finish-record insert-job-with-key set-value "
                                       "insert-outbox mark-sent");
        QCOMPARE(idsWhere(isRead), "look-up check-version look-up-memory look-up-cache check-age pick-message");
        QCOMPARE(idsWhere(callsService), "look-up-cache keep-in-cache send-mail charge charge-with-key send-message");
        QCOMPARE(idsWhere(hasExternalEffect), "keep-in-cache send-mail charge charge-with-key send-message");
        QCOMPARE(idsWhere(beginsTransaction), "begin-immediate begin-deferred");
        QCOMPARE(idsWhere(usesJobKey), "insert-job-with-key set-value check-version");
        QCOMPARE(idsWhere(detectsRetry), "look-up reserve-record insert-job-with-key set-value check-version look-up-cache");
        QCOMPARE(idsWhere(isRelayStep), "pick-message send-message mark-sent");
    }
};

RETRYLAB_TEST(TestStep)
#include "tst_step.moc"
