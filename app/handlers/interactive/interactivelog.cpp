#include "handlers/interactive/interactivelog.h"

namespace retrylab {

InteractiveLog::InteractiveLog(const FolderState &files, const Assignment &assignment) : m_latest(assignment.invariant)
{
    m_run.assignment = &assignment;
    readTables(files, -1);
}

qsizetype InteractiveLog::begin(InteractiveRun::Attempt attempt)
{
    attempt.isConcurrent = m_run.liveProcesses() > 0;
    attempt.number = int(m_run.attempts.size()) + 1;
    m_run.active = m_run.attempts.size();
    if (!attempt.isConcurrent) {
        m_run.firstCurrent = m_run.active;
        m_settled = m_latest;
    }
    m_run.attempts << std::move(attempt);
    add(InteractiveRun::LogEntry::Kind::Request, m_run.active);
    return m_run.active;
}

void InteractiveLog::add(InteractiveRun::LogEntry::Kind kind, qsizetype attempt, quint64 order)
{
    m_run.log.append({kind, attempt, order, int(m_run.tables.size()) - 1});
}

void InteractiveLog::update(qsizetype index, const SteppedProcess::Status &status)
{
    using Kind = TraceEntry::Kind;
    InteractiveRun::Attempt &attempt = m_run.attempts[index];
    if (attempt.status.state == SteppedProcess::State::Paused)
        attempt.steppedLine = attempt.line();
    const RunProgress before = std::exchange(attempt.status, status).progress;
    attempt.exchange = Exchange::of(attempt.exchange.entry, attempt.exchange.request, status.progress.output,
                                    status.progress.trace);
    attempt.exchange.isInterrupted = !attempt.hasEnded() || attempt.wasKilled();
    const TraceEntry *previous = nullptr;
    for (const TraceEntry &entry : status.progress.trace) {
        const bool isNew = before.trace.isEmpty() || entry.order > before.trace.constLast().order;
        // An error is reported again by each `finally` and `except` that it reaches.
        const bool isRepeat = entry.kind == Kind::CaughtError && previous && previous->text == entry.text &&
                              previous->source == entry.source;
        if (isNew && entry.service && entry.service->outcome == ServiceCall::Outcome::New)
            readTables(entry.files, index);
        if (isNew && !isRepeat && entry.kind != Kind::FileOperation &&
            (entry.kind != Kind::Unlock || readTables(entry.files, index)))
            add(InteractiveRun::LogEntry::Kind::Trace, index, entry.order);
        previous = entry.kind == Kind::Uncommitted ? previous : &entry;
    }
    if (attempt.hasEnded())
        add(InteractiveRun::LogEntry::Kind::End, index);
}

/// Returns whether the committed rows have changed. It reads a copy, so it takes no lock and leaves recovery to the program.
bool InteractiveLog::readTables(const FolderState &files, qsizetype attempt)
{
    if (files == m_files && !m_run.error)
        return false;
    const auto tables = m_copy.isValid() ? TableSnapshot::read(files, m_copy.path()) : m_copy.error();
    const auto contents = tables ? requestfile::inspect(m_copy.filePath(requestfile::name)) : tables.error();
    m_run.error = contents ? std::nullopt : std::optional(contents.error());
    if (!contents)
        return false;
    m_files = files;
    const requestfile::Contents before = std::exchange(m_contents, *contents);
    if (attempt >= 0) {
        m_run.attempts[attempt].contents = m_contents;
        m_run.attempts[attempt].addedJobs += m_contents.jobs.size() - before.jobs.size();
        m_run.attempts[attempt].addedRecords += m_contents.records - before.records;
    }
    if (!m_run.tables.isEmpty() && *tables == m_run.tables.constLast())
        return false;
    m_run.tables << *tables;
    return true;
}

void InteractiveLog::check(const FolderState &files)
{
    if (m_run.attempts.isEmpty())
        return;
    if (readTables(files, m_run.active))
        add(InteractiveRun::LogEntry::Kind::Tables, m_run.active);
    if (m_run.error || (m_run.failure && !m_run.hasCurrentFailure()))
        return;
    // A process that still exists may or may not take effect, like one that was killed.
    QList<Exchange> exchanges;
    for (const InteractiveRun::Attempt &attempt : m_run.attempts.mid(m_run.firstCurrent)) {
        Exchange &exchange = exchanges.emplaceBack(attempt.exchange);
        if (!attempt.hasEnded())
            exchange.reply.reset();
    }
    m_latest = m_settled;
    m_run.failure.reset();
    if (const auto violation = m_latest.apply(exchanges, m_contents))
        m_run.failure = InteractiveRun::Failure{*violation, m_contents, m_run.firstCurrent, m_run.attempts.size() - 1};
}

} // namespace retrylab
