// retrylab-bench: the figures that are promised, measured here and now, each beside what it is compared with.
#include "figures.h"
#include "session/labsession.h"
#include "simulation/engine/replayer.h"
#include "support/labtest.h"
#include "workers.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QProcess>

#include <algorithm>
#include <cstdlib>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

QString beside(const char *name)
{
    return QCoreApplication::applicationDirPath() + u'/' + QString::fromUtf8(name);
}

/// Milliseconds from exec to the end, or to this line of output. Negative if it failed.
double timeOf(const QString &program, const QStringList &arguments, const QByteArray &untilLine = {})
{
    QProcess process;
    QElapsedTimer timer;
    timer.start();
    process.start(program, arguments);
    if (!untilLine.isEmpty()) {
        double ms = -1;
        while (ms < 0 && (process.canReadLine() || process.waitForReadyRead(60'000))) {
            if (process.canReadLine() && process.readLine().trimmed() == untilLine)
                ms = double(timer.nsecsElapsed()) / 1e6;
        }
        process.waitForFinished();
        return ms;
    }
    process.waitForFinished(60'000);
    return process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0 ? double(timer.nsecsElapsed()) / 1e6
                                                                                    : -1;
}

/// What the kill experiment cannot do without: its own start, and four workers (three die, and somebody handles the last
/// retry). Nothing is handled.
double bareStarts()
{
    QElapsedTimer timer;
    timer.start();
    if (timeOf(beside("retrylab"), {"--version"}) < 0)
        return -1;
    WorkerPool pool(WorkerPool::defaultProgram(), 0, false);
    pool.forkWorkers();
    std::unique_ptr<WorkerProcess> workers[4];
    QEventLoop loop;
    int ready = 0;
    for (auto &worker : workers) {
        worker = pool.take();
        QObject::connect(worker.get(), &WorkerProcess::failed, &loop, &QEventLoop::quit);
        QObject::connect(worker.get(), &WorkerProcess::ready, &loop, [&] {
            if (++ready == 4)
                loop.quit();
        });
    }
    loop.exec();
    for (auto &worker : workers)
        worker.reset();
    pool.clear();
    return ready == 4 ? double(timer.nsecsElapsed()) / 1e6 : -1;
}

/// From the call that Run makes to the first announced step arriving in the window's thread.
double firstStep(LabSession &session, const Experiment &experiment)
{
    QEventLoop loop;
    QElapsedTimer timer;
    double took = -1;
    const auto connection = QObject::connect(&session, &LabSession::timelineGrew, &loop, [&] {
        for (const Event &event : session.timeline().events()) {
            if (event.kind == EventKind::StepReached && took < 0)
                took = double(timer.nsecsElapsed()) / 1e6;
        }
    });
    QObject::connect(&session, &LabSession::stateChanged, &loop, [&](LabSession::State state) {
        if (state == LabSession::State::Idle)
            loop.quit();
    });
    timer.start();
    session.start(experiment, Run::Unlimited);
    loop.exec();
    QObject::disconnect(connection);
    return took; // The worker goes back to the pool, ready for the next run.
}

/// So long does it take to bring real workers to the middle of an earlier run of a thousand events.
double resume()
{
    LabTest lab;
    Experiment experiment = LabTest::experiment();
    experiment.clients = 3;
    experiment.requestsEach = 30;
    const QList<Event> events = lab.run(experiment).events();
    if (events.size() < 1000)
        return -1;
    Run run(experiment, lab.file(), lab.pool(), Replayer::optionsFor({experiment, lab.file(), events}));
    Replayer leader(run, {experiment, lab.file(), events}, events.size() / 2);
    QEventLoop loop;
    double took = -1;
    QElapsedTimer timer;
    QObject::connect(&leader, &Replayer::failed, &loop, &QEventLoop::quit);
    QObject::connect(&leader, &Replayer::arrived, &loop, [&] {
        took = double(timer.nsecsElapsed()) / 1e6;
        loop.quit();
    });
    timer.start();
    run.setPace(Run::Paused);
    run.start();
    loop.exec();
    return took;
}

} // namespace

int main(int argc, char *argv[])
{
    QCoreApplication app(argc, argv);
    qputenv("QT_QPA_PLATFORM", qEnvironmentVariableIsSet("DISPLAY") ? "xcb" : "offscreen");
    const int runs = argc > 1 ? std::max(1, std::atoi(argv[1])) : 15;
    out << "medians of " << runs << " runs; release build; SQLite " << sqliteVersion() << ", Qt " << qVersion() << "\n\n";
    heading();
    bool all = true;
    double a = 0, b = 0, ratio = 0;

    const auto python = [] {
        return timeOf(QStringLiteral("/usr/bin/python3"), {QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/bench/killpoints.py")});
    };
    if (pairs(runs, [] { return timeOf(beside("retrylab"), {"run", "kill-points"}); }, python, a, b, ratio)) {
        line("the kill experiment, whole run", ms(a), ms(b) + " (Python)",
             QStringLiteral("%1 x as fast (3)").arg(ratio, 0, 'f', 2), ratio >= 3);
        all = all && ratio >= 3;
    } else {
        out << "the kill experiment could not be run\n";
        all = false;
    }
    if (pairs(runs, bareStarts, python, a, b, ratio)) {
        line("the starts of its processes alone", ms(a), ms(b) + " (Python)", QStringLiteral("%1 x as fast").arg(ratio, 0, 'f', 2), {});
    } else {
        out << "a worker did not start\n";
        all = false;
    }

    {
        LabTest lab;
        LabSession session(WorkerPool::defaultProgram());
        session.open(lab.file());
        QList<double> times;
        (void)firstStep(session, LabTest::experiment());
        for (int i = 0; i < runs; ++i)
            times << firstStep(session, LabTest::experiment());
        const double took = median(times);
        line("Run to the first step announced, warm worker", ms(took), "-", "under 3 ms", took >= 0 && took < 3);
        all = all && took >= 0 && took < 3;
    }

    const double taken = resume();
    line("1,000 events taken up from the middle", ms(taken), "-", "under 1 s", taken >= 0 && taken < 1000);
    all = all && taken >= 0 && taken < 1000;

    const auto bareWindow = [] { return timeOf(beside("retrylab-bench-barewindow"), {}, "painted"); };
    const auto window = [](const QByteArray &line) { return timeOf(beside("retrylab-window"), {"--first-paint"}, line); };
    if (pairs(runs, [&] { return window("painted"); }, bareWindow, a, b, ratio)) {
        line("exec to first paint", ms(a), ms(b) + " (bare window)",
             QStringLiteral("%1 x its time (1.2)").arg(1 / ratio, 0, 'f', 2), 1 / ratio <= 1.2);
        all = all && 1 / ratio <= 1.2;
    } else {
        out << "the window did not paint\n";
        all = false;
    }
    // The first paint is the frame with its menus and tools; the panels follow in the next turn of the event loop.
    if (pairs(runs, [&] { return window("complete"); }, bareWindow, a, b, ratio)) {
        line("exec to every panel painted", ms(a), ms(b) + " (bare window)",
             QStringLiteral("%1 x its time (1.5)").arg(1 / ratio, 0, 'f', 2), 1 / ratio <= 1.5);
        all = all && 1 / ratio <= 1.5;
    } else {
        out << "the panels did not paint\n";
        all = false;
    }
    all = submits(runs) && all;
    all = killCycles(runs) && all;
    return all ? 0 : 1;
}
