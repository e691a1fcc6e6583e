#include "handlers/report/failureadvice.h"

#include "handlers/checks/textvariants.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/playback.h"
#include "handlers/report/servicefailure.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Whether the last request deleted SQLite's journal or log before it opened the database.
bool deletesJournal(const ProgramFailure &failure)
{
    for (const TraceEntry &entry : failure.steps.constLast().result.runs.constFirst().end.trace) {
        if (entry.text == u"open "_s + requestfile::name)
            break;
        if (entry.text == u"delete "_s + requestfile::journalName || entry.text == u"delete "_s + requestfile::walName)
            return true;
    }
    return false;
}

/// The line of the last SQL statement that matches, or 0.
int lineOfLastStatement(const QList<TraceEntry> &trace, const QString &pattern)
{
    const QRegularExpression expression(u"^\\s*"_s + pattern, QRegularExpression::CaseInsensitiveOption);
    const auto found = std::find_if(trace.crbegin(), trace.crend(), [&expression](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::Statement && one.text.contains(expression);
    });
    return found == trace.crend() ? 0 : found->source.value_or(SourceLine()).line;
}

/// Names the PRAGMA that decided what a kill or a power cut left.
QString pragmaAdvice(const ProgramFailure &failure)
{
    const ExecutedStep &cause = failure.cause();
    const QList<TraceEntry> &trace = cause.result.runs.constLast().end.trace;
    const bool isInCommit = cause.step.kind == ProgramStep::Kind::Kill && isKilledDuringLine(cause.result);
    if (const int line = lineOfLastStatement(trace, uR"(PRAGMA\s+journal_mode\W+(OFF|MEMORY))"_s); line > 0 && isInCommit)
        return ProgramText::tr("Line %1 turns off the journal file, so SQLite cannot roll back a partial commit.").arg(line);
    if (!cause.step.cut || !cause.step.cut->lostFiles.isEmpty() || !ineffectiveLevelText(*cause.step.cut).isEmpty())
        return {};
    const QString setsLevel = uR"(PRAGMA\s+(\w+\.)?synchronous\s*[=(])"_s;
    const int line = lineOfLastStatement(trace, setsLevel);
    const QString misspellsName = uR"(PRAGMA\s+(\w+\.)?(?!synchronous\b)(s[iy]\w*\s*[=(]|\w+\s*[=(]\W*EXTRA\b))"_s;
    if (const int misspelt = lineOfLastStatement(trace, misspellsName); misspelt > 0)
        return ProgramText::tr("Line %1 misspells “synchronous”, so SQLite ignores it.").arg(misspelt);
    if (line == 0) {
        const bool wasSetEarlier = lineOfLastStatement(failure.steps.constFirst().result.runs.constLast().end.trace, setsLevel) >
                                   0;
        return wasSetEarlier && !failure.steps.constFirst().step.cut
                   ? ProgramText::tr("PRAGMA synchronous is not stored in the file. Set it on every connection.")
                   : QString();
    }
    const bool isKnown = line ==
                         lineOfLastStatement(trace, setsLevel + uR"(\W*(OFF|NORMAL|FULL|EXTRA|ON|NO|YES|TRUE|FALSE|\d+)\b)"_s);
    if (isKnown && cause.step.withholdsFix)
        return {};
    return (isKnown ? ProgramText::tr("Line %1 sets the synchronous level.")
                    : ProgramText::tr("Line %1 sets an unknown level, which SQLite treats as NORMAL."))
        .arg(line);
}

/// Empty unless the fault came after a statement that had committed half of a change by itself.
QString autocommitAdvice(const ProgramFailure &failure)
{
    const ExecutedStep &cause = failure.cause();
    const ProgramEnd &end = cause.result.runs.constLast().end;
    const TraceEntry *running = nullptr, *committed = nullptr;
    for (const TraceEntry &entry : end.trace) {
        running = entry.kind == TraceEntry::Kind::Statement ? &entry : running;
        committed = entry.kind == TraceEntry::Kind::Unlock ? running : committed;
    }
    if ((cause.step.kind != ProgramStep::Kind::Kill && !cause.step.isLockWait()) || !committed || !committed->source)
        return {};
    const ProgramFault fault = failure.violation.fault;
    const QString word = firstWordOf(committed->text);
    const bool isHalfRequest = (word == u"INSERT" || word == u"REPLACE") &&
                               (failure.violation.hasExtraJob() || fault == ProgramFault::Lost) &&
                               cause.result.contents.jobs.size() != cause.result.contents.records;
    const bool isHalfMigration = (word == u"ALTER" || word == u"CREATE") &&
                                 failure.lastRun().end.errorOutput.contains("OperationalError");
    if (!isHalfRequest && !isHalfMigration)
        return {};
    QString text = ProgramText::tr("No transaction was open, so the %1 at line %2 committed by itself.")
                       .arg(word)
                       .arg(committed->source->line);
    if (const int line = lineOfLastStatement(traceBefore(end.trace, committed->call), u"(COMMIT|END)"_s); line > 0) {
        text += u' ' + ProgramText::tr("The previous transaction was committed at line %1.").arg(line);
    } else if (end.assumedTransaction) {
        text += u' ' + ProgramText::tr("Line %1 does not start one: with isolation_level=None, only BEGIN does.")
                           .arg(end.assumedTransaction->line);
    }
    return text;
}

/// The causes that the trace of the Python runner shows directly.
QString tracedCause(const ProgramFailure &failure)
{
    const ExecutedStep &cause = failure.cause();
    const QList<TraceEntry> &trace = cause.result.runs.constLast().end.trace;
    if (const int line = lineOfEarlyReply(failure); line > 0)
        return ProgramText::tr("Line %1 prints the reply while the transaction is still open. Reply only after it has committed.")
            .arg(line);
    if (cause.result.keepsWriteLock)
        return ProgramText::tr("After the error, the program never finishes and keeps the write lock, which blocks every other "
                               "request. Roll back before you try again.");
    if (const ProgramEnd &end = failure.lastRun().end;
        !cause.step.isFault() && !failure.lastRun().endedByItself() && end.lastLine) {
        const TraceEntry *first = firstCaughtError(end.trace);
        return ProgramText::tr("The program did not finish. Check for an endless loop at line %1.").arg(end.lastLine->line) +
               (first ? u' ' + caughtErrorText(*first) : QString());
    }
    const TraceEntry *caught = lastCaughtError(failure.lastRun().end.trace);
    if (caught && !cause.step.isFault() && (failure.isUncommitted() || !failure.lastRun().exchange.reply) &&
        misspeltReply(failure).isEmpty())
        return caughtErrorText(*caught);
    if (cause.step.kind == ProgramStep::Kind::StatementError) {
        const auto afterError = trace.sliced(traceBefore(trace, cause.result.call.value_or(0)).size());
        const int line = lineOfLastStatement(afterError, u"(COMMIT|END)"_s);
        return (line > 0 ? ProgramText::tr("Line %1 committed after the error.").arg(line) + u' ' : QString()) +
               ProgramText::tr("A failed statement does not undo the earlier ones. After an error, execute ROLLBACK instead of "
                               "COMMIT, and give no final reply.");
    }
    if (cause.step.isRace() && failure.violation.hasExtraJob() && cause.result.target) {
        const QList<TraceEntry> before = traceBefore(trace, cause.result.call.value_or(0) - 1);
        const int commitLine = lineOfLastStatement(before, u"(COMMIT|END)"_s);
        if (const int line = lineOfLastStatement(before, u"SELECT"_s); line > 0)
            return ProgramText::tr("The query at line %1 ran before the pause, so it missed the second process’s changes.")
                       .arg(line) +
                   (commitLine > 0 ? u' ' + ProgramText::tr("The previous transaction was committed at line %1.").arg(commitLine)
                                   : QString());
    }
    if (QString advice = pragmaAdvice(failure); !advice.isEmpty())
        return advice;
    return cause.step.timedOutLock < 0 ? autocommitAdvice(failure) : QString();
}

/// For a retry that was taken for a conflict.
QString falseConflictAdvice(const ProgramFailure &failure)
{
    static const QRegularExpression digest(uR"([0-9a-f]{8,})"_s);
    const QString found = lookupText(failure);
    const QString hint = found.contains(failure.lastRun().exchange.request.payload)
                             ? ProgramText::tr("Check the comparison: values are compared with == or !=.")
                         : found.contains(digest) ? ProgramText::tr("A hash of the payload must be the same in every process.")
                                                  : ProgramText::tr("Check what you compare it with.");
    return ProgramText::tr("The retry has the same payload, so it is not a conflict.") + u' ' + hint;
}

} // namespace

int lineOfEarlyReply(const ProgramFailure &failure)
{
    static const QRegularExpression reply(uR"(\bNEW\b)"_s);
    const ExecutedStep &cause = failure.cause();
    const ProgramRun &run = cause.result.runs.constLast();
    if (!cause.step.isFault() || failure.violation.fault != ProgramFault::Lost || !run.exchange.reply)
        return 0;
    bool hasOpenWrite = false;
    for (const TraceEntry &entry : run.end.trace) {
        const QString word = entry.kind == TraceEntry::Kind::Statement ? firstWordOf(entry.text) : QString();
        if (entry.kind == TraceEntry::Kind::Output && entry.text.contains(reply))
            return hasOpenWrite && entry.source ? entry.source->line : 0;
        if (entry.kind >= TraceEntry::Kind::Exception)
            return 0;
        hasOpenWrite = (hasOpenWrite || word == u"INSERT") && entry.kind != TraceEntry::Kind::Unlock && word != u"COMMIT";
    }
    return 0;
}

QString misspeltReply(const ProgramFailure &failure)
{
    static const QRegularExpression errorMessage(u"^None$|error|fail|exception"_s, QRegularExpression::CaseInsensitiveOption);
    const ProgramRun &run = failure.lastRun();
    const QString line = lastLines(run.end.output, 1).value(0);
    const bool hasEndedNormally = run.end.reason == ProgramEnd::Reason::Exited && run.end.code == 0;
    return !failure.cause().step.isFault() && !run.exchange.hasResult() && hasEndedNormally && !line.contains(errorMessage)
               ? line
               : QString();
}

QString ineffectiveLevelText(const PowerCutFinding &cut)
{
    static const QRegularExpression pragma(uR"(^\s*PRAGMA\s+(?:\w+\.)?synchronous\s*[=(]\W*(\w+))"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    static const QStringList levels = u"OFF NORMAL FULL EXTRA"_s.split(u' ');
    const auto setting = std::find_if(cut.trace.crbegin(), cut.trace.crend(), [](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::Statement && one.source && one.text.contains(pragma);
    });
    if (!cut.settings || setting == cut.trace.crend())
        return {};
    const QString value = pragma.match(setting->text).captured(1).toUpper();
    const QString level = value.front().isDigit() ? levels.value(value.toInt()) : value;
    if (!levels.contains(level) ||
        std::ranges::any_of(cut.settings->levels, [&level](Synchronous one) { return synchronousWord(one) == level; }))
        return {};
    const auto isCommit = [](const TraceEntry &one) { return one.kind == TraceEntry::Kind::Unlock; };
    const bool isTooLate = std::none_of(cut.trace.crbegin(), setting, isCommit) &&
                           std::any_of(setting, cut.trace.crend(), isCommit) && cut.reply;
    return (isTooLate ? ProgramText::tr("Line %1 sets synchronous=%2 only after the commit. Set it before BEGIN.")
                      : ProgramText::tr("Line %1 sets synchronous=%2, but not on the connection that commits. The setting "
                                        "belongs to one connection, and is not stored in the file."))
        .arg(QString::number(setting->source.value_or(SourceLine()).line), level);
}

QString adviceForError(const QString &message)
{
    return message.contains(u"Safety level may not be changed") || message.contains(u"wal mode from within a transaction")
               ? ProgramText::tr("Execute this PRAGMA before BEGIN.")
               : QString();
}

QString instantLockErrorAdvice(const QList<TraceEntry> &trace)
{
    const auto error = std::ranges::find_if(trace, [](const TraceEntry &one) {
        return one.kind >= TraceEntry::Kind::Exception && one.text.endsWith(u"database is locked");
    });
    const QList<TraceEntry> before(trace.begin(), error);
    const bool hasWaited = std::ranges::any_of(before, [&](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::LockWait && error != trace.end() && one.source == error->source;
    });
    const bool hasReadFirst = lineOfLastStatement(before, uR"(BEGIN(?!\s+(IMMEDIATE|EXCLUSIVE)))"_s) > 0 &&
                              lineOfLastStatement(before, u"SELECT"_s) > 0;
    return error != trace.end() && !hasWaited && hasReadFirst
               ? ProgramText::tr("SQLite ignores the timeout here: this transaction has already read, so waiting for the write "
                                 "lock could deadlock.")
               : QString();
}

QString lookupText(const ProgramFailure &failure)
{
    const QList<TraceEntry> &trace = failure.lastRun().end.trace;
    const auto query = std::find_if(trace.crbegin(), trace.crend(),
                                    [](const TraceEntry &one) { return one.rows && firstWordOf(one.text) == u"SELECT"; });
    return query == trace.crend() || !failure.violation.exchange || failure.assignment->service ||
                   failure.steps.constLast().step.isRace()
               ? QString()
               : queryResultText(*query);
}

QString adviceFor(const ProgramFailure &failure)
{
    const ProgramStep &cause = failure.cause().step;
    const Violation &violation = failure.violation;
    const auto reply = violation.exchange ? violation.exchange->reply : std::nullopt;

    const bool isConflict = reply && reply->kind == ReplyKind::PayloadConflict;
    if (violation.isAboutService())
        return serviceFailureText(failure).explanation;
    if (const auto error = violation.exchange ? serviceErrorText(exchangesOf(failure.steps)) : std::nullopt)
        return error->explanation;
    if (QString traced = tracedCause(failure); !traced.isEmpty())
        return traced;
    if (failure.isUncommitted())
        return ProgramText::tr("Is COMMIT missing? SQLite rolls back a transaction that is still open when the program exits.");
    if (failure.check == ProgramCheck::SimilarKeys && failure.steps.size() == 2)
        return ProgramText::tr("These are two different keys. Compare the scope and the request ID separately and exactly.");
    if (isConflict && (cause.isLockWait() || (cause.isRace() && cause.rival == cause.request)))
        return ProgramText::tr("A busy database is not a conflict. Exit without a final reply, and the client will retry.");
    if (cause.isFault() && deletesJournal(failure))
        return ProgramText::tr(
            "The program deletes the -journal or -wal file, which SQLite needs to recover from a crash. Leave them to SQLite.");
    if (cause.timedOutLock >= 0)
        return ProgramText::tr(
            "If BEGIN fails, do not carry on without a transaction. Exit without a final reply, and the client will retry.");
    if (cause.isLockWait())
        return ProgramText::tr("After an error, roll back before you try again, and reply only after COMMIT has succeeded.");
    if (isConflict && failure.check == ProgramCheck::Replay)
        return falseConflictAdvice(failure);
    if (const QString printed = misspeltReply(failure); !printed.isEmpty())
        return ProgramText::tr("%1 is not a valid reply. Expected NEW n, REPLAY n or PAYLOAD_CONFLICT.").arg(quotedText(printed));
    const Request &first = failure.steps.constFirst().step.request;
    if (failure.check == ProgramCheck::OtherScope && failure.steps.size() == 2 && first.scope != cause.request.scope)
        return ProgramText::tr(
            "The same request ID in another scope is a new request. Look up the scope and the request ID together.");
    if (failure.check == ProgramCheck::OtherId && failure.steps.size() == 2 && first.rid != cause.request.rid &&
        !(reply && reply->kind == ReplyKind::New))
        return ProgramText::tr("Another request ID is a new request, even with the same scope or payload. It needs its own job.");
    if (const TraceEntry *error = failure.codingError();
        failure.check == ProgramCheck::SpecialText && error && error->text.startsWith(u"OperationalError"))
        return ProgramText::tr("Pass values to SQL as ? parameters, not as part of the statement’s text.");
    if (failure.check == ProgramCheck::SpecialText && hasEmptyKey(cause.request) && violation.hasExtraJob())
        return ProgramText::tr(
            "An empty scope or request ID must be refused, or used as it is. A generated one differs in the retry.");
    if (failure.check == ProgramCheck::SpecialText && !reply && (cause.request.payload == u"-n" || cause.request.rid == u"-n"))
        return ProgramText::tr("An argument that begins with “-” is data here, not an option.");
    if (failure.steps.constFirst().step.kind == ProgramStep::Kind::TimeZone)
        return ProgramText::tr("Store and compare all times in UTC.");
    return {};
}

} // namespace retrylab
