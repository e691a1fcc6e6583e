#include "simulation/search/attack.h"

#include "model/experiment/experimentfields.h"
#include "simulation/search/finalretries.h"
#include "support/base/sorting.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMap>

#include <algorithm>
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

double schedulesOf(const QMap<Verdict, ScheduleClass> &classes)
{
    return std::accumulate(classes.begin(), classes.end(), 0.0, [](double sum, const ScheduleClass &one) { return sum + one.schedules; });
}

} // namespace

Experiment Weakness::experiment() const
{
    Experiment again = shortest.recording.experiment;
    again.emptyFirst = true;
    return again;
}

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
    return !cancelled && !error && parts.size() > int(AttackKind::RaceAndKill)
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

QString coverageText(const AttackReport &report, AttackKind kind)
{
    const auto part = std::ranges::find(report.parts, kind, &AttackPart::kind);
    const QString state = part == report.parts.end() ? AttackText::tr("not tested")
        : part->complete                             ? AttackText::tr("complete")
        : report.cancelled || report.error           ? AttackText::tr("stopped early")
                                                     : AttackText::tr("stopped at the run limit");
    switch (kind) {
    case AttackKind::Kill: return AttackText::tr("Kills: %1.").arg(state);
    case AttackKind::Race: return AttackText::tr("Races: %1.").arg(state);
    case AttackKind::RaceAndKill: return AttackText::tr("Races with a kill: %1.").arg(state);
    case AttackKind::Messages:
        return (report.omitsDuplicates ? AttackText::tr("Lost and delayed messages: %1. Duplicated messages: not tested.")
                                       : AttackText::tr("Message faults: %1.")).arg(state);
    case AttackKind::PowerCut:
        return AttackText::tr("Simulated power cuts at each kill point, with synchronous=%1: %2.")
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
    stableSort(weaknesses, [&rank](const Weakness &a, const Weakness &b) { return rank(a) < rank(b); });
}

static QString injectedFaultLabel(const Weakness &weakness)
{
    switch (weakness.kind) {
    case AttackKind::Kill:
        return AttackText::tr("killed %1").arg(killLabel(weakness.shortest.recording.experiment));
    case AttackKind::Race: return AttackText::tr("two concurrent requests");
    case AttackKind::RaceAndKill: return AttackText::tr("two concurrent requests, one kill");
    case AttackKind::Messages: return messagesLabel(weakness.shortest.recording);
    case AttackKind::PowerCut:
        return AttackText::tr("simulated power cut %1").arg(killLabel(weakness.shortest.recording.experiment));
    }
    return {};
}

QString attackLabel(const Weakness &weakness)
{
    const Experiment &experiment = weakness.shortest.recording.experiment;
    if (weakness.kind == AttackKind::Kill && !experiment.fault.place)
        return AttackText::tr("the service fails, with no other fault");
    const bool hasFailingService = experiment.service != ServiceFate::Up && experiment.design.goesOutside();
    return hasFailingService ? AttackText::tr("the service fails; %1").arg(injectedFaultLabel(weakness))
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
    const QString cut = report.cutLevel ? AttackText::tr("a power cut during a race or inside a step") : AttackText::tr("a power cut");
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
    sentences << untestedFaultsText(report);
    return sentences.join(u' ');
}

Attack::Attack(const Experiment &base, const AttackOptions &options, QString folder, WorkerPool &pool)
    : m_options(options), m_folder(std::move(folder)), m_pool(pool), m_executor(m_folder, pool)
{
    m_base = settingsForSearch(base);
    if (options.powerCuts)
        m_report.cutLevel = base.file.synchronous;
    m_report.attempts = base.policy.tries;
    m_report.journal = base.file.journal;
    m_report.goesOutside = base.design.goesOutside() && (base.service == ServiceFate::Up || base.service == ServiceFate::Down);
    m_report.isServiceDown = base.design.goesOutside() && base.service == ServiceFate::Down;
}

Attack::~Attack() = default;

void Attack::start()
{
    const QList<Case> cases = killPointCases(m_base);
    m_report.parts.append({.kind = AttackKind::Kill});
    Q_EMIT progressed(AttackKind::Kill, 0, int(cases.size()));
    if (m_base.service != ServiceFate::Up && m_base.design.goesOutside()) { // A kill must not be blamed for what this causes.
        m_executor.submit({m_base, [this](const RunResult &run) {
            if (run.isAborted())
                m_report.error = run.error;
            else if (const auto reply = outcomeOf(run.end).lastReply; reply && !reply->acknowledges())
                m_report.replyWithoutKill = reply->kind;
            if (!run.end.hasEnded() || !isBad(run.end.verdict()))
                return;
            m_report.weaknesses.append({AttackKind::Kill, run.end.verdict(), 1, enactmentOf(run.recording)});
            Q_EMIT found(m_report.weaknesses.constLast());
        }});
    }
    run(cases, [this, cases, count = int(cases.size())](int index, const Recording &recording, Verdict verdict) {
        AttackPart &part = m_report.parts.last();
        part.runs += 1;
        part.attacks += 1;
        part.complete = part.runs == count;
        if (isBad(verdict)) {
            part.broken += 1;
            m_report.weaknesses.append({AttackKind::Kill, verdict, 1, enactmentOf(recording)});
            Q_EMIT this->found(m_report.weaknesses.constLast());
        } else if (const auto reply = outcomeOf(endOf(recording)).lastReply; reply && !reply->acknowledges()) {
            m_report.unanswered.insert(index, {cases[index], reply->kind});
        }
        Q_EMIT progressed(AttackKind::Kill, part.runs, count - part.runs);
    }, [this] {
        if (m_options.last == AttackKind::Kill)
            end();
        else
            race();
    });
}

void Attack::cancel()
{
    if (m_ended || std::exchange(m_report.cancelled, true))
        return;
    if (m_search)
        m_search->cancel(); // And go on to show what it has found.
    else
        end();
}

/// Runs the cases with take() after each, and then the rest of the attack.
void Attack::run(const QList<Case> &cases, const Take &take, const std::function<void()> &then)
{
    const auto next = [this, then] { m_report.error ? end() : then(); };
    for (int index = 0; index < cases.size(); ++index) {
        const Experiment &one = cases[index].experiment;
        m_executor.submit({one.messages || one.fault.cutsPower() ? one : withRetriesIfUseful(one), [this, take, next, index](const RunResult &run) {
            if (const auto verdict = outcomeOf(run.end).verdict; verdict && !run.recording.events.isEmpty())
                take(index, withoutUnusedRetries(run.recording), *verdict);
            else if (!m_report.error)
                m_report.error = run.error;
            if (m_executor.isIdle() && !m_ended)
                next();
        }});
    }
    if (cases.isEmpty())
        next();
}

/// One search for both kinds: what can happen without a kill is known when the kills begin.
void Attack::race()
{
    const ScheduleOptions options{.kills = m_options.last == AttackKind::RaceAndKill, .maxRuns = m_options.mostRuns};
    m_search = std::make_unique<ScheduleSearch>(withRetriesIfUseful(raceOf(m_base, kWorkers)), options, m_folder, m_pool, runsAtATime);
    connect(m_search.get(), &ScheduleSearch::progressed, this, [this](int runs, int open) {
        Q_EMIT progressed(m_races ? AttackKind::RaceAndKill : AttackKind::Race, runs - (m_races ? m_races->runs : 0), open);
    });
    connect(m_search.get(), &ScheduleSearch::broke, this, [this](const Enactment &how, Verdict verdict, bool isKilled) {
        if (!isKilled || !m_races || !badOf(*m_races).contains(verdict))
            Q_EMIT found({isKilled ? AttackKind::RaceAndKill : AttackKind::Race, verdict, 1, {withoutUnusedRetries(how.recording), how.turns}});
    });
    connect(m_search.get(), &ScheduleSearch::triedWithoutKills, this, [this](const ScheduleReport &report) {
        m_races = report;
    });
    connect(m_search.get(), &ScheduleSearch::finished, this, [this](const ScheduleReport &report) {
        m_search.reset();
        takeRaces(report);
    }, Qt::QueuedConnection);
    m_search->start();
}

/// What the search has found, told apart by whether it takes a kill, and the shortest of each run again.
void Attack::takeRaces(const ScheduleReport &all)
{
    const ScheduleReport races = m_races.value_or(all);
    const auto bad = badOf(races), worse = badOf(all);
    m_report.error = all.error;
    m_report.parts.append({AttackKind::Race, races.schedules, schedulesOf(bad), races.runs, m_races || all.complete});
    if (m_options.last == AttackKind::RaceAndKill && (m_races || !m_report.cancelled)) {
        m_report.parts.append({AttackKind::RaceAndKill, all.schedules - races.schedules, schedulesOf(worse) - schedulesOf(bad),
                               all.runs - races.runs, all.complete});
    }
    QList<Case> cases;
    QList<Weakness> found;
    const auto add = [&](AttackKind kind, const ScheduleClass &one, double schedules) {
        Case example{QStringLiteral("shortest-%1-%2").arg(int(kind)).arg(verdictId(one.verdict)), raceOf(m_base, kWorkers)};
        example.experiment.schedule = one.shortest;
        cases.append(example);
        found.append({kind, one.verdict, schedules, {}});
    };
    for (const ScheduleClass &one : bad)
        add(AttackKind::Race, one, one.schedules);
    for (const ScheduleClass &one : worse) {
        if (hasKill(one.shortest)) // Else that it breaks so is known.
            add(AttackKind::RaceAndKill, one, one.schedules - bad.value(one.verdict).schedules);
    }
    run(cases, [this, found](int index, const Recording &recording, Verdict verdict) {
        Weakness one = found[index];
        one.verdict = verdict;
        one.shortest = enactmentOf(recording);
        m_report.weaknesses.append(one);
    }, [this] {
        // A value is set as often as anybody likes: only a message that comes late can harm it.
        if ((m_options.messages || m_base.design.steps.contains(Step::SetValue)) && !m_report.cancelled)
            loseMessages();
        else
            cutPower();
    });
}

void Attack::loseMessages()
{
    // Unless message faults were asked for, leave out duplicates: they multiply the states, and a retry is a duplicate too.
    const ScheduleOptions options{.duplicates = m_options.messages, .usualFirst = true, .maxRuns = m_options.mostRuns};
    m_report.omitsDuplicates = !options.duplicates;
    m_search = std::make_unique<ScheduleSearch>(lossyOf(m_base), options, m_folder, m_pool, runsAtATime);
    connect(m_search.get(), &ScheduleSearch::progressed, this, [this](int runs, int open) { Q_EMIT progressed(AttackKind::Messages, runs, open); });
    connect(m_search.get(), &ScheduleSearch::broke, this, [this](const Enactment &how, Verdict verdict) {
        Q_EMIT found({AttackKind::Messages, verdict, 1, how});
    });
    connect(m_search.get(), &ScheduleSearch::finished, this, [this](const ScheduleReport &report) {
        m_search.reset();
        takeLosses(report);
    }, Qt::QueuedConnection);
    m_search->start();
}

void Attack::takeLosses(const ScheduleReport &all)
{
    const auto bad = badOf(all);
    m_report.error = all.error;
    AttackPart part{AttackKind::Messages, all.schedules, 0, all.runs, all.complete};
    QList<Case> cases;
    for (const ScheduleClass &one : bad) {
        part.broken += one.schedules;
        Case example{QStringLiteral("shortest-message-%1").arg(verdictId(one.verdict)), lossyOf(m_base)};
        example.experiment.schedule = one.shortest;
        cases.append(example);
    }
    m_report.parts.append(part);
    run(cases, [this, bad](int, const Recording &recording, Verdict verdict) {
        m_report.weaknesses.append({AttackKind::Messages, verdict, bad.value(verdict).schedules, enactmentOf(recording)});
    }, [this] { cutPower(); });
}

void Attack::cutPower()
{
    if (!m_options.powerCuts || m_report.cancelled)
        return end();
    Experiment base = m_base;
    base.fault.kind = Fault::Kind::PowerCut;
    const QList<Case> cases = killPointCases(base);
    m_report.parts.append({.kind = AttackKind::PowerCut});
    run(cases, [this, count = int(cases.size())](int, const Recording &recording, Verdict verdict) {
        AttackPart &part = m_report.parts.last();
        const Moment last = endOf(recording);
        const int outcomes = int(last.cut()->outcomes.size());
        part.runs += outcomes > 1 ? 1 + outcomes : 1;
        part.attacks += 1;
        part.complete = part.attacks == count;
        m_report.isCutSampled = m_report.isCutSampled || last.cut()->isSampled;
        if (isBad(verdict)) {
            part.broken += 1;
            m_report.weaknesses.append({AttackKind::PowerCut, verdict, 1, enactmentOf(recording)});
            Q_EMIT found(m_report.weaknesses.constLast());
        }
        Q_EMIT progressed(AttackKind::PowerCut, part.runs, count - int(part.attacks));
    }, [this] { end(); });
}

void Attack::end()
{
    if (std::exchange(m_ended, true))
        return;
    m_executor.cancel();
    sortWeaknesses(m_report.weaknesses);
    Q_EMIT finished(m_report);
}

} // namespace retrylab
