#include "handlers/report/runtext.h"

#include "handlers/report/playback.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"
#include "support/platform/death.h"

#include <algorithm>
#include <cstdlib>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QStringList powerCutLines(const PowerCutFinding &cut)
{
    QStringList lines{cut.reply ? ProgramText::tr("The power fails after the reply (simulated).")
                                : ProgramText::tr("The power fails before the reply (simulated).")};
    if (cut.isHarmless || !cut.lostFiles.isEmpty())
        return lines;
    lines << (cut.restoresJournal ? ProgramText::tr("The deleted journal reappears and rolls back the last commit.")
                                  : ProgramText::tr("Some changes had not reached the disk."));
    if (cut.settings)
        lines << commitSettingsText(cut.settings);
    if (cut.hasIdleConnection)
        lines << ProgramText::tr("Another connection is open, as on any busy server, so closing the database does not sync it.");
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

/// Empty if no lock request timed out.
QStringList lockWaitLines(const ExecutedStep &executed)
{
    const auto &request = executed.result.timedOut;
    if (!request)
        return {};
    if (executed.step.kind == ProgramStep::Kind::LockHeld)
        return {lockWaitText(*request), ProgramText::tr("The lock stays held until the program exits.")};
    return {lockWaitText(*request), executed.step.timeouts == 1
                                        ? ProgramText::tr("The lock is then released.")
                                        : ProgramText::tr("The lock is released after %1 timeouts.").arg(executed.step.timeouts)};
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

QStringList leftFileLines(const ExecutedStep &executed)
{
    QStringList names = executed.result.files.without(executed.before.files.files().keys()).files().keys();
    names.removeAll(kLedgerName);
    if (names.isEmpty())
        return {};
    return {ProgramText::tr("New files that it leaves: %1").arg(inOneLine(names.join(u", "_s)))};
}

/// One sentence per entry.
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
    case ProgramStep::Kind::Kill: return lockWaitLines(executed) << killText(result) << leftFileLines(executed);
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
    case ProgramStep::Kind::PowerCut: return powerCutLines(*executed.step.cut);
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

QString levelText(const CommitSettings &settings)
{
    const QString level = synchronousWord(settings.levels.constFirst());
    return settings.levels.size() > 1 ? ProgramText::tr("%1 or %2").arg(level, synchronousWord(settings.levels.constLast()))
                                      : level;
}

QString commitSettingsText(const std::optional<CommitSettings> &settings)
{
    if (!settings)
        return {};
    return ProgramText::tr("In effect: synchronous=%1, journal_mode=%2.")
        .arg(levelText(*settings), journalWord(settings->journal));
}

QString caughtErrorText(const TraceEntry &error)
{
    return ProgramText::tr("Line %1 raised an error that the program caught: “%2”.")
        .arg(error.source ? QString::number(error.source->line) : u"?"_s, inOneLine(error.text));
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
