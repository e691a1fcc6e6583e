// The figures of compare.py that can only be measured inside the window. It must also compile in the baseline's source tree.
//   retrylab-bench-window traffic | diagram CLIENTS | million FILE
// Each output line has a figure's name, its elapsed time and its processor time, in milliseconds.
#include "model/history/trafficscore.h"
#include "trafficwindow.h"
#include "window/speedmenu.h"
#include "window/runcontrols.h"

#include <QAction>
#include <QEventLoop>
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

/// A frame is the time between two ticks of a 1 ms timer, during which the window cannot respond. Returns their 99th percentile.
Times frameTimeDuring(const std::function<void()> &work)
{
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
    work();
    return {percentile99(frames, &Times::elapsed), percentile99(frames, &Times::processor)};
}

/// Traffic at the usual speed, where messages and rows move, and then the same window at rest.
bool measureDiagram(int clients)
{
    constexpr int kWatchedRequests = 60, kRestMs = 2000;
    const TrafficWindow lab(kWindowSize);
    Experiment experiment = TrafficWindow::traffic(u"one-commit");
    setClientsWithDefaults(experiment, clients, ClientMode::Continuous);
    lab.window().view().setExperiment(experiment);
    lab.window().findChild<SpeedMenu *>()->setSpeed(SpeedMenu::usual);
    lab.window().controls().runAction()->trigger();
    print("frame", frameTimeDuring([&lab] { lab.waitUntil([&lab] { return lab.now().counts().jobs >= kWatchedRequests; }); }));

    lab.window().controls().runAction()->trigger(); // Pause.
    const auto rest = [] {
        QEventLoop loop;
        QTimer::singleShot(kRestMs, &loop, &QEventLoop::quit);
        loop.exec();
    };
    rest();
    const Times start = readClocks(CLOCK_THREAD_CPUTIME_ID);
    rest();
    print("rest", readClocks(CLOCK_THREAD_CPUTIME_ID) - start);
    return lab.now().clients().size() == clients && !lab.now().hasEnded();
}

bool measureTraffic()
{
    const TrafficWindow lab(kWindowSize);
    Experiment experiment = TrafficWindow::traffic(u"effect-first");
    experiment.file.journal = Journal::Wal;
    experiment.file.synchronous = Synchronous::Normal;
    experiment.trafficRequests = 1000;
    lab.window().view().setExperiment(experiment);
    QCoreApplication::processEvents();

    const Times start = readClocks(CLOCK_PROCESS_CPUTIME_ID);
    const Times frame = frameTimeDuring([&lab] {
        lab.window().controls().runAtFullSpeed();
        lab.waitUntil([&lab] { return lab.isIdle(); });
    });
    print("traffic", readClocks(CLOCK_PROCESS_CPUTIME_ID) - start);
    print("frame", frame);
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
    if (arguments.value(1) == u"diagram")
        return measureDiagram(arguments.value(2).toInt()) ? EXIT_SUCCESS : EXIT_FAILURE;
    const bool succeeded = arguments.value(1) == u"million" ? measureMillion(arguments.value(2)) : measureTraffic();
    return succeeded ? EXIT_SUCCESS : EXIT_FAILURE;
}
