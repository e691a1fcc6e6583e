#pragma once

#include "simulation/search/attack.h"
#include "simulation/search/chaos.h"
#include "simulation/search/schedules.h"

namespace retrylab {

/// One way in which the runs of a search end, whichever search it was: facts without words.
struct SearchOutcome
{
    enum class By {
        Attack, ///< Of an attack; see attackKind.
        Orders, ///< Of all schedules of some workers.
        Chance, ///< Of kills by chance.
    };
    By by = By::Attack;
    AttackKind attackKind = AttackKind::Kill; ///< Only for By::Attack.
    Verdict verdict = Verdict::Nothing;
    double count = 0;  ///< So many attacks, schedules or requests end so,
    double of = 0;     ///< of so many; 0: that is not known yet.
    bool busy = false; ///< As in ScheduleClass, and so are the next two.
    bool deadlock = false;
    QList<Counts> left = {};
    std::optional<qint64> afterKills = {}; ///< By chance: so many it took until the first.
    Enactment story = {};                  ///< The shortest that is known, as it was really run; without turns: none is.

    /// One client and one kill point: there is no schedule, and the kill point tells such outcomes apart.
    bool isAtKillPoint() const;
    bool isTold() const { return !story.turns.isEmpty(); }
    /// A duplicated or lost effect, which matters more than a missing record.
    bool harmsEffect() const { return verdict == Verdict::Duplicate || verdict == Verdict::Lost; }
    /// Runs the story again on another file.
    Experiment experiment() const;
};

/// In the report's order.
QList<SearchOutcome> outcomesOf(const AttackReport &report);
/// The worst first.
QList<SearchOutcome> outcomesOf(const ScheduleReport &report);
/// One for each verdict, also for those that never came; what is to be hoped for first.
QList<SearchOutcome> outcomesOf(const ChaosReport &report);

} // namespace retrylab
