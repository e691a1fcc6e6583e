#pragma once

#include <QList>

namespace retrylab {

/// The descendants of a process that still exist. Empty except on Linux.
QList<qint64> descendantsOf(qint64 process);
/// The physical memory that the processes use. Reserved address space does not count, since Node and Java reserve gigabytes.
qint64 residentBytesOf(const QList<qint64> &processes);

} // namespace retrylab
