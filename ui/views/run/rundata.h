#pragma once

#include "trace/runtrace.h"
#include "views/tables/showntable.h"

#include <functional>

namespace retrylab {

/// A run that has no Design and no Timeline, such as that of a student's handler.
struct RunData
{
    RunTrace trace;
    QStringList events; ///< A sentence for each.
    bool hasEnded = true;
    /// The tables after this many events. They are the same ones, in the same order, at every position.
    std::function<QList<TableData>(qsizetype)> tables;
};

} // namespace retrylab
