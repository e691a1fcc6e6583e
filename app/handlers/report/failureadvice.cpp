#include "handlers/report/failureadvice.h"

#include "handlers/report/runtext.h"
#include "handlers/report/playback.h"
#include "handlers/report/tracequery.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

const TraceEntry *earlyReplyOf(const ProgramFailure &failure)
{
    static const QRegularExpression reply(uR"(\bNEW\b)"_s);
    const ExecutedStep &cause = failure.cause();
    const ProgramRun &run = cause.result.runs.constLast();
    if (!cause.step.isFault() || failure.violation.fault != ProgramFault::Lost || !run.exchange.reply)
        return nullptr;
    bool hasOpenWrite = false;
    for (const TraceEntry &entry : run.end.trace) {
        const QString word = entry.kind == TraceEntry::Kind::Statement ? firstWordOf(entry.text) : QString();
        if (entry.kind == TraceEntry::Kind::Output && entry.text.contains(reply))
            return hasOpenWrite && entry.source ? &entry : nullptr;
        if (entry.kind >= TraceEntry::Kind::Exception)
            return nullptr;
        hasOpenWrite = (hasOpenWrite || word == u"INSERT") && entry.kind != TraceEntry::Kind::Unlock && word != u"COMMIT";
    }
    return nullptr;
}

int lineOfEarlyReply(const ProgramFailure &failure)
{
    return lineOfEntry(earlyReplyOf(failure));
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
    const bool hasReadFirst = lastStatement(before, uR"(BEGIN(?!\s+(IMMEDIATE|EXCLUSIVE)))"_s) &&
                              lastStatement(before, u"SELECT"_s);
    return error != trace.end() && !hasWaited && hasReadFirst
               ? ProgramText::tr("SQLite ignores the timeout here: this transaction has already read, so waiting for the write "
                                 "lock could deadlock.")
               : QString();
}

} // namespace retrylab
