// How long an attack on a program of one's own takes, beside a loop that really kills the same program as often; measured
// here and nowhere in the tests. Give it a quiet machine.
//   retrylab-bench-program [RUNS]
#include "figures.h"
#include "program/programattack.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdlib>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

const QString kSources = QStringLiteral(RETRYLAB_SOURCE_DIR "/");
const Request kAsked{QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};

ProgramCommand python(const char *source)
{
    const auto command = ProgramCommand::fromText(QStringLiteral("/usr/bin/python3 ") + kSources + QString::fromUtf8(source));
    if (!command)
        qFatal("%s", qPrintable(command.error().text()));
    return *command;
}

double elapsed(const QElapsedTimer &timer)
{
    return double(timer.nsecsElapsed()) / 1e6;
}

/// Milliseconds. As many weaknesses as expected, or it is negative: another result is no figure.
double timeOfAttack(const ProgramCommand &command, bool withRaces, bool cutsPower, int weaknesses, ProgramReport &report)
{
    const QTemporaryDir folder;
    QElapsedTimer timer;
    timer.start();
    report = attackProgram(
        {.command = command, .request = kAsked, .folder = folder.path(), .withRaces = withRaces, .cutsPower = cutsPower});
    return report.complete && report.weaknesses.size() == weaknesses ? elapsed(timer) : -1;
}

double timeToFirstWeakness(const ProgramCommand &command)
{
    const QTemporaryDir folder;
    QElapsedTimer timer;
    double first = -1;
    std::stop_source enough;
    timer.start();
    attackProgram({.command = command,
                   .request = kAsked,
                   .folder = folder.path(),
                   .stop = enough.get_token(),
                   .found = [&](const ProgramFailure &) {
                       first = first < 0 ? elapsed(timer) : first;
                       enough.request_stop();
                   }});
    return first;
}

/// The program is killed before each of so many calls, each time on a new file, and asked again.
double timeOfKills(const ProgramCommand &command, int kills)
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(requestfile::name);
    if (!requestfile::create(file, Journal::Delete))
        return -1;
    const FolderState fresh = FolderState::read(folder.path());
    QElapsedTimer timer;
    timer.start();
    for (int kill = 0; kill < kills; ++kill) {
        TracedCommand run{.argv = command.argumentsFor(file, kAsked), .folder = folder.path()};
        TracedCommand again = run;
        run.onSyscall = [left = kill](const InterceptedSyscall &) mutable {
            return left-- == 0 ? SyscallAction::Kill : SyscallAction::Allow;
        };
        const auto killed = runTraced(run);
        const auto asked = runTraced(again);
        if (!killed || killed->reason != ProgramEnd::Reason::Killed || !asked || !requestfile::inspect(file).intact ||
            !fresh.write(folder.path()))
            return -1;
    }
    return elapsed(timer);
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    const int runs = argc > 1 ? std::max(1, std::atoi(argv[1])) : 9;
    out << "medians of " << runs << " attacks on the chapter's submit() in Python; release build\n\n";
    heading();
    const ProgramCommand right = python("resources/program-template/submit.py"),
                         wrong = python("tests/programs/wrong.py each-alone");
    ProgramReport report;
    bool all = true;
    double a = 0, b = 0, ratio = 0;
    const auto told = [&all](bool met) { all = all && met; };
    if (pairs(
            runs, [&] { return timeOfAttack(right, false, false, 0, report); },
            [&] { return timeOfKills(right, report.killPoints); }, a, b, ratio)) {
        told(line("a right program, without orders", ms(a), ms(b) + QStringLiteral(" (%1 real kills)").arg(report.killPoints),
                  QStringLiteral("%1 x as fast; 500 ms").arg(ratio, 0, 'f', 1), a <= 500));
    } else {
        told(line("a right program", "failed", "-", "-", false));
    }
    const auto alone = [&](const QString &what, const std::function<double()> &time, double goal) {
        QList<double> times;
        for (int i = 0; i < runs; ++i)
            times << time();
        const double took = median(times);
        told(line(what, ms(took), "-", ms(goal), times.count(-1) == 0 && took <= goal));
    };
    alone(
        "with every order of two", [&] { return timeOfAttack(right, true, false, 0, report); }, 2000);
    alone(
        "and with power cuts", [&] { return timeOfAttack(right, true, true, 0, report); }, 2500);
    alone(
        "a wrong program: the first weakness", [&] { return timeToFirstWeakness(wrong); }, 300);
    alone(
        "all of it, with every order of two", [&] { return timeOfAttack(wrong, true, false, 2, report); }, 2000);
    return all ? 0 : 1;
}
