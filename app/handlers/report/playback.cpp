#include "handlers/report/playback.h"

#include "handlers/report/runtext.h"
#include "handlers/report/traceevents.h"
#include "handlers/tracing/tracerecorder.h"
#include "storage/labfile/scratchfolder.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

using PlaybackKind = Playback::Event::Kind;

/// An event of one step, before the events of its processes are merged.
struct PendingEvent
{
    Playback::Event event;
    const FolderState *files = nullptr; ///< Set if the tables may have changed.
    const Exchange *exchange = nullptr; ///< Set for its start.
};
/// By TraceEntry::order. Events with the same key keep the order in which they were added.
using PendingEvents = std::multimap<quint64, PendingEvent>;

/// Collects the events of one process.
class ProcessEvents
{
public:
    ProcessEvents(PendingEvents &events, const ExecutedStep &executed, int process, const Assignment &assignment, int maxEvents)
        : m_events(events), m_executed(executed), m_process(process),
          m_run(process == 0 ? executed.result.runs.constLast() : executed.result.runs.constFirst()),
          m_trace(process, m_run.exchange.entry, assignment, maxEvents)
    {
    }

    /// `start` is the key of the process's first event. `resume` is that of the first event after a pause.
    void collect(quint64 start, quint64 pause, quint64 resume)
    {
        const ProgramStep &step = m_executed.step;
        const TraceEntry *interrupted = m_process == 0 ? interruptedStatement(m_executed.result) : nullptr;
        const TraceEntry *reply = replyEntry(m_run.end.trace, m_run.exchange);
        bool isErrorPending = step.isFault() && !step.isRace() && step.kind != ProgramStep::Kind::Kill && m_executed.result.call;
        m_key = start;
        Playback::Event first = m_trace.startEvent(m_run.exchange);
        if (step.kind == ProgramStep::Kind::ServiceFault || step.repeats > 1)
            first.detail += u" · "_s + faultText(m_executed);
        m_events.insert({m_key, {first, nullptr, &m_run.exchange}});
        for (const TraceEntry &entry : m_run.end.trace) {
            const bool isAfterError = entry.call > m_executed.result.call.value_or(0) && entry.kind != TraceEntry::Kind::LockWait;
            if (isAfterError && std::exchange(isErrorPending, false))
                addInjectedError();
            m_key = std::max(m_key, entry.order);
            if (&entry == interrupted && step.isRace()) // It has done nothing yet that the other process could see.
                m_key = std::max(m_key, resume);
            if (&entry == reply)
                addReply(entry.origin ? entry.origin : entry.source);
            else if (&entry != interrupted || step.kind != ProgramStep::Kind::Kill || isKilledDuringLine(m_executed.result))
                addEntry(entry);
        }
        if (isErrorPending)
            addInjectedError();
        if (step.isRace() && m_process == 0 && m_executed.result.target) {
            const bool isSlow = step.kind == ProgramStep::Kind::SlowRace;
            m_events.insert(
                {pause,
                 {m_trace.event(PlaybackKind::Pause, isSlow ? ProgramText::tr("stalls for an hour") : ProgramText::tr("paused"),
                                faultText(m_executed), m_executed.result.target->source)}});
            m_key = std::max(m_key, resume);
        }
        if (!reply && m_run.exchange.hasResult())
            addReply({});
        addEnd();
    }

private:
    void add(PlaybackKind kind, const QString &label, const QString &detail, const std::optional<SourceLine> &source = {})
    {
        m_events.insert({m_key, {m_trace.event(kind, label, detail, source)}});
    }

    void addReply(const std::optional<SourceLine> &source)
    {
        m_events.insert({m_key, {m_trace.resultEvent(m_run.exchange, source)}});
    }

    void addInjectedError()
    {
        add(PlaybackKind::Error,
            m_executed.step.isLockWait()                                ? ProgramText::tr("lock timeout")
            : m_executed.step.kind == ProgramStep::Kind::StatementError ? ProgramText::tr("SQL error")
                                                                        : ProgramText::tr("disk full"),
            faultText(m_executed), m_executed.result.target.value_or(InterceptedSyscall()).source);
    }

    void addEntry(const TraceEntry &entry)
    {
        if (const auto event = m_trace.eventFor(entry, m_run.end.trace))
            m_events.insert({m_key, {*event, entry.files.files().isEmpty() ? nullptr : &entry.files}});
    }

    void addEnd()
    {
        const ProgramStep::Kind kind = m_executed.step.kind;
        const auto &target = m_executed.result.target;
        if (kind == ProgramStep::Kind::PowerCut) {
            add(PlaybackKind::PowerCut, ProgramText::tr("power cut"), faultText(m_executed));
        } else if (kind == ProgramStep::Kind::Kill && target) {
            m_events.insert(
                {m_key, {m_trace.killEvent(!isKilledDuringLine(m_executed.result), faultText(m_executed), target->source)}});
        } else if (kind == ProgramStep::Kind::Kill && !m_run.exchange.hasResult()) {
            add(PlaybackKind::NoReply, ProgramText::tr("reply lost"), faultText(m_executed));
        } else if (!m_run.exchange.hasResult()) {
            const QString detail = m_run.end.output.trimmed().isEmpty() ? endText(m_run.end)
                                                                        : ProgramText::tr("Reply: %1").arg(runText(m_run));
            m_events.insert({m_key,
                             {m_trace.missingResultEvent(m_run.end, detail,
                                                         kind == ProgramStep::Kind::Send ? m_executed.source : std::nullopt)}});
        }
    }

    PendingEvents &m_events;
    const ExecutedStep &m_executed;
    int m_process;
    const ProgramRun &m_run;
    quint64 m_key = 0;
    TraceEvents m_trace;
};

PendingEvents pendingEventsOf(const ExecutedStep &executed, const Assignment &assignment, int maxEvents)
{
    PendingEvents events;
    if (!executed.step.runsProgram()) {
        const int point = executed.step.point;
        const QString label = executed.step.kind == ProgramStep::Kind::Wait ? ProgramText::tr("+%1 h").arg(point)
                                                                            : timeZoneText(point);
        events.insert({0, {{PlaybackKind::Time, 0, label, faultText(executed)}}});
        return events;
    }
    if (!executed.step.isRace()) {
        ProcessEvents(events, executed, 0, assignment, maxEvents).collect(0, 0, 0);
        return events;
    }
    // The second process starts after the entries that precede the pause, and runs until the first continues.
    const int pausedCall = executed.result.call.value_or(std::numeric_limits<int>::max());
    quint64 pause = 0, resume = std::numeric_limits<quint64>::max();
    const QList<TraceEntry> &first = executed.result.runs.constLast().end.trace;
    const qsizetype before = traceBefore(first, pausedCall).size();
    if (before > 0)
        pause = first[before - 1].order;
    if (before < first.size())
        resume = first[before].order;
    ProcessEvents(events, executed, 0, assignment, maxEvents).collect(0, pause, resume);
    ProcessEvents(events, executed, 1, assignment, maxEvents).collect(pause, 0, 0);
    return events;
}

class PlaybackBuilder
{
public:
    explicit PlaybackBuilder(const Assignment &assignment) { m_playback.assignment = &assignment; }

    Result<Playback> build(const QList<ExecutedStep> &steps, const std::optional<Violation> &violation)
    {
        if (steps.isEmpty())
            return m_playback;
        showTables(steps.constFirst().before.files);
        for (const ExecutedStep &step : steps) {
            m_lastStepStart = m_playback.events.size();
            for (const auto &[key, pending] : pendingEventsOf(step, *m_playback.assignment, Playback::maxEventsOfProcess))
                add(pending);
            if (step.step.runsProgram() && showTables(step.result.files))
                add({{PlaybackKind::State,
                      0,
                      {},
                      m_playback.tables.constLast().isIntact ? ProgramText::tr("These are the committed rows now.")
                                                             : QString()}});
        }
        if (violation && !m_error)
            m_playback.blame(*violation, steps.constLast().result.contents.jobs, exchangesOf(steps), m_lastStepStart);
        return m_error ? Result<Playback>(*m_error) : m_playback;
    }

private:
    /// Returns whether they differ from the tables shown so far.
    bool showTables(const FolderState &files)
    {
        const auto tables = TableSnapshot::read(files, m_folder.path());
        if (!tables)
            m_error = tables.error();
        const bool isNew = tables && (m_playback.tables.isEmpty() || *tables != m_playback.tables.constLast());
        if (isNew)
            m_playback.tables << *tables;
        return isNew;
    }

    void add(PendingEvent pending)
    {
        Playback::Event &event = pending.event;
        if (pending.files && !showTables(*pending.files) && event.kind == PlaybackKind::Commit)
            return;
        event.tables = int(m_playback.tables.size()) - 1;
        if (pending.exchange && event.entry == EntryPoint::Submit) {
            event.label = requestLabel(pending.exchange->request, m_requests, event.process == 1);
            m_requests << pending.exchange->request;
        }
        m_playback.append(event);
    }

    ScratchFolder m_folder;
    Playback m_playback;
    QList<Request> m_requests;
    qsizetype m_lastStepStart = 0;
    std::optional<Error> m_error;
};

bool isCallAtFault(const ServiceCall &call, const Violation &violation)
{
    if (violation.fault == ProgramFault::CallHoldsLock)
        return call.holdsWriteLock;
    if (violation.fault == ProgramFault::NeedlessCall)
        return !violation.exchange || violation.exchange->entry == EntryPoint::Relay ||
               call.startUs != violation.exchange->calls.value(0).startUs;
    const bool isNew = call.outcome == ServiceCall::Outcome::New;
    return !violation.effects.isEmpty() && call.id == violation.effects.constLast().id &&
           isNew != (violation.fault == ProgramFault::SharedKey);
}

/// Marks the first sleeps, or without any, the first retries. Returns whether it found some.
bool blameWaits(QList<Playback::Event> &events, qsizetype firstEvent)
{
    constexpr int kMarked = 3;
    const bool sleeps = std::any_of(events.cbegin() + firstEvent, events.cend(),
                                    [](const Playback::Event &one) { return one.kind == PlaybackKind::Wait && one.source; });
    int found = 0;
    for (auto event = events.begin() + firstEvent; event != events.end() && found < kMarked; ++event) {
        if (event->kind == (sleeps ? PlaybackKind::Wait : PlaybackKind::Call))
            event->isWrong = ++found > 1 || sleeps;
    }
    return found > (sleeps ? 0 : 1);
}

} // namespace

Result<Playback> Playback::of(const QList<ExecutedStep> &steps, const std::optional<Violation> &violation,
                              const Assignment &assignment)
{
    return PlaybackBuilder(assignment).build(steps, violation);
}

QList<Playback::Event> Playback::eventsOf(const ExecutedStep &executed, const Assignment &assignment, int maxEvents)
{
    QList<Event> all;
    for (const auto &[key, pending] : pendingEventsOf(executed, assignment, maxEvents)) {
        if (pending.event.kind != PlaybackKind::Commit) // It may be a rollback.
            all << pending.event;
    }
    return all;
}

void Playback::append(const Event &event)
{
    if (event.kind == PlaybackKind::Commit && events.constLast().kind == PlaybackKind::Statement &&
        events.constLast().process == event.process && !changesTables(events.size() - 1))
        events.last().tables = event.tables;
    else
        events << event;
}

void Playback::blame(const Violation &found, QMap<qint64, QString> jobs, const QList<Exchange> &exchanges, qsizetype firstEvent)
{
    violation = found;
    for (const Effect &effect : found.fault == ProgramFault::DuplicateEffect ? found.effects : QList<Effect>())
        duplicateEffects << effect.id;
    for (const Exchange &other : exchanges) { // Another key's job is no duplicate, even with the same payload.
        if (other.reply && other.reply->result &&
            !other.request.hasSameKey(found.exchange.value_or(exchanges.constLast()).request))
            jobs.remove(*other.reply->result);
    }
    const bool isDuplicate = found.fault == ProgramFault::Duplicate;
    for (auto job = jobs.cbegin(); isDuplicate && job != jobs.cend(); ++job) {
        if (job.value() == std::as_const(jobs).last() && std::ranges::count(std::as_const(jobs), job.value()) > 1)
            duplicateJobs << job.key();
    }
    std::optional<Reply> wrong = found.exchange ? found.exchange->reply : std::nullopt;
    const auto announcesDuplicate = [this](const Exchange &one) {
        return one.reply && one.reply->kind == ReplyKind::New && one.reply->result == duplicateJobs.constLast();
    };
    // Of two concurrent replies, the specification rejects either one.
    if (const auto later = duplicateJobs.isEmpty() ? exchanges.end() : std::ranges::find_if(exchanges, announcesDuplicate);
        wrong && later != exchanges.end())
        wrong = later->reply;
    const QString wrongReply = wrong ? replyText(wrong) : QString();
    const auto jobsAt = [this](qsizetype event) {
        return tables[event < 0 ? 0 : events[event].tables].table(u"jobs"_s).rowCount;
    };
    bool isBlamed = false;
    for (qsizetype i = firstEvent; i < events.size(); ++i) {
        Playback::Event &event = events[i];
        event.isWrong = (isDuplicate && jobsAt(i) > jobsAt(i - 1) && jobsAt(i) == jobs.size()) ||
                        (event.kind == PlaybackKind::Reply && event.label == wrongReply) ||
                        (event.call && isCallAtFault(*event.call, found));
        event.isChecked = false;
        isBlamed = isBlamed || event.isWrong;
    }
    if (found.fault == ProgramFault::NoBackoff)
        isBlamed = blameWaits(events, firstEvent);
    events.last().isWrong |= !isBlamed;
}

const TraceEntry *interruptedStatement(const StepResult &result)
{
    if (!result.call || !result.target || result.runs.isEmpty())
        return nullptr;
    const TraceEntry *running = nullptr;
    for (const TraceEntry &entry : result.runs.constLast().end.trace) {
        const bool isStatement = entry.kind == TraceEntry::Kind::Statement;
        if (entry.call > *result.call || (entry.call == *result.call && !isStatement))
            break;
        running = isStatement ? &entry : entry.kind == TraceEntry::Kind::FileOperation ? running : nullptr;
    }
    const InterceptedSyscall &target = *result.target;
    if (!running || running->source != target.source || !target.file.startsWith(requestfile::name))
        return nullptr;
    // SQLite also takes the shared lock to read the schema, before the next statement starts.
    return target.lock != LockKind::Shared || running->call == *result.call ? running : nullptr;
}

bool isKilledDuringLine(const StepResult &result)
{
    const TraceEntry *statement = interruptedStatement(result);
    return statement && std::ranges::any_of(result.runs.constLast().end.trace, [statement](const TraceEntry &one) {
               return one.kind == TraceEntry::Kind::FileOperation && one.order > statement->order;
           });
}

QString firstWordOf(const QString &sql)
{
    static const QRegularExpression word(uR"(\A(?:\s|--[^\n]*\n|/\*.*?\*/)*(\w+))"_s,
                                         QRegularExpression::DotMatchesEverythingOption);
    const QString first = word.match(sql).captured(1).toUpper();
    return first.isEmpty() ? u"SQL"_s : first;
}

} // namespace retrylab
