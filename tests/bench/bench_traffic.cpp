// Live traffic in the real window at unlimited speed: one-commit, five clients, WAL with NORMAL, no kills.
#include "figures.h"
#include "model/history/trafficscore.h"
#include "trafficwindow.h"
#include "window/runcontrols.h"

using namespace retrylab;
using namespace retrylab::bench;

namespace {

struct TrafficFigures
{
    double perSecond = 0, cpuSeconds = 0, frameP99 = 0, longestFrame = 0;
    bool isComplete = false;
};

/// Of this process and of the workers that have exited.
double cpuSecondsSoFar()
{
    double seconds = 0;
    for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
        rusage usage{};
        getrusage(who, &usage);
        for (const timeval &time : {usage.ru_utime, usage.ru_stime})
            seconds += double(time.tv_sec) + double(time.tv_usec) / 1e6;
    }
    return seconds;
}

TrafficFigures measureTraffic(int requests)
{
    auto lab = std::make_unique<TrafficWindow>(QSize(1366, 768));
    Experiment experiment = TrafficWindow::traffic(u"one-commit");
    experiment.file.journal = Journal::Wal;
    experiment.file.synchronous = Synchronous::Normal;
    experiment.trafficRequests = requests;
    lab->window().view().setExperiment(experiment);
    QCoreApplication::processEvents();

    const double cpuBefore = cpuSecondsSoFar();
    Pulse pulse;
    QElapsedTimer clock;
    pulse.start();
    clock.start();
    lab->window().controls().runAtFullSpeed();
    lab->waitUntil([&lab] { return lab->isIdle(); });
    pulse.stop();
    TrafficFigures figures{.perSecond = requests / (double(clock.nsecsElapsed()) / 1e9),
                           .frameP99 = pulse.percentile(0.99),
                           .longestFrame = pulse.longest(),
                           .isComplete = scoreOf(lab->now()).once == requests};
    lab.reset();
    figures.cpuSeconds = cpuSecondsSoFar() - cpuBefore;
    return figures;
}

} // namespace

int main(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    measureTraffic(100); // Loads the fonts and fills the caches.
    const TrafficFigures small = measureTraffic(1000), large = measureTraffic(10'000);
    const auto number = [](double value) { return QString::number(value, 'f', 1); };
    const double ratio = large.cpuSeconds / small.cpuSeconds;
    heading();
    bool met = line("every request done once", "", "", "", small.isComplete && large.isComplete);
    met &= line("requests per second, 10,000 requests", number(large.perSecond), "1,000: " + number(small.perSecond), "(200)",
                large.perSecond >= 200);
    met &= line("frame time, 99th percentile", ms(large.frameP99), "longest: " + ms(large.longestFrame), "(16 ms)",
                large.frameP99 < 16);
    met &= line("CPU seconds, 10,000 requests", number(large.cpuSeconds), "1,000: " + number(small.cpuSeconds),
                number(ratio) + " (15)", ratio <= 15);
    met &= line("peak memory in MB", number(peakMegabytes()), "", "(400)", peakMegabytes() < 400);
    return met ? 0 : 1;
}
