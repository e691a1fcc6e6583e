// Live traffic in the real window. Without an argument: one-commit at unlimited speed, five clients, WAL with NORMAL, no kills.
// "kills": the same with effect-first and kills anywhere, and the run is saved. "first": the time to the first duplicate.
// "search": the frame time while the guarantees are searched, and with their row turned off.
#include "export/runfile/runfile.h"
#include "figures.h"
#include "model/history/trafficscore.h"
#include "trafficwindow.h"
#include "window/runcontrols.h"

#include <QAction>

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

TrafficFigures measureTraffic(int requests, bool hasKills = false)
{
    auto lab = std::make_unique<TrafficWindow>(QSize(1366, 768));
    Experiment experiment = TrafficWindow::traffic(hasKills ? u"effect-first" : u"one-commit");
    if (!hasKills)
        experiment.fault = {};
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
                           .isComplete = scoreOf(lab->now()).once + (hasKills ? scoreOf(lab->now()).duplicate : 0) == requests};
    if (hasKills)
        figures.isComplete &= bool(runFileData({{lab->window().view().runs().constFirst()}}, {}));
    lab.reset();
    figures.cpuSeconds = cpuSecondsSoFar() - cpuBefore;
    return figures;
}

QString number(double value)
{
    return QString::number(value, 'f', 1);
}

bool reportKills()
{
    const TrafficFigures figures = measureTraffic(10'000, true);
    bool met = line("every request finished and saved", "", "", "", figures.isComplete);
    met &= line("requests per second", number(figures.perSecond), "", "(200)", figures.perSecond >= 200);
    met &= line("frame time, 99th percentile", ms(figures.frameP99), "longest: " + ms(figures.longestFrame), "(16 ms)",
                figures.frameP99 < 16);
    return line("peak memory in MB", number(peakMegabytes()), "", "(400)", peakMegabytes() < 400) && met;
}

/// At the default speed, over ten seeds.
bool reportFirstDuplicate(int clients, double target)
{
    QList<double> seconds;
    for (int seed = 1; seed <= 10; ++seed) {
        const TrafficWindow lab(QSize(1366, 768));
        Experiment experiment = TrafficWindow::traffic(u"effect-first", clients);
        experiment.policy.seed = seed;
        lab.window().view().setExperiment(experiment);
        QElapsedTimer clock;
        clock.start();
        lab.window().findChild<QAction *>("run")->trigger();
        lab.waitUntil([&lab] { return scoreOf(lab.now()).duplicate > 0; });
        seconds << double(clock.elapsed()) / 1000;
    }
    const double usualSeed = seconds.constFirst();
    std::ranges::sort(seconds);
    const double median = (seconds[4] + seconds[5]) / 2;
    return line(QString("seconds to the first duplicate, %1 clients").arg(clients), number(median),
                QString("seed 1: %1, longest: %2").arg(number(usualSeed), number(seconds.constLast())),
                QString("(%1)").arg(target), median <= target);
}

/// Traffic at the default speed for five seconds. The search of this design takes longer, and a new lease defeats the cache.
double frameTimeBesideSearch(bool searches, int leaseSeconds)
{
    const TrafficWindow lab(QSize(1366, 768));
    Experiment experiment = TrafficWindow::traffic(u"in-progress-lease", 20);
    experiment.design.leaseSeconds = leaseSeconds;
    lab.window().view().setExperiment(experiment);
    lab.window().findChild<QAction *>("showGuarantees")->setChecked(searches);
    Pulse pulse;
    QEventLoop loop;
    QTimer::singleShot(5000, &loop, &QEventLoop::quit);
    lab.window().findChild<QAction *>("run")->trigger();
    pulse.start();
    loop.exec();
    pulse.stop();
    return pulse.percentile(0.99);
}

bool reportSearch()
{
    int lease = 15;
    double without = 0, with = 0, ratio = 0;
    pairs(
        5, [] { return frameTimeBesideSearch(false, 15); }, [&lease] { return frameTimeBesideSearch(true, ++lease); }, without,
        with, ratio);
    return line("frame time during a search, 99th percentile", ms(with), "without: " + ms(without), "(16 ms)", with < 16);
}

} // namespace

int main(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication app(argc, argv);
    measureTraffic(100); // Loads the fonts and fills the caches.
    heading();
    if (QCoreApplication::arguments().contains("kills"))
        return reportKills() ? 0 : 1;
    if (QCoreApplication::arguments().contains("search"))
        return reportSearch() ? 0 : 1;
    if (QCoreApplication::arguments().contains("first")) {
        const bool isFastWithFew = reportFirstDuplicate(5, 10);
        return reportFirstDuplicate(200, 30) && isFastWithFew ? 0 : 1;
    }
    const TrafficFigures small = measureTraffic(1000), large = measureTraffic(10'000);
    const double ratio = large.cpuSeconds / small.cpuSeconds;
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
