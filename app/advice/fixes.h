#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// A change that may remove the harm of a run. Only FixSearch can tell whether it does.
struct Fix
{
    enum class Change {
        Level,    ///< The durable level of the same journal mode.
        Receiver, ///< It deduplicates emails.
        SameId,   ///< A retry keeps its request ID.
        Design,
        Backoff, ///< Against a retry storm, which does no harm.
    };

    QList<Change> changes;
    Experiment experiment; ///< With the changes, and with the faults of the run.
    /// The same without the changes. There is none if the run is a race, whose interleaving only it can show.
    std::optional<Experiment> control;
    bool operator==(const Fix &) const = default;
};

/// The smallest first. Empty unless the run has done harm or is a retry storm, and settings can repeat its faults.
QList<Fix> possibleFixes(const Timeline &run);
/// The kill point of the same name if it is at the reply, at COMMIT or in the relay. Otherwise the one after the same write.
FaultPlace samePlaceIn(const Design &fix, const Experiment &failure);

} // namespace retrylab
