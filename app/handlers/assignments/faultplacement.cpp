#include "handlers/assignments/faultplacement.h"

#include <algorithm>
#include <functional>

namespace retrylab {

namespace {

constexpr int kCrashesInSeries = 5, kTimeoutsInSeries = 12;

/// A kill after the step's first call has arrived. If the service ignores that call, the last kill that leaves work undone.
std::optional<ProgramStep> crashAroundCall(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step)
{
    const auto seen = planner.observeStep(prefix, step);
    const QList<ProgramStep> crashes = crashesOf(planner, prefix, step);
    for (qsizetype i = 0; i < crashes.size(); ++i) {
        if (seen->classes[i + 1].contents.effects.size() > seen->classes.front().contents.effects.size())
            return crashes[i];
    }
    return crashes.size() > 1 ? std::optional(crashes[crashes.size() - 2]) : std::nullopt;
}

/// Builds a history in which one request or email fails again and again.
class FailureSeries
{
public:
    FailureSeries(HistoryPlanner &planner, ProgramHistory prefix, ProgramStep step)
        : m_planner(planner), m_history(std::move(prefix)), m_step(std::move(step))
    {
    }

    FailureSeries &crash(int times)
    {
        return repeat(times, [this] { return crashAroundCall(m_planner, m_history, m_step); });
    }

    FailureSeries &loseReplies(int times)
    {
        constexpr int kSeconds = 100; // Within the limit on a run's simulated time.
        return repeat(times, [this] {
            return std::optional(withServiceFault(m_step, {.downSeconds = kSeconds, .losesOnlyReplies = true}));
        });
    }

    /// Whether the last failure left something by which the program could count them.
    bool mayBeCounted() const { return m_mayBeCounted; }
    PlannedHistory followedBy(const ProgramHistory &suffix) const { return {m_history + suffix, 1}; }

private:
    /// Stops early once a failure changes no file, because the program then cannot count it.
    FailureSeries &repeat(int times, const std::function<std::optional<ProgramStep>()> &nextFailure)
    {
        for (int i = 0; i < times && !m_isOver; ++i) {
            m_mayBeCounted = false;
            const auto failure = nextFailure();
            if (!failure)
                break;
            const HistoryResult result = m_planner.resultOf(m_history << *failure);
            m_isOver = result.violation || result.steps.isEmpty();
            if (m_isOver || result.steps.constLast().result.files == result.steps.constLast().before.files)
                break;
            m_mayBeCounted = true;
            if (result.steps.constLast().result.runs.constFirst().end.lastReadingUs) // The attempt may have left a lease.
                m_history.append({ProgramStep::Kind::Wait, {}, 1});
        }
        return *this;
    }

    HistoryPlanner &m_planner;
    ProgramHistory m_history;
    ProgramStep m_step;
    bool m_isOver = false, m_mayBeCounted = false;
};

/// A long series costs a process for each attempt, so it runs only if this search, in one process, sees the key change.
bool mayChangeKey(HistoryPlanner &planner, const QStringList &failures)
{
    const Request request = planner.request(0, 0, 0);
    const QStringList search = QStringList{QStringLiteral("changed"), request.scope, request.rid} + failures;
    return !planner.outputOf({.request = request, .keySearch = search}).trimmed().isEmpty();
}

} // namespace

QList<PlannedHistory> repeatedCrashes(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                                      const ProgramHistory &suffix)
{
    FailureSeries series(planner, prefix, step);
    if (series.crash(1).mayBeCounted() && mayChangeKey(planner, QStringList(kCrashesInSeries, QStringLiteral("crash"))))
        series.crash(kCrashesInSeries - 1);
    return {series.followedBy(suffix)};
}

QList<PlannedHistory> repeatedTimeouts(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                                       const ProgramHistory &suffix, bool includesCrashes)
{
    const FailureSeries start(planner, prefix, step);
    QList<PlannedHistory> all{FailureSeries(start).loseReplies(1).crash(includesCrashes ? 1 : 0).followedBy(suffix)};
    if (includesCrashes)
        all << FailureSeries(start).crash(1).loseReplies(1).followedBy(suffix);

    const QString timeout = QStringLiteral("timeout"), crash = QStringLiteral("crash");
    QStringList failures(kTimeoutsInSeries, timeout);
    if (includesCrashes)
        failures << QStringList(kCrashesInSeries, crash) << timeout << crash << timeout;
    if (!mayChangeKey(planner, failures))
        return all;
    FailureSeries series = start;
    for (const QString &failure : std::as_const(failures))
        failure == crash ? series.crash(1) : series.loseReplies(1);
    return all << series.followedBy(suffix);
}

QList<ProgramStep> crashesOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step)
{
    const auto seen = planner.observeStep(prefix, step);
    QList<ProgramStep> all;
    for (std::size_t i = 1; seen && i < seen->classes.size(); ++i) {
        all.append({.kind = ProgramStep::Kind::Kill,
                    .request = step.request,
                    .point = int(seen->classes[i].snapshots.front()),
                    .isReplyLost = true,
                    .entry = step.entry});
    }
    return all;
}

QList<ProgramStep> timeoutsOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step)
{
    constexpr qsizetype kMaxCalls = 10;
    const auto seen = planner.observeStep(prefix, step);
    const qsizetype calls = seen ? std::min(seen->result.runs.constFirst().exchange.calls.size(), kMaxCalls) : 0;
    QList<ProgramStep> all;
    for (int call = 0; call < calls; ++call)
        all << withServiceFault(step, {.lostReply = call}) << withServiceFault(step, {.lostCall = call});
    return all;
}

QList<ProgramStep> racesOf(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step,
                           const ProgramStep &rival)
{
    const auto seen = planner.observeStep(prefix, step);
    QList<ProgramStep> all;
    for (int point = 0; seen && point < seen->preemptions.size(); ++point) {
        if (!seen->preemptions[point]) {
            all.append({.kind = ProgramStep::Kind::Race,
                        .request = step.request,
                        .point = point,
                        .rival = rival.request,
                        .entry = step.entry,
                        .rivalEntry = rival.entry});
        }
    }
    return all;
}

bool readsClock(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step)
{
    const auto seen = planner.observeStep(prefix, step);
    return seen && seen->result.runs.constFirst().end.lastReadingUs.has_value();
}

ProgramStep withServiceFault(ProgramStep step, const ServiceFault &fault)
{
    step.kind = ProgramStep::Kind::ServiceFault;
    step.service = fault;
    return step;
}

QList<PlannedHistory> historiesAround(const ProgramHistory &prefix, const QList<ProgramStep> &faults,
                                      const ProgramHistory &suffix)
{
    QList<PlannedHistory> all;
    for (const ProgramStep &fault : faults)
        all.append({prefix + ProgramHistory{fault} + suffix, 1});
    return all;
}

} // namespace retrylab
