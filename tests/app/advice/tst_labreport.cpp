#include "model/history/recordcopies.h"
#include "advice/fixsearch.h"
#include "advice/labreport.h"
#include "guarantees/checkrunner.h"
#include "model/experiment/clientmode.h"
#include "model/history/testedcauses.h"
#include "support/harm/causerepairs.h"
#include "support/harm/harmoracle.h"
#include "support/limitedeventloop.h"
#include "support/randomruns.h"
#include "trace/harmproof.h"
#include "trace/runtracebuilder.h"

using namespace retrylab;

/// What the Lab says about a run is checked against its events and against further runs, and each suggestion is executed.
/// RETRYLAB_SEEDS=5000 tries more runs.
class TestLabReport : public QObject
{
    Q_OBJECT

    using Change = Fix::Change;
    using Kind = RunReason::Kind;

    struct Played
    {
        RunPlan plan;
        Timeline run;
        ExpectedRun expected; ///< From the oracle.
        LabReport report;

        const Moment &end() const { return run.latest(); }
        bool isHarmless() const
        {
            return expected.skipReason.isEmpty() ? isHarmlessId(expected.verdict) : !isBad(end().verdict());
        }
    };

    std::unique_ptr<PlanPlayer> m_player;
    GuaranteeCache m_guarantees;
    QList<Experiment> m_followed; ///< Suggestions whose paths have been checked to their ends.
    QMap<QString, int> m_counts;

    static bool isHarmlessId(const QString &verdict) { return verdict == "once" || verdict == "nothing"; }

    static bool has(const Timeline &run, const std::function<bool(const Event &)> &matches)
    {
        return std::ranges::any_of(run.events(), matches);
    }

    std::optional<Fix> findFix(const QList<Fix> &candidates)
    {
        std::optional<Fix> found;
        LimitedEventLoop loop;
        if (candidates.isEmpty())
            return found;
        const FixSearch search(candidates, m_player->folder(), m_player->pool(), [&](const Result<std::optional<Fix>> &result) {
            if (!result)
                qFatal("%s", qPrintable(result.error().text()));
            found = *result;
            loop.quit();
        });
        loop.exec();
        return found;
    }

    /// Gives reportOf() the results that the window's background runs would.
    Played play(RunPlan plan, bool searchesGuarantees = true)
    {
        Timeline run = m_player->play(plan);
        const ExpectedRun expected = expectedResult({run.experiment(), {}, run.events()}, m_player->file());
        LabState state{plan.experiment, run};
        state.fix = findFix(fixesToTry(state));
        if (searchesGuarantees && !isBad(run.latest().verdict()) && !plan.experiment.isTraffic()) {
            const GuaranteeTable pending = GuaranteeTable::of({plan.experiment.design}, GuaranteeSettings::of(plan.experiment));
            state.guarantees = *searchGuarantees(pending, m_guarantees);
        }
        const LabReport report = reportOf(state);
        return {plan, run, expected, report};
    }

    Played follow(const Suggestion &suggestion)
    {
        RunPlan plan{suggestion.experiment};
        if (suggestion.kind == Suggestion::Kind::Traffic)
            plan.experiment.trafficRequests = 30;
        return play(plan);
    }

    // Each of these returns its first problem, or an empty string.

    static QString problemWithBackground(const Played &played)
    {
        LabState state{played.plan.experiment, played.run};
        const LabReport early = reportOf(state);
        if (early.headline != played.report.headline || early.suggestion)
            return "the headline waits for a background run, or a suggestion does not";
        state.hidesAnswers = true;
        state.fix = Fix{{Change::Level}, played.plan.experiment, played.plan.experiment};
        const LabReport hidden = reportOf(state);
        return hidden.suggestion || hidden.showsGuarantees || !fixesToTry(state).isEmpty() ? "an answer is revealed" : "";
    }

    static bool isReasonInEvents(const RunReason &reason, const Played &played)
    {
        const Timeline &run = played.run;
        const QList<Event> &events = run.events();
        const auto cut = std::ranges::find_if(events, &Event::powerCut);
        const auto hasReply = [&](ReplyKind kind) {
            return has(run, [kind](const Event &event) { return event.reply && event.reply->kind == kind; });
        };
        const auto writesDatabase = [](const Event &event) { return std::ranges::any_of(event.facts->ops, writesPages); };
        const auto isRetry = [](const Event &event) { return event.kind == EventKind::RequestSent && event.tryNo > 1; };
        const auto addsRows = [](const Event &event) {
            return event.changes && !(event.changes->rows.jobsAdded.isEmpty() && event.changes->rows.recordsAdded.isEmpty());
        };
        const bool isDurable = run.experiment().file.isDurable(), wasCut = cut != events.end();
        const bool isCorrupt = !std::ranges::all_of(events, &Event::intact);
        switch (reason.kind) {
        case Kind::None: return true;
        case Kind::Causes: return !played.isHarmless();
        case Kind::EarlierRows:
        case Kind::AlreadyDone: return false; // Every run here starts on empty tables.
        case Kind::FaultMissed:
            return run.experiment().fault.isSet() || run.experiment().cutAfterRequests > 0 ||
                   run.experiment().service != ServiceFate::Up;
        case Kind::NoFault: return countOf(run, EventKind::Killed) == 0 && !has(run, isRetry);
        case Kind::NothingAtStake: return wasCut && std::none_of(events.begin(), cut, addsRows);
        case Kind::PartlyTested: return run.experiment().fault.place.isAnywhere() && countOf(run, EventKind::Killed) > 0;
        case Kind::MessageDelayed: return countOf(run, EventKind::MessageHeld) > 0;
        case Kind::OutboxNotEmpty: return !played.end().unsent().isEmpty();
        case Kind::TornJournal: return wasCut && isCorrupt && !has(run, writesDatabase);
        case Kind::TornWrites: return wasCut && isCorrupt;
        case Kind::Reconciled: return played.plan.actions.contains(RunPlan::Action::Reconcile);
        case Kind::Restored: return played.isHarmless() && has(run, isRetry);
        case Kind::Expired: return hasReply(ReplyKind::Expired);
        case Kind::PayloadConflict:
        case Kind::RetryRejected: return hasReply(ReplyKind::PayloadConflict);
        case Kind::OtherScope: return false; // No action here changes the scope.
        case Kind::GaveUp: return countOf(run, EventKind::ClientGaveUp) > 0;
        case Kind::CommitRepeated: return wasCut && !isDurable && std::any_of(cut, events.end(), isRetry);
        case Kind::WrittenBack: return wasCut && !isDurable && played.end().cut()->outcomes.size() > 1;
        case Kind::Durable: return wasCut && isDurable && std::any_of(events.begin(), cut, addsRows);
        case Kind::Prevented: return played.isHarmless(); // tst_why finds each safeguard in the events.
        case Kind::AtRisk: return false;                  // Only in running traffic.
        case Kind::RetriesWithoutCrash: break;
        }
        return countOf(run, EventKind::Killed) == 0 && has(run, isRetry);
    }

    /// Without a cause, only the harm itself is red. With one, so are the steps of the kind of process that it blames.
    static bool mayBeRed(const Event &event, const QList<Cause> &causes, int index)
    {
        const bool showsHarm = event.changes || event.outside || event.kind == EventKind::Replied;
        const auto concerns = [&](const Cause &cause) { return cause.events().contains(index) || cause.byRelay == event.relay; };
        return causes.isEmpty() ? showsHarm
                                : event.kind == EventKind::Replied || event.outside || std::ranges::any_of(causes, concerns);
    }

    QString problemWithCauses(const Played &played)
    {
        const Moment &end = played.end();
        const RunReason &reason = played.report.headline.reason;
        QMap<QString, Moment> endsWithout;
        const auto remainder = [&](const QList<Cause> &causes, Verdict harm, const Request *request) {
            if (!endsWithout.contains(idsOf(causes)))
                endsWithout.insert(idsOf(causes), endWithout(played.plan, causes, played.run, *m_player));
            return remainingHarm(endsWithout[idsOf(causes)], harm, request);
        };
        const Request request = end.assessment().requests().value(reason.request).request;
        for (const Cause &cause : reason.causes) {
            ++m_counts["stated causes"];
            if (const QString rest = remainder(reason.causes, cause.harm, reason.request < 0 ? nullptr : &request);
                !rest.isEmpty())
                return "without the stated cause, " + idsOf(reason.causes) + ": " + rest;
        }
        for (int index = 0; index < end.assessment().requestCount(); ++index) {
            const QList<Cause> causes = testedCauses(end, index);
            for (const HarmProof &proof : harmProofs(played.run.events(), end, index)) {
                m_counts["red rows"] += int(!proof.isSafeguard);
                if (!proof.isSafeguard && proof.event >= 0 && !mayBeRed(played.run.events()[proof.event], causes, proof.event))
                    return QString("event %1 is red: %2").arg(proof.event).arg(proof.words);
            }
            for (const Cause &cause : causes) {
                if (const QString rest = remainder(causes, cause.harm, &end.assessment().requests()[index].request);
                    !rest.isEmpty())
                    return "without the cause of the red rows: " + rest;
            }
        }
        return {};
    }

    static QList<Change> changesBetween(const Experiment &before, const Experiment &after)
    {
        const std::pair<Change, bool> differences[]{{Change::Design, before.design != after.design},
                                                    {Change::Receiver, before.receiverRecognises != after.receiverRecognises},
                                                    {Change::Level, before.file != after.file},
                                                    {Change::SameId, before.policy.retryAs != after.policy.retryAs},
                                                    {Change::Backoff, before.policy.backoffMs != after.policy.backoffMs}};
        QList<Change> changes;
        for (const auto &[change, differs] : differences) {
            if (differs)
                changes << change;
        }
        return changes;
    }

    static QString problemWithFix(const Played &before, const Played &after)
    {
        const Suggestion &fix = *before.report.suggestion;
        Experiment ran = before.plan.experiment;
        if (before.plan.actions.contains(RunPlan::Action::RetryWithNewId))
            ran.policy.retryAs = RetryAs::NewNumber;
        if (changesBetween(ran, fix.experiment) != fix.changes || fix.experiment.file.journal != ran.file.journal)
            return "its label does not name its changes";
        if (before.isHarmless() != fix.changes.contains(Change::Backoff) || !after.isHarmless())
            return "it removes no harm: " + after.report.headline.whole();
        const auto cutsPower = [](const Played &played) { return has(played.run, &Event::powerCut); };
        const auto crashes = [](const Played &played) { return countOf(played.run, EventKind::Killed) > 0; };
        if ((cutsPower(before) && !cutsPower(after)) || (crashes(before) && !crashes(after)))
            return "it avoids the fault";
        return std::tie(ran.clients, ran.service, ran.keepSeconds) ==
                       std::tie(fix.experiment.clients, fix.experiment.service, fix.experiment.keepSeconds)
                   ? ""
                   : "it has other faults";
    }

    static bool hasFaultOfClass(const Played &played, FaultClass fault)
    {
        const Experiment &experiment = played.plan.experiment;
        switch (fault) {
        case FaultClass::Kill: return countOf(played.run, EventKind::Killed) > 0 && !has(played.run, &Event::powerCut);
        case FaultClass::Race: return experiment.clients > 1 || experiment.relays > 1 || experiment.firstTryDelayMs > 0;
        case FaultClass::ReusedId: return experiment.script.followUps.contains(FollowUp::RetryWithOtherPayload);
        case FaultClass::PowerCut: return has(played.run, &Event::powerCut);
        case FaultClass::Expiry: break;
        }
        return experiment.keepSeconds.has_value();
    }

    static QString problemWithSuggestion(const Played &before, const Played &after)
    {
        const Suggestion &suggestion = *before.report.suggestion;
        if (suggestion.kind == Suggestion::Kind::Fix)
            return problemWithFix(before, after);
        const Experiment &ran = before.plan.experiment, &next = suggestion.experiment;
        if (!before.isHarmless() || next.design != ran.design || GuaranteeSettings::of(next) != GuaranteeSettings::of(ran))
            return "it follows a harm, or has other settings";
        if (suggestion.kind == Suggestion::Kind::Traffic)
            return next.isTraffic() && after.isHarmless() ? "" : "the traffic does harm";
        const bool isUnanswered = countOf(after.run, EventKind::ClientGaveUp) > 0;
        return hasFaultOfClass(after, suggestion.fault) && (!after.isHarmless() || isUnanswered)
                   ? QString()
                   : "it breaks nothing: " + after.report.headline.whole();
    }

    QString problemWithReport(const Played &played)
    {
        const Headline &headline = played.report.headline;
        if (played.end().error())
            return played.report.suggestion && played.report.suggestion->kind != Suggestion::Kind::Fix ? "an error is passed over"
                                                                                                       : "";
        if (!isReasonInEvents(headline.reason, played))
            return "the events do not show: " + headline.detail;
        if (played.end().cut() && !played.plan.experiment.file.isDurable() && verdictTone(*headline.verdict) == VerdictTone::Good)
            return "a tick at a level that is not durable";
        if (!played.report.lesson.isEmpty() && lessonLinkText(played.report).isEmpty())
            return "no lesson " + played.report.lesson;
        const QString problem = problemWithBackground(played);
        return problem.isEmpty() && played.end().verdict() != Verdict::Corrupt ? problemWithCauses(played) : problem;
    }

    /// Presses the button until there is none.
    QString problemOnPathFrom(Played played)
    {
        QList<Experiment> path;
        QString labels = played.plan.description();
        for (;;) {
            if (const QString problem = problemWithReport(played); !problem.isEmpty())
                return labels + ": " + problem;
            const std::optional<Suggestion> suggestion = played.report.suggestion;
            if (!suggestion || (suggestion->kind != Suggestion::Kind::Fix && m_followed.contains(suggestion->experiment)))
                break;
            labels += " → " + suggestion->label();
            if (path.contains(suggestion->experiment) || path.size() > 2 * qsizetype(kFaultClasses.size() + 1))
                return labels + ": a circle";
            path << suggestion->experiment;
            ++m_counts[suggestion->kind == Suggestion::Kind::Fix ? "fixes" : "other suggestions"];
            const Played next = follow(*suggestion);
            if (const QString problem = problemWithSuggestion(played, next); !problem.isEmpty())
                return labels + ": " + problem;
            played = next;
        }
        m_followed += path;
        return {};
    }

    static RunPlan cutAt(QStringView design, const QString &killPoint, FileSettings file = {})
    {
        Experiment experiment = LabTest::experiment(design, killPoint);
        experiment.fault.setCutsPower(true);
        experiment.file = file;
        return {experiment};
    }

    QStringList labelsFrom(const RunPlan &plan)
    {
        QStringList labels;
        for (Played played = play(plan); played.report.suggestion && labels.size() < 20;
             played = follow(*played.report.suggestion))
            labels << played.report.suggestion->label();
        return labels;
    }

private Q_SLOTS:
    void initTestCase() { m_player = std::make_unique<PlanPlayer>(); }
    void cleanupTestCase() { m_player.reset(); }

    SLOW void everyStatementAndSuggestionIsTrue()
    {
        QStringList problems;
        QList<int> seeds{1837, 4090}; // Rare cases: a kill inside a commit in WAL mode, and a race that stores two records.
        for (int seed = qEnvironmentVariableIntValue("RETRYLAB_FIRST_SEED"); seed < seedCount(200); ++seed)
            seeds << seed;
        for (const int seed : seeds) {
            RunPlan plan = drawRunPlan(seed);
            if (seed % 7 == 0) // Only this level can corrupt the file.
                plan.experiment.file.synchronous = Synchronous::Off;
            const bool isBuiltIn = builtInDesigns().contains(plan.experiment.design);
            if (const QString problem = problemOnPathFrom(play(plan, isBuiltIn || seed % 10 == 0)); !problem.isEmpty())
                qInfo("%s", qUtf8Printable(problems.emplaceBack(QString("Seed %1: %2").arg(seed).arg(problem))));
        }
        qInfo() << m_counts;
        QCOMPARE(problems.size(), 0);
        for (const char *checked : {"stated causes", "red rows", "fixes", "other suggestions"})
            QVERIFY2(m_counts[checked] > 20, checked);
    }

    void theDefaultRunLeadsToAllFiveGuarantees()
    {
        QCOMPARE(labelsFrom({LabTest::experiment(u"effect-first", "before-insert-record")}),
                 QStringList({"Fix: effect and record in one COMMIT", "Next: a power cut breaks it", "Fix: synchronous = EXTRA",
                              "Next: a retry after expiry breaks it", "Fix: one COMMIT, old requests refused",
                              "All five hold with default clients and retention: try traffic"}));
    }

    SAMPLED void everyHarmfulKillOfABuiltInDesignHasAFix()
    {
        int harms = 0;
        for (const Design &design : Sample::everyNth(5).filter(builtInDesigns())) {
            for (const Case &one : killPointCases(LabTest::experiment(design.id))) {
                const Played played = play({one.experiment}, false);
                harms += int(!played.isHarmless());
                QVERIFY2(played.report.suggestion.has_value() != played.isHarmless(), qPrintable(design.id + u' ' + one.label()));
            }
        }
        QVERIFY(harms > 0);
    }

    void theFixForALostReplyLosesItToo()
    {
        for (const ClientMode mode : {ClientMode::DifferentRequests, ClientMode::SameRequest, ClientMode::Continuous}) {
            RunPlan plan{LabTest::experiment(u"effect-only")};
            plan.experiment.fault = Fault::lostReply();
            plan.experiment.trafficRequests = 12;
            setClientsWithDefaults(plan.experiment, 3, mode);
            const Played played = play(plan);
            QVERIFY2(!played.isHarmless() && played.report.suggestion, qPrintable(plan.description()));
            QCOMPARE(played.report.suggestion->experiment.fault, plan.experiment.fault);
            const Played fixed = follow(*played.report.suggestion);
            QVERIFY(fixed.isHarmless() && fixed.end().totals().lostReplies > 0);
            QCOMPARE(fixed.report.headline.reason.kind, Kind::Prevented);
            QCOMPARE(verdictTone(*fixed.report.headline.verdict), VerdictTone::Good);
        }
    }

    void aFixCombinesChangesOnlyIfItMust()
    {
        const auto changesAfter = [this](const RunPlan &plan) {
            return play(plan).report.suggestion.value_or(Suggestion()).changes;
        };
        QCOMPARE(changesAfter(cutAt(u"one-commit", "after-reply", {Journal::Wal, Synchronous::Normal})), QList{Change::Level});
        QCOMPARE(changesAfter({LabTest::experiment(u"outbox", "relay-before-mark-sent")}), QList{Change::Receiver});
        QCOMPARE(changesAfter({LabTest::experiment(u"one-commit"), {RunPlan::Action::RetryWithNewId}}), QList{Change::SameId});
        RunPlan newIds{LabTest::experiment(u"effect-only", "before-reply")};
        newIds.experiment.policy.retryAs = RetryAs::NewNumber;
        QCOMPARE(changesAfter(newIds), QList({Change::Design, Change::SameId}));
        RunPlan lateWrite{LabTest::experiment(u"set-value")};
        lateWrite.experiment.requestsEach = 2;
        lateWrite.experiment.firstTryDelayMs = 5000;
        QCOMPARE(play(lateWrite).report.suggestion.value_or(Suggestion()).experiment.design.id, "set-value-version");
    }

    void aHarmlessCutClaimsNothingAboutOtherCuts()
    {
        RunPlan retried = cutAt(u"one-commit", "0");
        retried.experiment.policy.tries = 1;
        retried.actions << RunPlan::Action::Retry;
        RunPlan keyed = cutAt(u"job-with-key", "0", {Journal::Delete, Synchronous::Normal});
        setClients(keyed.experiment, 10, ClientMode::DifferentRequests);
        RunPlan race = cutAt(u"one-commit", "after-reply");
        setClients(race.experiment, 2, ClientMode::SameRequest);
        for (const RunPlan &plan : {retried, keyed, race}) {
            const Played played = play(plan);
            const Headline &headline = played.report.headline;
            QVERIFY2(played.isHarmless() && verdictTone(*headline.verdict) != VerdictTone::Good, qPrintable(plan.description()));
            QVERIFY2(!headline.whole().contains(QRegularExpression("lucky|worse|another")), qPrintable(headline.whole()));
            QVERIFY(played.report.suggestion && played.report.suggestion->isSameFaultClass);
            QVERIFY(!follow(*played.report.suggestion).isHarmless());
        }
    }

    void theSameKillIsNotCalledAnother()
    {
        RunPlan reconciled{LabTest::experiment(u"payment-no-key", "before-commit"), {RunPlan::Action::Reconcile}};
        setClients(reconciled.experiment, 5, ClientMode::DifferentRequests);
        RunPlan notRetried{LabTest::experiment(u"effect-only", "before-reply")};
        notRetried.experiment.policy.tries = 1;
        for (const RunPlan &plan : {reconciled, notRetried}) {
            const std::optional<Suggestion> next = play(plan).report.suggestion;
            QVERIFY2(next && next->experiment.fault.place == plan.experiment.fault.place, qPrintable(plan.description()));
            QCOMPARE(next->label(), "Next: a kill breaks it");
        }
        const Played elsewhere = play({LabTest::experiment(u"effect-only", "before-insert-job")});
        QCOMPARE(elsewhere.report.suggestion.value_or(Suggestion()).label(), "Next: another kill breaks it");
    }

    void aCorrectCommitIsNotRed()
    {
        const Played played = play(cutAt(u"outbox-mark-first", "relay-before-send-message", {Journal::Wal, Synchronous::Full}));
        QCOMPARE(played.report.headline.reason.causes.value(0).kind, CauseKind::CrashAfterRecord);
        int steps = 0;
        for (const HarmProof &proof : harmProofs(played.run.events(), played.end(), 0)) {
            const Event &event = played.run.events()[proof.event];
            steps += int(event.kind == EventKind::StepDone);
            QVERIFY2(event.relay || event.kind == EventKind::Replied, qPrintable(proof.words));
        }
        QCOMPARE(steps, 1);
    }

    void deletedRecordsAreNotAnsweredWithAnAgeCheck()
    {
        for (const QStringView design : {u"one-commit", u"refuse-old"}) {
            const Played played = play({LabTest::experiment(design), {RunPlan::Action::DeleteRecords, RunPlan::Action::Retry}});
            QCOMPARE(played.report.suggestion.value_or(Suggestion()).experiment.design.id, "job-with-key");
        }
    }

    void corruptionBeforeACommitComesFromTheJournal()
    {
        const FileSettings off{Journal::Delete, Synchronous::Off};
        QCOMPARE(play(cutAt(u"one-commit", "before-insert-record", off)).report.headline.reason.kind, Kind::TornJournal);
        QCOMPARE(play(cutAt(u"one-commit", "after-reply", off)).report.headline.reason.kind, Kind::TornWrites);
    }

    void aCutThatLostNothingIsNotBlamed()
    {
        RunPlan plan = cutAt(u"payment-phases", "before-charge-with-key", {Journal::Delete, Synchronous::Extra});
        plan.experiment.service = ServiceFate::Down;
        const Played played = play(plan);
        QCOMPARE(played.end().verdict(), Verdict::Half);
        QCOMPARE(played.report.headline.detail, "");
        QCOMPARE(played.report.lesson, "13-mail-and-payment");
        for (const TraceRow &row : buildTrace({plan.experiment, {}, played.run.events()}, {}).rows)
            QVERIFY2(!row.isHighlighted() || !played.run.events()[row.lastEvent].cut, qPrintable(row.text()));
    }

    void recordsWithOtherIdsAreNoCopies()
    {
        const Played newId = play({LabTest::experiment(u"lookup-outside-no-key"), {RunPlan::Action::RetryWithNewId}});
        QCOMPARE(newId.end().records().size(), 2);
        QCOMPARE(copiesOfRecord(newId.end().records().constFirst().row, newId.end()), 1);
        RunPlan race{LabTest::experiment(u"lookup-outside-no-key")};
        setClients(race.experiment, 2, ClientMode::SameRequest);
        const Played raced = play(race);
        QCOMPARE(copiesOfRecord(raced.end().records().constFirst().row, raced.end()), 2);
    }

    void severalHarmsNameTheirEffects()
    {
        Experiment experiment = LabTest::experiment(u"mail-after-commit");
        experiment.design.setSteps({Step::InsertJob, Step::LookUp, Step::InsertRecord, Step::SendMail, Step::Reply});
        experiment.fault.place = FaultPlace::beforeStep(3);
        setClients(experiment, 3, ClientMode::DifferentRequests);
        QCOMPARE(play({experiment}).report.headline.text, "3 requests: email lost in 3, job duplicated in 3.");
    }

    void aRecordOfAnEarlierRunSuggestsAnotherId()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"effect-first", "before-insert-record");
        lab.run(LabTest::experiment(u"effect-first"));
        experiment.emptyFirst = false;
        QCOMPARE(reasonOf(lab.run(experiment).latest()).kind, Kind::AlreadyDone);
    }
};

RETRYLAB_TEST(TestLabReport)
#include "tst_labreport.moc"
