#pragma once

#include "simulation/search/attack.h"

namespace retrylab {

/// What an attack has established about one kind of fault.
struct CoverageLine
{
    enum class State { NotRun, Running, Passed, Failed, Incomplete };
    State state = State::NotRun;
    QString text; ///< The kind of fault and its state, in the current language.
    bool operator==(const CoverageLine &) const = default;
};

/// One line for kills, races, races with a kill and message faults. `running` is the phase in progress, if there is one.
QList<CoverageLine> coverageChecklist(const AttackReport &report, std::optional<AttackKind> running = {});

} // namespace retrylab
