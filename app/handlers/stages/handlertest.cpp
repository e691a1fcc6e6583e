#include "handlers/stages/handlertest.h"

#include "handlers/assignments/assignments.h"
#include "handlers/report/runtext.h"
#include "handlers/stages/sourcetext.h"
#include "handlers/tracing/tracerecorder.h"
#include "storage/labfile/scratchfolder.h"
#include "support/files/atomicwrite.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>
#include <memory>

namespace retrylab {

namespace {

std::optional<ProgramException> exceptionOf(const ProgramEnd &end)
{
    static const QRegularExpression error(QStringLiteral(R"(^(?:[\w.]*(Error|Exception)|services\.\w+)\b.*$)"),
                                          QRegularExpression::MultilineOption);
    constexpr qsizetype kMaxMessageLength = 300;
    const auto place = exceptionLine(end.errorOutput);
    if (!place)
        return std::nullopt;
    const QString text = QString::fromUtf8(end.errorOutput).trimmed();
    QString message = text.section(u'\n', -1);
    for (auto errors = error.globalMatch(text); errors.hasNext();)
        message = errors.next().captured();
    return ProgramException{*place, message.trimmed().left(kMaxMessageLength)};
}

std::optional<ProgramException> exceptionOf(const HandlerTest &test)
{
    if (const auto failure = test.firstFailure()) {
        for (const ProgramRun &run : failure->steps.constLast().result.runs) {
            if (auto exception = run.exchange.hasResult() ? std::nullopt : exceptionOf(run.end))
                return exception;
        }
    }
    if (!test.report.trouble)
        return std::nullopt;
    const ProgramEnd &end = test.report.trouble->end;
    const bool hasHung = test.report.trouble->kind == ProgramError::Kind::Ended;
    if (end.lastLine && hasHung && std::ranges::count(end.trace, TraceEntry::Kind::CaughtError, &TraceEntry::kind) < 2)
        return ProgramException{*end.lastLine, endText(end)};
    const TraceEntry *caught = test.report.trouble->kind == ProgramError::Kind::OtherFiles ? nullptr
                               : hasHung                                                   ? firstCaughtError(end.trace)
                                                                                           : lastCaughtError(end.trace);
    if (caught && caught->source && (hasHung || end.code == 0))
        return ProgramException{caught->source->withText(), ProgramText::tr("%1 (caught by the program)").arg(caught->text)};
    return exceptionOf(end);
}

Request exampleRequest()
{
    return {QStringLiteral("reader-1"), QStringLiteral("request-7"), QStringLiteral("report")};
}

HandlerTest testWithError(const Error &error, const Assignment &assignment)
{
    HandlerTest test{ProgramReport(assignment)};
    test.report.error = error;
    return test;
}

HandlerTest testInScratchFolder(ProgramAttackOptions options)
{
    const ScratchFolder folder;
    if (!folder.isValid())
        return testWithError(folder.error(), *options.assignment);
    options.folder = folder.path();
    options.keepsHistories = true;
    options.repeatsTimeouts = false; // The student is waiting, and can test again.
    return handlerTestOf(attackProgram(options));
}

} // namespace

HandlerTest handlerTestOf(const ProgramReport &report)
{
    HandlerTest test{report};
    test.exception = exceptionOf(test);
    return test;
}

std::optional<ProgramFailure> HandlerTest::firstFailure() const
{
    const QList<ProgramFailure> failures = report.failures();
    return failures.isEmpty() ? std::nullopt : std::optional(failures.constFirst());
}

QList<ProgramStage> HandlerTest::stagesWith(CheckResult::Status status) const
{
    QList<ProgramStage> stages = report.assignment->stages();
    stages.removeIf([&](ProgramStage stage) { return stageStatus(report, stage) != status; });
    return stages;
}

std::optional<ProgramStage> HandlerTest::firstOpenStage(ProgramStage last) const
{
    for (const ProgramStage stage : report.assignment->stages()) {
        if (stage <= last && stageStatus(report, stage) != CheckResult::Status::Passed)
            return stage;
    }
    return std::nullopt;
}

ProgramAttackOptions courseOptions(const Assignment &assignment, const QString &path)
{
    const QFileInfo file(path);
    return {.command = {{QStringLiteral("python3"), file.absoluteFilePath()}, file.absolutePath()},
            .request = exampleRequest(),
            .folder = {},
            .cutsPower = true,
            .requiresStrictDurability = true,
            .assignment = &assignment};
}

HandlerTest testStage(const QString &code, ProgramStage stage, const TestObserver &observer)
{
    const Assignment &assignment = assignmentOf(stage);
    const ScratchFolder folder;
    if (!folder.isValid())
        return testWithError(folder.error(), assignment);
    const QString path = folder.filePath(assignment.fileName);
    if (const auto written = writeWhole(path, code.toUtf8()); !written)
        return testWithError(written.error(), assignment);

    const auto stop = std::make_unique<std::stop_source>(); // On the stack, GCC 12 warns falsely.
    const std::stop_callback forward(observer.stop, [&stop] { stop->request_stop(); });
    // The checker runs a few checks of later stages early, so a failure can arrive before an earlier stage is decided.
    QList<ProgramCheck> pending;
    bool hasFailed = false;
    const auto checked = [&](const CheckResult &result) {
        const ProgramStage checkedStage = assignment.stageOf(result.check);
        if (checkedStage <= stage && observer.checked)
            observer.checked(result);
        if (result.check == assignment.checksInRunOrder().constFirst()) { // The checker may start over.
            pending = assignment.checksUpTo(stage);
            hasFailed = false;
        }
        pending.removeOne(result.check);
        if (result.status == CheckResult::Status::Failed) {
            hasFailed = true;
            pending.removeIf([&](ProgramCheck check) { return assignment.stageOf(check) >= checkedStage; });
        }
        if (hasFailed && pending.isEmpty())
            stop->request_stop();
    };
    ProgramAttackOptions options = courseOptions(assignment, path);
    options.checks = assignment.checksUpTo(stage);
    options.stop = stop->get_token();
    options.checked = checked;
    HandlerTest test = testInScratchFolder(options);
    if (test.firstFailure()) // The checker reports the early stop as trouble.
        test.report.trouble.reset();
    if (test.report.trouble && code.contains(u"print(submit(")) // As in the starter.
        test.report.trouble->returnsReply = true;
    return test;
}

HandlerTest testCommand(const ProgramCommand &command, bool cutsPower, const TestObserver &observer)
{
    return testInScratchFolder({.command = command,
                                .request = exampleRequest(),
                                .folder = {},
                                .cutsPower = cutsPower,
                                .requiresStrictDurability = true,
                                .stop = observer.stop,
                                .checked = observer.checked});
}

QString sourcePathOf(const ProgramCommand &command)
{
    QStringList words = command.argv;
    // An interpreter on PATH may be a script itself, such as a version manager's shim.
    if (!words.isEmpty() && QStandardPaths::findExecutable(QFileInfo(words.constFirst()).fileName()) == words.constFirst())
        words.removeFirst();
    const auto source = std::ranges::find_if(words, [](const QString &word) {
        const auto bytes = readSourceBytes(word);
        return bytes && (textOf(*bytes) || !bytes->contains('\0')); // The editor reports another encoding.
    });
    return source == words.end() ? QString() : QFileInfo(*source).absoluteFilePath();
}

} // namespace retrylab
