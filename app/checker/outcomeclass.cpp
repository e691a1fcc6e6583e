#include "checker/outcomeclass.h"

#include <algorithm>
#include <array>

namespace retrylab {

static_assert(int(Ending::By::Messages) == int(AttackKind::Messages));

Experiment Ending::experiment() const
{
    Experiment again = story.recording.experiment;
    again.emptyFirst = true;
    if (by == By::Kill)
        again.countedClock = false; // There is no schedule to follow.
    return again;
}

QList<Ending> endingsOf(const AttackReport &report)
{
    QList<Ending> endings;
    for (const Weakness &one : report.weaknesses) {
        Ending ending{.by = Ending::By(one.kind), .verdict = one.verdict, .count = one.attacks, .story = one.shortest};
        for (const AttackPart &part : report.parts) {
            if (part.kind == one.kind)
                ending.of = std::max(part.attacks, one.attacks);
        }
        endings.append(ending);
    }
    return endings;
}

QList<Ending> endingsOf(const ScheduleReport &report)
{
    QList<Ending> endings;
    for (const ScheduleClass &one : report.classes) {
        endings.append({.by = Ending::By::Orders,
                        .verdict = one.verdict,
                        .count = one.schedules,
                        .of = report.schedules,
                        .busy = one.busy,
                        .deadlock = one.deadlock,
                        .left = one.left,
                        .story = one.story});
    }
    return endings;
}

QList<Ending> endingsOf(const ChaosReport &report)
{
    constexpr std::array order{Verdict::Once,      Verdict::Nothing, Verdict::Half,
                               Verdict::Duplicate, Verdict::Lost,    Verdict::Corrupt};
    static_assert(order.size() == kVerdicts);
    QList<Ending> endings;
    for (Verdict verdict : order) {
        Ending ending{.by = Ending::By::Chance,
                      .verdict = verdict,
                      .count = double(report.totals.of(verdict)),
                      .of = double(report.totals.requests)};
        for (const ChaosFinding &found : report.findings) {
            if (found.verdict == verdict) {
                ending.afterKills = found.kills;
                ending.story = found.story;
            }
        }
        endings.append(ending);
    }
    return endings;
}

} // namespace retrylab
