#include "handlers/report/replydiagnosis.h"

#include "handlers/report/failureadvice.h"
#include "handlers/report/runtext.h"
#include "handlers/report/traceevents.h"
#include "handlers/report/tracequery.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <limits>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

std::optional<ProgramDiagnosis> earlyReply(const ProgramFailure &failure)
{
    const QString remedy = ProgramText::tr("Reply only after COMMIT has succeeded.");
    if (const TraceEntry *reply = earlyReplyOf(failure))
        return {{ProgramText::tr("Line %1 prints the reply while the transaction is still open.").arg(lineOfEntry(reply)), remedy,
                 reply->source}};
    const ExecutedStep &last = failure.steps.constLast();
    if (last.step.kind == ProgramStep::Kind::Kill && last.result.call && failure.lastRun().exchange.reply &&
        failure.violation.fault == ProgramFault::Lost)
        return {{ProgramText::tr("The client already had its reply, so it never retries."), remedy}};
    return std::nullopt;
}

/// The run gave a wrong reply after an error, without reading or writing anything in between.
std::optional<ProgramDiagnosis> replyAfterError(const ProgramFailure &failure, const ProgramRun &run)
{
    static const QRegularExpression fromSqlite(u"^(Operational|Integrity|Database|Programming)Error"_s),
        unavailable(u"Error: (database|disk)"_s);
    const QList<TraceEntry> &trace = run.end.trace;
    const TraceEntry *error = lastCaughtError(trace);
    const auto &wrong = failure.violation.exchange;
    const bool isWrong = wrong ? wrong->reply == run.exchange.reply : failure.violation.fault == ProgramFault::Lost;
    if (!run.exchange.reply || !isWrong || !error || lastStatement(entriesAfter(trace, *error), uR"((?!ROLLBACK)\w)"_s))
        return std::nullopt;
    // The statement that raised the error is usually correct, and so is a reply that also ends the normal path.
    const TraceEntry *output = replyEntry(trace, run.exchange);
    const std::optional<SourceLine> reply = !output ? std::nullopt : output->origin ? output->origin : output->source;
    const std::optional<SourceLine> source = isInErrorHandler(failure, reply) ? reply : std::nullopt;
    const QString replied = replyText(run.exchange.reply);
    if (error->text.startsWith(u"IntegrityError: UNIQUE")) {
        const QMap<qint64, QString> &jobs = failure.steps.constLast().result.contents.jobs;
        const bool namesOwnJob = !jobs.isEmpty() && run.exchange.reply->result == jobs.lastKey() + 1 &&
                                 lastStatement(trace, kInsertsJob);
        return {
            {(namesOwnJob ? ProgramText::tr("The key already had a record, and %1 names a job that was rolled back.")
                          : ProgramText::tr("The key already had a record, and the program replied %1 without reading it."))
                 .arg(replied),
             ProgramText::tr("After an IntegrityError, roll back, look up the record, and reply from its payload and result."),
             source}};
    }
    if (!error->text.contains(fromSqlite))
        return std::nullopt;
    if (!error->text.contains(unavailable))
        return {{caughtErrorText(*error), ProgramText::tr("Fix that error instead of catching it.")}};
    return {{caughtErrorText(*error) + u' ' + ProgramText::tr("It still replied %1.").arg(replied), remedyForError(), source}};
}

} // namespace

std::optional<ProgramDiagnosis> replyDiagnosisOf(const ProgramFailure &failure)
{
    if (auto early = earlyReply(failure))
        return early;
    const ExecutedStep &last = failure.steps.constLast();
    // An earlier fault, or a job that was not rolled back, is the greater problem.
    if (&failure.cause() != &last || last.step.cut || failure.violation.hasExtraJob())
        return std::nullopt;
    for (const ProgramRun &run : last.result.runs) {
        if (auto found = replyAfterError(failure, run))
            return found;
    }
    return std::nullopt;
}

QString remedyForError()
{
    return ProgramText::tr("After an error, roll back and exit without a final reply. The client will retry.");
}

bool isInErrorHandler(const ProgramFailure &failure, const std::optional<SourceLine> &source)
{
    static const QRegularExpression code(uR"(^(\s*)([^\s#]\w*))"_s);
    const std::optional<SourceLine> &known = failure.steps.constLast().source;
    if (!source || !known || known->file != source->file)
        return false;
    qsizetype depth = std::numeric_limits<qsizetype>::max();
    for (int line = source->line; line > 0; --line) {
        const auto match = code.match(failure.code.value(line - 1));
        if (!match.hasMatch() || match.capturedLength(1) >= depth)
            continue;
        if (match.captured(2) == u"except" || match.captured(2) == u"finally")
            return true;
        depth = match.capturedLength(1);
    }
    return false;
}

} // namespace retrylab
