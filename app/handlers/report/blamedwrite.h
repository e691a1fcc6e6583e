#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// An SQL statement of the relay whose change was committed.
struct BlamedWrite
{
    qsizetype step = 0; ///< The index in the history.
    TraceEntry statement;
};

/// The write after which the relay skips an email that is missing, or in spite of which it repeats a call.
/// Nothing unless the history shows which one it is.
std::optional<BlamedWrite> blamedWrite(const QList<ExecutedStep> &steps, const Violation &violation);

} // namespace retrylab
