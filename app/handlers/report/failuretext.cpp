#include "handlers/report/failuretext.h"

#include "course/lessons/lessonreader.h"
#include "handlers/report/diagnosis.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/playback.h"
#include "handlers/report/servicefailure.h"
#include "handlers/report/servicetext.h"
#include "handlers/tracing/tracerecorder.h"
#include "model/design/verdict.h"
#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"
#include "support/i18n/language.h"
#include "support/platform/death.h"

#include <QFileInfo>

#include <algorithm>
#include <cstdlib>
#include <limits>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

std::optional<Verdict> verdictOf(ProgramFault fault)
{
    switch (fault) {
    case ProgramFault::Duplicate: return Verdict::Duplicate;
    case ProgramFault::ReusedId: return Verdict::ReusedId;
    case ProgramFault::Lost: return Verdict::Lost;
    case ProgramFault::Half: return Verdict::Half;
    case ProgramFault::NotApplied: return Verdict::Nothing;
    case ProgramFault::Corrupt: return Verdict::Corrupt;
    default: return std::nullopt;
    }
}

QString jobsText(const requestfile::Contents &contents)
{
    constexpr int kMaxShown = 6;
    if (!contents.intact)
        return ProgramText::tr("Jobs: unreadable");
    QStringList jobs;
    for (auto one = contents.jobs.cbegin(); one != contents.jobs.cend(); ++one)
        jobs << QString::number(one.key()) + u' ' + quotedText(one.value());
    if (jobs.size() > kMaxShown)
        jobs = QStringList{u"…"_s} + jobs.last(kMaxShown);
    return jobs.isEmpty() ? ProgramText::tr("Jobs: none") : ProgramText::tr("Jobs: %1").arg(jobs.join(u", "_s));
}

QStringList powerCutLines(const PowerCutFinding &cut, bool withholdsFix)
{
    if (!cut.lostFiles.isEmpty()) {
        return {ProgramText::tr("The power fails after the reply (simulated)."),
                ProgramText::tr("The program never calls fsync on these files, so their contents are lost: %1")
                    .arg(inOneLine(cut.lostFiles.join(u", "_s)))};
    }
    const Trace &trace = cut.loss.trace;
    if (cut.isHarmless)
        return {ProgramText::tr("The power fails after the reply (simulated).")};
    const bool isSynced = std::ranges::any_of(trace.ops, [](const FileOp &op) { return op.kind == FileOpKind::Sync; });
    const bool usesWal = std::ranges::any_of(trace.ops, [](const FileOp &op) { return op.role == FileRole::Wal; });
    const bool usesJournal = std::ranges::any_of(trace.ops, [](const FileOp &op) { return op.role == FileRole::Journal; });
    QStringList lines{cut.reply ? ProgramText::tr("The power fails after the reply (simulated).")
                                : ProgramText::tr("The power fails before the reply (simulated)."),
                      ProgramText::tr("Some changes had not reached the disk.")};
    if (cut.hasIdleConnection)
        lines.prepend(
            ProgramText::tr("Another connection is open, as on any busy server, so closing the database does not sync it."));
    const bool omitsFix = withholdsFix || !ineffectiveLevelText(cut).isEmpty(); // The program has tried the usual fix already.
    if (omitsFix) {
        lines << (cut.restoresJournal ? ProgramText::tr("The deleted journal reappears and rolls back the last commit.")
                                      : ProgramText::tr("They were only in the page cache."));
    }
    if (cut.settings)
        lines << commitSettingsText(cut.settings);
    if (omitsFix)
        return lines;
    if (cut.restoresJournal) {
        lines << ProgramText::tr("The deleted journal reappears and rolls back the last commit. Use WAL mode with "
                                 "synchronous=FULL or, on Linux, PRAGMA synchronous=EXTRA.");
    } else if (!isSynced) {
        lines << ProgramText::tr(
            "This request never calls fsync, so its changes are not durable. SQLite skips fsync with PRAGMA synchronous=OFF.");
    } else if (cut.reply && usesWal) {
        lines << ProgramText::tr(
            "The program replies before its last changes are durable. In WAL mode, PRAGMA synchronous=NORMAL defers the fsync.");
    } else if (!usesWal && !usesJournal) {
        lines << ProgramText::tr(
            "The program writes no journal file, so SQLite cannot roll back a partial commit. Check PRAGMA journal_mode.");
    } else {
        lines << ProgramText::tr("A kill cannot leave this state; only writes that were not yet synced can. Check that every "
                                 "transaction runs with PRAGMA synchronous=FULL or EXTRA.");
    }
    return lines;
}

QString lockWaitText(const InterceptedSyscall &request)
{
    switch (request.lock) {
    case LockKind::Exclusive:
        return ProgramText::tr(
            "COMMIT times out with “database is locked”, because another connection is reading. The transaction stays open.");
    case LockKind::Write:
        return ProgramText::tr("The statement fails with “database is locked”, because another connection has the write lock.");
    case LockKind::Shared:
        return ProgramText::tr(
            "The statement fails with “database is locked”, because another connection has an exclusive lock.");
    case LockKind::File:
    case LockKind::Other: break;
    }
    return ProgramText::tr("A file lock is refused, because another process has it.");
}

QString sourceText(const SourceLine &source)
{
    return u"%1:%2: %3"_s.arg(inOneLine(QFileInfo(source.file).fileName()), QString::number(source.line), inOneLine(source.text));
}

/// Empty if no lock request timed out.
QStringList lockWaitLines(const ExecutedStep &executed)
{
    const auto &request = executed.result.timedOut;
    if (!request)
        return {};
    QStringList lines{lockWaitText(*request)};
    if (executed.step.kind == ProgramStep::Kind::Kill && request->source) // The step's own source line is that of the kill.
        lines << sourceText(*request->source);
    return lines << (executed.step.kind == ProgramStep::Kind::LockHeld
                         ? ProgramText::tr("The lock stays held until the program exits.")
                     : executed.step.timeouts == 1
                         ? ProgramText::tr("The lock is then released.")
                         : ProgramText::tr("The lock is released after %1 timeouts.").arg(executed.step.timeouts));
}

QString killText(const StepResult &result)
{
    if (const TraceEntry *statement = interruptedStatement(result)) {
        return (isKilledDuringLine(result) ? ProgramText::tr("The process is killed during %1.")
                                           : ProgramText::tr("The process is killed before %1."))
            .arg(firstWordOf(statement->text));
    }
    if (result.target && result.target->file == kLedgerName)
        return ProgramText::tr("The process is killed before its call reaches the service.");
    if (result.op)
        return ProgramText::tr("The process is killed before this operation: %1.").arg(shortFileOpLabel(*result.op));
    return result.call ? ProgramText::tr("The process is killed.")
                       : ProgramText::tr("The process finishes, but its reply is lost.");
}

/// What the program printed, unless runText() already shows exactly that.
QStringList rawOutputLines(const ProgramRun &run)
{
    constexpr int kMaxLines = 6, kLongestLine = 200;
    const QStringList output = lastLines(run.end.output, kMaxLines);
    if (output.isEmpty() || (output.size() == 1 && runText(run).contains(output[0])))
        return {};
    QStringList lines{ProgramText::tr("Output:")};
    for (const QString &line : output)
        lines << u"   "_s + (line.size() > kLongestLine ? line.first(kLongestLine) + u'…' : line);
    return lines;
}

/// How a run of the relay or the client ended.
QString resultLine(const ProgramRun &run)
{
    const Exchange &exchange = run.exchange;
    return exchange.returned ? returnText(exchange)
           : run.end.code != 0 && run.end.reason == ProgramEnd::Reason::Exited
               ? ProgramText::tr("%1() stops with an error.").arg(entryPointName(exchange.entry))
               : endText(run.end);
}

constexpr quint64 kEndOfTrace = std::numeric_limits<quint64>::max();

/// The calls and the last caught error whose TraceEntry::order is at least `from` and less than `to`.
QStringList actionLines(const ProgramRun &run, const Assignment &assignment, quint64 from = 0, quint64 to = kEndOfTrace)
{
    const TraceEntry *caught = run.exchange.entry == EntryPoint::Submit ? lastCaughtError(run.end.trace) : nullptr;
    QStringList lines;
    Exchange part;
    for (const TraceEntry &entry : run.end.trace) {
        if (entry.order < from || entry.order >= to)
            continue;
        if (entry.service)
            part.calls << *entry.service;
        else if (&entry == caught)
            lines << serviceCallLines(std::exchange(part, {}), assignment) << caughtErrorText(entry);
    }
    return lines << serviceCallLines(part, assignment);
}

quint64 endOrderOf(const ProgramRun &run)
{
    return run.end.trace.isEmpty() ? 0 : run.end.trace.constLast().order;
}

QStringList raceLines(const ExecutedStep &executed, const Assignment &assignment)
{
    const ProgramRun &first = executed.result.runs.constLast(), &second = executed.result.runs.constFirst();
    const qsizetype paused = traceBefore(first.end.trace, executed.result.call.value_or(std::numeric_limits<int>::max())).size();
    const quint64 resume = paused < first.end.trace.size() ? first.end.trace[paused].order : kEndOfTrace;
    const auto ending = [&](const ProgramRun &run, quint64 from, const QString &form) {
        QStringList lines = actionLines(run, assignment, from);
        if (run.exchange.entry != EntryPoint::Submit)
            return lines << form.arg(resultLine(run));
        return lines << form.arg(runText(run)) << rawOutputLines(run);
    };
    const QString firstResult = ProgramText::tr("The first process’s result: %1"),
                  secondResult = ProgramText::tr("The second process’s result: %1");
    QStringList lines = actionLines(first, assignment, 0, resume) + faultLines(executed);
    if (executed.source)
        lines << sourceText(*executed.source);
    lines << ProgramText::tr("Meanwhile, in a second process: %1").arg(invocationText(second.exchange));
    if (endOrderOf(second) < resume) {
        return lines << ending(second, 0, secondResult) << ProgramText::tr("The first process resumes.")
                     << ending(first, resume, firstResult);
    }
    lines << actionLines(second, assignment, 0, resume)
          << ProgramText::tr("The second process has to wait, so the first resumes.");
    const QStringList firstEnd = ending(first, resume, firstResult), secondEnd = ending(second, resume, secondResult);
    return lines + (endOrderOf(first) < endOrderOf(second) ? firstEnd + secondEnd : secondEnd + firstEnd);
}

/// For a run of the relay or the client.
QStringList functionLines(const ExecutedStep &executed, const Assignment &assignment)
{
    const ProgramRun &run = executed.result.runs.constFirst();
    QStringList actions = actionLines(run, assignment), fault = faultLines(executed);
    if (run.end.reason != ProgramEnd::Reason::Killed)
        actions << resultLine(run);
    if (executed.source)
        fault << sourceText(*executed.source);
    return executed.step.kind == ProgramStep::Kind::ServiceFault ? fault + actions : actions + fault;
}

/// For a run of submit().
QStringList submitLines(const ExecutedStep &executed, const Assignment &assignment)
{
    const auto &[step, before, result, source] = executed;
    const ProgramRun &run = result.runs.constFirst();
    const bool isKill = step.kind == ProgramStep::Kind::Kill;
    QStringList lines = faultLines(executed);
    if (source)
        lines << sourceText(*source);
    if (isKill) // A lock timeout comes first, and the kill last.
        lines = lockWaitLines(executed) + actionLines(run, assignment) + lines.sliced(lockWaitLines(executed).size());
    else
        lines = step.isFault() ? lines + actionLines(run, assignment) : actionLines(run, assignment) + lines;
    const QStringList leftFiles = result.files.without(before.files.files().keys()).files().keys();
    if (isKill && !leftFiles.isEmpty())
        lines << ProgramText::tr("New files that it leaves: %1").arg(inOneLine(leftFiles.join(u", "_s)));
    if (step.kind == ProgramStep::Kind::Send && !run.endedByItself()) {
        const bool hasGivenUp = run.end.reason == ProgramEnd::Reason::Killed;
        lines << (hasGivenUp ? ProgramText::tr("The program is still waiting, so the client gives up for now.")
                             : ProgramText::tr("The program does not finish, and the client times out."));
    } else if (!isKill || run.exchange.reply) {
        const bool isSilent = !run.exchange.reply && run.end.output.trimmed().isEmpty();
        const bool precedesFault = isKill || step.cut;
        lines.insert(precedesFault && !isSilent ? 0 : lines.size(),
                     isSilent ? ProgramText::tr("Reply: none") : ProgramText::tr("Reply: %1").arg(runText(run)));
    }
    return lines << rawOutputLines(run);
}

/// The first line introduces the step, and the others are its details.
QStringList stepLines(const ExecutedStep &executed, const Assignment &assignment)
{
    if (!executed.step.runsProgram())
        return faultLines(executed);
    const StepResult &result = executed.result;
    QStringList lines{invocationText(result.runs.constLast().exchange)};
    if (executed.step.isRace())
        lines += raceLines(executed, assignment);
    else if (executed.step.entry == EntryPoint::Submit)
        lines += submitLines(executed, assignment);
    else
        lines += functionLines(executed, assignment);
    if (!assignment.schema.isEmpty())
        lines << jobsText(result.contents);
    if (assignment.service)
        lines << effectListText(result.contents.effects, assignment);
    return lines;
}

/// From the last step that has any.
QStringList errorOutputOf(const ProgramFailure &failure)
{
    constexpr int kMaxLines = 12;
    for (auto one = failure.steps.crbegin(); one != failure.steps.crend(); ++one) {
        for (const ProgramRun &run : one->result.runs) {
            if (QStringList lines = lastLines(run.end.errorOutput, kMaxLines); !lines.isEmpty())
                return lines;
        }
    }
    return {};
}

QString wrongReplyText(const Violation &violation, const StepResult &result)
{
    using Expected = Violation::Expected;
    const Exchange exchange = violation.exchange.value_or(Exchange());
    const Reply reply = exchange.reply.value_or(Reply());
    QString text = replyText(reply);
    if (reply.acknowledges() && (violation.expected == Expected::New || violation.expected == Expected::NewOrReplay) &&
        (reply.kind == ReplyKind::New || violation.fault == ProgramFault::Lost))
        text = ProgramText::tr("%1, which is not a committed job of this request").arg(text);
    if (result.runs.size() == 1)
        return text;
    const Exchange &first = result.runs.constLast().exchange;
    const bool isFirst = first.request == exchange.request && first.reply == reply;
    return (isFirst ? ProgramText::tr("%1 (first process)") : ProgramText::tr("%1 (second process)")).arg(text);
}

QString lessonTitle(const QString &id)
{
    const auto lesson = readLesson(builtInLessons() + u'/' + id);
    return lesson ? lesson->proseIn(Language::current()).title : id;
}

} // namespace

QString quotedText(const QString &text)
{
    constexpr qsizetype kLongest = 60, kKept = 16; // Long texts in a history differ at their end.
    if (text.size() > kLongest)
        return ProgramText::tr("“%1…%2” (%3 characters)")
            .arg(inOneLine(text.first(kKept)), inOneLine(text.last(kKept)), QString::number(text.size()));
    return u'“' + inOneLine(text) + u'”';
}

QStringList lastLines(const QByteArray &output, qsizetype count)
{
    QStringList lines = QString::fromUtf8(output.right(16 << 10)).split(u'\n');
    lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    lines = lines.last(std::min(count, lines.size()));
    for (QString &line : lines)
        line = inOneLine(line);
    return lines;
}

QString requestText(const Request &request)
{
    return u"(%1, %2, %3)"_s.arg(quotedText(request.scope), quotedText(request.rid), quotedText(request.payload));
}

QString invocationText(const Exchange &exchange)
{
    const Request &request = exchange.request;
    return exchange.entry == EntryPoint::Submit ? ProgramText::tr("Request %1").arg(requestText(request))
           : exchange.entry == EntryPoint::Relay
               ? ProgramText::tr("The relay starts a pass.")
               : ProgramText::tr("Order (%1, %2)").arg(quotedText(request.scope), quotedText(request.payload));
}

QString returnText(const Exchange &exchange)
{
    return exchange.entry == EntryPoint::Relay
               ? ProgramText::tr("The relay returns.")
               : ProgramText::tr("send() returns %1.").arg(quotedText(exchange.returned.value_or(QString())));
}

QString replyText(const std::optional<Reply> &reply)
{
    if (!reply)
        return ProgramText::tr("no reply");
    return replyWord(reply->kind) + (reply->result ? u' ' + QString::number(*reply->result) : QString());
}

QStringList faultLines(const ExecutedStep &executed)
{
    const StepResult &result = executed.result;
    switch (executed.step.kind) {
    case ProgramStep::Kind::Send:
        if (executed.step.repeats > 1 && executed.step.point > 0)
            return {ProgramText::tr("This is order %1 of one process.").arg(ordinal(executed.step.point))};
        break;
    case ProgramStep::Kind::Wait:
        return {executed.step.point == 1 ? ProgramText::tr("An hour passes.")
                                         : ProgramText::tr("%1 hours pass.").arg(executed.step.point)};
    case ProgramStep::Kind::TimeZone:
        return {ProgramText::tr("The server’s time zone is %1.").arg(timeZoneText(executed.step.point))};
    case ProgramStep::Kind::LockTimeout:
    case ProgramStep::Kind::LockHeld: return lockWaitLines(executed);
    case ProgramStep::Kind::Kill: return lockWaitLines(executed) << killText(result);
    case ProgramStep::Kind::StatementError:
        return {ProgramText::tr("The statement fails with “database or disk is full”. An open transaction stays open.")};
    case ProgramStep::Kind::WriteError:
        if (const TraceEntry *statement = interruptedStatement(result))
            return {ProgramText::tr("A write fails during %1 because the disk is full.").arg(firstWordOf(statement->text))};
        return {result.op
                    ? ProgramText::tr("This operation fails because the disk is full: %1.").arg(shortFileOpLabel(*result.op))
                    : ProgramText::tr("A write fails because the disk is full.")};
    case ProgramStep::Kind::FullDisk: return {ProgramText::tr("Every write fails because the disk is full.")};
    case ProgramStep::Kind::Race:
        if (result.target && result.target->kind == InterceptedSyscall::Kind::ServiceCall)
            return {ProgramText::tr("The process is paused just before its call reaches the service.")};
        return {result.op ? ProgramText::tr("The process holds no file lock, and is paused before this operation: %1.")
                                .arg(shortFileOpLabel(*result.op))
                          : ProgramText::tr("The process is paused just before it requests a lock.")};
    case ProgramStep::Kind::SlowRace:
        return {result.op ? ProgramText::tr("The process holds no file lock, and stalls for an hour before this operation: %1.")
                                .arg(shortFileOpLabel(*result.op))
                          : ProgramText::tr("The process stalls for an hour just before it requests a lock.")};
    case ProgramStep::Kind::PowerCut: return powerCutLines(*executed.step.cut, executed.step.withholdsFix);
    case ProgramStep::Kind::ServiceFault:
        if (const int hours = executed.step.idleHours; hours > 0)
            return QStringList{ProgramText::tr("The process placed its previous order %1 hours ago.").arg(hours)} +
                   serviceFaultLines(executed.step.service);
        if (executed.step.setsClockBack)
            return serviceFaultLines(executed.step.service)
                   << ProgramText::tr("During the second call, the system clock is set back by an hour.");
        return serviceFaultLines(executed.step.service);
    }
    return {};
}

QString runText(const ProgramRun &run)
{
    const QStringList output = run.exchange.reply ? QStringList() : lastLines(run.end.output, 1);
    return output.isEmpty() ? replyText(run.exchange.reply)
                            : ProgramText::tr("no final reply (output: %1)").arg(quotedText(output[0]));
}

QString faultText(const ExecutedStep &executed)
{
    return faultLines(executed).join(u' ');
}

QString timeZoneText(int hours)
{
    return (hours < 0 ? u"UTC−%1"_s : u"UTC+%1"_s).arg(std::abs(hours));
}

QString commitSettingsText(const std::optional<CommitSettings> &settings)
{
    if (!settings)
        return {};
    QString level = synchronousWord(settings->levels.constFirst());
    if (settings->levels.size() > 1)
        level = ProgramText::tr("%1 or %2").arg(level, synchronousWord(settings->levels.constLast()));
    return ProgramText::tr("In effect: synchronous=%1, journal_mode=%2.").arg(level, journalWord(settings->journal));
}

QString programFaultId(ProgramFault fault)
{
    if (const Violation violation{fault}; violation.isAboutService())
        return serviceFailureText(violation, handlerAssignment(), {}).id;
    const auto verdict = verdictOf(fault);
    return verdict                              ? verdictId(*verdict)
           : fault == ProgramFault::WrongAnswer ? u"wrong-answer"_s
           : fault == ProgramFault::WrongJob    ? u"wrong-job"_s
                                                : u"no-answer"_s;
}

QString queryResultText(const TraceEntry &statement)
{
    constexpr qsizetype kShownRows = 3;
    if (!statement.rows || !statement.source)
        return {};
    const QStringList &rows = *statement.rows;
    const QString shown = rows.mid(0, kShownRows).join(u", "_s) + (rows.size() > kShownRows ? u", …"_s : QString());
    return rows.isEmpty()
               ? ProgramText::tr("The query at line %1 found no row.").arg(statement.source->line)
               : ProgramText::tr("The query at line %1 found %2.").arg(QString::number(statement.source->line), inOneLine(shown));
}

QString caughtErrorText(const TraceEntry &error)
{
    return ProgramText::tr("Line %1 raised an error that the program caught: “%2”.")
        .arg(error.source ? QString::number(error.source->line) : u"?"_s, inOneLine(error.text));
}

QString failureWords(const ProgramFailure &failure)
{
    const Violation &violation = failure.violation;
    if (violation.isAboutService())
        return serviceFailureText(failure).words;
    if (const QString printed = misspeltReply(failure); violation.exchange && !printed.isEmpty())
        return ProgramText::tr("invalid reply %1").arg(quotedText(printed));
    if (violation.fault == ProgramFault::Lost && violation.expected == Violation::Expected::Conflict)
        return ProgramText::tr("undetected payload conflict");
    const bool isRejected = violation.fault == ProgramFault::NotApplied && violation.exchange && violation.exchange->reply;
    switch (isRejected ? ProgramFault::WrongAnswer : violation.fault) {
    case ProgramFault::Duplicate: return ProgramText::tr("duplicate job");
    case ProgramFault::ReusedId: return verdictWord(Verdict::ReusedId);
    case ProgramFault::Lost: return ProgramText::tr("lost job");
    case ProgramFault::Half: return ProgramText::tr("blocked by a record without a job");
    case ProgramFault::NotApplied: return ProgramText::tr("request never completes");
    case ProgramFault::Corrupt: return ProgramText::tr("corrupt database");
    case ProgramFault::WrongAnswer: return ProgramText::tr("wrong reply");
    case ProgramFault::NoAnswer: return ProgramText::tr("no reply");
    case ProgramFault::WrongJob: return ProgramText::tr("wrong payload in the job");
    default: return {};
    }
}

QString expectedText(const ProgramFailure &failure)
{
    const Violation &violation = failure.violation;
    if (violation.isAboutService())
        return serviceFailureText(failure).expected;
    if (const auto error = violation.exchange ? serviceErrorText(exchangesOf(failure.steps)) : std::nullopt;
        error && error->expectsConflict)
        return replyWord(ReplyKind::PayloadConflict);
    switch (violation.expected) {
    case Violation::Expected::New: return ProgramText::tr("NEW with the ID of a new job");
    case Violation::Expected::Replay: return replyText(Reply{ReplyKind::Replay, violation.job, {}});
    case Violation::Expected::NewOrReplay: return ProgramText::tr("NEW or REPLAY with the ID of this request’s job");
    case Violation::Expected::Conflict: return replyWord(ReplyKind::PayloadConflict);
    case Violation::Expected::Job:
        return ProgramText::tr("job %1 with payload %2, as acknowledged").arg(violation.job).arg(quotedText(violation.payload));
    case Violation::Expected::NoSuchJob: return ProgramText::tr("at most one job per key, with the request’s payload");
    case Violation::Expected::Readable: return ProgramText::tr("a readable database");
    }
    return {};
}

QString actualText(const ProgramFailure &failure)
{
    const Violation &violation = failure.violation;
    const StepResult &last = failure.steps.constLast().result;
    if (violation.isAboutService())
        return serviceFailureText(failure).actual;
    if (violation.exchange && !violation.exchange->reply) {
        const ProgramRun &run = last.runs.constFirst();
        return run.endedByItself() && !run.end.output.trimmed().isEmpty() ? runText(run) : endText(run.end);
    }
    if (violation.exchange)
        return wrongReplyText(violation, last);
    if (violation.expected == Violation::Expected::Readable)
        return ProgramText::tr("SQLite cannot read the jobs table, or its integrity check fails");
    if (!last.contents.jobs.contains(violation.job))
        return ProgramText::tr("no job %1").arg(violation.job);
    const QString payload = quotedText(last.contents.jobs[violation.job]);
    return (violation.expected == Violation::Expected::Job
                ? ProgramText::tr("job %1 with payload %2")
                : ProgramText::tr("job %1 with payload %2, which no reply accounts for"))
        .arg(QString::number(violation.job), payload);
}

QString refusalText(const ProgramFailure &failure)
{
    for (const ProgramRun &run : failure.steps.constLast().result.runs) {
        if (run.end.refusal)
            return run.end.refusal->text();
    }
    return {};
}

QStringList storyOf(const ProgramFailure &failure)
{
    const ProgramDiagnosis diagnosis = diagnosisOf(failure);
    QStringList lines;
    if (!diagnosis.text.isEmpty())
        lines << diagnosis.text;
    if (const QString refusal = refusalText(failure); !refusal.isEmpty())
        lines << refusal;
    if (failure.needsNoFault && failure.assignment->service)
        lines << ProgramText::tr("The program fails even without the faults that this check injects.");
    qsizetype lastStep = 0;
    for (qsizetype i = 0; i < failure.steps.size(); ++i) {
        lastStep = lines.size();
        QString prefix = QString::number(i + 1) + u". "_s;
        for (const QString &line : stepLines(failure.steps[i], *failure.assignment)) {
            lines << prefix + line;
            prefix.fill(u' ');
        }
    }
    if (const QString lookup = lookupText(failure); !lookup.isEmpty()) // It precedes the last step's reply.
        lines.insert(lastStep + 1, QString(lines[lastStep].indexOf(u' ') + 1, u' ') + lookup);
    lines << ProgramText::tr("Expected: %1").arg(expectedText(failure)) << ProgramText::tr("Actual: %1").arg(actualText(failure));
    if (const QStringList errors = errorOutputOf(failure); !errors.isEmpty()) {
        lines << ProgramText::tr("Error output:");
        for (const QString &line : errors)
            lines << u"   "_s + line;
    }
    if (!diagnosis.lesson.isEmpty())
        lines << ProgramText::tr("See the lesson “%1”.").arg(lessonTitle(diagnosis.lesson));
    return lines;
}

QString endText(const ProgramEnd &end)
{
    using Reason = ProgramEnd::Reason;
    switch (end.reason) {
    case Reason::Exited:
        return end.code == 0 ? ProgramText::tr("The program exited without replying.")
                             : ProgramText::tr("The program exited with code %1 without replying.").arg(end.code);
    case Reason::Signal: return ProgramText::tr("The program crashed (%1).").arg(deathText(end.code));
    case Reason::IdleTimeout:
        return end.listens
                   ? ProgramText::tr(
                         "The program is a server listening for connections. To be tested, it must handle one request and exit.")
                   : ProgramText::tr("The program timed out after %1 s of inactivity. It may be in an endless loop.")
                         .arg(end.code);
    case Reason::TotalTimeout: return ProgramText::tr("The program timed out: it was still running after %1 s.").arg(end.code);
    case Reason::SleptTooLong:
        return ProgramText::tr("The program timed out: it was still waiting after %1 s of simulated time.").arg(end.code);
    case Reason::WroteTooMuch: return ProgramText::tr("The program wrote too much data for a single request.");
    case Reason::TooMuchOutput:
        return ProgramText::tr("The program printed too much output for a single request: more than 1 MiB.");
    case Reason::TooMuchMemory:
        return ProgramText::tr("The program used more than %1 GiB of memory.").arg(kMaxResidentBytes >> 30);
    case Reason::TooManyProcesses: return ProgramText::tr("The program started too many processes.");
    case Reason::TooManyServiceCalls:
        return ProgramText::tr("The program was stopped after %L1 calls to the service.").arg(kMaxServiceCalls);
    case Reason::WrongArchitecture:
        return ProgramText::tr("The program was built for a different architecture than Retry Lab (32-bit, for example).");
    case Reason::Killed:
    case Reason::Stopped: return ProgramText::tr("The program was stopped.");
    }
    return {};
}

} // namespace retrylab
