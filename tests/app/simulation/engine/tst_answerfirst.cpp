#include "support/answerfirst.h"
#include "support/labtest.h"

using namespace retrylab;

/// Servers that answer while they still have work to do.
class TestAnswerFirst : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyKillPoint_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("verdicts");
        QTest::newRow("before everything") << "answer-first"
                                           << "once lost lost lost lost lost once";
        QTest::newRow("before COMMIT") << "answer-before-commit"
                                       << "once once once once once lost once";
        QTest::newRow("between record and job") << "answer-between-commits"
                                                << "once once lost lost once";
        QTest::newRow("with the key reserved") << "accepted"
                                               << "once once lost lost lost lost lost once";
        QTest::newRow("before the mail") << "mail-after-answer"
                                         << "once once once once once lost lost once";
    }
    /// Whoever has an answer does not ask again, and whoever has none does.
    void everyKillPoint()
    {
        QFETCH(QString, design);
        QFETCH(QString, verdicts);
        QStringList found;
        const Design tested = anyDesign(design);
        const int reply = int(tested.steps.indexOf(Step::Reply));
        for (const Case &one : killPointCases(LabTest::experiment(design))) {
            LabTest lab;
            const Timeline run = lab.run(one.experiment);
            found << verdictId(run.latest().verdict());
            QCOMPARE(countOf(run, EventKind::Killed), 1);
            const bool isAnswered = one.experiment.fault.place.step() > reply;
            QCOMPARE(countOf(run, EventKind::RequestSent) == 1, isAnswered);
            for (const Event &event : run.events())
                QVERIFY(!event.lost);
        }
        QCOMPARE(found.join(u' '), verdicts);
    }

    /// The client's next request comes while the worker is still at work on the last one.
    void theClientGoesOn_data()
    {
        QTest::addColumn<int>("workers");
        QTest::newRow("another worker takes it") << 2;
        QTest::newRow("it waits for the one") << 1;
    }
    void theClientGoesOn()
    {
        QFETCH(int, workers);
        for (const Design &design : designsThatAnswerFirst()) {
            LabTest lab;
            Experiment experiment = LabTest::experiment(design.id);
            experiment.workers = workers;
            experiment.requestsEach = 3;
            const Timeline run = lab.run(experiment);
            QCOMPARE(run.latest().verdict(), Verdict::Once);
            QCOMPARE(countsByShell(lab.file()), QStringLiteral("3,3"));
            QCOMPARE(countOf(run, EventKind::WorkFinished), 3);
            QCOMPARE(run.latest().workers().size(), workers);
        }
    }

    /// What is found after the answer changes nothing of it, and nothing is done twice.
    void aRepeatedRequestIsAnsweredNewAndDoneOnce()
    {
        LabTest lab;
        Run run(LabTest::experiment(u"answer-first"), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.askAgain(run.timeline().experiment().request);
        LabTest::settle(run);
        for (const Reply &reply : repliesOf(run.timeline()))
            QCOMPARE(reply.kind, ReplyKind::New);
        QCOMPARE(run.timeline().latest().counts(), (Counts{1, 1}));
    }
};

RETRYLAB_TEST(TestAnswerFirst)
#include "tst_answerfirst.moc"
