#include "handlers/interactive/interactiverun.h"

#include "handlers/report/failuretext.h"
#include "handlers/report/traceevents.h"
#include "support/i18n/contexts.h"

#include <algorithm>
#include <vector>

namespace retrylab {

namespace {

class InteractivePlaybackBuilder
{
public:
    explicit InteractivePlaybackBuilder(const InteractiveRun &run) : m_run(run)
    {
        m_playback.tables = run.tables;
        for (const Attempt &attempt : run.attempts)
            m_traces.emplace_back(attempt.process);
    }

    Playback build()
    {
        const auto &failure = m_run.failure;
        qsizetype next = 0;
        const auto addAttemptsBefore = [&](qsizetype attempt) {
            for (; next < m_run.log.size() && m_run.log[next].attempt < attempt; ++next) {
                if (auto event = eventFor(m_run.log[next])) {
                    event->tables = m_run.log[next].tables;
                    m_playback.append(*event);
                }
            }
        };
        if (failure) {
            addAttemptsBefore(failure->firstAttempt);
            const qsizetype firstEvent = m_playback.events.size();
            addAttemptsBefore(failure->lastAttempt + 1);
            QList<Exchange> exchanges;
            for (qsizetype i = 0; i <= failure->lastAttempt; ++i)
                exchanges << m_run.attempts[i].exchange;
            m_playback.blame(failure->violation, failure->contents.jobs, exchanges, firstEvent);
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

    std::optional<Step> eventFor(const LogEntry &logged)
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        if (logged.kind == LogEntry::Kind::Trace)
            return traceEvent(logged);
        if (logged.kind == LogEntry::Kind::End)
            return endEvent(logged);
        if (logged.kind == LogEntry::Kind::Tables)
            return Step{Step::Kind::State, attempt.process, {}, ProgramText::tr("These are the committed rows now.")};
        const Request &request = attempt.exchange.request;
        const QString label = requestLabel(request, m_requests, attempt.isConcurrent);
        m_requests << request;
        return Step{Step::Kind::Request, attempt.process, label, ProgramText::tr("Request %1").arg(requestText(request))};
    }

    std::optional<Step> traceEvent(const LogEntry &logged)
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const QList<TraceEntry> &trace = attempt.status.progress.trace;
        const auto entry = std::ranges::find(trace, logged.order, &TraceEntry::order);
        if (entry == trace.end()) // An error that later ended the program.
            return std::nullopt;
        if (&*entry == replyEntry(trace, attempt.exchange.reply))
            return replyEvent(logged, entry->origin ? entry->origin : entry->source);
        auto event = m_traces[logged.attempt].eventFor(*entry);
        if (event && event->kind == Step::Kind::Caught) // The process may be paused before anything has caught it.
            event->detail = entry->text;
        return event;
    }

    Step replyEvent(const LogEntry &logged, const std::optional<SourceLine> &source) const
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const QString text = replyText(attempt.exchange.reply);
        Step event{Step::Kind::Reply, attempt.process, text, ProgramText::tr("Reply: %1").arg(text), source};
        const bool isDecided = !m_run.error && (logged.attempt < m_run.firstCurrent || m_run.liveProcesses() == 0);
        event.isChecked = isDecided && (!m_run.failure || logged.attempt < m_run.failure->firstAttempt);
        return event;
    }

    std::optional<Step> endEvent(const LogEntry &logged) const
    {
        const Attempt &attempt = m_run.attempts[logged.attempt];
        const SteppedProcess::Status &status = attempt.status;
        if (attempt.wasKilled()) {
            return Step{Step::Kind::Kill, attempt.process,
                        status.wasKilledBeforeLine ? ProgramText::tr("killed before this line")
                                                   : ProgramText::tr("killed during this line"),
                        ProgramText::tr("The process is killed."), status.progress.line};
        }
        if (!attempt.exchange.reply)
            return Step{Step::Kind::NoReply, attempt.process, ProgramText::tr("no reply"), attempt.endDescription()};
        // A very long trace is cut off.
        return replyEntry(status.progress.trace, attempt.exchange.reply) ? std::nullopt : std::optional(replyEvent(logged, {}));
    }

    const InteractiveRun &m_run;
    Playback m_playback;
    std::vector<TraceEvents> m_traces; ///< By attempt.
    QList<Request> m_requests;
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

Playback InteractiveRun::playback() const
{
    return InteractivePlaybackBuilder(*this).build();
}

QString interactiveErrorText(const Error &error)
{
    return error.code == ErrorCode::CannotHold ? error.detail : error.text();
}

} // namespace retrylab
