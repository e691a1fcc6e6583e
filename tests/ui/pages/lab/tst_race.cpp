#include "pages/lab/labview.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"


using namespace retrylab;

/// Two workers with the same request, each step of each by the user's hand, in the real window.
class TestRace : public QObject, private WindowTest
{
    Q_OBJECT
    using Phase = WorkerStatus::Phase;

    DiagramReader diagram() const { return DiagramReader(find<TimelineView>()); }
    DiagramProcess box(int number) const { return diagram().diagram().workers.value(number - 1); }
    WorkerStatus worker(int number) const { return now().workers().value(number - 1); }
    bool isReady(int number) const { return diagram().offers(DiagramReader::on(Choice::Kind::Step, number - 1)); }

    /// Two clients, paused, with both requests in the hands of workers.
    void begin(QStringView design)
    {
        open();
        stepByStep();
        Experiment race;
        race.design = *findDesign(design);
        race.clients = 2;
        race.sharedRequest = true;
        m_window->view().setExperiment(race);
        for (int i = 0; i < 2; ++i) {
            press("step");
            QTRY_COMPARE(worker(i + 1).phase, Phase::AtStep);
            QTRY_COMPARE(worker(i + 1).step, 0);
            QTRY_VERIFY(isReady(i + 1));
        }
        QTRY_VERIFY(isReady(1) && isReady(2));
    }

    /// What a step of this worker led to has been told.
    bool hasRested(int number, const WorkerStatus &before) const
    {
        const WorkerStatus w = worker(number);
        return w.phase == Phase::Blocked || w.phase == Phase::Idle || w.phase == Phase::Dead
            || (w.phase == Phase::AtStep && (w.step != before.step || before.phase != Phase::AtStep));
    }
    void step(int number, bool byKey = false)
    {
        QTRY_VERIFY(isReady(number));
        const WorkerStatus before = worker(number);
        const auto events = m_window->session().timeline().events().size();
        if (byKey)
            QTest::keyClick(m_window.get(), Qt::Key(Qt::Key_0 + number), Qt::AltModifier);
        else
            choose(Choice::Kind::Step, number);
        QTRY_VERIFY(m_window->session().timeline().events().size() > events && hasRested(number, before));
    }
    void stepToTheEnd(int number)
    {
        for (int i = 0; i < 10 && worker(number).phase != Phase::Idle; ++i)
            step(number);
        QCOMPARE(worker(number).phase, Phase::Idle);
    }
    ReplyKind replyOf(int client) const { return now().clients().value(client - 1).reply.value_or(Reply()).kind; }
    void choose(Choice::Kind kind, int number)
    {
        QTRY_VERIFY(diagram().offers(DiagramReader::on(kind, number - 1))); // The choices arrive after their events.
        QVERIFY(diagram().choose(DiagramReader::on(kind, number - 1)));
    }
    TraceReader trace() const { return TraceReader(find<TimelineView>()); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    /// The right design: the second waits for the write lock, then finds the record.
    void secondWaitsAndGetsReplay()
    {
        begin(u"one-commit");
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QVERIFY(diagram().spoken().contains(QString("PID %1").arg(worker(1).pid)));
        QCOMPARE(diagram().texts().filter("BEGIN IMMEDIATE").size(), 2);
        step(1);
        QCOMPARE(worker(1).txn, protocol::TxnState::Write);
        QVERIFY(box(1).holdsLock);
        const TraceRow begun = trace().rows().constLast();
        QCOMPARE(trace().currentText(), "worker 1: BEGIN IMMEDIATE");
        QCOMPARE(std::ranges::find(begun.bars, begun.lane, &TraceBar::lane)->below, TraceBar::State::InTransaction);
        step(2, true);
        QCOMPARE(worker(2).phase, Phase::Blocked);
        QTRY_VERIFY(!isReady(2));
        QVERIFY(diagram().texts().contains("waits for the lock"));
        QVERIFY2(trace().currentText().startsWith("worker 2: BEGIN IMMEDIATE, waits for the lock"), qPrintable(trace().text()));
        for (const char *what : {"SELECT requests", "INSERT jobs", "INSERT requests", "COMMIT"}) {
            QTRY_COMPARE(box(1).nextStep, what);
            QVERIFY(!isReady(2));
            step(1);
        }
        QCOMPARE(worker(1).txn, protocol::TxnState::None);
        QTRY_VERIFY(isReady(2));
        stepToTheEnd(1);
        QTRY_VERIFY(!isReady(1));
        QVERIFY(isReady(2)); // The last one alone is still the user's.
        stepToTheEnd(2);
        stepUntilSettled();
        QCOMPARE(replyOf(1), ReplyKind::New);
        QCOMPARE(replyOf(2), ReplyKind::Replay);
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(countsByShell(file()), "1,1");
    }

    /// The look-up was before the transaction: only the primary key stops the second insert.
    void secondFailsAtItsKey()
    {
        begin(u"lookup-outside");
        step(1); // Both look up, and find nothing.
        step(2);
        stepToTheEnd(1);
        for (int i = 0; i < 3; ++i) // BEGIN IMMEDIATE, INSERT jobs, and the INSERT that the key refuses.
            step(2);
        const auto &events = m_window->session().timeline().events();
        const auto failed = std::find_if(events.begin(), events.end(), [](const Event &e) {
            return e.kind == EventKind::StepDone && e.worker == 1 && !e.facts->error.isEmpty();
        });
        QVERIFY(failed != events.end() && failed->facts->rolledBack);
        stepUntilSettled();
        QCOMPARE(replyOf(1), ReplyKind::New);
        QVERIFY(now().clients().value(1).reply.has_value());
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(countsByShell(file()), "1,1");
    }

    void withoutKeyBothInsert()
    {
        begin(u"lookup-outside-no-key");
        step(1);
        step(2);
        stepToTheEnd(1);
        stepToTheEnd(2);
        stepUntilSettled();
        QCOMPARE(replyOf(1), ReplyKind::New);
        QCOMPARE(replyOf(2), ReplyKind::New);
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(countsByShell(file()), "2,2");
    }

    /// The other things that can become of a worker and of a client.
    void killOneAndRingAClock()
    {
        begin(u"one-commit");
        step(1);
        step(2);
        QCOMPARE(worker(2).phase, Phase::Blocked);
        const qint64 pid = worker(1).pid;
        choose(Choice::Kind::Kill, 1); // Killed, it lets the lock go.
        QTRY_COMPARE(worker(1).phase, Phase::Dead);
        QVERIFY(!processExists(pid));
        QVERIFY(now().kill()->byHand);
        QTRY_VERIFY(isReady(2));
        stepToTheEnd(2);
        QCOMPARE(replyOf(2), ReplyKind::New);
        choose(Choice::Kind::Client, 1);
        QTRY_COMPARE(now().clients().constFirst().state, Moment::Client::State::BackingOff);
        stepUntilSettled();
        QCOMPARE(replyOf(1), ReplyKind::Replay);
        QCOMPARE(countsByShell(file()), "1,1");
    }

    void lockWaitIsOver()
    {
        begin(u"one-commit");
        step(1);
        step(2);
        choose(Choice::Kind::Lock, 2);
        QTRY_COMPARE(worker(2).phase, Phase::Idle);
        QCOMPARE(replyOf(2), ReplyKind::Busy);
        stepToTheEnd(1);
        stepUntilSettled();
        QCOMPARE(replyOf(2), ReplyKind::Replay);
        QCOMPARE(now().verdict(), Verdict::Once);
    }

    /// Five actions: Race, Step, one click on each worker, and Resume.
    void aClickOnTheFirstWorkerSendsTheOtherRequests()
    {
        openWindow({1366, 768});
        chooseClients(u"same");
        press("step");
        for (const int number : {1, 2}) {
            choose(Choice::Kind::Step, number);
            QTRY_COMPARE(worker(number).found, false);
        }
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
    }

    void aRewoundRaceTakesAnotherOrder()
    {
        begin(u"lookup-outside-no-key");
        step(1);
        const qsizetype afterFirstLookup = m_window->session().timeline().events().size();
        fullSpeed();
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        find<PlaybackModel>()->seek(afterFirstLookup);
        diagram().unfold();
        choose(Choice::Kind::Step, 1);
        QTRY_VERIFY(!now().hasEnded() && worker(1).inTransaction);
        stepToTheEnd(1);
        press("run");
        settle();
        QCOMPARE(countsByShell(file()), "1,1");
    }

    void inKorean()
    {
        begin(u"one-commit");
        step(1);
        Language::use(QStringLiteral("ko"));
        step(2);
        QTRY_VERIFY(!diagram().texts().filter("잠금").isEmpty());
        fullSpeed();
        press("run"); // Goes on by itself.
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
    }
};

RETRYLAB_TEST(TestRace)
#include "tst_race.moc"
