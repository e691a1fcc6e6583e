#include "simulation/search/attack.h"

#include "model/experiment/experimentfields.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMap>

#include <algorithm>
#include <functional>
#include <numeric>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

struct AttackText { Q_DECLARE_TR_FUNCTIONS(Attack) };

constexpr int kWorkers = 2;

bool hasKill(const Schedule &schedule)
{
    return std::any_of(schedule.begin(), schedule.end(), [](const Choice &c) { return c.kind == Choice::Kind::Kill; });
}

/// By verdict: whether somebody was told BUSY on the way matters not here.
QMap<Verdict, ScheduleClass> badOf(const ScheduleReport &report)
{
    QMap<Verdict, ScheduleClass> bad;
    for (const ScheduleClass &one : report.classes) {
        const auto known = bad.find(one.verdict);
        if (isBad(one.verdict) && known == bad.end()) {
            bad.insert(one.verdict, one);
        } else if (isBad(one.verdict)) {
            known->schedules += one.schedules;
            if (one.shortest.size() < known->shortest.size())
                known->shortest = one.shortest;
        }
    }
    return bad;
}

/// A client with a single attempt never retries, and no retry helps against a service that is down.
Experiment withRetriesIfUseful(const Experiment &experiment)
{
    return experiment.policy.tries > 1 && experiment.service != ServiceFate::Down ? withFinalRetries(experiment) : experiment;
}

bool hasFailingService(const Experiment &experiment)
{
    return experiment.service != ServiceFate::Up && experiment.design.goesOutside();
}

double schedulesOf(const QMap<Verdict, ScheduleClass> &classes)
{
    return std::accumulate(classes.begin(), classes.end(), 0.0, [](double sum, const ScheduleClass &one) { return sum + one.schedules; });
}

} // namespace

int AttackReport::runs() const
{
    return std::accumulate(parts.begin(), parts.end(), 0, [](int sum, const AttackPart &part) { return sum + part.runs; });
}

double AttackReport::attacks() const
{
    double sum = 0;
    for (const AttackPart &part : parts)
        sum += part.attacks;
    return sum;
}

bool AttackReport::isComplete() const
{
    return !error && parts.size() > int(AttackKind::RaceAndKill)
        && std::all_of(parts.begin(), parts.end(), [](const AttackPart &part) { return part.complete; });
}

namespace {

/// What has befallen them first. That a request is lost harms nobody, unless another comes late.
QString messagesLabel(const Recording &recording)
{
    const bool isLate = std::any_of(recording.events.cbegin(), recording.events.cend(), [](const Event &event) { return event.late; });
    for (const Event &event : recording.events) {
        if (event.kind == EventKind::RequestLost && !isLate)
            return AttackText::tr("request lost");
        if (event.kind == EventKind::Replied && event.lost)
            return AttackText::tr("reply lost");
        if (event.kind == EventKind::MessageDoubled)
            return event.reply ? AttackText::tr("reply duplicated") : AttackText::tr("request duplicated");
    }
    return AttackText::tr("message delayed");
}

QString powerCutLabel(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    const int fileOp = endOf(run).kill().value_or(Moment::Kill()).op;
    QString cut = experiment.fault.place
                      ? AttackText::tr("simulated power cut %1").arg(killLabel(experiment))
                      : AttackText::tr("simulated power cut inside a commit, before file operation %1").arg(fileOp + 1);
    if (const FaultTarget target = experiment.target(); target.kind == FaultTarget::Kind::OneRequest)
        cut = AttackText::tr("request %1: %2").arg(target.request).arg(cut);
    return experiment.file.checkpointsEachCommit ? AttackText::tr("%1, with a WAL checkpoint after each commit").arg(cut) : cut;
}

QString coverageText(const AttackReport &report, AttackKind kind)
{
    const auto part = std::ranges::find(report.parts, kind, &AttackPart::kind);
    const QString state = part == report.parts.end() ? AttackText::tr("not tested")
        : part->complete                             ? AttackText::tr("complete")
        : report.error                               ? AttackText::tr("stopped early")
                                                     : AttackText::tr("stopped at the run limit");
    switch (kind) {
    case AttackKind::Kill: return AttackText::tr("Kills: %1.").arg(state);
    case AttackKind::Race: return AttackText::tr("Races: %1.").arg(state);
    case AttackKind::RaceAndKill: return AttackText::tr("Races with a kill: %1.").arg(state);
    case AttackKind::Messages:
        return (report.omitsDuplicates ? AttackText::tr("Lost and delayed messages: %1. Duplicated messages: not tested.")
                                       : AttackText::tr("Message faults: %1.")).arg(state);
    case AttackKind::PowerCut:
        return AttackText::tr("Simulated power cuts at each kill point and inside each commit, with synchronous=%1: %2.")
            .arg(synchronousWord(report.cutLevel.value_or(Synchronous::Full)),
                 report.isCutSampled ? AttackText::tr("disk states sampled") : state);
    }
    return {};
}

} // namespace

QString incompleteSearchText()
{
    return AttackText::tr("Search incomplete.");
}

void sortWeaknesses(QList<Weakness> &weaknesses)
{
    const auto rank = [](const Weakness &one) {
        const FaultPlace &place = one.shortest.recording.experiment.fault.place;
        return std::tuple(one.verdict == Verdict::Half, one.kind, bool(place), one.shortest.turns.size(), place.step(), place.relayStep(), one.verdict);
    };
    std::ranges::stable_sort(weaknesses, [&rank](const Weakness &a, const Weakness &b) { return rank(a) < rank(b); });
}

static QString injectedFaultLabel(const Weakness &weakness)
{
    switch (weakness.kind) {
    case AttackKind::Kill:
        return AttackText::tr("killed %1").arg(killLabel(weakness.shortest.recording.experiment));
    case AttackKind::Race: return AttackText::tr("two concurrent requests");
    case AttackKind::RaceAndKill: return AttackText::tr("two concurrent requests, one kill");
    case AttackKind::Messages: return messagesLabel(weakness.shortest.recording);
    case AttackKind::PowerCut: return powerCutLabel(weakness.shortest.recording);
    }
    return {};
}

QString attackLabel(const Weakness &weakness)
{
    const Experiment &experiment = weakness.shortest.recording.experiment;
    if (weakness.kind == AttackKind::Kill && !experiment.fault.place)
        return AttackText::tr("the service fails, with no other fault");
    return hasFailingService(experiment) ? AttackText::tr("the service fails; %1").arg(injectedFaultLabel(weakness))
                                         : injectedFaultLabel(weakness);
}

QString unansweredText(const AttackReport &report)
{
    if (report.unanswered.isEmpty())
        return {};
    if (report.replyWithoutKill)
        return AttackText::tr("Because the service fails, the client never receives a result, even without a kill: its last "
                              "attempt gets %1.").arg(replyWord(*report.replyWithoutKill));
    const Unanswered &first = report.unanswered.first();
    return AttackText::tr("With a kill %1, the client never receives a result: its last attempt gets %2.")
        .arg(first.killPoint.label(), replyWord(first.lastReply));
}

QString untestedFaultsText(const AttackReport &report)
{
    const QString cut = report.cutLevel ? AttackText::tr("a power cut during a race") : AttackText::tr("a power cut");
    return (report.goesOutside ? AttackText::tr("Not tested: a third worker, a second kill, a service crash, a client timeout "
                                                "while the worker is still running, %1.")
                               : AttackText::tr("Not tested: a third worker, a second kill, a client timeout while the worker "
                                                "is still running, %1.")).arg(cut);
}

QString attackSummary(const AttackReport &report)
{
    QStringList sentences;
    if (!report.isComplete())
        sentences << incompleteSearchText();
    const bool failed = std::ranges::any_of(report.parts, [](const AttackPart &part) { return part.broken > 0; });
    const QString result = failed     ? AttackText::tr("Found a way to break it in %1 runs.")
        : report.unanswered.isEmpty() ? AttackText::tr("No failure in %1 runs.")
                                      : AttackText::tr("No duplicate or lost effect in %1 runs.");
    sentences << result.arg(QLocale().toString(report.runs()));
    if (report.isServiceDown)
        sentences << AttackText::tr("The external service was down in every run, so delivery was not tested.");
    if (!report.unanswered.isEmpty())
        sentences << unansweredText(report);
    for (const AttackKind kind : {AttackKind::Kill, AttackKind::Race, AttackKind::RaceAndKill, AttackKind::Messages})
        sentences << coverageText(report, kind);
    if (report.cutLevel)
        sentences << coverageText(report, AttackKind::PowerCut);
    sentences << AttackText::tr("Journal mode: %1. Attempt limit: %2.").arg(journalWord(report.journal)).arg(report.attempts);
    if (report.messageAttempts > 0 && report.messageAttempts != report.attempts)
        sentences << AttackText::tr("Attempt limit for message faults: %1.").arg(report.messageAttempts);
    sentences << untestedFaultsText(report);
    return sentences.join(u' ');
}

Attack::Attack(const Experiment &base, const AttackOptions &options, const QString &folder, WorkerPool &pool)
    : m_base(settingsForSearch(base)), m_options(options), m_kinds{AttackKind::Kill}, m_runner(folder, pool)
{
    if (options.last != AttackKind::Kill) {
        m_kinds << AttackKind::Race;
        // A value is set as often as anybody likes: only a message that comes late can harm it.
        if (options.messages || base.design.steps.contains(Step::SetValue))
            m_kinds << AttackKind::Messages;
    }
    if (options.powerCuts) {
        m_kinds << AttackKind::PowerCut;
        m_report.cutLevel = base.file.synchronous;
    }
    m_report.attempts = base.policy.tries;
    m_report.journal = base.file.journal;
    m_report.goesOutside = base.design.goesOutside() && (base.service == ServiceFate::Up || base.service == ServiceFate::Down);
    m_report.isServiceDown = base.design.goesOutside() && base.service == ServiceFate::Down;
    connect(&m_runner, &FaultRunner::progressed, this, [this](const FaultCoverage &coverage, int open) {
        if (m_report.parts.constLast().kind > m_kinds.constFirst()) // Only the examples of the races are running.
            return;
        const auto &races = coverage.withoutKills;
        Q_EMIT progressed(races ? AttackKind::RaceAndKill : m_kinds.constFirst(), coverage.runs - (races ? races->runs : 0), open);
    });
}

/// Runs the first of the remaining kinds.
void Attack::start()
{
    switch (m_kinds.constFirst()) {
    case AttackKind::Kill: {
        FaultPlan plan = killPointPlan(withRetriesIfUseful(m_base));
        if (hasFailingService(m_base)) // A kill must not be blamed for what this causes.
            plan.cases.prepend({{}, m_base});
        return crash(plan);
    }
    case AttackKind::Race:
    case AttackKind::RaceAndKill:
        return interleave(withRetriesIfUseful(raceOf(m_base, kWorkers)), {.kills = m_options.last == AttackKind::RaceAndKill});
    case AttackKind::Messages:
        // Unless message faults were asked for, leave out duplicates: they multiply the states, and a retry is a duplicate too.
        m_report.omitsDuplicates = !m_options.messages;
        m_report.messageAttempts = lossyOf(m_base).policy.tries;
        return interleave(lossyOf(m_base), {.duplicates = m_options.messages, .usualFirst = true});
    case AttackKind::PowerCut: return crash(powerCutPlan(m_base));
    }
}

void Attack::crash(const FaultPlan &plan)
{
    m_report.parts.append({.kind = m_kinds.constFirst()});
    m_runner.start(plan, std::bind_front(&Attack::takeCrash, this), [this](const FaultCoverage &coverage) {
        m_report.parts.last().complete = coverage.isComplete;
        m_report.isCutSampled |= coverage.isSampled;
        continueAfter(coverage);
    });
}

void Attack::takeCrash(const Case &one, const RunResult &run)
{
    AttackPart &part = m_report.parts.last();
    const Verdict verdict = run.end.verdict();
    if (isBad(verdict))
        m_report.weaknesses.append({part.kind, verdict, 1, enactmentOf(withoutUnusedRetries(run.recording)), one.id});
    if (isBad(verdict) && m_options.stopsAtFirst)
        m_runner.stop();
    const auto reply = outcomeOf(run.end).lastReply;
    const bool isRefused = part.kind == AttackKind::Kill && reply && !reply->acknowledges();
    if (part.kind == AttackKind::Kill && !one.experiment.fault.place) {
        m_report.replyWithoutKill = isRefused ? std::optional(reply->kind) : std::nullopt;
        return;
    }
    if (isRefused && !isBad(verdict))
        m_report.unanswered.insert(part.runs, {one, reply->kind});
    const int outcomes = int(run.end.cut()->outcomes.size());
    part.runs += outcomes > 1 ? 1 + outcomes : 1;
    part.attacks += 1;
    part.broken += isBad(verdict) ? 1 : 0;
}

void Attack::interleave(const Experiment &experiment, ScheduleOptions options)
{
    options.maxRuns = m_options.mostRuns;
    const auto take = [this](const Case &, const RunResult &run) {
        if (m_options.stopsAtFirst && isBad(run.end.verdict()))
            m_runner.stop();
    };
    const FaultPlan plan{.interleaved = experiment, .options = options};
    m_runner.start(plan, take, std::bind_front(&Attack::takeInterleavings, this, plan));
}

/// What the search has found, told apart by whether it takes a kill, and the shortest of each run again.
void Attack::takeInterleavings(const FaultPlan &search, const FaultCoverage &coverage)
{
    const AttackKind kind = m_kinds.constFirst();
    const ScheduleReport &all = coverage.interleavings;
    const ScheduleReport races = coverage.withoutKills.value_or(all);
    const auto bad = badOf(races), worse = badOf(all);
    m_report.parts.append({kind, races.schedules, schedulesOf(bad), races.runs, coverage.withoutKills || all.complete});
    if (search.options.kills) {
        m_report.parts.append({AttackKind::RaceAndKill, all.schedules - races.schedules, schedulesOf(worse) - schedulesOf(bad),
                               all.runs - races.runs, all.complete});
    }
    if (coverage.error)
        return continueAfter(coverage);
    FaultPlan examples;
    QList<Weakness> found;
    const auto add = [&](AttackKind as, const ScheduleClass &one, double schedules) {
        examples.cases.emplaceBack(Case{{}, *search.interleaved}).experiment.schedule = one.shortest;
        found.append({as, one.verdict, schedules, {}});
    };
    for (const ScheduleClass &one : bad)
        add(kind, one, one.schedules);
    for (const ScheduleClass &one : worse) {
        if (hasKill(one.shortest)) // Else that it breaks so is known.
            add(AttackKind::RaceAndKill, one, one.schedules - bad.value(one.verdict).schedules);
    }
    const auto take = [this, found](const Case &, const RunResult &run) mutable {
        m_report.weaknesses.emplaceBack(found.takeFirst()).shortest = enactmentOf(withoutUnusedRetries(run.recording));
    };
    m_runner.start(examples, take, std::bind_front(&Attack::continueAfter, this));
}

void Attack::continueAfter(const FaultCoverage &coverage)
{
    m_report.error = coverage.error;
    m_kinds.removeFirst();
    if (!m_kinds.isEmpty() && !coverage.error && (!m_options.stopsAtFirst || m_report.weaknesses.isEmpty()))
        return start();
    sortWeaknesses(m_report.weaknesses);
    Q_EMIT finished(m_report);
}

} // namespace retrylab
