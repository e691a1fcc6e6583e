#include "pages/coding/tryheadline.h"

#include "handlers/interactive/interactiverun.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/runtext.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

/// For a run with at least one attempt.
class TryHeadline
{
    Q_DECLARE_TR_FUNCTIONS(TryHeadline)

public:
    explicit TryHeadline(const InteractiveRun &run) : m_run(run), m_attempt(run.attempts[run.active]) {}

    CodingHeadline build() const
    {
        CodingHeadline headline = m_attempt.hasEnded() ? ended() : live();
        if (m_run.failure && m_run.hasCurrentFailure()) {
            headline = failed();
        } else if (m_run.failure) {
            const QString unchecked = tr(
                "An earlier request went wrong, so this one is not checked. Press Empty tables to start again.");
            headline.detail = headline.tone == Tone::Neutral ? unchecked : headline.detail + u' ' + unchecked;
            headline.tone = Tone::Warning;
        }
        for (int process = 0; process < InteractiveRun::maxProcesses; ++process) {
            const Attempt *one = m_run.attemptOf(process);
            if (one && one->killLine > 0 && one->hasEnded() && !one->wasKilled()) {
                headline.detail.prepend(tr("Line %1 was never reached, so the process was not killed.").arg(one->killLine) +
                                        u' ');
                headline.tone = std::max(headline.tone, Tone::Warning);
            }
        }
        return headline;
    }

private:
    using Attempt = InteractiveRun::Attempt;
    using State = SteppedProcess::State;
    using Tone = CodingHeadline::Tone;

    /// What a killed process has left behind.
    QString committedText(const Attempt &attempt) const
    {
        QStringList parts{attempt.exchange.entry == EntryPoint::Submit ? committedRowsText(attempt) : QString()};
        const QList<ServiceCall> &calls = attempt.exchange.calls;
        const auto effect = std::ranges::find(calls.crbegin(), calls.crend(), ServiceCall::Outcome::New, &ServiceCall::outcome);
        if (effect != calls.crend())
            parts << tr("No rollback undoes what the service has done: %1.").arg(callOutcomeText(*effect, *m_run.assignment));
        return parts.join(u' ').trimmed();
    }

    /// For the relay or the client, once it has returned.
    QString callsText() const
    {
        const QList<ServiceCall> &calls = m_attempt.exchange.calls;
        const auto timeouts = std::ranges::count_if(calls, &ServiceCall::hasTimedOut);
        const TableSnapshot &tables = m_run.tables.constLast();
        QString counts = tr("Calls: %1, of which timed out: %2.").arg(calls.size()).arg(timeouts) + u' ';
        if (const auto rejected = std::ranges::count_if(
                calls, [](const ServiceCall &one) { return one.reported(ServiceCall::Outcome::Rejected); }))
            counts += tr("Rejected: %1.").arg(rejected) + u' ';
        if (m_attempt.exchange.entry == EntryPoint::Relay)
            return counts +
                   tr("Jobs: %1, emails: %2.").arg(tables.table(QStringLiteral("jobs")).rowCount).arg(tables.effects.size());
        return counts + tr("Time taken: %1. Jobs created: %2.")
                            .arg(clockText(m_attempt.exchange.returnedUs - calls.value(0).startUs))
                            .arg(std::ranges::count(calls, ServiceCall::Outcome::New, &ServiceCall::outcome));
    }

    bool hasUnsentEmail() const
    {
        qint64 expected = 0;
        for (const Attempt &attempt : m_run.attempts)
            expected += attempt.exchange.request.scope == kRejectedScope ? 0 : attempt.addedJobs;
        return m_run.tables.constLast().effects.size() < expected;
    }

    static QString committedRowsText(const Attempt &attempt)
    {
        if (attempt.addedJobs > 0)
            return attempt.addedRecords > 0 ? tr("It had committed a job and a record.")
                                            : tr("It had committed a job, but no record.");
        return attempt.addedRecords > 0 ? tr("It had committed a record, but no job.")
                                        : tr("It had committed no new job or record.");
    }

    /// Empty unless this is the retry after a kill.
    QString earlierKillText() const
    {
        const Attempt *killed = m_run.killedBeforeRetry();
        if (!killed)
            return {};
        const bool hasLine = killed->status.wasKilledBeforeLine && killed->code == m_attempt.code;
        return (hasLine ? tr("The previous attempt was killed before line %1.").arg(killed->line())
                        : tr("The previous attempt was killed.")) +
               u' ' + committedText(*killed);
    }

    static QString stateText(const Attempt &attempt)
    {
        const auto atLine = [&attempt](const QString &text) { return text.arg(attempt.number).arg(attempt.line()); };
        const auto lock = attempt.status.awaitedLock;
        switch (attempt.status.state) {
        case State::Running:
            return attempt.line() > 0 ? atLine(tr("Process %1 is running, last seen at line %2."))
                                      : tr("Process %1 is starting.").arg(attempt.number);
        case State::Paused: return atLine(tr("Process %1 is paused before line %2."));
        case State::Sleeping:
            return atLine(!lock                     ? tr("Process %1 sleeps at line %2.")
                          : lock == LockKind::Write ? tr("Process %1 waits for the write lock at line %2.")
                                                    : tr("Process %1 waits for a lock at line %2."));
        case State::Ended: break;
        }
        if (attempt.status.wasKilledBeforeLine)
            return atLine(tr("Process %1 was killed before line %2."));
        if (attempt.wasKilled())
            return attempt.line() > 0 ? atLine(tr("Process %1 was killed, last seen at line %2."))
                                      : tr("Process %1 was killed.").arg(attempt.number);
        if (attempt.exchange.entry != EntryPoint::Submit)
            return attempt.exchange.returned ? returnText(attempt.exchange)
                                             : tr("Process %1 ended without a result.").arg(attempt.number);
        return attempt.exchange.reply ? tr("Process %1 replied %2.").arg(attempt.number).arg(replyText(attempt.exchange.reply))
                                      : tr("Process %1 ended without a reply.").arg(attempt.number);
    }

    CodingHeadline live() const
    {
        const Attempt *other = m_run.attemptOf(1 - m_attempt.process);
        const State state = m_attempt.status.state;
        if (state == State::Sleeping && other && other->status.state == State::Paused)
            return {stateText(m_attempt),
                    tr("Step, continue or kill process %1. The wait does not time out while that process is paused.")
                        .arg(other->number)};
        if (state != State::Paused)
            return {stateText(m_attempt), tr("If it does not end, press Kill.")};
        const QString context = other ? stateText(*other) : earlierKillText();
        return {stateText(m_attempt), (context.isEmpty() ? tr("Sending now starts a second process.") : context) + u' ' +
                                          tr("A row marked ◌ is not committed yet.")};
    }

    /// Empty for a process that has replied and exited normally, or was killed or still exists.
    static QString problemText(const Attempt &attempt)
    {
        if (!attempt.hasEnded() || attempt.wasKilled())
            return {};
        for (const TraceEntry &entry : attempt.status.progress.trace) {
            if (entry.kind == TraceEntry::Kind::Exception)
                return QString(
                           (entry.source ? tr("Line %1: %2.").arg(QString::number(entry.source->line), entry.text) : entry.text) +
                           u' ' + instantLockErrorAdvice(attempt.status.progress.trace))
                    .trimmed();
        }
        if (attempt.status.error || attempt.status.end.reason != ProgramEnd::Reason::Exited)
            return attempt.endDescription();
        if (attempt.exchange.reply || attempt.exchange.entry != EntryPoint::Submit)
            return {};
        const QString printed = lastLines(attempt.status.progress.output, 1).value(0);
        const QString valid = ProgramText::tr("A reply is NEW n, REPLAY n or PAYLOAD_CONFLICT.");
        return printed.isEmpty() ? valid : ProgramText::tr("%1 is not a valid reply.").arg(quotedText(printed)) + u' ' + valid;
    }

    CodingHeadline ended() const
    {
        const QString title = stateText(m_attempt);
        const Attempt *other = m_run.attemptOf(1 - m_attempt.process);
        const QString retry = other && other->exchange.entry == EntryPoint::Submit &&
                                      m_attempt.exchange.entry == EntryPoint::Submit
                                  ? u' ' + tr("A client that gets no reply retries. Press Send to do so.")
                                  : QString();
        if (const QString problem = problemText(m_attempt); !problem.isEmpty())
            return {title, problem + retry, Tone::Warning};
        if (const QString problem = other ? problemText(*other) : QString(); other && !problem.isEmpty())
            return {title, stateText(*other) + u' ' + problem + retry, Tone::Warning};
        const EntryPoint entry = m_attempt.exchange.entry;
        if (m_attempt.wasKilled()) {
            const QString next = other                        ? stateText(*other)
                                 : entry == EntryPoint::Relay ? tr("Press Run relay for the next pass.")
                                 : entry == EntryPoint::Send  ? tr("The caller never learns the result.")
                                 : m_attempt.exchange.reply   ? tr("The client already has its reply.")
                                                              : tr("The client got no reply. Press Send to retry.");
            return {title, QString(committedText(m_attempt) + u' ' + next).trimmed(), Tone::Warning};
        }
        if (other && !other->hasEnded())
            return {title, stateText(*other)};
        if (entry == EntryPoint::Relay && m_attempt.exchange.calls.isEmpty() && hasUnsentEmail())
            return {tr("A job has no email, and the relay sent nothing."),
                    callsText() + u' ' + tr("Unless a later pass sends it, the email is lost."), Tone::Warning};
        if (entry != EntryPoint::Submit)
            return {title, callsText()};
        if (m_attempt.killLine > 0)
            return {title, tr("To take the path of a new request, change rid or press Empty tables.")};
        const TableSnapshot &tables = m_run.tables.constLast();
        if (const qint64 jobs = tables.table(QStringLiteral("jobs")).rowCount; m_run.assignment->hasRelay && hasUnsentEmail())
            return {title, tr("Jobs: %1, emails: %2.").arg(jobs).arg(tables.effects.size()) + u' ' +
                               tr("Press Run relay for the next pass.")};
        if (const QString context = other ? stateText(*other) : earlierKillText(); !context.isEmpty())
            return {title, context + u' ' + tr("Nothing went wrong this time. Press Empty tables before you try another case.")};
        return {title, m_attempt.addedJobs > 0
                           ? tr("Send the same request again to retry it.")
                           : tr("No job was added. To send a new request, change rid or press Empty tables.")};
    }

    CodingHeadline failed() const
    {
        const FailureReport report = FailureReport::of(m_run.counterexample());
        const bool hasOlderRows = std::ranges::any_of(m_run.log, [this](const InteractiveRun::LogEntry &one) {
            return one.tables > 0 && m_run.attempts[one.attempt].code != m_attempt.code;
        });
        if (hasOlderRows)
            return {report.headline,
                    tr("Rows from an earlier version of the code may be the cause. Press Empty tables, and try again."),
                    Tone::Warning};
        return {report.headline, report.explanation(), Tone::Bad};
    }

    const InteractiveRun &m_run;
    const Attempt &m_attempt;
};

} // namespace

CodingHeadline tryHeadline(const InteractiveRun &run, const QString &code)
{
    if (run.error)
        return {TryHeadline::tr("The handler could not run."), interactiveErrorText(*run.error), CodingHeadline::Tone::Warning};
    if (run.active < 0 && run.assignment->entry == EntryPoint::Send)
        return {TryHeadline::tr("Place an order with your client."),
                TryHeadline::tr("It runs in a real process, against a simulated server.")};
    if (run.active < 0)
        return {TryHeadline::tr("Send a request to your handler."),
                TryHeadline::tr("It runs in a real process, on a real SQLite file.")};
    if (run.attempts[run.active].code != code)
        return {TryHeadline::tr("The code has changed."),
                TryHeadline::tr("An edit removes the kill point and kills paused processes. The tables keep their rows until you "
                                "press Empty tables.")};
    CodingHeadline headline = TryHeadline(run).build();
    if (const auto &refusal = run.attempts[run.active].status.end.refusal)
        headline.detail = (refusal->text() + u' ' + headline.detail).trimmed();
    return headline;
}

CodingHeadline raceExerciseHeadline(const InteractiveRun &run, const QString &code)
{
    CodingHeadline headline = tryHeadline(run, code);
    if (run.error)
        return headline;
    if (run.active < 0)
        return {TryHeadline::tr("Race this supplied handler into a duplicate job."),
                TryHeadline::tr("Press “Send and step” twice to start two processes. Then choose which one takes each step.")};
    if (run.hasCurrentFailure()) {
        headline.title = TryHeadline::tr("Your race created a duplicate job.");
        headline.detail = TryHeadline::tr("Both looked up the key before either had committed, and INSERT OR IGNORE hid the "
                                          "primary key conflict. Now repair the code, and press F5.");
        return headline;
    }
    if (run.liveProcesses() == 0 && headline.tone == CodingHeadline::Tone::Neutral)
        headline.detail = TryHeadline::tr(
            "No duplicate yet. Press Empty tables, start two processes, and step both past the SELECT before either commits.");
    return headline;
}

} // namespace retrylab
