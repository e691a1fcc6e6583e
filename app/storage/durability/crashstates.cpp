#include "storage/durability/crashstates.h"

#include "storage/durability/memoryvfs.h"
#include "storage/durability/recovery.h"
#include "storage/durability/statespace.h"

#include <QSet>

#include <algorithm>

namespace retrylab {

namespace {

constexpr quint64 kRandomCrashStates = 300;
constexpr qsizetype kMaxCrashGroups = 24;

/// The time to recover a state grows with the size of the files.
int recoveryBudget(const Trace &trace)
{
    constexpr qsizetype maxStates = 400, minStates = 60, totalBytes = 64 << 20;
    qsizetype bytes = 1;
    for (const auto &file : replay(trace).files)
        bytes += file ? file->size() : 0;
    return int(std::clamp(totalBytes / bytes, minStates, maxStates));
}

} // namespace

CrashStates findCrashStates(const Trace &trace, const std::function<bool(const Tables &)> &isAuthentic,
                            const std::optional<DiskState> &synced)
{
    const StateSpace space(trace, {int(trace.ops.size()), 0});
    const int budget = recoveryBudget(trace);
    Recovery recovery;
    QSet<quint64> seen;
    CrashStates found;
    const auto recoverRows = [&] {
        std::optional<Tables> rows = recovery.recoverRows();
        return rows && isAuthentic(*rows) ? rows : std::nullopt;
    };
    const auto isNew = [&found](const std::optional<Tables> &rows) {
        return std::ranges::find(found.groups, rows, &CrashState::rows) == found.groups.end();
    };
    found.isExhaustive = space.visit(kRandomCrashStates, 1, [&](const StateSpace::Choice &choice, quint64 hash) {
        if (seen.contains(hash))
            return true;
        if (seen.size() == budget || found.groups.size() == kMaxCrashGroups)
            return false;
        seen.insert(hash);
        space.fill(choice, recovery.disk());
        if (const auto rows = recoverRows(); isNew(rows))
            found.groups.append({rows, space.state(choice), space.story(choice)});
        return true;
    });
    found.examined = int(seen.size());
    if (!synced)
        return found;
    recovery.disk().load(*synced);
    if (const auto rows = recoverRows(); isNew(rows)) {
        found.groups.append({rows, *synced, {}});
        ++found.examined;
    }
    return found;
}

} // namespace retrylab
