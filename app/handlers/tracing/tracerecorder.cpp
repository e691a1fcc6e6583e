#include "handlers/tracing/tracerecorder.h"

#include <algorithm>
#include <atomic>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxTraceEntries = 1000, kLongestTracedOutput = 500;

/// Uses the names of system calls, so it is not translated.
QString fileOperationText(const InterceptedSyscall &call)
{
    using Kind = InterceptedSyscall::Kind;
    switch (call.kind) {
    case Kind::Write: return u"write "_s + call.file;
    case Kind::Resize: return u"truncate "_s + call.file;
    case Kind::Sync: return u"fsync "_s + (call.file.isEmpty() ? u"."_s : call.file);
    case Kind::SyncAll: return u"sync"_s;
    case Kind::PathChange: return call.operation.isEmpty() ? QString() : call.operation + u' ' + call.file;
    default: return {};
    }
}

} // namespace

void TraceRecorder::record(const InterceptedSyscall &call, const QByteArray &printed, qint64 timeUs)
{
    using Kind = TraceEntry::Kind;
    if (call.file == kLedgerName) { // The service writes it, not the program.
        ++m_calls;
        return;
    }
    const auto follows = [&](Kind kind) {
        return !m_entries.isEmpty() && m_entries.constLast().kind == kind && m_entries.constLast().source == call.source;
    };
    m_hasWritten = m_hasWritten || call.kind == InterceptedSyscall::Kind::Write;
    if (const QString operation = fileOperationText(call); !operation.isEmpty()) {
        note(Kind::FileOperation, operation, call.source);
    } else if (call.kind == InterceptedSyscall::Kind::Sleep) {
        if (const Kind kind = call.sleep == SleepKind::Own ? Kind::Sleep : Kind::LockWait; !follows(kind))
            note(kind, {}, call.source);
        if (call.sleep == SleepKind::Own && follows(Kind::Sleep))
            m_entries.last().timeUs += call.sleepUs;
    } else if (call.holdsWriteLock == false && std::exchange(m_hasWritten, false) && m_entries.size() < kMaxTraceEntries) {
        note(Kind::Unlock, {}, call.source);
        m_entries.last().files = FolderState::read(m_folder);
    } else if (!printed.isEmpty() && (m_entries.size() < kMaxTraceEntries || m_hasCalledService)) {
        TraceEntry &output = append(Kind::Output, QString::fromUtf8(printed.left(kLongestTracedOutput)), call.source);
        output.timeUs = timeUs;
        const auto returned = std::ranges::find_if(m_returns,
                                                   [&output](const auto &one) { return output.text.contains(one.first); });
        if (returned != m_returns.end())
            output.origin = returned->second;
    }
    ++m_calls;
}

void TraceRecorder::note(TraceEntry::Kind kind, const QString &text, const std::optional<SourceLine> &source)
{
    if (kind == TraceEntry::Kind::Exception) { // An error is reported when it is raised, before its fate is known.
        m_entries.removeIf([&](const TraceEntry &one) {
            return one.kind == TraceEntry::Kind::CaughtError && one.text == text && one.source == source;
        });
    }
    if (m_entries.size() < kMaxTraceEntries || kind == TraceEntry::Kind::Exception)
        append(kind, text, source);
}

TraceEntry &TraceRecorder::append(TraceEntry::Kind kind, const QString &text, const std::optional<SourceLine> &source)
{
    static std::atomic<quint64> order = 0;
    return m_entries.emplaceBack(TraceEntry{kind, text, source, m_calls, ++order});
}

void TraceRecorder::noteServiceCall(const ServiceCall &call, const std::optional<SourceLine> &source)
{
    m_hasCalledService = true;
    TraceEntry &entry = append(TraceEntry::Kind::Service, call.function, source);
    entry.service = call;
    if (call.outcome == ServiceCall::Outcome::New)
        entry.files = FolderState::read(m_folder);
}

void TraceRecorder::noteUncommitted(const std::optional<QList<QStringList>> &rows)
{
    if (m_entries.size() < kMaxTraceEntries)
        append(TraceEntry::Kind::Uncommitted, {}, {}).visibleRows = rows;
}

TraceEntry *TraceRecorder::statementAt(qint64 statement)
{
    for (TraceEntry &entry : m_entries) {
        if (entry.kind == TraceEntry::Kind::Statement && statement-- == 0)
            return &entry;
    }
    return nullptr;
}

void TraceRecorder::noteRows(qint64 statement, const QStringList &rows)
{
    if (TraceEntry *entry = statementAt(statement))
        entry->rows = entry->rows.value_or(QStringList()) + rows;
}

void TraceRecorder::noteChanges(qint64 statement, qint64 rows)
{
    if (TraceEntry *entry = statementAt(statement))
        entry->changedRows = rows;
}

void TraceRecorder::noteReturn(const QString &text, const SourceLine &source)
{
    m_returns.append({text, source});
}

QList<TraceEntry> traceBefore(QList<TraceEntry> trace, int call)
{
    trace.removeIf([call](const TraceEntry &entry) {
        const bool isNote = entry.kind == TraceEntry::Kind::Statement || entry.kind >= TraceEntry::Kind::Service;
        return isNote ? entry.call > call : entry.call >= call;
    });
    return trace;
}

const TraceEntry *firstCaughtError(const QList<TraceEntry> &trace)
{
    const auto found = std::ranges::find(trace, TraceEntry::Kind::CaughtError, &TraceEntry::kind);
    return found == trace.end() ? nullptr : &*found;
}

const TraceEntry *lastCaughtError(const QList<TraceEntry> &trace)
{
    const auto found = std::find_if(trace.crbegin(), trace.crend(),
                                    [](const TraceEntry &one) { return one.kind == TraceEntry::Kind::CaughtError; });
    return found == trace.crend() ? nullptr : &*found;
}

} // namespace retrylab
