// 200 clients with 50 requests each through the real window, at full speed: how fast, how fluid, how much memory.
#include "figures.h"
#include "pages/crash/labview.h"
#include "simulation/lab/lab.h"
#include "support/labtest.h"
#include "window/mainwindow.h"
#include "window/runcontrols.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QSettings>
#include <QSlider>

#include <cstdlib>
#include <functional>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

/// Returns when the session has come to what is asked for.
void waitUntil(const LabSession &session, const std::function<bool()> &hasCome)
{
    QEventLoop loop;
    const auto look = [&] {
        if (hasCome())
            loop.quit();
    };
    QObject::connect(&session, &LabSession::timelineGrew, &loop, look);
    QObject::connect(&session, &LabSession::stateChanged, &loop, look);
    if (!hasCome())
        loop.exec();
}

/// The mean time that Moment::apply(), including the assessment, takes in the first and the last tenth of a run.
std::pair<double, double> microsecondsPerEvent(const Timeline &timeline)
{
    const QList<Event> &events = timeline.events();
    const qsizetype tenth = events.size() / 10;
    Moment moment(timeline.experiment());
    const auto apply = [&](qsizetype from, qsizetype to) {
        QElapsedTimer clock;
        clock.start();
        for (qsizetype i = from; i < to; ++i)
            moment.apply(events[i]);
        return double(clock.nsecsElapsed()) / 1e3 / double(std::max<qsizetype>(1, to - from));
    };
    const double first = apply(0, tenth);
    apply(tenth, events.size() - tenth);
    return {first, apply(events.size() - tenth, events.size())};
}

/// One run in a window of its own; whether every request was handled once.
bool run(Journal journal, int clients, int each)
{
    QTemporaryDir folder;
    MainWindow window(WorkerPool::defaultProgram());
    window.restoreSettings();
    window.resize(1366, 768);
    window.show();
    const QString file = folder.filePath(QStringLiteral("lab.sqlite"));
    const LabSession &session = window.session();
    window.openFile(file);
    waitUntil(session, [&] { return session.timeline().latest().hasEnded(); });
    Experiment experiment = LabTest::experiment();
    experiment.clients = clients;
    experiment.requestsEach = each;
    experiment.policy.timeoutMs = 60'000;
    experiment.file.journal = journal;
    window.view().setExperiment(experiment);
    QCoreApplication::processEvents();
    Pulse pulse;
    QElapsedTimer clock;
    pulse.start();
    clock.start();
    window.controls().runAtFullSpeed();
    waitUntil(session, [&] { return session.state() == LabSession::State::Idle; });
    const double seconds = double(clock.nsecsElapsed()) / 1e9;
    pulse.stop();
    const double longest = pulse.longest(), p99 = pulse.percentile(0.99);
    const Timeline &timeline = session.timeline();
    const QString counts = countsByShell(file);
    const int requests = clients * each;
    const bool whole = counts == QStringLiteral("%1,%1").arg(requests) && timeline.latest().verdict() == Verdict::Once;
    // The slider drawn through the whole run.
    auto *slider = window.findChild<QSlider *>(QStringLiteral("rewind"));
    pulse.start();
    for (int i = 50; slider && i >= 0; --i) {
        slider->setValue(slider->maximum() * i / 50);
        QCoreApplication::processEvents();
    }
    pulse.stop();
    out << journalWord(journal).leftJustified(8) << requests << " requests in " << QString::number(seconds, 'f', 1) << " s: "
        << QString::number(requests / seconds, 'f', 0) << " a second; the window's thread away for "
        << QString::number(longest, 'f', 0) << " ms at most, p99 " << QString::number(p99, 'f', 1)
        << " ms; rewinding " << QString::number(pulse.longest(), 'f', 0) << " ms at most; " << timeline.events().size()
        << " events; peak memory " << QString::number(peakMegabytes(), 'f', 0) << " MB; jobs,records " << counts
        << "; idle workers kept " << childProcesses().size() << (whole ? "" : " NOT EVERY REQUEST ONCE") << '\n'
        << Qt::flush;
    const auto [early, late] = microsecondsPerEvent(timeline);
    out << "        assessing one event: " << QString::number(early, 'f', 2) << " us in the first tenth of the run, "
        << QString::number(late, 'f', 2) << " us in the last\n";
    return whole;
}

} // namespace

int main(int argc, char *argv[])
{
    if (!qEnvironmentVariableIsSet("DISPLAY"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication app(argc, argv);
    QTemporaryDir settings;
    QCoreApplication::setOrganizationName(QStringLiteral("retrylab-bench"));
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
    const int clients = argc > 1 ? std::atoi(argv[1]) : 200;
    const int each = argc > 2 ? std::atoi(argv[2]) : 50;
    bool all = true;
    for (Journal journal : {Journal::Wal, Journal::Delete}) {
        all = run(journal, clients, each) && all;
        const auto left = childProcesses().size();
        if (left > 0)
            out << left << " WORKERS LEFT after the window was closed\n";
        all = all && left == 0;
    }
    out << "one event: " << sizeof(Event) << " bytes\n";
    return all ? 0 : 1;
}
