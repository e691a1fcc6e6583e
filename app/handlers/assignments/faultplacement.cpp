#include "handlers/assignments/faultplacement.h"

#include <algorithm>

namespace retrylab {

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
