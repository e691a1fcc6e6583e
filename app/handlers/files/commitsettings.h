#pragma once

#include "handlers/files/observedrun.h"
#include "storage/labfile/settings.h"

#include <QList>

#include <optional>

namespace retrylab {

/// The settings that were in effect for a commit, according to its writes and fsync calls.
struct CommitSettings
{
    Journal journal = Journal::Delete;
    QList<Synchronous> levels; ///< Two if they make the same calls, as FULL and EXTRA do in WAL mode.
};

/// Empty if the calls are not those of an ordinary commit, for example without a journal file or in exclusive locking mode.
std::optional<CommitSettings> settingsOfLastCommit(const ObservedRun &run);

} // namespace retrylab
