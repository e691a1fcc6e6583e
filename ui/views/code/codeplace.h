#pragma once

#include "export/codegen/servercode.h"
#include "model/history/moment.h"
#include "views/code/markedcode.h"

namespace retrylab {

/// A step of a design or of its relay.
struct CodePlace
{
    int step = -1; ///< -1 if there is no position.
    bool relay = false;
    bool operator==(const CodePlace &) const = default;
};

/// The step that a worker of this design is executing. With an `activeWorker` of -1, it is that of any worker.
CodePlace runningPlaceAt(const Moment &moment, const Design &design, int activeWorker);
/// Where a worker of this design was killed.
CodePlace crashPlaceAt(const Moment &moment, const Design &design);
/// The place after the last step has the lines of that step.
MarkedCode::Lines linesOfPlace(const QList<CodeLine> &code, const Design &design, const CodePlace &place);
/// The same, but a crash after the last step has the line below it.
MarkedCode::Lines linesOfCrash(const QList<CodeLine> &code, const Design &design, const CodePlace &place);

} // namespace retrylab
