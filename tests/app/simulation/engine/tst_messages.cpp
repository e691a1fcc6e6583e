#include "export/runfile/runfile.h"
#include "narration/headline.h"
#include "simulation/engine/replayer.h"
#include "simulation/search/chaos.h"
#include "simulation/search/schedules.h"
#include "support/answerfirst.h"
#include "support/labtest.h"
#include "support/limitedeventloop.h"

#include <QRandomGenerator>
#include <QSet>
#include <QSignalSpy>

#include <functional>

using namespace retrylab;

namespace {

using Turn = Choice::Kind;

constexpr Choice kRequest{Turn::Arrival, 0};
constexpr Choice kReply{Turn::Arrival, 0, -1, true};

Choice lost(Choice message)
{
    message.kind = Turn::Loss;
    return message;
}
Choice doubled(Choice message)
{
    message.kind = Turn::Copy;
    return message;
}

Experiment byHand(QStringView design = u"one-commit")
{
    Experiment experiment = LabTest::experiment(design);
    experiment.messages = true;
    return experiment;
}

} // namespace

/// Requests and replies that get lost, doubled and late.
class TestMessages : public QObject
{
    Q_OBJECT

    static void rest(const Run &run)
    {
        if (!QTest::currentTestFailed())
            QTRY_VERIFY(!run.isBusy());
    }
    /// One thing after the other, up to where this can be chosen, which is done then.
    static void doNext(Run &run, const Choice &choice)
    {
        rest(run);
        for (int i = 0; i < 100 && !QTest::currentTestFailed() && !run.choices().contains(choice) && !run.isSettled(); ++i) {
            run.step();
            rest(run);
        }
        QVERIFY2(run.choices().contains(choice), qPrintable(scheduleText({choice})));
        run.step(choice);
        rest(run);
    }
    static void begin(Run &run)
    {
        run.setPace(Run::Paused);
        run.start();
    }
    static void finish(Run &run)
    {
        if (QTest::currentTestFailed())
            return;
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
    }

private Q_SLOTS:
    /// Nobody touches them: it comes out as ever.
    void takeTheirWayByThemselves_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::everyNth(13, 1);
        for (const Design &design : builtInDesigns() + designsThatAnswerFirst())
            sample.newRow(design.id) << design.id;
    }
    SAMPLED void takeTheirWayByThemselves()
    {
        QFETCH(QString, design);
        for (const Case &one : killPointCases(LabTest::experiment(design))) {
            Experiment taken = one.experiment;
            taken.messages = true;
            LabTest lab(taken.design.recordKey), other(taken.design.recordKey);
            const Timeline usual = lab.run(one.experiment), byHand = other.run(taken);
            Outcome now = outcomeOf(byHand.latest()), then = outcomeOf(usual.latest());
            if (taken.design.worksAfterReply()) // The reply is still on its way when the server dies.
                now.verdictAfterKill = then.verdictAfterKill;
            QCOMPARE(now, then);
            QVERIFY(byHand.latest().onTheWay().isEmpty());
        }
    }

    void aLostRequestIsSentAgain()
    {
        LabTest lab;
        Run run(byHand(), lab.file(), lab.pool());
        begin(run);
        doNext(run, lost(kRequest));
        QCOMPARE(countOf(run.timeline(), EventKind::RequestReceived), 0);
        finish(run);
        QCOMPARE(countOf(run.timeline(), EventKind::RequestSent), 2);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    void aLostReplyIsAskedForAgain_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<Verdict>("verdict");
        QTest::newRow("looks") << "one-commit" << Verdict::Once;
        QTest::newRow("does not look") << "effect-only" << Verdict::Duplicate;
    }
    void aLostReplyIsAskedForAgain()
    {
        QFETCH(QString, design);
        QFETCH(Verdict, verdict);
        LabTest lab;
        Run run(byHand(design), lab.file(), lab.pool());
        begin(run);
        doNext(run, lost(kReply));
        QVERIFY(!run.timeline().latest().clients()[0].reply);
        finish(run);
        QCOMPARE(run.timeline().latest().verdict(), verdict);
    }

    /// The second comes to another worker while the first is at work on it.
    void aDoubledRequestMeetsTheFirst()
    {
        LabTest lab;
        Run run(byHand(), lab.file(), lab.pool());
        begin(run);
        doNext(run, doubled(kRequest));
        QVERIFY(!run.choices().contains(doubled(kRequest))); // Once is enough.
        doNext(run, kRequest);
        doNext(run, kRequest);
        finish(run);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        QCOMPARE(repliesOf(run.timeline()).size(), 2);
        QVERIFY(run.timeline().events().constLast().kind == EventKind::RunEnded);
    }

    void aDoubledReplyComesTwice()
    {
        LabTest lab;
        Run run(byHand(), lab.file(), lab.pool());
        begin(run);
        doNext(run, doubled(kReply));
        doNext(run, kReply);
        doNext(run, kReply);
        const Timeline &timeline = run.timeline();
        qsizetype last = timeline.events().size();
        while (timeline.events()[last - 1].kind != EventKind::Replied)
            --last;
        QVERIFY(timeline.events()[last - 1].late);
        finish(run);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
    }

    /// Held back until after the retry, after the end, and after the record is gone.
    void aMessageComesWhenItIsLetGo_data()
    {
        QTest::addColumn<bool>("isForgotten");
        QTest::addColumn<Verdict>("verdict");
        QTest::newRow("the record is there") << false << Verdict::Once;
        QTest::newRow("the record is gone") << true << Verdict::Duplicate;
    }
    void aMessageComesWhenItIsLetGo()
    {
        QFETCH(bool, isForgotten);
        QFETCH(Verdict, verdict);
        LabTest lab;
        Run run(byHand(), lab.file(), lab.pool());
        begin(run);
        run.step();
        rest(run);
        QVERIFY(run.choices().contains(kRequest));
        run.holdBack(kRequest);
        finish(run); // The client asks again, and has its answer.
        QCOMPARE(run.timeline().latest().counts(), (Counts{1, 1}));
        QCOMPARE(run.timeline().latest().onTheWay().size(), 1);
        if (isForgotten)
            run.deleteRecords();
        QVERIFY(run.choices().contains(kRequest));
        run.setPace(Run::Paused);
        run.step(kRequest);
        rest(run);
        finish(run);
        QCOMPARE(run.timeline().latest().verdict(), verdict);
        QCOMPARE(countsByShell(lab.file()), isForgotten ? QStringLiteral("2,1") : QStringLiteral("1,1"));
        QVERIFY(run.choices().isEmpty());
    }

    /// As the same run again, and from every moment at which one was on its way in a run where nobody could touch it.
    void isTakenUpWithItsMessages()
    {
        LabTest lab;
        const Experiment usual = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        const Timeline before = lab.run(usual);
        int taken = 0;
        for (qsizetype after = 1; after <= before.events().size(); ++after) {
            const auto onTheWay = before.at(after).onTheWay();
            if (onTheWay.isEmpty() || before.events()[after - 1].kind == EventKind::WorkerStarted)
                continue;
            Recording earlier{usual, lab.file(), before.events()};
            earlier.experiment.messages = true;
            Run run(earlier.experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier));
            Replayer leader(run, earlier, after);
            QSignalSpy arrived(&leader, &Replayer::arrived), failed(&leader, &Replayer::failed);
            run.setPace(Run::Paused);
            run.start();
            QTRY_COMPARE(arrived.size() + failed.size(), 1);
            QVERIFY(failed.isEmpty());
            const Choice loss = lost(onTheWay[0].isReply ? kReply : kRequest);
            QVERIFY(run.choices().contains(loss));
            run.step(loss);
            finish(run);
            QCOMPARE(countOf(run.timeline(), EventKind::RequestSent),
                     countOf(before, EventKind::RequestSent) + 1 - (after == 2 ? 1 : 0));
            ++taken;
        }
        QVERIFY(taken >= 3); // Two requests and a reply.
    }

    /// Whatever chance did to its messages.
    void aKeptRunIsTakenUpAgain()
    {
        for (quint32 seed = 0; seed < 12; ++seed) {
            LabTest lab;
            Experiment experiment = byHand(seed % 2 == 0 ? u"one-commit" : u"effect-first");
            experiment.clients = 1 + int(seed % 3);
            experiment.sharedRequest = true;
            QRandomGenerator chance(seed);
            Run first(experiment, lab.file(), lab.pool());
            first.setDirector([&chance](QList<Choice> among) {
                among.removeIf([](const Choice &one) { return one.kind == Turn::Kill; }); // By hand it would be told so.
                return std::optional(among[chance.bounded(int(among.size()))]);
            });
            first.start();
            LabTest::settle(first);
            const Counts left = first.timeline().latest().counts(); // It goes on watching the file.
            const auto kept = readRuns(writeRuns({{first.recording(), {}}}), QStringLiteral("x"));
            QVERIFY(kept);
            const Recording &earlier = kept->constFirst().recording;
            QCOMPARE(earlier.events.size(), first.timeline().events().size());
            Run again(experiment, lab.file(), lab.pool(), Replayer::optionsFor(earlier));
            Replayer leader(again, earlier, earlier.events.size());
            QSignalSpy arrived(&leader, &Replayer::arrived), failed(&leader, &Replayer::failed);
            again.setPace(Run::Paused);
            again.start();
            QTRY_COMPARE(arrived.size() + failed.size(), 1);
            QVERIFY2(failed.isEmpty(), qPrintable(QStringLiteral("%1: %2").arg(seed).arg(
                                           failed.isEmpty() ? QString() : failed[0][0].value<Error>().text())));
            QCOMPARE(again.timeline().latest().counts(), left);
        }
    }

    /// One client: every loss, doubling and delay. By theory, messages alone break those that look too early, or in a memory of
    /// their own: one request that comes twice is enough.
    void everyWay_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("tries");
        QTest::addColumn<bool>("kills");
        QTest::addColumn<bool>("breaks");
        Sample sample = Sample::of({"the right design, with every kill", "one-commit", "effect-first", "in-progress-lease",
                                    "queue-done-last", "payment-with-key"});
        sample.newRow("the right design") << "one-commit" << 2 << false << false;
        sample.newRow("the right design, with every kill") << "one-commit" << 1 << true << false;
        const QSet<QString> wrong{"effect-only",      "effect-first",    "lookup-outside-no-key", "memory-only",
                                  "queue-done-first", "queue-done-last", "cache-after-commit",    "set-value"};
        for (const Design &one : builtInDesigns())
            sample.newRow(one.id) << one.id << 1 << false << wrong.contains(one.id);
    }
    SLOW EXHAUSTIVE void everyWay()
    {
        QFETCH(QString, design);
        QFETCH(int, tries);
        QFETCH(bool, kills);
        QFETCH(bool, breaks);
        QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
        pool.forkWorkers();
        Experiment experiment = lossyOf(LabTest::experiment(design));
        experiment.policy.tries = tries;
        ScheduleSearch search(experiment, {.kills = kills}, folder.path(), pool, runsAtATime);
        std::optional<ScheduleReport> report;
        LimitedEventLoop loop;
        connect(&search, &ScheduleSearch::finished, &loop, [&](const ScheduleReport &found) {
            report = found;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        search.start();
        loop.exec();
        QVERIFY2(!report->error, report->error ? qPrintable(report->error->text()) : "");
        QVERIFY(report->complete);
        QCOMPARE(report->breaking() != nullptr, breaks);
    }

    /// With kills of everything, too.
    SLOW void theRightDesignByChance()
    {
        QTemporaryDir folder;
        WorkerPool pool(WorkerPool::defaultProgram(), 3, true);
        pool.forkWorkers();
        Experiment experiment = byHand();
        experiment.clients = Chaos::usualClients;
        Chaos chaos(experiment, 300, folder.path(), pool);
        std::optional<ChaosReport> report;
        LimitedEventLoop loop;
        connect(&chaos, &Chaos::finished, &loop, [&](const ChaosReport &found) {
            report = found;
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
        });
        chaos.start();
        loop.exec();
        QVERIFY(report->complete && !report->error);
        QCOMPARE(report->totals.bad(), 0);
        QVERIFY(report->totals.of(Verdict::Once) > 0);
    }

    void randomMessageFaultsLeaveNothingInFlight()
    {
        for (quint32 seed = 0; seed < 40; ++seed) {
            QRandomGenerator chance(seed);
            Experiment experiment = byHand(builtInDesigns()[seed % builtInDesigns().size()].id);
            experiment.clients = 1 + int(seed % 3);
            experiment.sharedRequest = seed % 2 == 1;
            LabTest lab(experiment.design.recordKey);
            Run run(experiment, lab.file(), lab.pool());
            run.setDirector(
                [&chance](const QList<Choice> &among) { return std::optional(among[chance.bounded(int(among.size()))]); });
            run.start();
            LabTest::settle(run);
            const Moment &end = run.timeline().latest();
            QVERIFY(end.onTheWay().isEmpty());
            QVERIFY(end.error() || headlineOf(end).kind == Headline::Kind::Verdict);
        }
    }

    void areWordsOfASchedule()
    {
        const Schedule schedule{
            kRequest,        doubled(kRequest), {Turn::Arrival, 1, -1, false, 1}, {Turn::Step, 0}, kReply, lost(kReply),
            doubled(kReply), lost(kRequest)};
        const QString text = QStringLiteral("a1 d1 a2.2 1 ar1 xr1 dr1 x1");
        QCOMPARE(scheduleText(schedule), text);
        QCOMPARE(scheduleFromText(text), std::optional(schedule));
        for (const char *wrong : {"r1", "kr1", "ar", "x0", "a1.0", "c1.2", "dr1.x"})
            QVERIFY2(!scheduleFromText(QString::fromLatin1(wrong)), wrong);
    }
};

RETRYLAB_TEST(TestMessages)
#include "tst_messages.moc"
