#include "support/base/parallel.h"

#include "support/base/logging.h"

#include <QThread>

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>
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

void forEachInParallel(qsizetype count, const std::function<void(qsizetype)> &work, int threads)
{
    std::atomic<qsizetype> next = 0;
    runOnThreads(int(std::min<qsizetype>(count, threads)), [&](int) {
        for (qsizetype index = next++; index < count; index = next++)
            work(index);
    });
}

void runAndReportInOrder(qsizetype count, const std::function<std::function<void()>(qsizetype)> &work, int threads)
{
    std::mutex mutex;
    std::map<qsizetype, std::function<void()>> waiting;
    qsizetype next = 0;
    const auto runAndReport = [&](qsizetype index) {
        std::function<void()> report = work(index);
        const std::lock_guard lock(mutex);
        waiting.emplace(index, std::move(report));
        for (; waiting.contains(next); ++next)
            waiting.extract(next).mapped()();
    };
    forEachInParallel(count, runAndReport, threads);
}

} // namespace retrylab
