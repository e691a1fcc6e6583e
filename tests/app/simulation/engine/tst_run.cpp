#include "narration/why.h"
#include "support/labtest.h"
#include "support/platform/death.h"
#include "support/terminal.h"

#include <QDeadlineTimer>
#include <QSignalSpy>
#include <QSqlQuery>

using namespace retrylab;

/// Clients, workers and the hand of the user, through real processes.
class TestRun : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// The result of a run is its own, whatever another program does to the file afterwards.
    void resultStaysWhatItWas()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.fault.place = FaultPlace::beforeStep(4);
        Moment moment = lab.run(experiment).latest();
        const Outcome outcome = outcomeOf(moment);
        QCOMPARE(outcome.afterRetry, (Counts{1, 1}));
        Event other;
        other.kind = EventKind::FileChanged;
        auto changes = std::make_shared<SeenChanges>();
        changes->rows.jobsAdded.append({7, QStringLiteral("p")});
        changes->jobOrigins.append(Origin());
        changes->rows.counts = {2, 1};
        other.changes = changes;
        moment.apply(other);
        QCOMPARE(moment.counts(), (Counts{2, 1}));
        QVERIFY(outcomeOf(moment) == outcome);
    }

    /// The chapter's first experiment and its first exercise.
    void submit()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment();
        Run run(experiment, lab.file(), lab.pool());
        const Request same = experiment.request;
        Request other = same;
        other.payload = QStringLiteral("different");
        run.start();
        LabTest::settle(run);
        run.askAgain(same);
        LabTest::settle(run);
        run.askAgain(other);
        LabTest::settle(run);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,1"));
        run.deleteRecords();
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("1,0"));
        run.askAgain(same);
        LabTest::settle(run);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("2,1"));
        const QList<Reply> expected{{ReplyKind::New, 1, {}},
                                    {ReplyKind::Replay, 1, {}},
                                    {ReplyKind::PayloadConflict, std::nullopt, {}},
                                    {ReplyKind::New, 2, {}}};
        QCOMPARE(repliesOf(run.timeline()), expected);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Duplicate);
    }

    /// Step by step nothing happens by itself, and each step does one thing.
    void stepByStep()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(u"one-commit", QStringLiteral("before-commit")), lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        QCOMPARE(countOf(run.timeline(), EventKind::RequestSent), 0);
        int steps = 0;
        QSignalSpy happened(&run, &Run::happened);
        while (!run.isSettled() && steps < 100) {
            const qsizetype before = run.timeline().events().size();
            const int done = countOf(run.timeline(), EventKind::StepDone);
            run.step();
            QTRY_VERIFY((run.timeline().events().size() > before && !run.isBusy()) || run.isSettled());
            QVERIFY(countOf(run.timeline(), EventKind::StepDone) <= done + 1);
            ++steps;
        }
        QVERIFY(run.isSettled());
        QCOMPARE(outcomeOf(run.timeline().latest()).afterRetry, (Counts{1, 1}));
    }

    /// In the middle of a transaction its rows are ghosts: the worker has them, the file has not.
    void ghostsVanishAtTheKill()
    {
        UnforkedLabTest lab;
        const Timeline timeline = lab.run(LabTest::experiment(u"one-commit", QStringLiteral("before-commit")));
        bool sawGhosts = false;
        for (qsizetype i = 0; i <= timeline.events().size(); ++i) {
            const Moment moment = timeline.at(i);
            for (const WorkerStatus &worker : moment.workers()) {
                if (!worker.ghostRecords.isEmpty() && !moment.retriedAfterKill()) {
                    sawGhosts = true;
                    QCOMPARE(worker.ghostJobs.size(), 1);
                    QCOMPARE(worker.ghostRecords.constFirst().result, std::optional(worker.ghostJobs.constFirst().id));
                    QVERIFY(moment.jobs().isEmpty());
                }
                if (worker.phase == WorkerStatus::Phase::Dead)
                    QVERIFY(worker.ghostJobs.isEmpty() && worker.ghostRecords.isEmpty());
            }
        }
        QVERIFY(sawGhosts);
        QVERIFY(lastEventOfKind(timeline, EventKind::FilesSeen).files);
    }

    void killByHand()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(), lab.file(), lab.pool());
        run.setPace(Run::Paused);
        run.start();
        for (int i = 0; i < 4; ++i) {
            const qsizetype before = run.timeline().events().size();
            run.step();
            QTRY_VERIFY(run.timeline().events().size() > before
                        && run.timeline().events().constLast().kind == EventKind::StepReached);
        }
        QCOMPARE(run.timeline().latest().workers().constFirst().ghostJobs.size(), 1);
        run.killWorkers();
        QTRY_COMPARE(countOf(run.timeline(), EventKind::FileRead), 1);
        const Moment moment = run.timeline().latest();
        QVERIFY(moment.kill()->byHand);
        QCOMPARE(moment.kill()->counts, Counts());
        QCOMPARE(moment.counts(), Counts());
        run.setPace(Run::Unlimited);
        LabTest::settle(run);
        QCOMPARE(outcomeOf(run.timeline().latest()).verdict, Verdict::Once);
    }

    /// Killed with nothing in hand: nothing happens, in any state of the run.
    void killWithoutWork()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(), lab.file(), lab.pool());
        run.killWorkers();
        run.start();
        LabTest::settle(run);
        run.killWorkers();
        QCOMPARE(countOf(run.timeline(), EventKind::Killed), 0);
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    void clientGivesUp()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.policy.tries = 1;
        const Timeline timeline = lab.run(experiment);
        QCOMPARE(countOf(timeline, EventKind::RequestSent), 1);
        QCOMPARE(countOf(timeline, EventKind::ClientGaveUp), 1);
        const Outcome outcome = outcomeOf(timeline.latest());
        QCOMPARE(outcome.afterKill, Counts());
        QVERIFY(!outcome.afterRetry);
    }

    /// Timeout and back-off are times on the lab clock, which jumps when nothing else can happen.
    void policyIsKept()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.policy = {3, 50'000, 20'000};
        const Timeline timeline = lab.run(experiment);
        qint64 sent = -1, timedOut = -1, again = -1;
        for (const Event &event : timeline.events()) {
            if (event.kind == EventKind::RequestSent)
                (sent < 0 ? sent : again) = event.labMs;
            if (event.kind == EventKind::ClientTimedOut)
                timedOut = event.labMs;
        }
        QCOMPARE(timedOut - sent, 50'000);
        QVERIFY(again - timedOut >= 20'000);
        QCOMPARE(outcomeOf(timeline.latest()).verdict, Verdict::Once);
    }

    /// A slow pace is for the spectators: on the lab clock no time passes between two things.
    void paceWearsNobodysPatience()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.policy.timeoutMs = 200;
        Run run(experiment, lab.file(), lab.pool());
        run.setPace(60); // A dozen things at this pace take far longer than the client would wait.
        run.start();
        LabTest::settle(run);
        QCOMPARE(countOf(run.timeline(), EventKind::ClientTimedOut), 1);
        QCOMPARE(countOf(run.timeline(), EventKind::StepBlocked), 0);
        QCOMPARE(outcomeOf(run.timeline().latest()).afterRetry, (Counts{1, 1}));
    }

    /// The first process on a cold disk, with a virus scanner, takes longer than a client waits.
    void slowStartWearsNobodysPatience()
    {
#ifdef Q_OS_WIN
        QSKIP("No script is a program there.");
#endif
        UnforkedLabTest lab;
        QFile slow(lab.folder() + "/worker");
        QVERIFY(slow.open(QIODevice::WriteOnly));
        slow.write("#!/bin/sh\nsleep 0.6\nexec '" + QFile::encodeName(WorkerPool::defaultProgram()) + "' \"$@\"\n");
        slow.close();
        QVERIFY(slow.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
        WorkerPool pool(slow.fileName(), 0, false);
        Experiment experiment = LabTest::experiment();
        experiment.policy.timeoutMs = 500;
        Run run(experiment, lab.file(), pool);
        run.start();
        LabTest::settle(run);
        QCOMPARE(countOf(run.timeline(), EventKind::ClientTimedOut), 0);
        QCOMPARE(repliesOf(run.timeline()), (QList<Reply>{{ReplyKind::New, 1, {}}}));
    }

    /// Windows knows no signals.
    void killsAreToldAsTheSystemKnowsThem()
    {
        QCOMPARE(deathText(9), "signal 9");
        QCOMPARE(deathText(62097), "ended by TerminateProcess"); // What QProcess reports there.
    }

    void manyClients_data()
    {
        QTest::addColumn<Journal>("journal");
        QTest::newRow("DELETE") << Journal::Delete;
        QTest::newRow("WAL") << Journal::Wal;
    }
    void manyClients()
    {
        QFETCH(Journal, journal);
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        experiment.clients = 5;
        experiment.file.journal = journal;
        experiment.policy.timeoutMs = 60'000;
        const Timeline timeline = lab.run(experiment);
        QCOMPARE(countOf(timeline, EventKind::Killed), 5);
        QCOMPARE(timeline.latest().verdict(), Verdict::Once);
        QCOMPARE(countsByShell(lab.file()), QStringLiteral("5,5"));
        for (int i = 0; i < 5; ++i)
            QCOMPARE(timeline.latest().assessment().of(experiment.requestOf(i)).evidence.jobs, 1);
    }

    void existingRowsStayUnlessEmptied()
    {
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment();
        (void)lab.run(experiment);
        experiment.emptyFirst = false;
        const Timeline again = lab.run(experiment);
        QCOMPARE(repliesOf(again), (QList<Reply>{{ReplyKind::Replay, 1, {}}}));
        QCOMPARE(again.latest().verdict(), Verdict::Once);
        experiment.fault.place = FaultPlace::beforeStep(4);
        const Timeline missed = lab.run(experiment);
        QCOMPARE(countOf(missed, EventKind::KillPointMissed), 0); // COMMIT ends the look-up's transaction, too.
        QCOMPARE(missed.latest().verdict(), Verdict::Once);
        experiment.fault.place = FaultPlace::beforeStep(2);
        QCOMPARE(countOf(lab.run(experiment), EventKind::KillPointMissed), 1);
        experiment.emptyFirst = true;
        QCOMPARE(repliesOf(lab.run(experiment)).constLast().kind, ReplyKind::New);
    }

    void awkwardTextGoesThroughUnchanged_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("SQL and markup") << "'; DROP TABLE jobs; -- \" ? :a @b $c %1 %s \\ <b>&amp;";
        QString controls; // NUL, too.
        for (char16_t c = 0; c < 0xa0; c += c == 0x1f ? 0x60 : 1)
            controls += QChar(c);
        QTest::newRow("control characters") << u'a' + controls + u'b';
        QString planes; // Letters, what is not assigned, and what is no character at all.
        for (char32_t plane = 0; plane < 17; ++plane) {
            for (char32_t c : {0x0041u, 0x1F60u, 0xFEFFu, plane == 0 ? 0xFFFDu : 0xFFFFu})
                planes += QChar::fromUcs4(plane * 0x10000 + c);
        }
        QTest::newRow("every plane of Unicode") << planes;
        QTest::newRow("from right to left") << QStringLiteral("עברית \u202e العربية \u2066 한글 e\u0301\u0323 👩‍💻");
        QTest::newRow("the longest, each character six in JSON") << QString(Request::longestText, QChar(u'\0'));
    }
    /// To the worker, into the file and back.
    void awkwardTextGoesThroughUnchanged()
    {
        QFETCH(QString, text);
        UnforkedLabTest lab;
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("before-reply"));
        experiment.request = {text, text, text};
        QCOMPARE(experiment.request.problem(), QString());
        const Timeline timeline = lab.run(experiment);
        QCOMPARE(timeline.latest().verdict(), Verdict::Once);
        const RecordRow &record = timeline.latest().records().constFirst().row;
        QVERIFY(record.scope == text && record.rid == text && record.payload == text);
        QVERIFY(timeline.latest().jobs().constFirst().row.payload == text);
        const Ended shell = sqliteShell(lab.file(), "SELECT hex(scope) || hex(rid) || hex(requests.payload) || hex(jobs.payload) FROM requests, jobs");
        QVERIFY(shell.out.trimmed().toUtf8() == text.toUtf8().toHex().toUpper().repeated(4));
    }

    /// What cannot be stored unchanged is refused in words.
    void badRequests_data()
    {
        QTest::addColumn<Request>("request");
        QTest::addColumn<QString>("said");
        const QString most(Request::longestText, u'x');
        QTest::newRow("no scope") << Request{"", "r", "p"} << "scope must not be empty";
        QTest::newRow("no request number") << Request{"s", "", "p"} << "request ID must not be empty";
        QTest::newRow("scope too long") << Request{most + u'x', "r", "p"} << "scope is too long";
        QTest::newRow("payload too long") << Request{"s", "r", most + u'x'} << "payload is too long";
        QTest::newRow("half a character") << Request{"s", QString("r") + QChar(0xd83d), "p"} << "rid contains a character";
        QTest::newRow("the other half") << Request{"s", "r", QChar(0xde00) + QString("p")} << "payload contains a character";
        QTest::newRow("no character") << Request{"s", "r", QString("p") + QChar(0xffff)} << "payload contains a character";
        QTest::newRow("byte order mark") << Request{QChar(0xfeff) + QString("s"), "r", "p"} << "scope contains a character";
        QTest::newRow("good") << Request{"s", "r", ""} << "";
    }
    void badRequests()
    {
        QFETCH(Request, request);
        QFETCH(QString, said);
        QVERIFY(request.problem().contains(said) && request.problem().isEmpty() == said.isEmpty());
        QVERIFY(request.problem().size() < 200);
    }

    /// While a run is settled another program's commits appear; a run can end at any point without leaving a worker.
    void otherProgramsAreSeen()
    {
        UnforkedLabTest lab;
        Run run(LabTest::experiment(), lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        auto other = LabFile::open(lab.file(), {});
        QVERIFY(QSqlQuery((*other)->database()).exec(QStringLiteral("INSERT INTO jobs(payload) VALUES('theirs')")));
        QTRY_COMPARE(countOf(run.timeline(), EventKind::FileChanged), 1);
        QCOMPARE(run.timeline().latest().counts(), (Counts{2, 1}));
        QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
    }

    void runEndsAnywhere()
    {
        UnforkedLabTest lab;
        WorkerPool pool(WorkerPool::defaultProgram(), 0, false);
        for (int events = 1; events < 20; ++events) {
            qint64 pid = 0;
            {
                Run run(LabTest::experiment(u"one-commit", QStringLiteral("before-commit")), lab.file(), pool);
                run.start();
                QTRY_VERIFY(run.timeline().events().size() >= events || run.isSettled());
                if (!run.timeline().latest().workers().isEmpty())
                    pid = run.timeline().latest().workers().constLast().pid;
            }
            if (pid > 0)
                QVERIFY(!processExists(pid));
        }
    }

    /// The explanation follows from what happened: the same words for the same facts, whatever the design's name.
    void explanationFollowsTheFacts()
    {
        UnforkedLabTest lab;
        Experiment renamed = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        renamed.design.id = QStringLiteral("some other name");
        const Timeline badRun = lab.run(renamed);
        Experiment relaxed = LabTest::experiment(u"one-commit", QStringLiteral("before-commit"));
        relaxed.file.synchronous = Synchronous::Off;
        const Timeline goodRun = lab.run(relaxed);
        const Moment &bad = badRun.latest(), &good = goodRun.latest();
        QVERIFY(describedEvents(badRun).contains(QStringLiteral("1 job, 0 records")));
        QVERIFY(describedEvents(goodRun).contains(QStringLiteral("rolled back")));
        QVERIFY(explain(good).paragraphs != explain(bad).paragraphs);
        QVERIFY(explain(good).paragraphs.constFirst().contains("rolled the job back"));
    }

    /// A laptop that slept, or a debugger: what the workers have said meanwhile is heard before any of them is taken for dead.
    SLOW void standingStillIsNobodysSilence()
    {
        UnforkedLabTest lab;
        int failures = 1;
        // On a busy machine it may be a worker that had no processor for so long. Then all have more time, and this stands longer.
        for (int longest = 100; failures > 0 && longest <= 3200; longest *= 2) {
            Run run(LabTest::experiment(), lab.file(), lab.pool());
            run.setLongestSilence(longest);
            connect(&run, &Run::happened, this, [longest](const Event &event) {
                if (event.kind != EventKind::StepReached)
                    return;
                const QDeadlineTimer still(2 * longest);
                while (!still.hasExpired())
                    continue;
            });
            run.start();
            LabTest::settle(run);
            failures = countOf(run.timeline(), EventKind::Failed) + countOf(run.timeline(), EventKind::WorkerEnded);
            if (failures == 0)
                QCOMPARE(run.timeline().latest().verdict(), Verdict::Once);
        }
        QCOMPARE(failures, 0);
    }

    /// As while a class thinks about the question.
    void workersAreHeardAfterASilence()
    {
        int heard = 0;
        std::vector<std::unique_ptr<WorkerProcess>> workers(8);
        for (auto &worker : workers) {
            worker = std::make_unique<WorkerProcess>(WorkerPool::defaultProgram());
            connect(worker.get(), &WorkerProcess::message, this, [&heard] { ++heard; });
            worker->start({});
            QTRY_VERIFY(worker->isReady());
        }
        for (int round = 1; round <= 2; ++round) {
#ifdef Q_OS_WIN
            QTest::qWait(7'000); // The silence is what is tested: Wine ends the threads that read after five seconds.
#endif
            for (const auto &worker : workers)
                worker->send(protocol::Close{});
            QTRY_COMPARE(heard, round * int(workers.size()));
        }
    }
};

RETRYLAB_TEST(TestRun)
#include "tst_run.moc"
