// Times the program checker on the chapter's submit() in Python, and on the other assignments. Run it on a quiet machine.
//   retrylab-bench-program [RUNS]
#include "figures.h"
#include "handlers/stages/handlertest.h"
#include "support/stagesolution.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdlib>
#include <thread>

using namespace retrylab;
using namespace retrylab::bench;

namespace {

/// Milliseconds until `expected` fails, or until every check has passed if there is none. Negative for any other result.
double timeToVerdict(const char *source, std::optional<ProgramCheck> expected, int &programRuns,
                     TracerKind tracer = TracerKind::Python)
{
    const auto command = ProgramCommand::fromText(QStringLiteral("/usr/bin/python3 " RETRYLAB_SOURCE_DIR "/") +
                                                  QString::fromUtf8(source));
    if (!command)
        qFatal("%s", qPrintable(command.error().text()));
    const QTemporaryDir folder;
    std::stop_source stop;
    std::optional<ProgramCheck> failed;
    QElapsedTimer timer;
    timer.start();
    const ProgramReport report = attackProgram(
        {.command = *command,
         .request = {QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")},
         .folder = folder.path(),
         .cutsPower = true,
         .tracers = {tracer},
         .stop = stop.get_token(),
         .checked = [&](const CheckResult &result) {
             if (result.status == CheckResult::Status::Failed && stop.request_stop())
                 failed = result.check;
         }});
    programRuns = report.runs;
    const bool isExpected = expected ? failed == expected : report.count(CheckResult::Status::Passed) == report.checks.size();
    return isExpected ? double(timer.nsecsElapsed()) / 1e6 : -1;
}

/// The time that Python alone needs for the runs of a complete check, two at a time and without tracing.
double timeOfBareRuns(int count)
{
    const QTemporaryDir folder;
    QElapsedTimer timer;
    timer.start();
    const auto runHalf = [&](const QString &file) {
        if (!requestfile::create(file, Journal::Delete, handlerAssignment().schema))
            qFatal("cannot create %s", qPrintable(file));
        for (int i = 0; i < count / 2; ++i) {
            QProcess python;
            python.start(QStringLiteral("/usr/bin/python3"),
                         {QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/program-template/submit.py"), file,
                          QStringLiteral("scope"), QStringLiteral("id"), QStringLiteral("payload")});
            python.waitForFinished();
        }
    };
    std::thread other(runHalf, folder.filePath(QStringLiteral("a")));
    runHalf(folder.filePath(QStringLiteral("b")));
    other.join();
    return double(timer.nsecsElapsed()) / 1e6;
}

bool measure(const char *what, int runs, const char *source, std::optional<ProgramCheck> expected, double targetMs)
{
    QList<double> times;
    int programRuns = 0;
    for (int i = 0; i < runs; ++i)
        times << timeToVerdict(source, expected, programRuns);
    const QString bare = expected ? QStringLiteral("-")
                                  : QStringLiteral("%1 (%2 bare runs)").arg(ms(timeOfBareRuns(programRuns))).arg(programRuns);
    return line(QString::fromUtf8(what), ms(median(times)), bare, ms(targetMs), !times.contains(-1) && median(times) <= targetMs);
}

/// The two tracers take turns, so that a change in the machine's load affects both.
bool compareTracers(int runs)
{
    QList<double> python, seccomp;
    for (int i = 0; i < runs; ++i) {
        for (const TracerKind tracer : {TracerKind::Python, TracerKind::Seccomp}) {
            int programRuns = 0;
            const double total = timeToVerdict("resources/program-template/submit.py", {}, programRuns, tracer);
            (tracer == TracerKind::Python ? python : seccomp) << total / programRuns;
        }
    }
    const double target = 1.25 * median(seccomp);
    return line(QStringLiteral("time per run: the Python runner"), ms(median(python)),
                ms(median(seccomp)) + QStringLiteral(" (seccomp)"), ms(target), median(python) > 0 && median(python) <= target);
}

/// What a student waits for after F5: the starter's first failure, and a pass of the code from the hints.
bool measureAssignment(int runs, ProgramStage stage)
{
    const Assignment &assignment = assignmentOf(stage);
    bool isMet = true;
    for (const bool isCorrect : {false, true}) {
        QList<double> times;
        int programRuns = 0;
        for (int i = 0; i < runs; ++i) {
            QElapsedTimer timer;
            timer.start();
            const HandlerTest test = testStage(isCorrect ? solutionOf(stage) : starterCode(assignment), stage);
            times << double(timer.nsecsElapsed()) / 1e6;
            programRuns = test.report.runs;
            isMet &= isCorrect ? test.report.complete && !test.firstFailure() : test.firstFailure().has_value();
        }
        const double target = isCorrect ? 5000 : 1000;
        isMet &= line(assignment.id +
                          (isCorrect ? QStringLiteral(": all checks") : QStringLiteral(": the starter's first failure")),
                      ms(median(times)), QStringLiteral("- (%1 runs)").arg(programRuns), ms(target), median(times) <= target);
    }
    return isMet;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication app(argc, argv);
    const int runs = argc > 1 ? std::max(1, std::atoi(argv[1])) : 9;
    out << "medians of " << runs << " runs; release build\n\n";
    heading();
    bool isMet = measure("a correct program: all checks", runs, "resources/program-template/submit.py", {}, 6000);
    isMet &= compareTracers(runs);
    isMet &= measure("no deduplication: the first failure", runs, "resources/program-template/starter.py", ProgramCheck::Replay,
                     1000);
    isMet &= measure("no transaction: the first failure", runs, "tests/programs/wrong.py each-alone", ProgramCheck::Kill, 1500);
    isMet &= measure("a retry that waits forever", runs, "tests/programs/samples/wrong-lock-file-waits.py", ProgramCheck::Kill,
                     3000);
    for (const ProgramStage stage : {ProgramStage::Outbox, ProgramStage::Payment, ProgramStage::Client})
        isMet &= measureAssignment(runs, stage);
    return isMet ? 0 : 1;
}
