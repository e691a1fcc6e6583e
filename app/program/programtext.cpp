#include "program/programtext.h"

#include "design/verdict.h"
#include "i18n/contexts.h"
#include "labfile/sqlitefile.h"
#include "platform/death.h"
#include "sheet/labsheets.h"

#include <QFileInfo>
#include <QLocale>
#include <QRegularExpression>

namespace retrylab {

namespace {

std::optional<Verdict> verdictOf(ProgramFault fault)
{
    switch (fault) {
    case ProgramFault::Duplicate: return Verdict::Duplicate;
    case ProgramFault::Lost: return Verdict::Lost;
    case ProgramFault::Half: return Verdict::Half;
    case ProgramFault::NotApplied: return Verdict::Nothing;
    case ProgramFault::Corrupt: return Verdict::Corrupt;
    case ProgramFault::WrongAnswer:
    case ProgramFault::NoAnswer: break;
    }
    return std::nullopt;
}

QString placeOf(const SourceLine &source)
{
    return QFileInfo(source.file).fileName() + u':' + QString::number(source.line);
}

QString lineOf(const SourceLine &source)
{
    return QStringLiteral("    %1: %2").arg(placeOf(source), inOneLine(source.text));
}

QString replyText(const std::optional<Reply> &reply)
{
    return reply ? reply->text() : ProgramText::tr("no reply");
}

/// The last non-empty line, where most programs print their error.
QString lastLine(const QByteArray &text)
{
    return inOneLine(QString::fromUtf8(text.trimmed().split('\n').constLast()));
}

/// Extracts the error message from standard error. Node prints an indented stack trace and its version after the message.
QString errorMessageIn(const QByteArray &text)
{
    static const QRegularExpression error(QStringLiteral("^(?=\\S).*error.*$"),
                                          QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression place(QStringLiteral("^  File \"(.*)\", line (\\d+)"), QRegularExpression::MultilineOption);
    const QString decoded = QString::fromUtf8(text);
    QString line = lastLine(text);
    for (auto errors = error.globalMatch(decoded); errors.hasNext();)
        line = inOneLine(errors.next().captured());
    QString where;
    for (auto places = place.globalMatch(decoded); places.hasNext();) { // Python lists the innermost frame last.
        const auto one = places.next();
        where = QStringLiteral(" (%1:%2)").arg(QFileInfo(one.captured(1)).fileName(), one.captured(2));
    }
    return line + where;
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
                   : ProgramText::tr("The program timed out after %1 s of inactivity.").arg(end.code);
    case Reason::TotalTimeout: return ProgramText::tr("The program timed out: it was still running after %1 s.").arg(end.code);
    case Reason::WroteTooMuch: return ProgramText::tr("The program wrote too much data for a single request.");
    case Reason::TooMuchOutput: return ProgramText::tr("The program printed too much output for a single request.");
    case Reason::TooManyProcesses: return ProgramText::tr("The program started too many processes.");
    case Reason::WrongArchitecture:
        return ProgramText::tr("The program was built for a different architecture than Retry Lab (32-bit, for example).");
    case Reason::Killed:
    case Reason::Stopped: return ProgramText::tr("The program was stopped.");
    }
    return {};
}

QString killLabel(const ProgramFailure &failure)
{
    if (failure.earlierReply)
        return failure.nextOp ? ProgramText::tr("killed after replying, before COMMIT")
                              : ProgramText::tr("replied, but no job exists");
    switch (failure.phase) {
    case ProgramPhase::BeforeFirstWrite: return ProgramText::tr("killed before modifying the file");
    case ProgramPhase::InTransaction: return ProgramText::tr("killed while writing, before COMMIT");
    case ProgramPhase::Committing: return ProgramText::tr("killed during COMMIT, before it took effect");
    case ProgramPhase::AfterCommit: return ProgramText::tr("killed after a COMMIT, before the next write");
    case ProgramPhase::Ended: break;
    }
    return ProgramText::tr("reply lost");
}

/// killLabel() as a full sentence.
QString killText(const ProgramFailure &failure)
{
    switch (failure.phase) {
    case ProgramPhase::BeforeFirstWrite: return ProgramText::tr("The program is killed before it modifies the file.");
    case ProgramPhase::InTransaction:
        return failure.earlierReply ? ProgramText::tr("The program is killed before COMMIT.")
                                    : ProgramText::tr("The program is killed partway through its writes, before COMMIT.");
    case ProgramPhase::Committing: return ProgramText::tr("The program is killed during COMMIT, before the commit takes effect.");
    case ProgramPhase::AfterCommit:
        return ProgramText::tr("The program is killed between a COMMIT and its next write. The committed changes remain.");
    case ProgramPhase::Ended: break;
    }
    if (failure.earlierReply)
        return ProgramText::tr("The program exits, but no job exists: it was either not inserted or not committed.");
    return ProgramText::tr("The program is killed after finishing its work, and the reply is lost.");
}

/// Describes the reply, the writes that reached the disk, and the state after recovery.
QStringList powerCutStory(const ProgramFailure &failure)
{
    const auto &[trace, story] = *failure.power;
    QStringList lines;
    if (failure.earlierReply)
        lines << ProgramText::tr("The client sends a request and receives %1.").arg(failure.earlierReply->text());
    const bool isSynced = std::any_of(trace.ops.begin(), trace.ops.end(),
                                      [](const FileOp &op) { return op.kind == FileOpKind::Sync; });
    const bool usesWal = std::any_of(trace.ops.begin(), trace.ops.end(),
                                     [](const FileOp &op) { return op.role == FileRole::Wal; });
    lines << ProgramText::tr("The power fails and the whole machine stops.") + u' ' + storySummary(trace, story);
    if (!isSynced) {
        lines << ProgramText::tr(
            "The program never calls fsync, so its changes are not durable. SQLite skips fsync with PRAGMA synchronous=OFF.");
    } else if (failure.earlierReply && usesWal) {
        lines << ProgramText::tr(
            "The program replies before its last changes are durable. In WAL mode, PRAGMA synchronous=NORMAL defers the fsync.");
    }
    if (failure.fault == ProgramFault::Corrupt) {
        lines << ProgramText::tr("After the restart, SQLite reports that the file is corrupt.");
        return lines;
    }
    lines << ProgramText::tr("After the restart, (jobs, records) = %1.").arg(countsText(failure.left));
    if (failure.earlierReply)
        lines << (failure.left.jobs == 0
                      ? ProgramText::tr("The client received a reply and does not retry, but no job exists.")
                      : ProgramText::tr("The client received a reply and does not retry, but some of the data is missing."));
    return lines;
}

} // namespace

QString programAttemptId(ProgramAttempt kind)
{
    switch (kind) {
    case ProgramAttempt::First: return QStringLiteral("first");
    case ProgramAttempt::Kill: return QStringLiteral("kill");
    case ProgramAttempt::OtherPayload: return QStringLiteral("other-payload");
    case ProgramAttempt::OtherScope: return QStringLiteral("other-scope");
    case ProgramAttempt::FullDisk: return QStringLiteral("full-disk");
    case ProgramAttempt::Race: return QStringLiteral("race");
    case ProgramAttempt::PowerCut: return QStringLiteral("power-cut");
    }
    return {};
}

QString programAttemptLabel(const ProgramFailure &failure)
{
    switch (failure.kind) {
    case ProgramAttempt::First: return ProgramText::tr("a new request");
    case ProgramAttempt::Kill: return killLabel(failure);
    case ProgramAttempt::OtherPayload: return ProgramText::tr("same ID, different payload");
    case ProgramAttempt::OtherScope: return ProgramText::tr("same ID, different scope");
    case ProgramAttempt::FullDisk: return ProgramText::tr("disk full");
    case ProgramAttempt::Race: return ProgramText::tr("concurrent requests");
    case ProgramAttempt::PowerCut:
        return failure.earlierReply ? ProgramText::tr("power cut after the reply")
                                    : ProgramText::tr("power cut before the reply");
    }
    return {};
}

QString programFaultId(ProgramFault fault)
{
    const auto verdict = verdictOf(fault);
    return verdict                              ? verdictId(*verdict)
           : fault == ProgramFault::WrongAnswer ? QStringLiteral("wrong-answer")
                                                : QStringLiteral("no-answer");
}

QString programFaultWord(ProgramFault fault)
{
    const auto verdict = verdictOf(fault);
    return verdict                              ? verdictSign(*verdict) + u' ' + verdictWord(*verdict)
           : fault == ProgramFault::WrongAnswer ? QStringLiteral("≠ ") + ProgramText::tr("wrong reply")
                                                : QStringLiteral("… ") + ProgramText::tr("no reply");
}

QStringList storyOf(const ProgramFailure &failure)
{
    const auto left = [](const QString &text, const Counts &counts) {
        return text + u' ' + ProgramText::tr("(jobs, records) = %1.").arg(countsText(counts));
    };
    QStringList lines;
    if (failure.earlierReply && failure.kind == ProgramAttempt::Kill)
        lines << ProgramText::tr("The client sends a request and receives %1.").arg(failure.earlierReply->text());
    if (failure.kind == ProgramAttempt::Kill) {
        lines << left(killText(failure), failure.left);
        if (failure.nextOp)
            lines << ProgramText::tr("Its next operation would have been: %1.").arg(fileOpLabel(*failure.nextOp));
        if (failure.source)
            lines << lineOf(*failure.source);
    }
    const QString answer = replyText(failure.reply);
    switch (failure.kind) {
    case ProgramAttempt::Race:
        lines << ProgramText::tr(
            "Two clients send the same request concurrently. One process is paused just before it requests a lock.");
        if (failure.source)
            lines << lineOf(*failure.source);
        lines << ProgramText::tr("The other process continues: %1.").arg(replyText(failure.earlierReply))
              << left((failure.isRetried
                           ? ProgramText::tr("The first process resumes but does not reply, so its client retries: %1.")
                           : ProgramText::tr("The first process resumes: %1."))
                          .arg(answer),
                      failure.end);
        break;
    case ProgramAttempt::PowerCut:
        lines = powerCutStory(failure);
        if (!failure.earlierReply && failure.fault != ProgramFault::Corrupt)
            lines << left(ProgramText::tr("The client retries: %1.").arg(answer), failure.end);
        break;
    case ProgramAttempt::First:
        lines << left(ProgramText::tr("The request is new, and the program returns %1.").arg(answer), failure.end);
        break;
    case ProgramAttempt::Kill:
        lines << (failure.earlierReply ? ProgramText::tr("The client received a reply and does not retry, but no job exists.")
                                       : left(ProgramText::tr("The client retries: %1.").arg(answer), failure.end));
        break;
    case ProgramAttempt::OtherPayload:
        lines << left(ProgramText::tr("After a request completes, its ID is reused with a different payload: %1.").arg(answer),
                      failure.end)
              << ProgramText::tr("Expected PAYLOAD_CONFLICT and no new job.");
        break;
    case ProgramAttempt::OtherScope:
        lines << left(ProgramText::tr("After a request completes, a client in a different scope uses the same request ID: %1.")
                          .arg(answer),
                      failure.end)
              << ProgramText::tr("Expected NEW and one more job: request IDs are unique only within a scope.");
        break;
    case ProgramAttempt::FullDisk:
        lines << left(ProgramText::tr("The disk is full and nothing can be stored, but the program returns %1.").arg(answer),
                      failure.end);
        break;
    }
    return lines;
}

namespace {

QString powerText(const ProgramPower &power)
{
    const QLocale locale;
    return ProgramText::tr("Power cuts were simulated with a disk model (cut points: %1, disk states: %2).")
        .arg(locale.toString(power.cutPoints), locale.toString(power.states));
}

} // namespace

QStringList programSummary(const ProgramReport &report)
{
    const QLocale locale;
    const bool testedPowerCuts = report.power && report.power->isSupported;
    QStringList lines;
    if (report.complete) {
        lines << (report.weaknesses.isEmpty() ? ProgramText::tr("No failures found.")
                                              : ProgramText::tr("Failures: %1.").arg(report.weaknesses.size()))
              << ProgramText::tr("Tested: a kill between file changes (kill points: %1), a different payload, a different "
                                 "scope, a full disk, and two concurrent requests (interleavings: %2).")
                     .arg(locale.toString(report.killPoints), locale.toString(report.interleavings));
        if (testedPowerCuts)
            lines << powerText(*report.power);
        lines << (testedPowerCuts ? ProgramText::tr("Not tested: a second kill.")
                                  : ProgramText::tr("Not tested: a second kill, a power cut."));
    }
    if (report.power && !report.power->isSupported)
        lines << ProgramText::tr(
            "Power cuts were not tested: the program stores other files next to FILE, or uses FILE in a way that the disk "
            "model does not support.");
    if (report.power && report.power->mayUndo)
        lines << ProgramText::tr(
            "Without PRAGMA synchronous=EXTRA, a power cut just after the reply can undo the last COMMIT (SQLite’s default "
            "behaviour, not a bug in the program).");
    if (report.withoutRecords) {
        lines << ProgramText::tr(
                     "Keep records for as long as clients may retry: without them, a retry returns %1 and (jobs, records) = %2.")
                     .arg(report.withoutRecords->text(), countsText(report.afterRecords));
    }
    if (!report.logs.isEmpty())
        lines << ProgramText::tr("The program also appends to these files, which were not restored: %1")
                     .arg(report.logs.join(QStringLiteral(", ")));
    return lines;
}

QString programErrorText(const ProgramError &error)
{
    QString text;
    switch (error.kind) {
    case ProgramError::Kind::Ended: text = endText(error.end); break;
    case ProgramError::Kind::NoAnswer:
        text = endText(error.end) + u' ' + ProgramText::tr("It must print a line with NEW n, REPLAY n or PAYLOAD_CONFLICT.");
        if (!error.end.output.trimmed().isEmpty())
            text += u' ' + ProgramText::tr("Output: “%1”").arg(lastLine(error.end.output));
        break;
    case ProgramError::Kind::NeverWrote:
        text = ProgramText::tr("The program replied but never modified the SQLite file passed as its first argument.");
        break;
    case ProgramError::Kind::OtherFiles:
        text = ProgramText::tr("The program also writes to files that cannot be restored after a kill: %1. Store all state in "
                               "the file passed as the first argument, or in the same directory.")
                   .arg(error.end.otherFiles.join(QStringLiteral(", ")));
        break;
    }
    if (error.isRetry)
        text = ProgramText::tr("On retry:") + u' ' + text;
    if (!error.end.errorOutput.trimmed().isEmpty())
        text += u' ' + ProgramText::tr("Error output: “%1”").arg(errorMessageIn(error.end.errorOutput));
    return text;
}

Sheet programSheet(const ProgramReport &report, const ProgramCommand &command)
{
    using For = Sheet::For;
    Sheet sheet;
    sheet.name = QStringLiteral("attack program");
    sheet.columns = {{QStringLiteral("attack"), {}, For::Machines},
                     {QStringLiteral("label"), ProgramText::tr("test"), For::People},
                     {QStringLiteral("before"), {}, For::Machines},
                     {QStringLiteral("moments"), {}, For::Machines},
                     {QStringLiteral("place"), ProgramText::tr("line"), For::People},
                     {QStringLiteral("file"), {}, For::Machines},
                     {QStringLiteral("line"), {}, For::Machines},
                     {QStringLiteral("left"), ProgramText::tr("(jobs, records) before retry"), For::People},
                     {QStringLiteral("jobs_left"), {}, For::Machines},
                     {QStringLiteral("records_left"), {}, For::Machines},
                     {QStringLiteral("answer_text"), ProgramText::tr("reply"), For::People},
                     {QStringLiteral("answer"), {}, For::Machines},
                     {QStringLiteral("end"), ProgramText::tr("final"), For::People},
                     {QStringLiteral("jobs"), {}, For::Machines},
                     {QStringLiteral("records"), {}, For::Machines},
                     {QStringLiteral("verdict_text"), ProgramText::tr("verdict"), For::People},
                     {QStringLiteral("verdict"), {}, For::Machines}};
    for (const ProgramFailure &one : report.weaknesses) {
        const bool isReadable = one.kind != ProgramAttempt::PowerCut || one.fault != ProgramFault::Corrupt;
        const auto number = [isReadable](qint64 count) { return isReadable ? QVariant(count) : QVariant(); };
        const auto counts = [isReadable](const Counts &both) { return isReadable ? countsText(both) : QStringLiteral("–"); };
        const std::optional<Reply> reply = one.earlierReply && one.kind != ProgramAttempt::Race ? one.earlierReply : one.reply;
        sheet.rows.append(
            {programAttemptId(one.kind), programAttemptLabel(one),
             one.nextOp ? QVariant(fileOpId(one.nextOp->kind) + u'-' + fileRoleId(one.nextOp->role)) : QVariant(),
             one.occurrences > 0 ? QVariant(one.occurrences) : QVariant(),
             one.source ? placeOf(*one.source) : QStringLiteral("–"), one.source ? QVariant(one.source->file) : QVariant(),
             one.source ? QVariant(one.source->line) : QVariant(), counts(one.left), number(one.left.jobs),
             number(one.left.records), replyText(reply), reply ? QVariant(replyWord(reply->kind)) : QVariant(), counts(one.end),
             number(one.end.jobs), number(one.end.records), programFaultWord(one.fault), programFaultId(one.fault)});
    }
    sheet.facts = {{QStringLiteral("program"), command.text()}, {QStringLiteral("moments"), report.killPoints},
                   {QStringLiteral("states"), report.states},   {QStringLiteral("orders"), report.interleavings},
                   {QStringLiteral("runs"), report.runs},       {QStringLiteral("complete"), report.complete},
                   {QStringLiteral("sqlite"), sqliteVersion()}};
    if (report.withoutRecords) {
        sheet.facts[QStringLiteral("without_records")] = QVariantMap{
            {QStringLiteral("answer"), replyWord(report.withoutRecords->kind)},
            {QStringLiteral("jobs"), report.afterRecords.jobs},
            {QStringLiteral("records"), report.afterRecords.records}};
    }
    if (report.power) {
        sheet.facts[QStringLiteral("power_cut")] = QVariantMap{{QStringLiteral("tried"), report.power->isSupported},
                                                               {QStringLiteral("moments"), report.power->cutPoints},
                                                               {QStringLiteral("disk_states"), report.power->states},
                                                               {QStringLiteral("may_undo_last"), report.power->mayUndo}};
    }
    return sheet;
}

} // namespace retrylab
