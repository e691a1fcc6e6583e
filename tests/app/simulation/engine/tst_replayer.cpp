#include "simulation/engine/replayer.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

#include <QSignalSpy>

using namespace retrylab;

/// Earlier runs taken up at a moment of theirs: real workers go the same way again.
class TestReplayer : public QObject
{
    Q_OBJECT

    /// What has happened, without what differs from run to run.
    static QStringList storyOf(const Timeline &timeline)
    {
        QStringList story;
        for (const Event &event : timeline.events()) {
            if (event.kind != EventKind::ServiceStarted) // Whether it still runs is a matter of what was before.
                story << fieldsOf(event);
        }
        return story;
    }
    static QString leftOf(const Moment &moment)
    {
        return QStringLiteral("%1 %2 %3 %4 %5")
            .arg(moment.counts().jobs)
            .arg(moment.counts().records)
            .arg(moment.mails().size())
            .arg(moment.chargeCount())
            .arg(verdictId(moment.verdict()));
    }
    /// Paused at that moment; on a file of its own.
    static void lead(Run &run, const Recording &earlier, qsizetype after)
    {
        Replayer leader(run, earlier, after);
        QSignalSpy arrived(&leader, &Replayer::arrived), failed(&leader, &Replayer::failed);
        run.setPace(Run::Paused);
        run.start();
        QTRY_VERIFY2(arrived.size() + failed.size() == 1, qPrintable(QString::number(run.timeline().events().size())));
        QString differs = failed.isEmpty() ? QString() : failed[0][0].value<Error>().text();
        const QList<Event> &now = run.timeline().events();
        for (qsizetype i = std::max<qsizetype>(0, now.size() - 4); !failed.isEmpty() && i < now.size(); ++i) { // The last few.
            differs += QStringLiteral("\n%1 | %2").arg(fieldsOf(earlier.events[i]), fieldsOf(now[i]));
        }
        QVERIFY2(failed.isEmpty(), qPrintable(differs));
    }

private Q_SLOTS:
    void endsAsBefore_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("clients");
        Sample sample = Sample::everyNth(7, 5);
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst()) {
            for (const int clients : {1, 2})
                sample.newRow(QString::asprintf("%s, clients: %d", qPrintable(design.id), clients)) << design.id << clients;
        }
    }

    SAMPLED void endsAsBefore()
    {
        QFETCH(QString, design);
        QFETCH(int, clients);
        LabTest lab;
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.size()) / 2);
        experiment.clients = clients;
        experiment.sharedRequest = clients > 1;
        const Timeline before = lab.run(experiment);
        const Recording earlier{experiment, lab.file(), before.events()};
        for (const int part : {1, 2}) {
            const qsizetype after = before.events().size() * part / 3;
            Run run(experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier));
            lead(run, earlier, after);
            QVERIFY(run.timeline().events().size() >= after);
            run.setPace(Run::Unlimited);
            LabTest::settle(run);
            QCOMPARE(leftOf(run.timeline().latest()), leftOf(before.latest()));
            QCOMPARE(storyOf(run.timeline()), storyOf(before));
        }
    }

    /// Killed, asked for something else, records deleted, the clock moved: all by hand, as in the window.
    void actsByHand_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::everyNth(7, 4);
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            sample.newRow(design.id) << design.id;
    }

    SAMPLED void actsByHand()
    {
        QFETCH(QString, design);
        LabTest lab;
        Experiment experiment = LabTest::experiment(design);
        experiment.clients = 2;
        QList<Event> events;
        QString left;
        bool isKilled = false; // The shortest design has answered by then.
        {
            Run run(experiment, lab.file(), lab.pool());
            run.setPace(Run::Paused);
            run.start();
            for (int i = 0; i < 6; ++i) {
                QTRY_VERIFY(!run.isBusy());
                run.step();
            }
            QTRY_VERIFY(!run.isBusy());
            isKilled = !run.choices().isEmpty() && run.choices().contains({Choice::Kind::Kill, 0});
            run.killWorkers();
            QTRY_VERIFY(!run.isBusy());
            run.setPace(Run::Unlimited);
            LabTest::settle(run);
            run.deleteRecords();
            run.moveClock(7200);
            run.askAgain({experiment.request.scope, experiment.request.rid, "another"});
            LabTest::settle(run);
            events = run.timeline().events();
            left = leftOf(run.timeline().latest());
            QCOMPARE(countOf(run.timeline(), EventKind::Killed) > 0, isKilled);
        }
        const Recording recorded{experiment, lab.file(), events};
        Run again(experiment, lab.file(), lab.pool(), Replayer::optionsFor(recorded));
        lead(again, recorded, events.size());
        QCOMPARE(leftOf(again.timeline().latest()), left);
        QCOMPARE(again.timeline().events().size(), events.size());
    }

    void goesAnotherWay()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"effect-first");
        experiment.fault.place = FaultPlace::beforeStep(2); // After the job, before its record: done twice.
        const Timeline before = lab.run(experiment);
        QCOMPARE(before.latest().verdict(), Verdict::Duplicate);
        Experiment spared = experiment;
        spared.fault.place = {};
        const Recording recorded{experiment, lab.file(), before.events()};
        Run run(spared, lab.file(), lab.pool(), Replayer::optionsFor(recorded));
        lead(run, recorded, 7);
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    /// As a teacher has it who shows the second request after the first.
    void whatWasInTheFileComesBack()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"outbox");
        (void)lab.run(experiment);
        experiment = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        experiment.emptyFirst = false;
        experiment.request.rid = "request-8";
        const Timeline second = lab.run(experiment);
        QCOMPARE(leftOf(second.latest()), "3 2 0 0 duplicate");
        LabTest other; // Its file holds something else.
        (void)other.run(LabTest::experiment(u"effect-only"));
        const Recording recorded{experiment, lab.file(), second.events()};
        Run run(experiment, other.file(), other.pool(), Replayer::optionsFor(recorded));
        lead(run, recorded, second.events().size() / 2);
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(leftOf(run.timeline().latest()), leftOf(second.latest()));
        QCOMPARE(storyOf(run.timeline()), storyOf(second));
        QCOMPARE(countsByShell(other.file()), countsByShell(lab.file()));
    }

    void whatCannotBeTakenUp()
    {
        LabTest lab;
        Recording cut{LabTest::experiment(), lab.file(), lab.run(LabTest::experiment()).events()};
        QVERIFY(Replayer::problemOf(cut, 5).isEmpty());
        // Mails of an earlier run, and more rows than a run keeps.
        Experiment mails = LabTest::experiment(u"mail-before-commit");
        (void)lab.run(mails);
        mails.emptyFirst = false;
        mails.request.rid = "request-8";
        const Timeline second = lab.run(mails);
        QVERIFY(Replayer::problemOf({mails, lab.file(), second.events()}, second.events().size()).contains("not saved in full"));
        execute(lab, "INSERT INTO jobs(payload) WITH n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < 2500) "
                     "SELECT 'job ' || i FROM n");
        Experiment onTop = LabTest::experiment();
        onTop.emptyFirst = false;
        QVERIFY(Replayer::problemOf({onTop, lab.file(), lab.run(onTop).events()}, 5).contains("not saved in full"));
        // Another way than before: it says so, and rests.
        Recording earlier{LabTest::experiment(), lab.file(), lab.run(LabTest::experiment()).events()};
        earlier.events[3].worker = 7;
        Run run(earlier.experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier));
        Replayer leader(run, earlier, 10);
        QSignalSpy failed(&leader, &Replayer::failed);
        run.setPace(Run::Paused);
        run.start();
        QTRY_COMPARE(failed.size(), 1);
        QVERIFY(!run.isSettled());
    }
};

RETRYLAB_TEST(TestReplayer)
#include "tst_replayer.moc"
