#include "simulation/search/schedules.h"

#include <QCoreApplication>
#include <QCryptographicHash>

#include <algorithm>
#include <tuple>
#include <unordered_map>

namespace retrylab {

namespace {

using ClassKey = std::tuple<Verdict, bool, bool>;

QByteArray digestOf(const QByteArray &state)
{
    return QCryptographicHash::hash(state, QCryptographicHash::Sha1);
}

/// Whether one worker or one client does both.
bool isSame(const Choice &a, const Choice &b)
{
    return a.isOfClient() == b.isOfClient() && a.index == b.index;
}

/// Who went goes on, and a wait ends only when nobody can take a step: so what can follow a state depends on it alone, not
/// on what the clock says by then.
std::optional<Choice> usualNext(const QList<Decision> &before, const QList<Choice> &among)
{
    const auto isStep = [](const Choice &choice) { return choice.kind == Choice::Kind::Step; };
    if (!before.isEmpty() && isStep(before.constLast().chosen) && among.contains(before.constLast().chosen.whole()))
        return before.constLast().chosen.whole();
    const auto step = std::find_if(among.begin(), among.end(), isStep);
    return step == among.end() ? std::nullopt : std::optional(*step);
}

/// Whether an attempt behaves the same whatever its number, and a client has a retry to spare for a kill.
bool mayIgnoreKillHistory(const Experiment &experiment, const ScheduleOptions &options)
{
    return options.onlyEnds && options.kills && options.merge && !experiment.fault.place && !experiment.messages
        && !experiment.retryDesign && !experiment.retryAfterSeconds && experiment.firstTryDelayMs == 0
        && !experiment.fault.losesReply && experiment.policy.retryAs == RetryAs::Same && experiment.policy.tries > 1;
}

/// Whether a lock has timed out, or an attempt has failed although its worker was not killed.
bool hasFailureWithoutKill(const RunResult &run)
{
    const QList<Event> &events = run.recording.events;
    const auto kill = std::ranges::find(events, EventKind::Killed, &Event::kind);
    const auto isLockTimeout = [](const Decision &decision) { return decision.chosen.kind == Choice::Kind::Lock; };
    return std::ranges::any_of(run.decisions, isLockTimeout) || std::ranges::any_of(events, [&](const Event &event) {
        const bool hasFailed = event.kind == EventKind::ClientBacksOff || event.kind == EventKind::ClientGaveUp;
        return hasFailed && (kill == events.end() || kill->client != event.client || kill->tryNo != event.tryNo);
    });
}

} // namespace

Experiment raceOf(const Experiment &base, int workers)
{
    Experiment race = withoutTraffic(base);
    race.clients = race.workers = workers;
    race.sharedRequest = true;
    race.requestsEach = 1;
    race.script = {};
    race.fault = {base.fault.kind, FaultPlace::beforeRelayStep(base.fault.place.relayStep())};
    return race;
}

Experiment lossyOf(const Experiment &base)
{
    Experiment lossy = raceOf(base, 2);
    lossy.clients = 1;
    lossy.messages = true;
    lossy.policy.tries = std::min(base.policy.tries, 2);
    if (base.design.steps.contains(Step::SetValue)) // It takes a newer value for an old request to undo.
        lossy.requestsEach = 2;
    return lossy;
}

const ScheduleClass *ScheduleReport::breaking() const
{
    const ScheduleClass *shortest = nullptr;
    for (const ScheduleClass &one : classes) {
        if (isBad(one.verdict) && (!shortest || one.shortest.size() < shortest->shortest.size()))
            shortest = &one;
    }
    return shortest;
}

QString ScheduleReport::advice() const
{
    if (!outOfRuns)
        return {};
    return QCoreApplication::translate("Schedules", "The search stopped at the run limit and is incomplete. To shorten it, use "
                                                    "two workers, turn off kills, or do not run each interleaving separately.");
}

ScheduleSearch::ScheduleSearch(const Experiment &experiment, const ScheduleOptions &options, QString folder,
                               WorkerPool &pool, int atATime, QObject *parent)
    : QObject(parent), m_experiment(experiment), m_options(options),
      m_killHistory(mayIgnoreKillHistory(experiment, options) ? KillHistory::Ignored : KillHistory::Kept),
      m_executor(std::move(folder), pool, atATime), m_open{Branch{experiment.schedule, -1, {}}}
{
}

void ScheduleSearch::start()
{
    startNext();
}

void ScheduleSearch::cancel()
{
    stop(std::nullopt);
}

void ScheduleSearch::startNext()
{
    if (m_stopped)
        return;
    const auto collect = [this](const RunResult &result) {
        m_wave.append(result);
        if (m_executor.isIdle())
            takeWave();
    };
    const auto prepare = [this](Run &run) {
        const bool goesOn = m_options.onlyEnds && m_options.kills && m_options.merge;
        const auto isKnown = [=, this](const Decision &at) {
            return m_options.merge && m_stateOfKey.contains(digestOf(at.state)) && !(goesOn && untriedChoice(at.state));
        };
        run.keepDecisions(isKnown, m_killHistory);
        run.setDirector([=, this, &run](const auto &among) -> std::optional<Choice> {
            if (goesOn) {
                const auto [key, permutation] = run.currentState();
                if (const auto choice = untriedChoice(key))
                    return permutation.fromCanonical(*choice);
            }
            return usualNext(run.decisions(), among);
        });
    };
    for (int i = 0; i < m_executor.concurrency() && !m_open.isEmpty() && m_runs < m_options.maxRuns; ++i) {
        ++m_runs;
        Experiment experiment = m_experiment;
        experiment.schedule = (m_options.usualFirst ? m_open.takeFirst() : m_open.takeLast()).path;
        m_executor.submit({experiment, collect, prepare});
    }
    if (m_executor.isIdle())
        stop(std::nullopt);
}

/// Nothing unless the state is known. Kills are left to runs of their own.
std::optional<Choice> ScheduleSearch::untriedChoice(const QByteArray &key) const
{
    const int index = m_stateOfKey.value(digestOf(key), -1);
    if (index < 0)
        return std::nullopt;
    const State &state = m_states[index];
    const auto untried = std::ranges::find_if(state.choices, [&state](const Choice &choice) {
        return choice.kind != Choice::Kind::Kill && !state.edge(choice);
    });
    return untried == state.choices.end() ? std::nullopt : std::optional(*untried);
}

void ScheduleSearch::restartWithExactStates()
{
    m_killHistory = KillHistory::Kept;
    m_wave.clear();
    m_open = {Branch{m_experiment.schedule, -1, {}}};
    m_kills.clear();
    m_detours.clear();
    m_stateOfKey.clear();
    m_states.clear();
    m_isKilling = false;
    m_runs = 0;
    startNext();
}

void ScheduleSearch::takeWave()
{
    if (m_killHistory == KillHistory::Ignored && std::ranges::any_of(m_wave, hasFailureWithoutKill))
        return restartWithExactStates();
    for (const RunResult &run : std::exchange(m_wave, {})) {
        if (run.error)
            return stop(run.error);
        take(run);
        if (m_stopped)
            return;
    }
    takeDetours();
    if (m_options.onlyEnds) { // Runs have tried some of them on their way.
        const auto isTried = [this](const auto &branch) { return m_states[branch.state].edge(branch.choice) != nullptr; };
        m_open.removeIf(isTried);
        m_detours.removeIf(isTried);
    }
    openMore();
    Q_EMIT progressed(m_runs, int(m_open.size() + m_kills.size()));
    startNext();
}

const ScheduleSearch::Edge *ScheduleSearch::State::edge(const Choice &by) const
{
    const auto known = std::find_if(to.cbegin(), to.cend(), [&by](const auto &one) { return one.first == by; });
    return known == to.cend() ? nullptr : &known->second;
}

/// Notes where a run came by, and what else could have been chosen there.
void ScheduleSearch::take(const RunResult &run)
{
    const QList<Decision> &decisions = run.decisions;
    const QList<Event> &events = run.recording.events;
    Schedule path;
    bool killed = false;
    int from = -1;
    const Decision *before = nullptr;
    Edge edge;
    for (qsizetype i = 0; i < decisions.size(); ++i) {
        const Decision &decision = decisions[i];
        bool isNew = false;
        edge.state = stateOf(m_options.merge ? decision.state : scheduleText(path).toUtf8(), isNew);
        if (before) {
            edge.naming = m_killHistory == KillHistory::Kept ? decision.permutation.relativeTo(before->permutation)
                                                             : decision.permutation.relativeToSurvivors(before->permutation);
            note(from, before->permutation.toCanonical(before->chosen), edge);
        }
        if (m_states.size() == 1 && isNew)
            m_naming = decision.permutation;
        if (isNew) // Else an earlier run has seen to the alternatives.
            branch(edge.state, decision, before, from, path, killed);
        if (run.isCutShort && i + 1 == decisions.size())
            return;
        from = edge.state;
        before = &decision;
        killed = killed || decision.chosen.kind == Choice::Kind::Kill;
        path.append(decision.chosen);
        const qsizetype until = i + 1 < decisions.size() ? decisions[i + 1].events : events.size();
        edge.busy = std::any_of(events.begin() + decision.events, events.begin() + until, [](const Event &e) {
            return e.kind == EventKind::Replied && e.reply->kind == ReplyKind::Busy;
        });
        edge.footprint = decision.footprint;
    }
    edge.state = -1;
    edge.verdict = run.end.verdict();
    edge.left = run.end.counts();
    if (before)
        note(from, before->permutation.toCanonical(before->chosen), edge);
    Q_EMIT runEnded(run);
}

void ScheduleSearch::note(int from, const Choice &by, const Edge &edge)
{
    if (!m_states[from].edge(by))
        m_states[from].to.append({by, edge});
}

/// Sees to it that all that can be chosen at a new state is tried.
void ScheduleSearch::branch(int index, const Decision &decision, const Decision *before, int from, const Schedule &path,
                            bool killed)
{
    State &state = m_states[index];
    const auto has = [&decision](Choice::Kind kind) {
        return std::any_of(decision.choices.begin(), decision.choices.end(), [kind](const Choice &c) { return c.kind == kind; });
    };
    state.deadlock = has(Choice::Kind::Lock) && !has(Choice::Kind::Step);
    state.choices.append(decision.permutation.toCanonical(decision.chosen));
    // A step that only reads or takes a lock leaves nothing behind after a kill, so a kill before it stands for one after it.
    const bool followsTracelessStep = m_options.onlyEnds && m_options.swap && before && before->chosen.kind == Choice::Kind::Step
        && (before->footprint.writes & ~(Footprint::Lock | Footprint::Readers)) == Footprint::None;
    for (const Choice &other : decision.free) {
        if (other == decision.chosen || (other.kind == Choice::Kind::Kill && (killed || !m_options.kills))
            || (other.kind == Choice::Kind::Copy && !m_options.duplicates))
            continue;
        const Choice choice = decision.permutation.toCanonical(other);
        state.choices.append(choice);
        const Schedule way = path + Schedule{other};
        const bool couldBeEarlier = m_options.merge && m_options.swap && before
            && (!isSame(other, before->chosen) || (followsTracelessStep && other.kind == Choice::Kind::Kill))
            && m_states[from].choices.contains(before->permutation.toCanonical(other));
        if (couldBeEarlier)
            m_detours.append({from, before->permutation.toCanonical(before->chosen), before->permutation.toCanonical(other), index, choice, way});
        else
            (other.kind == Choice::Kind::Kill ? m_kills : m_open).append({way, index, choice});
    }
}

/// Ends those whose other order has been run.
void ScheduleSearch::takeDetours()
{
    const auto isOver = [this](const Detour &detour) {
        const State &before = m_states[detour.before];
        const Edge *first = before.edge(detour.other), *by = before.edge(detour.by);
        if (!first)
            return false;
        if (isSame(detour.by, detour.other)) { // A kill after a step that leaves no trace.
            Edge same = *first;
            same.naming = first->naming.relativeTo(by->naming);
            same.footprint.writes |= by->footprint.writes; // The kill releases what the step has locked.
            note(detour.state, detour.choice, same);
            return true;
        }
        if (first->state < 0 || !first->footprint.commutesWith(by->footprint)) {
            m_open.append({detour.path, detour.state, detour.choice});
            return true;
        }
        const Edge *second = m_states[first->state].edge(first->naming.toCanonical(detour.by));
        if (!second)
            return false;
        Edge same = *second;
        same.naming = second->naming.followedBy(first->naming).relativeTo(by->naming);
        same.busy = first->busy;
        same.footprint = first->footprint;
        note(detour.state, detour.choice, same);
        return true;
    };
    while (m_detours.removeIf(isOver) > 0) { } // One can tell the next.
}

/// What nothing else has told has to be run, a few at a time: each may tell the rest. Kills come last.
void ScheduleSearch::openMore()
{
    const auto openDetours = [this](bool kills) {
        for (qsizetype i = 0; i < m_detours.size() && m_open.size() < m_executor.concurrency();) {
            if ((m_detours[i].choice.kind == Choice::Kind::Kill) == kills) {
                const Detour detour = m_detours.takeAt(i);
                m_open.append({detour.path, detour.state, detour.choice});
            } else {
                ++i;
            }
        }
    };
    if (m_open.isEmpty())
        openDetours(false);
    if (m_open.isEmpty() && m_options.kills && !std::exchange(m_isKilling, true))
        Q_EMIT triedWithoutKills(report());
    if (m_open.isEmpty())
        m_open = std::exchange(m_kills, {});
    if (m_open.isEmpty())
        openDetours(true);
}

int ScheduleSearch::stateOf(const QByteArray &key, bool &isNew)
{
    const QByteArray digest = digestOf(key);
    const auto known = m_stateOfKey.constFind(digest);
    isNew = known == m_stateOfKey.constEnd();
    if (!isNew)
        return *known;
    m_states.append(State());
    m_stateOfKey.insert(digest, int(m_states.size()) - 1);
    return int(m_states.size()) - 1;
}

void ScheduleSearch::stop(const std::optional<Error> &error)
{
    if (std::exchange(m_stopped, true))
        return;
    m_error = error;
    const bool isAtRest = m_executor.isIdle();
    m_executor.cancel();
    ScheduleReport found = report();
    const bool isDone = m_open.isEmpty() && m_kills.isEmpty() && m_detours.isEmpty();
    found.complete = isAtRest && !error && isDone;
    found.outOfRuns = isAtRest && !error && !isDone && m_runs >= m_options.maxRuns;
    if (m_options.tellsShortest && !error)
        tell(found);
    else
        Q_EMIT finished(found);
}

void ScheduleSearch::tell(const ScheduleReport &report)
{
    const auto told = std::make_shared<ScheduleReport>(report);
    for (qsizetype i = 0; i < report.classes.size(); ++i) {
        Experiment experiment = m_experiment;
        experiment.schedule = report.classes[i].shortest;
        const auto keep = [this, told, i](const RunResult &run) {
            told->classes[i].story = enactmentOf(run.recording, run.decisions);
            if (run.error)
                told->error = run.error;
            if (m_executor.isIdle())
                Q_EMIT finished(*told);
        };
        m_executor.submit({experiment, keep, [](Run &run) { run.keepDecisions(); }});
    }
    if (report.classes.isEmpty())
        Q_EMIT finished(report);
}

/// Counts the ways through the states, from the end backwards, and finds the shortest of each class.
ScheduleReport ScheduleSearch::report() const
{
    struct Ways
    {
        double count = 0;
        QList<Counts> left;
        void add(double more, const QList<Counts> &ends)
        {
            count += more;
            for (const Counts &end : ends) {
                if (!left.contains(end))
                    left.append(end);
            }
        }
    };
    struct Best { int switches = 0; Schedule rest; };
    // Of two that are as short, always the same one, in whichever order they were found.
    const auto isShorter = [](const Best &a, const Best &b) {
        const auto isBefore = [](const Choice &x, const Choice &y) {
            return std::tie(x.kind, x.index, x.ofReply, x.which) < std::tie(y.kind, y.index, y.ofReply, y.which);
        };
        const std::pair one(a.rest.size(), a.switches), other(b.rest.size(), b.switches);
        return one != other ? one < other
                            : std::lexicographical_compare(a.rest.begin(), a.rest.end(), b.rest.begin(), b.rest.end(), isBefore);
    };
    QList<std::optional<QMap<ClassKey, Ways>>> ways(m_states.size());
    const auto with = [](const State &state, const Edge &edge, const ClassKey &rest) {
        return ClassKey{std::get<0>(rest), std::get<1>(rest) || edge.busy, std::get<2>(rest) || state.deadlock};
    };
    const auto countFrom = [&](const auto &self, int state) -> const QMap<ClassKey, Ways> & {
        if (!ways[state]) {
            QMap<ClassKey, Ways> own;
            for (const auto &[choice, edge] : m_states[state].to) {
                if (edge.state < 0) {
                    own[with(m_states[state], edge, {edge.verdict, false, false})].add(1, {edge.left});
                    continue;
                }
                const auto &rest = self(self, edge.state);
                for (auto it = rest.cbegin(); it != rest.cend(); ++it)
                    own[with(m_states[state], edge, it.key())].add(it->count, it->left);
            }
            ways[state] = own;
        }
        return *ways[state];
    };
    struct Place
    {
        int state = 0;
        int before = -1; ///< The worker that went before.
        SymmetryPermutation naming;
        bool operator==(const Place &) const = default;
    };
    const auto hashOf = [](const Place &place) { return qHashMulti(0, place.state, place.before, place.naming); };
    std::unordered_map<Place, QMap<ClassKey, Best>, decltype(hashOf)> shortest(std::size_t(m_states.size()), hashOf);
    const auto shortestFrom = [&](const auto &self, const Place &place) -> const QMap<ClassKey, Best> & {
        if (const auto known = shortest.find(place); known != shortest.end())
            return known->second;
        QMap<ClassKey, Best> own;
        const State &state = m_states[place.state];
        for (const auto &[placed, edge] : state.to) {
            const Choice choice = place.naming.fromCanonical(placed);
            const bool isStep = choice.kind == Choice::Kind::Step;
            const int who = isStep ? choice.index : place.before;
            QMap<ClassKey, Best> rest{{ClassKey{edge.verdict, false, false}, Best()}};
            if (edge.state >= 0)
                rest = self(self, {edge.state, who, edge.naming.followedBy(place.naming)});
            for (auto it = rest.begin(); it != rest.end(); ++it) {
                Best way = it.value();
                way.switches += isStep && place.before >= 0 && who != place.before;
                way.rest.prepend(choice);
                const ClassKey key = with(state, edge, it.key());
                const auto best = own.constFind(key);
                if (best == own.constEnd() || isShorter(way, *best))
                    own[key] = way;
            }
        }
        return shortest.emplace(place, own).first->second;
    };
    ScheduleReport report;
    report.runs = m_runs;
    report.states = int(m_states.size());
    report.error = m_error;
    if (m_states.isEmpty() || m_options.onlyEnds) // Without the history of kills, the states can form cycles.
        return report;
    const auto &counts = countFrom(countFrom, 0);
    const auto &examples = shortestFrom(shortestFrom, {0, -1, m_naming});
    for (auto it = counts.cbegin(); it != counts.cend(); ++it) {
        const auto &[verdict, busy, deadlock] = it.key();
        QList<Counts> left = it->left;
        std::ranges::stable_sort(left, [](const Counts &a, const Counts &b) { return std::tie(a.jobs, a.records) < std::tie(b.jobs, b.records); });
        report.classes.append({verdict, busy, deadlock, it->count, left, examples.value(it.key()).rest});
        report.schedules += it->count;
    }
    std::ranges::stable_sort(report.classes, [](const ScheduleClass &a, const ScheduleClass &b) {
        return a.verdict != b.verdict && worse(a.verdict, b.verdict) == a.verdict;
    });
    return report;
}

} // namespace retrylab
