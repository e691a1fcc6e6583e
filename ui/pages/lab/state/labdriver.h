#pragma once

#include "model/events/event.h"
#include "narration/prediction.h"

#include <optional>

namespace retrylab {

/// Takes the presented Lab through steps of its own. While the Lab has a driver, that writes the caption and gets the presenter's
/// keys.
class LabDriver
{
public:
    virtual ~LabDriver() = default;

    /// Next (1) or Back (-1) on a remote control. Returns false if there is nowhere to go.
    virtual bool turnPage(int by) = 0;
    /// The same by one row of the trace.
    virtual bool stepRow(int by) = 0;
    /// The recording of the step, which is empty if that has no run. Null during a what-if, which plays to its end.
    virtual const Recording *plannedRun() const = 0;
    /// The positions at which the step stops instead of its key moments. Usually empty.
    virtual QList<qsizetype> ownStops() = 0;
    /// Lifts the step's cover if the class has seen all that the client sees. Returns whether it did, which is a move of its own.
    virtual bool liftCover() = 0;
    /// The class's prediction for the step, if it was asked for one.
    virtual std::optional<Prediction> prediction() const = 0;
};

} // namespace retrylab
