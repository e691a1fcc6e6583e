#include "app/trace/tracedruns.h"
#include "app/trace/traceoracle.h"
#include "handlers/report/playback.h"
#include "handlers/report/playbacktrace.h"
#include "model/events/eventkinds.h"
#include "trace/runtracebuilder.h"

#include <QTextStream>

#include <functional>

using namespace retrylab;

class TestRunTrace : public QObject
{
    Q_OBJECT

    using Kind = TraceRow::Kind;

    TracedRuns m_runs;

    static QList<TraceRow> rowsOf(const RunTrace &trace, Kind kind)
    {
        QList<TraceRow> rows = trace.rows;
        rows.removeIf([kind](const TraceRow &row) { return row.kind != kind; });
        return rows;
    }

    static QList<int> clientsInColumns(const RunTrace &trace)
    {
        QList<int> clients;
        for (const TraceLane &lane : trace.lanes) {
            if (lane.kind == TraceLane::Kind::Client && lane.column >= 0)
                clients << lane.owner;
        }
        return clients;
    }

    static QString listing(const Recording &run, const RunTrace &trace)
    {
        QString text = settingsSummary(run.experiment);
        for (int i = 0; i < run.events.size(); ++i) {
            const Event &event = run.events[i];
            if (event.kind != EventKind::StepReached) {
                text += QStringLiteral("\n%1 %2 client %3 attempt %4 worker %5 step %6")
                            .arg(QString::number(i), eventKindName(event.kind))
                            .arg(event.client)
                            .arg(event.tryNo)
                            .arg(event.worker)
                            .arg(event.step);
            }
            for (const TraceRow &row : trace.rows) {
                if (row.event == i)
                    text += QStringLiteral("\n        to %1: %2").arg(row.lastEvent).arg(row.text(RunTrace::end));
            }
        }
        return text;
    }

    /// The trace at an earlier position is built as the window builds it, from all events.
    static TraceOracle::Faults faultsOfPrefix(const RunHistory &history, const TraceIndex &index, const RunTrace &whole,
                                              int request, int position)
    {
        TraceOracle::Faults faults;
        const auto require = [&](bool holds, const char *rule, int event) {
            if (!holds)
                faults.insert(rule, QStringLiteral("event %1, position %2").arg(event).arg(position));
        };
        const Recording &run = history.run();
        const RunTrace early = buildTrace(run.events, index, history.at(position), {.request = request});
        const RunTrace blind = buildTrace({run.experiment, run.file, run.events.first(position)}, {.request = request});
        require(early.text() == blind.text() && early.lanes.size() == blind.lanes.size() && early.columns == blind.columns,
                "a prefix reveals nothing later", 0);
        // Harm can give a client its column, and an unplanned power cut makes syncing matter.
        const auto mayLeave = [&](const TraceRow &row) {
            const bool isOnlyProof = early.columnOf(row) < 0 && row.isHighlighted() && row.change.isEmpty();
            return row.kind == Kind::Others || early.columns != whole.columns || (isOnlyProof && !early.columns.isEmpty());
        };
        const bool keepsDetails = history.hasPowerCut(position) == history.hasPowerCut(run.events.size());
        for (const TraceRow &row : early.rows) {
            require(row.lastEvent < position && row.provenAt <= position, "a prefix has no later row or highlight", row.event);
            const auto isSame = [&row](const TraceRow &later) { return later.event == row.event && later.kind == row.kind; };
            const auto isEqual = [&](const TraceRow &later) {
                return isSame(later) && later.caption == row.caption && later.change == row.change && later.arrow == row.arrow &&
                       (later.detail == row.detail || !keepsDetails);
            };
            const auto isGrouped = [&row](const TraceRow &later) {
                return later.kind == Kind::Group && later.event <= row.lastEvent && row.event <= later.lastEvent;
            };
            if (early.requests != whole.requests || row.count > 1 || mayLeave(row) ||
                &row == &early.rows[early.rowAt(position)] || std::ranges::any_of(whole.rows, isGrouped))
                continue;
            require(std::ranges::any_of(whole.rows, isSame), "a row stays", row.event);
            require(std::ranges::any_of(whole.rows, isEqual), "a caption knows nothing later", row.event);
        }
        return faults;
    }

    /// Checks the trace of each request, whole and at a few earlier positions.
    static void verify(const Recording &run)
    {
        const RunHistory history(run);
        TraceIndex index;
        for (int i = 0; i < run.events.size(); ++i)
            index.add(run.events[i], history.at(i + 1));
        QRandomGenerator random(quint32(run.events.size()));
        for (int request = 0; request < history.end().assessment().requestCount(); ++request) {
            const RunTrace trace = buildTrace(run, {.request = request});
            TraceOracle::Faults faults = TraceOracle::faultsOf(history, trace, request);
            GrowingTrace growing;
            for (int position = 1; request == 0 && position <= run.events.size(); position += 1 + position / 20) {
                const Moment &now = history.at(position);
                if (growing.at(run.events, index, now, {}).text() != buildTrace(run.events, index, now).text())
                    faults.insert("a growing trace equals a new one", QString::number(position));
            }
            for (int prefixes = request < 3 ? 6 : 1; prefixes > 0; --prefixes) {
                const int position = random.bounded(1, int(run.events.size()));
                if (request < history.at(position).assessment().requestCount())
                    faults.insert(faultsOfPrefix(history, index, trace, request, position));
            }
            if (faults.isEmpty())
                continue;
            QString message = QStringLiteral("request %1").arg(request);
            for (auto fault = faults.cbegin(); fault != faults.cend(); ++fault)
                message += "\nbroken: " + fault.key() + " (" + *fault + ')';
            QTextStream(stdout) << message << '\n' << listing(run, trace) << Qt::endl; // Too long for a test message.
            QFAIL("The trace does not match the events.");
        }
    }

    /// Verifies the run, and returns its default trace.
    RunTrace traceOf(const Experiment &experiment)
    {
        const Recording run = m_runs.play(experiment);
        verify(run);
        return buildTrace(run);
    }

    static Experiment race(QStringView design, int clients)
    {
        Experiment experiment = LabTest::experiment(design);
        setClients(experiment, clients, ClientMode::SameRequest);
        return experiment;
    }

    static Experiment windowCase(QStringView design, int clients, bool isShared, Fault::Kind fault, int killPoint)
    {
        Experiment experiment = LabTest::experiment(design);
        experiment.clients = clients;
        experiment.sharedRequest = isShared;
        experiment.fault = {fault, FaultPlace::beforeStep(killPoint)};
        return experiment;
    }

private Q_SLOTS:
    SAMPLED void randomRunsMatchTheirEvents_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(13);
        for (int seed = 0; seed < seedCount(400); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SAMPLED void randomRunsMatchTheirEvents()
    {
        QFETCH(int, seed);
        verify(m_runs.playRandom(seed));
    }

    void rareRunsMatchTheirEvents_data()
    {
        QTest::addColumn<int>("seed");
        QTest::newRow("a reused ID in a large race") << 1189;
        QTest::newRow("an earlier run's record is deleted before its request is sent") << 1236;
        QTest::newRow("the relay sends an earlier run's message") << 1503;
        QTest::newRow("an earlier run's record expires before its request is sent") << 1652;
        QTest::newRow("a lookup finds its own uncommitted record") << 1891;
    }
    void rareRunsMatchTheirEvents()
    {
        QFETCH(int, seed);
        const Recording run = m_runs.playRandom(seed);
        verify(run);
        QVERIFY(!buildTrace(run).text().contains("send message → 0 emails"));
    }

    void theOracleRejectsFalseTraces()
    {
        const RunHistory history(m_runs.play(LabTest::experiment(u"effect-first", "before-insert-record")));
        const RunTrace trace = buildTrace(history.run());
        QVERIFY(TraceOracle::faultsOf(history, trace, 0).isEmpty());
        const QList<std::function<void(QList<TraceRow> &, qsizetype)>> edits{
            [](QList<TraceRow> &rows, qsizetype i) { rows.removeAt(i); },
            [](QList<TraceRow> &rows, qsizetype i) { rows.insert(i, TraceRow(rows[i])); },
            [](QList<TraceRow> &rows, qsizetype i) { rows.swapItemsAt(i, (i + 1) % rows.size()); },
            [](QList<TraceRow> &rows, qsizetype i) { rows[i].change = "7 jobs, 0 records"; },
            [](QList<TraceRow> &rows, qsizetype i) { rows[i].count = 2; },
        };
        for (const auto &edit : edits) {
            for (qsizetype row = 0; row < trace.rows.size(); ++row) {
                RunTrace edited = trace;
                edit(edited.rows, row);
                QVERIFY2(!TraceOracle::faultsOf(history, edited, 0).isEmpty(), qPrintable(edited.text()));
            }
        }
    }

    void aKilledWorkerHasNoLaterRow()
    {
        const RunTrace trace = traceOf(windowCase(u"lookup-outside", 2, true, Fault::Kind::Kill, 4));
        const QList<TraceRow> kills = rowsOf(trace, Kind::Kill);
        QVERIFY(!kills.isEmpty());
        for (const TraceRow &kill : kills) {
            QList<TraceRow> later = trace.rows;
            later.removeIf([&kill](const TraceRow &row) {
                return row.event <= kill.event || row.client != kill.client || row.attempt != kill.attempt;
            });
            QCOMPARE(later.size(), 1);
            QCOMPARE(trace.lanes[later[0].lane].kind, TraceLane::Kind::Client);
            QVERIFY2(later[0].caption.contains("time"), qPrintable(later[0].caption));
        }
    }

    void thePurgeAfterAJumpOfTheClockHasTheLaterTime()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.keepSeconds = 3600;
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.moveClock(7200);
        run.askAgain(experiment.request);
        LabTest::settle(run);
        const QString text = buildTrace(run.recording()).text();
        QVERIFY2(text.contains("at 2 h; retention 1 h"), qPrintable(text));
    }

    void nothingRunsBetweenACommitAndTheCutAfterIt()
    {
        Experiment experiment = windowCase(u"cache-after-commit", 2, false, Fault::Kind::PowerCut, 4);
        experiment.file.synchronous = Synchronous::Extra;
        experiment.policy.backoffMs = 0;
        experiment.retryAfterSeconds = 60;
        const RunTrace trace = traceOf(experiment);
        const auto cut = std::ranges::find(trace.rows, Kind::PowerCut, &TraceRow::kind);
        QVERIFY(cut != trace.rows.end() && cut != trace.rows.begin());
        QCOMPARE(std::prev(cut)->caption, "COMMIT");
        QVERIFY2(std::prev(cut)->text(RunTrace::end).contains("synced"), qPrintable(trace.text()));
    }

    void aRaceOfThreeShowsEveryReplyAndRetry()
    {
        const RunTrace trace = traceOf(race(u"effect-first", 3));
        QCOMPARE(trace.columns.size(), 3); // Each has made a job.
        QStringList replies;
        for (const TraceRow &row : rowsOf(trace, Kind::Reply))
            replies << row.caption.section(u':', 0, 0);
        replies.sort();
        QCOMPARE(replies, (QStringList{"KEY_TAKEN", "KEY_TAKEN", "NEW", "REPLAY", "REPLAY"}));
        QCOMPARE(rowsOf(trace, Kind::Request).size(), 5);
        QCOMPARE(trace.rows.size(), 21);
    }

    void aBlockedStepNamesTheHolderOfTheLock()
    {
        Experiment experiment = race(u"one-commit", 2);
        QVERIFY(traceOf(experiment).text().contains("worker 2: BEGIN IMMEDIATE, waits for the lock held by worker 1"));
        experiment.file.lockWaitMs = 0;
        QVERIFY(traceOf(experiment).text().contains("worker 2: BEGIN IMMEDIATE, locked by worker 1"));
    }

    void bothEmailsOfARaceAreVisible()
    {
        Experiment experiment = windowCase(u"mail-before-commit", 3, true, Fault::Kind::PowerCut, 5);
        experiment.file = {Journal::Wal, Synchronous::Full, 0};
        experiment.policy.backoffMs = 0;
        QStringList emails;
        for (const TraceRow &row : traceOf(experiment).rows) {
            if (row.change.contains("email") && row.isHighlighted())
                emails << row.change;
        }
        QCOMPARE(emails, (QStringList{"1 email", "2 emails"}));
    }

    void aFirstAttemptIsNeverCalledARetry()
    {
        Experiment experiment = windowCase(u"set-value-version", 2, false, Fault::Kind::PowerCut, 2);
        experiment.requestsEach = 2;
        experiment.policy.backoffMs = 0;
        experiment.policy.jitter = 100;
        const Recording run = m_runs.play(experiment);
        verify(run);
        for (int request = 0; request < experiment.plannedRequests(); ++request) {
            for (const TraceRow &row : rowsOf(buildTrace(run, {.request = request}), Kind::Request))
                QCOMPARE(row.text(RunTrace::end).contains(QRegularExpression("retr|attempt [2-9]")), row.attempt > 1);
        }
    }

    void aRestartShowsTheValueThatSurvived()
    {
        Experiment experiment = LabTest::experiment(u"set-value", "after-reply");
        experiment.requestsEach = 2;
        experiment.fault.setCutsPower(true);
        experiment.fault.target = FaultTarget::onlyRequest(2);
        const RunTrace trace = traceOf(experiment);
        const QList<TraceRow> commits = rowsOf(trace, Kind::Step), restarts = rowsOf(trace, Kind::State);
        QVERIFY2(commits.size() == 2 && restarts.size() == 1, qPrintable(trace.text()));
        QCOMPARE(restarts[0].change, commits[0].change);
        QVERIFY2(restarts[0].detail.contains("a commit is lost"), qPrintable(trace.text()));
    }

    void equalAttemptsAreCounted()
    {
        Experiment experiment = LabTest::experiment(u"in-progress-key", "before-insert-job");
        experiment.policy.tries = 12;
        const RunTrace trace = traceOf(experiment);
        const QList<TraceRow> groups = rowsOf(trace, Kind::Group);
        QVERIFY2(groups.size() == 1 && trace.rows.size() <= 18, qPrintable(trace.text()));
        QCOMPARE(groups[0].caption, "attempts 3 to 12: IN_PROGRESS");
    }

    void groupedAttemptsNameTheirBackoffs()
    {
        Experiment experiment = LabTest::experiment(u"in-progress-key", "before-insert-job");
        experiment.policy.tries = 5;
        experiment.policy.backoffMs = 100;
        const QList<TraceRow> groups = rowsOf(traceOf(experiment), Kind::Group);
        QCOMPARE(groups.size(), 1);
        QCOMPARE(groups[0].summary(), "attempts 3 to 5: IN_PROGRESS, same steps, backoff 400 ms to 800 ms");
    }

    void aNewIdIsHighlightedOnlyIfTheOldOneWouldHaveHelped()
    {
        for (const auto &[design, isCause] : {std::pair(u"one-commit", true), {u"effect-only", false}}) {
            Experiment experiment = LabTest::experiment(design, "before-reply");
            experiment.policy.retryAs = RetryAs::NewNumber;
            QCOMPARE(traceOf(experiment).text().contains("a new ID"), isCause);
        }
    }

    void everyFalseReplayIsHighlighted()
    {
        LabTest lab;
        const Experiment experiment = LabTest::experiment(u"mail-after-commit", "before-send-mail");
        Run run(experiment, lab.file(), lab.pool());
        run.start();
        LabTest::settle(run);
        run.askAgain(experiment.request);
        LabTest::settle(run);
        const QString text = buildTrace({experiment, {}, run.timeline().events()}).text();
        QCOMPARE(text.count("REPLAY: job 1, but the email is missing"), 2);
        QCOMPARE(text.count("(sent by the user)"), 1);
        QVERIFY(text.contains("attempt 3 (sent by the user)"));
    }

    void aCutNamesTheOtherRequestThatItHit()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        experiment.requestsEach = 2;
        experiment.fault.setCutsPower(true);
        experiment.fault.target = FaultTarget::onlyRequest(2);
        const Recording run{experiment, {}, LabTest().run(experiment).events()};
        QCOMPARE(rowsOf(buildTrace(run, {.request = 0}), Kind::PowerCut).value(0).detail, "during request-7/2");
        QCOMPARE(rowsOf(buildTrace(run, {.request = 1}), Kind::PowerCut).value(0).detail, "before COMMIT");
    }

    void aRaceOfTenHasTheRowsOfARaceOfTwo()
    {
        const RunTrace two = traceOf(race(u"one-commit", 2)), ten = traceOf(race(u"one-commit", 10));
        QCOMPARE(clientsInColumns(ten), (QList{0, 1}));
        QCOMPARE(ten.rows.size(), two.rows.size() + 1);
        QCOMPARE(ten.rows.constLast().kind, Kind::Others);
        QCOMPARE(ten.rows.constLast().caption, "8 more: REPLAY job 1");
        QCOMPARE(ten.rowAt(RunTrace::end), ten.rows.size() - 2);
    }

    void theCommitsOfOtherClientsGoAcrossTheColumns()
    {
        const RunTrace trace = traceOf(race(u"lookup-outside-no-key", 10));
        QCOMPARE(trace.columns.size(), 2);
        QList<TraceRow> across = rowsOf(trace, Kind::Step);
        across.removeIf([&trace](const TraceRow &row) { return trace.columnOf(row) >= 0; });
        QCOMPARE(across.size(), 8);
        QCOMPARE(std::ranges::count(across, TraceRow::Change::Harmful, &TraceRow::changeKind), 8);
        QCOMPARE(trace.rows.constLast().caption, "8 more: NEW");
    }

    void theSelectedClientGetsTheSecondColumn()
    {
        for (const QStringView design : {u"one-commit", u"lookup-outside-no-key"}) {
            const RunHistory history(m_runs.play(race(design, 10)));
            for (const auto &[selected, second] : {std::pair(6, 6), {0, 1}, {10, 1}}) {
                const RunTrace trace = buildTrace(history.run(), {.client = selected});
                QCOMPARE(clientsInColumns(trace), (QList{0, second}));
                QCOMPARE(TraceOracle::faultsOf(history, trace, 0).keys(), QStringList());
            }
        }
    }

    void aRevealedRaceKeepsItsColumnsWhoeverWins()
    {
        Experiment experiment = race(u"one-commit", 4);
        experiment.schedule = {{Choice::Kind::Step, 3}};
        const Recording run = m_runs.play(experiment);
        const RunTrace whole = buildTrace(run);
        QCOMPARE(clientsInColumns(whole), (QList{0, 3}));
        for (qsizetype position = 1; position <= run.events.size(); ++position) {
            const Recording known{run.experiment, run.file, run.events.first(position)};
            const RunTrace presented = buildTrace(known, {.reservedLanes = whole.lanes});
            QCOMPARE(clientsInColumns(presented), (QList{0, 1}));
            QCOMPARE(rowsOf(presented, Kind::Others).size(), endOf(known).hasEnded() ? 1 : 0);
            QCOMPARE(presented.text(), buildTrace(known, {.hasFixedColumns = true}).text());
        }
    }

    void textOutputHasTheRowsOfEveryClient()
    {
        const QList<TraceRow> rows = rowsSince(m_runs.play(race(u"one-commit", 10)));
        QCOMPARE(std::ranges::count(rows, Kind::Reply, &TraceRow::kind), 10);
        QCOMPARE(std::ranges::count(rows, Kind::Others, &TraceRow::kind), 0);
    }

    void aPlaybackHasOneRowForEachEvent()
    {
        using Played = Playback::Event::Kind;
        const QList<std::pair<Played, Kind>> history{
            {Played::Request, Kind::Request}, {Played::Statement, Kind::Step},    {Played::Wait, Kind::Note},
            {Played::Kill, Kind::Kill},       {Played::Request, Kind::Request},   {Played::Statement, Kind::Step},
            {Played::Reply, Kind::Reply},     {Played::PowerCut, Kind::PowerCut}, {Played::State, Kind::State}};
        Playback playback;
        playback.tables.resize(1);
        for (const auto &[played, shown] : history)
            playback.events.append({.kind = played, .label = "label", .detail = "detail", .isWrong = played == Played::Reply});
        const RunTrace trace = buildTrace(playback);
        QCOMPARE(trace.rows.size(), history.size());
        for (int i = 0; i < history.size(); ++i) {
            QCOMPARE(trace.rows[i].event, i);
            QCOMPARE(trace.rows[i].kind, history[i].second);
            QCOMPARE(trace.rows[i].isHighlighted(), playback.events[i].isWrong);
            QVERIFY(!trace.rows[i].isHighlighted() || trace.rows[i].provenAt > i);
        }
    }

    void aRaceOfProgramsShowsWhoHoldsItsTransaction()
    {
        using Played = Playback::Event::Kind;
        Playback playback;
        playback.tables.resize(1);
        const auto add = [&playback](Played kind, int process, const QString &sql = {}) {
            Playback::Event &event = playback.events.emplace_back();
            event.kind = kind;
            event.process = process;
            event.label = sql.section(u' ', 0, 0);
            event.detail = sql;
            event.isInTransaction = !sql.isEmpty();
        };
        add(Played::Request, 0);
        add(Played::Request, 1);
        add(Played::Statement, 1, "INSERT OR IGNORE INTO requests VALUES(1)");
        add(Played::Statement, 1, "COMMIT");
        add(Played::Wait, 1);
        add(Played::Commit, 1);
        const RunTrace trace = buildTrace(playback);
        const auto holdsTransaction = [&trace](int row) {
            return std::ranges::count(trace.rows[row].bars, TraceBar::State::InTransaction, &TraceBar::below) == 1;
        };
        QCOMPARE(trace.columns, (QStringList{"process 1", "process 2"}));
        for (int row = 0; row < trace.rows.size(); ++row)
            QCOMPARE(trace.columnOf(trace.rows[row]), playback.events[row].process);
        QCOMPARE(trace.rows[2].caption, "INSERT OR IGNORE requests");
        QVERIFY(holdsTransaction(3) && holdsTransaction(4) && !holdsTransaction(5));
    }
};

RETRYLAB_TEST(TestRunTrace)
#include "tst_runtrace.moc"
