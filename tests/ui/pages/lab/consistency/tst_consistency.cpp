// Drives the real window with random actions, and checks everything that it shows against an independent oracle.
//
//   RETRYLAB_SEEDS="1 2 3"  the seeds of longSession
//   RETRYLAB_ACTIONS=5000   its number of actions for each seed, or the number of runs in severalClients
//   RETRYLAB_REPLAY="..."   the actions that it plays instead
//   RETRYLAB_LIST=1         report every kind of violation, not only the first; "raw" also skips shrinking
//   RETRYLAB_PICTURE=FILE   save a picture and the facts at the end of each session; %n in FILE is its number
#include "ui/pages/lab/consistency/explorer.h"

using namespace retrylab;
using namespace retrylab::consistency;

class TestConsistency : public QObject
{
    Q_OBJECT

    static void verifyNoFindings(Explorer &explorer)
    {
        const QString mode = qEnvironmentVariable("RETRYLAB_LIST");
        for (const Finding &finding :
             explorer.findings().first(mode.isEmpty() ? !explorer.findings().isEmpty() : explorer.findings().size()))
            qInfo().noquote() << (mode == "raw" ? finding : explorer.shrink(finding)).report();
        QCOMPARE(explorer.findings().size(), 0);
    }

private Q_SLOTS:
    /// A short random session cannot be relied on to reach every rule and every control, so a fixed one does that.
    SLOW void everyRuleAndActionIsExercised()
    {
        const QString script =
            "run nextStep design=effect-first run rewind=60 resume step=2 kill run deleteRecords retry jobs=0 requests=0 "
            "timeline=3 reset "
            "run raceFailure ownSettings showGuarantees design=job-with-key killPoint=1 killInside=2 run labTabs=1 labTabs=0 "
            "design=effect-first compareLevels levelGrid=4 ownSettings "
            "asks scenario=power-cut predict1 asks cutOutcomes=1 killProcess cutPower showGuarantees ownSettings "
            "design=payment-no-key killPoint=5 service=0 run reconcile clockHour clockDay clockBack "
            "retryInSteps run design=outbox relayKillPoint=2 recognises relays=2 design=one-commit "
            "loseReply run noKillPoint run rewindToMessage=0 doubleMessage loseMessage holdMessage letMessageArrive run "
            "clientMode=continuous killPoint=2 killTarget=anywhere killPoint=2 killTarget=50 cutAfterRequests=0 step=8 "
            "killTrafficWorker=1 stopTraffic "
            "step=8 cutTraffic run noKillPoint clientMode=single clients=2 clientMode=same step=3 stepWorker2 stepWorker1 step=1 "
            "stepWorker2 "
            "stepWorker1 killWorker1 "
            "run synchronous=0 journal=1 tries=2 retryDesign=0 retryAs=0 requestsEach=1 firstTryDelay=0 "
            "timeout=300 backoff=100 lockWait=5000 jitter=0 keepRecords=1h retryAfter=2h payload=invoice "
            "rid=request-8 emptyFirst stepIntoFileOperations present pageDown pageUp whatIf present moreSettings "
            "reopen";
        Explorer explorer(qEnvironmentVariableIsSet("RETRYLAB_LIST"));
        explorer.replay(script.split(u' '));
        verifyNoFindings(explorer);
        QCOMPARE(explorer.unusedActions().join(u' '), "");
        for (int rule = 0; rule < ruleCount; ++rule)
            QVERIFY2(explorer.uses().value(Rule(rule)) > 0, qPrintable(nameOf(Rule(rule))));
    }

    void earlierFindings_data()
    {
        QTest::addColumn<QString>("script");
        QTest::newRow("reset with invalid settings") << "run retryAs=3 reset";
        QTest::newRow("what-if with invalid settings") << "scenario=after-commit retryAs=3 present pageDown present";
        QTest::newRow("worst outcome without a retry") << "showGuarantees design=effect-only tries=1 killPoint=1 cutPower run";
        QTest::newRow("rewound before a duplicate is committed") << "design=queue-done-last killPoint=3 run rewind=75 rewind=80";
        QTest::newRow("outcomes of a cut with racing clients") << "clientMode=same synchronous=0 killPoint=4 cutPower run";
        QTest::newRow("grid with invalid settings") << "killPoint=2 run killPoint=1 retryAs=3 compareLevels";
        QTest::newRow("refund of a request that was never done")
            << "design=payment-no-key killPoint=5 tries=1 clients=3 run reconcile";
        QTest::newRow("race between the copies of a message")
            << "design=effect-first run step=8 cutPower rewindToMessage=2 doubleMessage run";
        QTest::newRow("another client is selected while a request is open") << "clients=3 run timeline=3 jobs=0 jobs=1 jobs=2";
        QTest::newRow("retry by hand among other clients' retries")
            << "design=one-commit clients=3 synchronous=1 journal=1 cutPower killPoint=6 run retry";
        QTest::newRow("stuck key during a retry") << "design=in-progress-key run retry retry retry rewind=63 rewind=66 rewind=70";
        QTest::newRow("another outcome of a run with earlier rows")
            << "run design=job-with-key emptyFirst cutPower step=1 retry cutOutcomes=1";
        QTest::newRow("requests with and without records") << "design=deferred-begin clients=12 cutPower run deleteRecords retry";
        QTest::newRow("power cut with two relays") << "design=outbox relays=2 synchronous=1 cutPower killPoint=7 run";
        QTest::newRow("power cut after the traffic")
            << "clientMode=continuous killTarget=anywhere run cutTraffic cutOutcomes=1 timeline=9";
        QTest::newRow("kill point changed while the power is off") << "cutPower step=1 kill killPoint=3";
        QTest::newRow("kill point changed while a question is open") << "asks step=1 kill killPoint=3";
        QTest::newRow("outcomes with several clients")
            << "showGuarantees design=outbox clients=3 killTarget=50 clientMode=continuous clientMode=same";
        QTest::newRow("one unsafe kill point") << "showGuarantees design=cache-after-commit tries=1";
    }
    SLOW void earlierFindings()
    {
        QFETCH(QString, script);
        const QStringList actions = script.split(u' ');
        Explorer explorer;
        QCOMPARE(explorer.replay(actions), actions.size());
        verifyNoFindings(explorer);
    }

    SLOW void trafficSession()
    {
        Explorer explorer(qEnvironmentVariableIsSet("RETRYLAB_LIST"));
        for (const QString &seed : qEnvironmentVariable("RETRYLAB_SEEDS", "1").split(u' '))
            explorer.explore(seed.toUInt(), qEnvironmentVariable("RETRYLAB_ACTIONS", "80").toInt(), "clientMode=continuous");
        verifyNoFindings(explorer);
        QVERIFY(explorer.uses().value(Rule::Score) > 0);
    }

    SLOW void severalClients()
    {
        Explorer explorer(qEnvironmentVariableIsSet("RETRYLAB_LIST"));
        QRandomGenerator random(qEnvironmentVariable("RETRYLAB_SEEDS", "1").toUInt());
        for (int runs = qEnvironmentVariable("RETRYLAB_ACTIONS", "4").toInt(); runs > 0; --runs)
            explorer.replay(runWithSeveralClients(random));
        verifyNoFindings(explorer);
        QVERIFY(explorer.uses().value(Rule::Score) > 0);
    }

    SLOW void shortSession()
    {
        Explorer explorer(qEnvironmentVariableIsSet("RETRYLAB_LIST"));
        explorer.explore(0, 200);
        verifyNoFindings(explorer);
    }

    FULL_ONLY void longSession()
    {
        Explorer explorer(qEnvironmentVariableIsSet("RETRYLAB_LIST"));
        if (qEnvironmentVariableIsSet("RETRYLAB_REPLAY")) {
            const QStringList actions = qEnvironmentVariable("RETRYLAB_REPLAY").split(u' ');
            qInfo() << "performed" << explorer.replay(actions) << "of" << actions.size() << "actions";
        } else {
            for (const QString &seed : qEnvironmentVariable("RETRYLAB_SEEDS", "1 2").split(u' '))
                explorer.explore(seed.toUInt(), qEnvironmentVariable("RETRYLAB_ACTIONS", "500").toInt());
        }
        QStringList uses;
        for (int rule = 0; rule < ruleCount; ++rule)
            uses << QString("%1 %2").arg(nameOf(Rule(rule))).arg(explorer.uses().value(Rule(rule)));
        qInfo().noquote() << "comparisons:" << uses.join(", ");
        qInfo().noquote() << "never offered:" << explorer.unusedActions().join(u' ');
        verifyNoFindings(explorer);
    }
};

RETRYLAB_TEST(TestConsistency)
#include "tst_consistency.moc"
