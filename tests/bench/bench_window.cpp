// The figures of compare.py that can only be measured inside the window. It must also compile in the baseline's source tree.
//   retrylab-bench-window traffic | million FILE
// Each output line has a figure's name, its elapsed time and its processor time, in milliseconds.
#include "model/history/trafficscore.h"
#include "trafficwindow.h"
#include "window/runcontrols.h"

#include <QTableView>
#include <QTextStream>
#include <QTimer>

#include <algorithm>
#include <cstdlib>
#include <ctime>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

constexpr QSize kWindowSize(1366, 768);

struct Times
{
    double elapsed = 0;
    double processor = 0;

    Times operator-(const Times &start) const { return {elapsed - start.elapsed, processor - start.processor}; }
};

Times readClocks(clockid_t processorClock)
{
    const auto milliseconds = [](clockid_t clock) {
        timespec time{};
        clock_gettime(clock, &time);
        return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
    };
    return {milliseconds(CLOCK_MONOTONIC), milliseconds(processorClock)};
}

void print(const char *figure, const Times &times)
{
    QTextStream(stdout) << figure << ' ' << times.elapsed << ' ' << times.processor << Qt::endl;
}

double percentile99(QList<Times> samples, double Times::*clock)
{
    std::ranges::sort(samples, {}, clock);
    return samples.value(samples.size() * 99 / 100).*clock;
}

/// A frame is the time between two ticks of a 1 ms timer, during which the window cannot respond.
bool measureTraffic()
{
    const TrafficWindow lab(kWindowSize);
    Experiment experiment = TrafficWindow::traffic(u"effect-first");
    experiment.file.journal = Journal::Wal;
    experiment.file.synchronous = Synchronous::Normal;
    experiment.trafficRequests = 1000;
    lab.window().view().setExperiment(experiment);
    QCoreApplication::processEvents();

    QList<Times> frames;
    Times lastTick = readClocks(CLOCK_THREAD_CPUTIME_ID);
    QTimer timer;
    timer.setTimerType(Qt::PreciseTimer);
    QObject::connect(&timer, &QTimer::timeout, [&] {
        const Times tick = readClocks(CLOCK_THREAD_CPUTIME_ID);
        frames << tick - lastTick;
        lastTick = tick;
    });
    timer.start(1);
    const Times start = readClocks(CLOCK_PROCESS_CPUTIME_ID);
    lab.window().controls().runAtFullSpeed();
    lab.waitUntil([&lab] { return lab.isIdle(); });
    print("traffic", readClocks(CLOCK_PROCESS_CPUTIME_ID) - start);
    print("frame", {percentile99(frames, &Times::elapsed), percentile99(frames, &Times::processor)});
    const auto score = scoreOf(lab.now());
    return score.duplicate > 0 && score.once + score.duplicate == experiment.trafficRequests;
}

/// Another program must be adding jobs to the file.
bool measureMillion(const QString &path)
{
    constexpr int kRefreshes = 40;
    const TrafficWindow lab(kWindowSize);
    const auto *jobs = lab.window().findChild<QTableView *>(QStringLiteral("jobs"));
    const Times start = readClocks(CLOCK_PROCESS_CPUTIME_ID);
    lab.window().openFile(path);
    while (jobs->model()->rowCount() == 0)
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    jobs->viewport()->repaint();
    print("open", readClocks(CLOCK_PROCESS_CPUTIME_ID) - start);
    lab.waitUntil([&lab] { return lab.now().hasEnded(); });

    const auto lastJob = [jobs] { return jobs->model()->index(jobs->model()->rowCount() - 1, 1).data(); };
    const QVariant lastAtFirst = lastJob();
    int refreshes = 0;
    const Times before = readClocks(CLOCK_THREAD_CPUTIME_ID);
    lab.waitUntil([&refreshes] { return refreshes++ >= kRefreshes; });
    const double each = (readClocks(CLOCK_THREAD_CPUTIME_ID) - before).processor / kRefreshes;
    print("refresh", {each, each}); // The window is idle between refreshes, so only its processor time counts.
    return lab.now().counts().jobs > 1'000'000 && lastJob() != lastAtFirst;
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const bool succeeded = arguments.value(1) == u"million" ? measureMillion(arguments.value(2)) : measureTraffic();
    return succeeded ? EXIT_SUCCESS : EXIT_FAILURE;
}
