#pragma once

#include "storage/durability/workload.h"

#include <QtGlobal>

namespace retrylab {

/// Records SQLite's real file operations. Aborts the test on failure.
inline Trace recorded(const Workload &workload)
{
    const auto trace = record(workload);
    if (!trace)
        qFatal("no trace: %s", qPrintable(trace.error().text()));
    return *trace;
}

inline Trace recorded(Journal journal, Synchronous level, int transactions = 2, int checkpointAfter = 0)
{
    return recorded(Workload{{journal, level}, transactions, checkpointAfter, -1, false, {}});
}

} // namespace retrylab
