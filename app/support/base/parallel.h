#pragma once

#include <QtGlobal>

#include <functional>

namespace retrylab {

/// One for each core, up to a limit that bounds the memory.
int parallelThreadCount();

/// Calls `work` with each number below `count`, concurrently, and waits. Number 0 runs in the calling thread. If the system has
/// no thread to spare, the higher numbers are left out, so the calls must share their work.
void runOnThreads(int count, const std::function<void(int)> &work);

/// Calls `work` once for each index below `count`, and waits. The calls start in order.
void forEachInParallel(qsizetype count, const std::function<void(qsizetype)> &work, int threads = parallelThreadCount());

/// Like forEachInParallel(). The functions that `work` returns are called in the order of the indices, one at a time.
void runAndReportInOrder(qsizetype count, const std::function<std::function<void()>(qsizetype)> &work,
                         int threads = parallelThreadCount());

} // namespace retrylab
