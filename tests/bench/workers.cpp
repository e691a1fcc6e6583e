#include "workers.h"

#include "figures.h"
#include "rawfile.h"
#include "simulation/worker/interpreter.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/labfile.h"

#include <QElapsedTimer>
#include <QEventLoop>
#include <QProcess>
#include <QTemporaryDir>

#include <csignal>
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace retrylab::bench {

namespace {

constexpr int kSubmits = 1000;
constexpr int kCycles = 30;

QString perSecond(double ms)
{
    return QStringLiteral("%1 a second").arg(1000 / ms, 0, 'f', 0);
}

/// Milliseconds for one submit, in a new file.
double interpreted(const FileSettings &settings)
{
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lab.sqlite"));
    if (!LabFile::create(path))
        return -1;
    const Design design = *findDesign(u"one-commit");
    int done = 0;
    Interpreter worker(
        [&done](const protocol::Message &message) {
            const auto *answer = std::get_if<protocol::Answer>(&message);
            done += answer && answer->reply.kind == ReplyKind::New;
        },
        [&design] { return std::optional<protocol::Command>(protocol::Go{int(design.steps.size())}); });
    worker.obey(protocol::Open{path, settings});
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; i < kSubmits; ++i)
        worker.obey(protocol::Handle{design, {QStringLiteral("reader-1"), QStringLiteral("request-%1").arg(i), QStringLiteral("report")}});
    const double each = double(clock.nsecsElapsed()) / 1e6 / kSubmits;
    return done == kSubmits ? each : -1;
}

/// The same without Retry Lab.
double raw(const FileSettings &settings)
{
    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("lab.sqlite"));
    if (!LabFile::create(path) || !LabFile::open(path, settings)) // Which sets the journal mode.
        return -1;
    RawFile file(path.toUtf8().constData(), int(settings.synchronous));
    file.run(("PRAGMA journal_mode=" + journalWord(settings.journal).toStdString()).c_str());
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; i < kSubmits; ++i)
        file.submit("reader-1", ("request-" + std::to_string(i)).c_str(), "report");
    return double(clock.nsecsElapsed()) / 1e6 / kSubmits;
}

double workerCycle()
{
    WorkerPool pool(WorkerPool::defaultProgram(), 2, false);
    pool.replenish();
    QElapsedTimer clock;
    for (int i = -1; i < kCycles; ++i) {
        if (i == 0)
            clock.start();
        const auto worker = pool.take();
        QEventLoop loop;
        QObject::connect(worker.get(), &WorkerProcess::ready, &loop, &QEventLoop::quit);
        if (!worker->isReady())
            loop.exec();
        QObject::connect(worker.get(), &WorkerProcess::ended, &loop, &QEventLoop::quit);
        worker->kill();
        pool.replenish();
        if (!worker->hasEnded())
            loop.exec();
    }
    return double(clock.nsecsElapsed()) / 1e6 / kCycles;
}

/// The least that can be killed: a program that does nothing, as soon as it runs.
double leastCycle()
{
    QElapsedTimer clock;
    clock.start();
    for (int i = 0; i < kCycles; ++i) {
        int ends[2];
        if (pipe2(ends, O_CLOEXEC) != 0)
            return -1;
        const pid_t pid = fork();
        if (pid == 0) {
            execl("/bin/sleep", "sleep", "60", nullptr);
            _exit(1);
        }
        close(ends[1]);
        char none;
        (void)!read(ends[0], &none, 1); // Ends when exec closes the other end.
        close(ends[0]);
        kill(pid, SIGKILL);
        waitpid(pid, nullptr, 0);
    }
    return double(clock.nsecsElapsed()) / 1e6 / kCycles;
}

double pythonCycle()
{
    QProcess python;
    python.start(QStringLiteral("/usr/bin/python3"), {QStringLiteral(RETRYLAB_SOURCE_DIR "/tests/bench/killcycles.py"), QStringLiteral("10")});
    python.waitForFinished(60'000);
    bool ok = false;
    const double each = python.readAllStandardOutput().trimmed().toDouble(&ok);
    return ok ? each : -1;
}

} // namespace

bool submits(int runs)
{
    bool all = true;
    for (const FileSettings &settings : {FileSettings{}, FileSettings{Journal::Wal, Synchronous::Normal, 1000}}) {
        double a = 0, b = 0, ratio = 0;
        const bool ran = pairs(runs, [&] { return interpreted(settings); }, [&] { return raw(settings); }, a, b, ratio);
        all &= line(QStringLiteral("submits in a worker, %1 %2").arg(journalWord(settings.journal), synchronousWord(settings.synchronous)),
                    perSecond(a), perSecond(b) + QStringLiteral(" (SQLite's C API)"), QStringLiteral("%1 of it (0.9)").arg(ratio, 0, 'f', 2),
                    ran && ratio >= 0.9);
    }
    return all;
}

bool killCycles(int runs)
{
    double a = 0, b = 0, ratio = 0;
    bool ran = pairs(runs, workerCycle, leastCycle, a, b, ratio);
    line(QStringLiteral("kill a worker and have the next"), perSecond(a), perSecond(b) + QStringLiteral(" (fork, exec, kill)"),
         QStringLiteral("%1 of it").arg(ratio, 0, 'f', 2), ran ? std::nullopt : std::optional(false));
    ran = pairs(runs, workerCycle, pythonCycle, a, b, ratio) && ran;
    line(QStringLiteral("  and in Python"), perSecond(a), perSecond(b) + QStringLiteral(" (Python)"),
         QStringLiteral("%1 x as many").arg(ratio, 0, 'f', 1), ran ? std::nullopt : std::optional(false));
    return ran;
}

} // namespace retrylab::bench
