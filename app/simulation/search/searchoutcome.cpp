#include "simulation/search/searchoutcome.h"

#include <algorithm>
#include <array>

namespace retrylab {

bool SearchOutcome::isAtKillPoint() const
{
    switch (attackKind) {
    case AttackKind::Kill:
    case AttackKind::PowerCut: return by == By::Attack;
    case AttackKind::Race:
    case AttackKind::RaceAndKill:
    case AttackKind::Messages: break;
    }
    return false;
}

Experiment SearchOutcome::experiment() const
{
    Experiment again = story.recording.experiment;
    again.emptyFirst = true;
    return again;
}

QList<SearchOutcome> outcomesOf(const AttackReport &report)
{
    QList<SearchOutcome> endings;
    for (const Weakness &one : report.weaknesses) {
        SearchOutcome ending{.by = SearchOutcome::By::Attack,
                             .attackKind = one.kind,
                             .verdict = one.verdict,
                             .count = one.attacks,
                             .story = one.shortest};
        for (const AttackPart &part : report.parts) {
            if (part.kind == one.kind)
                ending.of = std::max(part.attacks, one.attacks);
        }
        endings.append(ending);
    }
    return endings;
}

QList<SearchOutcome> outcomesOf(const ScheduleReport &report)
{
    QList<SearchOutcome> endings;
    for (const ScheduleClass &one : report.classes) {
        endings.append({.by = SearchOutcome::By::Orders,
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

QList<SearchOutcome> outcomesOf(const ChaosReport &report)
{
    auto order = kAllVerdicts;
    std::ranges::sort(order, [](Verdict a, Verdict b) { return worse(a, b) != a; });
    QList<SearchOutcome> endings;
    for (Verdict verdict : order) {
        if ((verdict == Verdict::OnceNoRecord || verdict == Verdict::ReusedId) && report.totals.of(verdict) == 0)
            continue;
        SearchOutcome ending{.by = SearchOutcome::By::Chance,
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
