#include "handlers/interactive/interactiverun.h"

#include "handlers/interactive/uncommittedrows.h"
#include "handlers/report/runtext.h"
#include "handlers/report/traceevents.h"
#include "support/i18n/contexts.h"

#include <algorithm>
#include <limits>
#include <vector>

namespace retrylab {

namespace {

class InteractivePlaybackBuilder
{
public:
    explicit InteractivePlaybackBuilder(const InteractiveRun &run) : m_run(run)
    {
        m_playback.assignment = run.assignment;
        m_playback.tables = run.tables;
        for (const Attempt &attempt : run.attempts)
            m_traces.emplace_back(attempt.process, attempt.exchange.entry, *run.assignment);
    }

    Playback build()
    {
        const auto &failure = m_run.failure;
        qsizetype next = 0;
        const auto addAttemptsBefore = [&](qsizetype attempt) {
            for (; next < m_run.log.size() && m_run.log[next].attempt < attempt; ++next)
                add(m_run.log[next]);
        };
        if (failure) {
            addAttemptsBefore(failure->firstAttempt);
            const qsizetype firstEvent = m_playback.events.size();
            addAttemptsBefore(failure->lastAttempt + 1);
            m_playback.blame(failure->violation, failure->contents.jobs, m_run.exchanges(failure->lastAttempt + 1), firstEvent);
            if (!m_run.hasCurrentFailure()) // A missing job may exist by now.
                m_playback.violation.reset();
        }
        addAttemptsBefore(m_run.attempts.size());
        return m_playback;
    }

private:
    using Attempt = InteractiveRun::Attempt;
    using LogEntry = InteractiveRun::LogEntry;
    using Step = Playback::Event;

    void add(const LogEntry &logged)
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const TableSnapshot &committed = m_run.tables[logged.tables];
        const QList<TraceEntry> &trace = attempt.status.progress.trace;
        const auto found = std::ranges::lower_bound(trace, logged.order, {}, &TraceEntry::order);
        // An error that later ended the program is no longer in the trace.
        const TraceEntry *entry = found != trace.end() && found->order == logged.order ? &*found : nullptr;
        std::optional<Step> event = logged.kind != LogEntry::Kind::Trace ? ownEvent(logged)
                                    : entry                              ? traceEvent(logged, *entry)
                                                                         : std::nullopt;

        bool isRolledBack = false;
        if (logged.kind == LogEntry::Kind::Request)
            m_uncommitted.forgetRolledBack();
        else if (entry && entry->visibleRows)
            m_uncommitted.see(attempt.process, *entry->visibleRows, committed);
        else if (logged.kind == LogEntry::Kind::End || (entry && entry->kind == TraceEntry::Kind::Uncommitted))
            isRolledBack = m_uncommitted.endTransaction(attempt.process, committed);
        if (isRolledBack && !event && m_playback.events.constLast().label != u"ROLLBACK") {
            event = m_traces[logged.attempt].event(Step::Kind::Commit, ProgramText::tr("rollback"),
                                                   ProgramText::tr("The open transaction is rolled back."));
        }
        if (event) {
            event->tables = logged.tables;
            event->attemptNumber = attempt.number;
            m_playback.append(*event);
        }
        m_playback.events.last().uncommitted = m_uncommitted.rows(committed);
    }

    std::optional<Step> ownEvent(const LogEntry &logged)
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const TraceEvents &events = m_traces[logged.attempt];
        if (logged.kind == LogEntry::Kind::End)
            return endEvent(logged);
        if (logged.kind == LogEntry::Kind::Tables)
            return events.event(Step::Kind::State, {}, ProgramText::tr("These are the committed rows now."));
        Step start = events.startEvent(attempt.exchange);
        if (attempt.exchange.entry == EntryPoint::Submit) {
            start.label = requestLabel(attempt.exchange.request, m_requests, attempt.isConcurrent);
            m_requests << attempt.exchange.request;
        }
        return start;
    }

    std::optional<Step> traceEvent(const LogEntry &logged, const TraceEntry &entry)
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        if (entry.kind == TraceEntry::Kind::Output && &entry == replyEntry(attempt.status.progress.trace, attempt.exchange))
            return replyEvent(logged, entry.origin ? entry.origin : entry.source);
        auto event = m_traces[logged.attempt].eventFor(entry, attempt.status.progress.trace);
        if (event && event->kind == Step::Kind::Caught) // The process may be paused before anything has caught it.
            event->detail = entry.text;
        return event;
    }

    Step replyEvent(const LogEntry &logged, const std::optional<SourceLine> &source) const
    {
        Step event = m_traces[logged.attempt].resultEvent(m_run.attempts[logged.attempt].exchange, source);
        const bool isDecided = !m_run.error && (logged.attempt < m_run.firstCurrent || m_run.liveProcesses() == 0);
        event.isChecked = isDecided && (!m_run.failure || logged.attempt < m_run.failure->firstAttempt);
        return event;
    }

    std::optional<Step> endEvent(const LogEntry &logged) const
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const SteppedProcess::Status &status = attempt.status;
        const TraceEvents &events = m_traces[logged.attempt];
        if (attempt.wasKilled())
            return events.killEvent(status.wasKilledBeforeLine, ProgramText::tr("The process is killed."), status.progress.line);
        if (!attempt.exchange.hasResult())
            return events.missingResultEvent(status.end, attempt.endDescription());
        // A very long trace is cut off.
        return replyEntry(status.progress.trace, attempt.exchange) ? std::nullopt : std::optional(replyEvent(logged, {}));
    }

    const InteractiveRun &m_run;
    Playback m_playback;
    std::vector<TraceEvents> m_traces; ///< By attempt.
    QList<Request> m_requests;
    UncommittedRows m_uncommitted;
};

} // namespace

bool InteractiveRun::Attempt::wasKilled() const
{
    return status.end.reason == ProgramEnd::Reason::Killed || status.end.reason == ProgramEnd::Reason::Stopped;
}

QString InteractiveRun::Attempt::endDescription() const
{
    return status.error ? interactiveErrorText(*status.error) : endText(status.end);
}

const InteractiveRun::Attempt *InteractiveRun::attemptOf(int process) const
{
    for (qsizetype i = attempts.size() - 1; i >= firstCurrent; --i) {
        if (attempts[i].process == process)
            return &attempts[i];
    }
    return nullptr;
}

const InteractiveRun::Attempt *InteractiveRun::killedBeforeRetry() const
{
    const Attempt *previous = firstCurrent > 0 && !isRace() ? &attempts[firstCurrent - 1] : nullptr;
    return previous && previous->wasKilled() && previous->exchange.request == attempts.constLast().exchange.request ? previous
                                                                                                                    : nullptr;
}

int InteractiveRun::liveProcesses() const
{
    return int(std::ranges::count(attempts, false, &Attempt::hasEnded));
}

QList<Exchange> InteractiveRun::exchanges(qsizetype count) const
{
    QList<Exchange> all;
    for (const Attempt &attempt : attempts.first(count))
        all << attempt.exchange;
    return all;
}

ProgramFailure InteractiveRun::counterexample() const
{
    const Failure found = failure.value_or(Failure());
    ProgramFailure example{.violation = found.violation, .steps = {}, .assignment = assignment};
    for (const Attempt &attempt : attempts) {
        ProgramRun run{attempt.exchange, attempt.status.end};
        run.end.trace = attempt.status.progress.trace;
        ExecutedStep step{{.request = run.exchange.request, .entry = run.exchange.entry}, {}, {{run}, {}, attempt.contents}};
        // Nothing has shrunk this history, so a kill counts only if it left something for this retry to find.
        if (&attempt == killedBeforeRetry() && (attempt.addedJobs != attempt.addedRecords || !run.exchange.calls.isEmpty())) {
            step.step.kind = ProgramStep::Kind::Kill;
            step.result.call = std::numeric_limits<int>::max();
            step.source = attempt.status.wasKilledBeforeLine ? attempt.status.progress.line : std::nullopt;
        }
        example.steps << step;
    }
    example.steps.last().result.contents = found.contents;
    if (isRace())
        example.steps.last().step.kind = ProgramStep::Kind::Race;
    return example;
}

Playback InteractiveRun::playback() const
{
    return InteractivePlaybackBuilder(*this).build();
}

QString interactiveErrorText(const Error &error)
{
    return error.code == ErrorCode::CannotHold ? error.detail : error.text();
}

} // namespace retrylab
