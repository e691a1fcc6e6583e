#pragma once

#include "handlers/tracing/tracedcommand.h"

namespace retrylab {

/// Builds ProgramEnd::trace from what a tracer sees. A very long trace is cut off, except for the calls to a service
/// and the results that follow them.
class TraceRecorder
{
public:
    explicit TraceRecorder(QString folder) : m_folder(std::move(folder)) {}

    /// Pass every intercepted call, in order. `printed` is the text of an Output call, if it is known.
    void record(const InterceptedSyscall &call, const QByteArray &printed = {}, qint64 timeUs = 0);
    /// For a statement or an exception.
    void note(TraceEntry::Kind kind, const QString &text, const std::optional<SourceLine> &source);
    void noteServiceCall(const ServiceCall &call, const std::optional<SourceLine> &source);
    void noteUncommitted(const std::optional<QList<QStringList>> &rows);
    /// `statement` counts the Statement entries from 0.
    void noteRows(qint64 statement, const QStringList &rows);
    void noteChanges(qint64 statement, qint64 rows);
    /// A function has returned this text, which may be printed later.
    void noteReturn(const QString &text, const SourceLine &source);
    const QList<TraceEntry> &entries() const { return m_entries; }

private:
    TraceEntry &append(TraceEntry::Kind kind, const QString &text, const std::optional<SourceLine> &source);

    /// Null if the trace was cut off before it.
    TraceEntry *statementAt(qint64 statement);

    QString m_folder;
    QList<TraceEntry> m_entries;
    QList<std::pair<QString, SourceLine>> m_returns;
    int m_calls = 0;
    bool m_hasCalledService = false;
    bool m_hasWritten = false; ///< Since the last Unlock entry.
};

/// The part of a trace that precedes this intercepted call.
QList<TraceEntry> traceBefore(QList<TraceEntry> trace, int call);

/// Null if there is none.
const TraceEntry *lastCaughtError(const QList<TraceEntry> &trace);
const TraceEntry *firstCaughtError(const QList<TraceEntry> &trace);

} // namespace retrylab
