#include "support/base/parallel.h"

#include "support/base/logging.h"

#include <QThread>

#include <algorithm>
#include <atomic>
#include <system_error>
#include <thread>
#include <vector>

namespace retrylab {

int parallelThreadCount()
{
    constexpr int kMaxThreads = 4;
    return std::clamp(QThread::idealThreadCount(), 1, kMaxThreads);
}

void runOnThreads(int count, const std::function<void(int)> &work)
{
    std::vector<std::jthread> threads;
    try {
        for (int thread = 1; thread < count; ++thread)
            threads.emplace_back(work, thread);
    } catch (const std::system_error &error) {
        qCDebug(workerLog) << "cannot start a thread:" << error.what();
    }
    work(0);
}

void forEachInParallel(qsizetype count, const std::function<void(qsizetype)> &work)
{
    std::atomic<qsizetype> next = 0;
    runOnThreads(int(std::min<qsizetype>(count, parallelThreadCount())), [&](int) {
        for (qsizetype index = next++; index < count; index = next++)
            work(index);
    });
}

} // namespace retrylab
