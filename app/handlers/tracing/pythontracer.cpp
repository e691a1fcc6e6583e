// The protocol is described in runner/retrylab_runner/channel.py.
#include "handlers/tracing/shiftedclock.h"
#include "handlers/tracing/stephooks.h"
#include "handlers/tracing/tracerecorder.h"
#include "handlers/tracing/tracers.h"
#include "handlers/tracing/watchedprocess.h"
#include "support/i18n/contexts.h"

#include <QElapsedTimer>
#include <QFileInfo>
#include <QHash>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct RunnerMessage
{
    QByteArray kind;
    std::optional<SourceLine> source;
    QString file;
    qint64 first = 0, second = 0;
    QByteArray data;

    static std::optional<RunnerMessage> parse(const QByteArray &line)
    {
        const QList<QByteArray> fields = line.split('\t');
        if (fields.size() != 7)
            return std::nullopt;
        const auto text = [&fields](int index) { return QString::fromUtf8(QByteArray::fromHex(fields[index])); };
        QList<int> lines;
        for (const QByteArray &number : fields[1].split(','))
            lines << number.toInt();
        return RunnerMessage{fields[0],
                             lines[0] > 0 ? std::optional(SourceLine{text(2), lines[0], {}, lines.sliced(1)}) : std::nullopt,
                             text(3),
                             fields[4].toLongLong(),
                             fields[5].toLongLong(),
                             QByteArray::fromHex(fields[6])};
    }

    /// None for a note.
    std::optional<InterceptedSyscall> toCall() const
    {
        using Kind = InterceptedSyscall::Kind;
        static const QHash<QByteArray, Kind> kinds{{"output", Kind::Output},      {"write", Kind::Write},
                                                   {"resize", Kind::Resize},      {"sync", Kind::Sync},
                                                   {"syncall", Kind::SyncAll},    {"lock", Kind::Lock},
                                                   {"unlock", Kind::Lock},        {"sleep", Kind::Sleep},
                                                   {"path", Kind::PathChange},    {"failstatement", Kind::FailingStatement},
                                                   {"service", Kind::ServiceCall}};
        if (!kinds.contains(kind))
            return std::nullopt;
        InterceptedSyscall call{.kind = kinds[kind], .file = file, .source = source};
        if (call.kind == Kind::Write) {
            call.offset = std::max<qint64>(first, 0);
            call.bytes = std::max<qint64>(second, 0);
        } else if (call.kind == Kind::Lock) {
            call.acquiresLock = kind == "lock";
            call.lock = LockKind(std::clamp<qint64>(first, 0, qint64(LockKind::File)));
            call.mayBlock = second != 0;
            if (call.lock == LockKind::Write)
                call.holdsWriteLock = call.acquiresLock;
        } else if (call.kind == Kind::Sleep) {
            call.sleepUs = std::max<qint64>(first, 0);
            call.sleep = SleepKind(std::clamp<qint64>(second, 0, qint64(SleepKind::Blocked)));
        } else if (call.kind == Kind::PathChange) {
            call.operation = QString::fromUtf8(data);
        }
        return call;
    }
};

/// Decodes hexadecimal texts that are separated by spaces.
QStringList runnerFields(const QByteArray &line)
{
    QStringList fields;
    for (const QByteArray &field : line.split(' '))
        fields << QString::fromUtf8(QByteArray::fromHex(field));
    return fields;
}

ServiceCall serviceCallIn(const RunnerMessage &message)
{
    static const QStringList outcomes = u"new replayed conflict rejected dropped"_s.split(u' '); // As ServiceCall::Outcome.
    const QStringList fields = runnerFields(message.data);
    return {.function = fields.value(0),
            .outcome = ServiceCall::Outcome(std::max<qsizetype>(outcomes.indexOf(fields.value(1)), 0)),
            .id = fields.value(2).toLongLong(),
            .isReplyLost = fields.value(3) == u"1",
            .holdsWriteLock = fields.value(4).toInt() == int(LockKind::Write),
            .holdsReadLock = fields.value(4).toInt() == int(LockKind::Shared),
            .order = fields.value(5).toInt(),
            .scope = fields.value(6),
            .payload = fields.value(7),
            .key = fields.size() > 8 ? std::optional(fields[8]) : std::nullopt,
            .startUs = message.first,
            .endUs = message.second};
}

std::optional<QList<QStringList>> visibleRowsIn(const RunnerMessage &message)
{
    QList<QStringList> rows;
    for (const QByteArray &line : message.data.isEmpty() ? QList<QByteArray>() : message.data.split('\n'))
        rows << runnerFields(line);
    return message.first != 0 ? std::optional(rows) : std::nullopt;
}

const char *runnerAnswerFor(SyscallAction action)
{
    switch (action) {
    case SyscallAction::NoSpace: return "nospace ";
    case SyscallAction::Busy: return "busy ";
    case SyscallAction::Drop: return "drop ";
    case SyscallAction::LoseReply: return "losereply ";
    default: return "allow ";
    }
}

QString unfollowedText(const RunnerMessage &message)
{
    QString what = message.file;
    if (message.source)
        what += u", %1:%2"_s.arg(QFileInfo(message.source->file).fileName(), QString::number(message.source->line));
    if (message.data == "process")
        return ProgramText::tr("The program starts another process (%1).").arg(what);
    if (message.data == "socket")
        return ProgramText::tr("The program uses a socket (%1).").arg(what);
    if (message.data == "native")
        return ProgramText::tr("The program loads native code (%1).").arg(what);
    if (message.data == "file")
        return ProgramText::tr("The program writes in a way that Retry Lab cannot follow (%1).").arg(what);
    return ProgramText::tr("Retry Lab’s hooks do not work with this build of Python (%1).").arg(what);
}

class PythonTracer
{
public:
    explicit PythonTracer(const TracedCommand &command) : m_command(command), m_process(command), m_recorder(command.folder) {}

    Result<ProgramEnd> runToEnd();

private:
    using Reason = ProgramEnd::Reason;

    QByteArray clockOffset() const { return QByteArray::number(m_command.clock ? m_command.clock->offsetUs() : 0); }
    void handleNote(const RunnerMessage &message);
    bool handleStepping(const RunnerMessage &message);
    void reportProgress(const QByteArray &errorOutput);
    void handleCall(InterceptedSyscall call, const QByteArray &printed);
    void simulateSleep(qint64 microseconds, SyscallAction action);
    void countWritten(qint64 bytes);

    const TracedCommand &m_command;
    WatchedProcess m_process;
    TraceRecorder m_recorder;
    QByteArray m_output;
    QMap<QString, bool> m_outsideFiles; ///< Whether the program appends to each.
    qint64 m_written = 0;
    qint64 m_sleptUs = 0;
    std::optional<Error> m_error;
    RefusalLog m_refusals;
    RunProgress m_progress;
    int m_writeStatements = 0;
    int m_serviceCalls = 0;
    std::optional<qint64> m_lastReadingUs;
    std::optional<SourceLine> m_lastLine, m_assumedTransaction;
};

Result<ProgramEnd> PythonTracer::runToEnd()
{
    if (const auto started = m_process.start(); !started)
        return started.error();
    m_progress.pid = m_process.processId();
    reportProgress({});
    const StepHooks *stepping = m_command.stepping;
    const QString pace = !stepping ? QString() : stepping->startsStepping ? u"step"_s : u"run"_s;
    const QStringList settings{m_command.sandbox.workingDirectory(), m_command.folder,
                               QString::number(m_command.failingStatement), pace,
                               QString::number(stepping ? stepping->killLine : 0)};
    QByteArray request = clockOffset();
    for (const QString &text : settings + m_command.runnerRequest)
        request += '\t' + text.toUtf8().toHex();
    m_process.write(request + '\n');
    QByteArray pending;
    while (m_process.readInto(pending)) {
        qsizetype start = 0;
        for (qsizetype end = pending.indexOf('\n'); end >= 0 && !m_process.isFinished(); end = pending.indexOf('\n', start)) {
            // Anything else was printed before the runner started, by a sitecustomize module for example.
            if (const auto message = RunnerMessage::parse(pending.mid(start, end - start))) {
                m_lastLine = message->source ? message->source : m_lastLine;
                if (auto call = message->toCall())
                    handleCall(std::move(*call), message->kind == "output" ? message->data : QByteArray());
                else if (!stepping || !handleStepping(*message))
                    handleNote(*message);
            }
            start = end + 1;
        }
        pending.remove(0, start);
        if (pending.size() > 3 * kMaxOutputBytes)
            m_process.finish(Reason::TooMuchOutput);
    }
    ProgramEnd end = m_process.takeEnd();
    reportProgress(end.errorOutput);
    if (m_error)
        return *m_error;
    end.output = m_output;
    end.refusal = m_refusals.first();
    end.lacksBytecode = m_refusals.lacksBytecode();
    end.writeStatements = m_writeStatements;
    end.lastReadingUs = m_lastReadingUs;
    end.assumedTransaction = m_assumedTransaction;
    if (m_lastLine && end.reason != Reason::Exited)
        end.lastLine = m_lastLine->withText();
    end.trace = m_recorder.entries();
    end.readsShiftedClock = m_command.clock != nullptr;
    for (auto file = m_outsideFiles.cbegin(); file != m_outsideFiles.cend(); ++file) {
        if (QFileInfo(file.key()).isFile())
            (file.value() ? end.logs : end.otherFiles) << file.key();
    }
    return end;
}

void PythonTracer::reportProgress(const QByteArray &errorOutput)
{
    if (!m_command.stepping)
        return;
    m_progress.line = m_lastLine;
    m_progress.trace = m_recorder.entries();
    m_progress.output = m_output;
    m_progress.errorOutput = errorOutput;
    m_command.stepping->onProgress(m_progress);
}

/// Returns false for a message that has nothing to do with stepping.
bool PythonTracer::handleStepping(const RunnerMessage &message)
{
    if (message.source && (message.kind == "variables" || message.kind == "handled")) {
        (message.kind == "handled" ? m_progress.handled : m_progress.variables)
            .insert(message.source->line, QString::fromUtf8(message.data));
        return true;
    }
    if (message.kind == "uncommitted") {
        m_recorder.noteUncommitted(visibleRowsIn(message));
        return true;
    }
    if (message.kind != "statement" && message.kind != "line")
        return false;
    m_progress.unlocks = std::max(m_progress.unlocks, int(message.second));
    reportProgress(m_process.errorOutput());
    if (message.kind == "line")
        return true;
    QElapsedTimer paused;
    paused.start();
    const StepAction action = m_command.stepping->onStatement(message.first != 0);
    m_process.noteActivity(paused.elapsed());
    if (action == StepAction::Kill)
        m_process.finish(Reason::Killed);
    else
        m_process.write((action == StepAction::Step ? "step " : "run ") + clockOffset() + '\n');
    return true;
}

void PythonTracer::handleNote(const RunnerMessage &message)
{
    constexpr int kMaxOutsideFiles = 100;
    if (message.kind == "sql") {
        m_recorder.note(TraceEntry::Kind::Statement, QString::fromUtf8(message.data).trimmed(), message.source);
    } else if (message.kind == "exception") {
        m_recorder.note(TraceEntry::Kind::Exception, QString::fromUtf8(message.data), message.source);
    } else if (message.kind == "caught") {
        m_recorder.note(TraceEntry::Kind::CaughtError, QString::fromUtf8(message.data), message.source);
    } else if (message.kind == "rows") {
        m_recorder.noteRows(message.first, QString::fromUtf8(message.data).split(u'\n', Qt::SkipEmptyParts));
    } else if (message.kind == "changed") {
        m_recorder.noteChanges(message.first, message.second);
    } else if (message.kind == "returned" && message.source) {
        m_recorder.noteReturn(QString::fromUtf8(message.data), *message.source);
    } else if (message.kind == "served") {
        m_recorder.noteServiceCall(serviceCallIn(message), message.source);
    } else if (message.kind == "writestatement") {
        ++m_writeStatements;
    } else if (message.kind == "notransaction") {
        m_assumedTransaction = m_assumedTransaction ? m_assumedTransaction : message.source;
    } else if (message.kind == "clock" && m_command.clock) {
        m_lastReadingUs = message.first;
        m_command.clock->advance(std::max<qint64>(message.first - m_command.clock->offsetUs(), 0));
    } else if (message.kind == "unfollowed") {
        m_error = Error{ErrorCode::CannotHold, {}, unfollowedText(message)};
        m_process.finish(Reason::Stopped);
    } else if (message.kind == "diskerror") {
        m_error = diskErrorIn(m_command, message.first != 0, QString::fromUtf8(message.data));
        m_process.finish(Reason::Stopped);
    } else if (message.kind == "nothread") {
        m_error = Error{ErrorCode::CannotStart, m_command.argv.constFirst(), QString::fromUtf8(message.data)};
        m_process.finish(Reason::Stopped);
    } else if (message.kind == "attempt") {
        const auto kind = AccessKind(std::clamp<qint64>(message.first, 0, qint64(AccessKind::Socket)));
        m_refusals.noteAttempt(m_command.sandbox, kind, message.file);
    } else if (message.kind == "outside" && !isSystemFileOrCache(message.file, m_command.sandbox)) {
        if (m_outsideFiles.size() < kMaxOutsideFiles)
            m_outsideFiles.insert(message.file, message.first != 0);
        countWritten(message.second);
    }
}

void PythonTracer::handleCall(InterceptedSyscall call, const QByteArray &printed)
{
    call.outputSize = m_output.size();
    countWritten(call.bytes);
    if (call.kind == InterceptedSyscall::Kind::ServiceCall && ++m_serviceCalls > kMaxServiceCalls)
        m_process.finish(Reason::TooManyServiceCalls);
    if (m_process.isFinished())
        return;
    QElapsedTimer paused;
    paused.start();
    // A process that is paused here makes the call only when it resumes, but a sleep starts now.
    const bool isSleep = call.kind == InterceptedSyscall::Kind::Sleep;
    if (isSleep) {
        m_recorder.record(call);
        reportProgress(m_process.errorOutput());
    }
    const SyscallAction action = m_command.onSyscall ? m_command.onSyscall(call) : SyscallAction::Allow;
    m_process.noteActivity(paused.elapsed());
    if (action == SyscallAction::Kill)
        return m_process.finish(Reason::Killed);
    if (isSleep)
        simulateSleep(call.sleepUs, action);
    else
        m_recorder.record(call, printed, m_command.clock ? m_command.clock->offsetUs() : 0);
    m_output += printed;
    if (m_output.size() > kMaxOutputBytes)
        m_process.finish(Reason::TooMuchOutput);
    if (!m_process.isFinished())
        m_process.write(runnerAnswerFor(action) + clockOffset() + '\n');
}

/// No sleep takes real time, but those that would have count towards a limit.
void PythonTracer::simulateSleep(qint64 microseconds, SyscallAction action)
{
    constexpr qint64 kShortestCountedUs = 50'000;
    if (m_command.clock)
        m_command.clock->advance(microseconds);
    m_sleptUs += action == SyscallAction::Allow ? std::max(microseconds, kShortestCountedUs) : 0;
    if (m_sleptUs > m_command.sleepSeconds * qint64(1'000'000))
        m_process.finish(Reason::SleptTooLong, m_command.sleepSeconds);
}

void PythonTracer::countWritten(qint64 bytes)
{
    m_written += std::clamp<qint64>(bytes, 0, kMaxWrittenBytes + 1);
    if (m_written > kMaxWrittenBytes)
        m_process.finish(Reason::WroteTooMuch);
}

} // namespace

Result<ProgramEnd> runUnderPythonRunner(const TracedCommand &command)
{
    return PythonTracer(command).runToEnd();
}

} // namespace retrylab
