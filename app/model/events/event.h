#pragma once

#include "model/design/request.h"
#include "model/events/outcome.h"
#include "model/events/stepreport.h"
#include "model/experiment/experiment.h"
#include "storage/labfile/diskfiles.h"
#include "storage/labfile/observer.h"
#include "storage/services/outsidefile.h"
#include "support/base/boxed.h"
#include "support/base/error.h"

#include <QList>

#include <memory>
#include <optional>

namespace retrylab {

/// Each kind has a row in model/events/eventkinds.h. Failed stays last.
enum class EventKind {
    RunStarted,     ///< changes: the rows that were there; ops: what opening did to the files. Or error: it failed.
    RequestSent,    ///< client, tryNo, request; wish, if its client has asked for the same by another key before; ms: so
                    ///< long it is on its way, on the lab clock.
    RequestQueued,  ///< client, tryNo, request: it has come to the server, and waits for a worker. Only with Experiment::messages, as
    RequestLost,    ///< client, tryNo, request: it never arrives; and
    MessageDoubled, ///< client, tryNo, request, and reply if it is that: there are two of it on their way.
    MessageHeld,    ///< The same: it stays on its way until somebody lets it arrive.
    WorkerStarted,  ///< worker, pid: its lane begins.
    RequestReceived,///< worker, client, tryNo, request.
    StepReached,    ///< worker, step: announced, not begun.
    FileOpReached,  ///< worker, step, op, ops: inside a step, before a file operation; files; facts, with the earlier ones.
    StepBlocked,    ///< worker, step: waits for another's lock.
    StepDone,       ///< worker, step, facts, files; changes if the file has new committed rows.
    Replied,        ///< worker, client, tryNo, request, reply; late if the client waits for it no longer; lost if it never
                    ///< arrives: the client hears nothing.
    WorkFinished,   ///< worker, client, tryNo: the steps that follow its reply are done, or left out.
    Killed,         ///< worker, pid, step (the one it had announced; the steps' number after the last), op, signal.
                    ///< With powerCut, all other workers die too, and the queued requests are lost.
    WorkerEnded,    ///< worker, pid: by itself, or by another's hand.
    FilesSeen,      ///< files: the disk as the kill left it, before anything opened the lab file.
    FileRead,       ///< changes, files, ops: the first look after that, and what SQLite did to the files for it.
                    ///< After a power cut: cut, intact.
    ClientTimedOut, ///< client, tryNo.
    ClientBacksOff, ///< client, tryNo; ms: how long, on the lab clock.
    ClientGaveUp,   ///< client, tryNo.
    RecordsDeleted, ///< changes: all of them, by hand.
    RecordsPurged,  ///< Keys have expired: the records in changes, the cache in outside, or the memory of worker.
    ServiceStarted, ///< pid; outside, if it is the first look of the run at what the services have done.
    CallSent,       ///< worker, step, call: a worker or the relay asks a service.
    CallAnswered,   ///< worker, step, call, callAnswer; outside, if the service's file has changed.
    ServiceEnded,   ///< pid, signal, call if it had one; outside.
    Refunded,       ///< outside: a charge was paid back.
    ClockMoved,     ///< ms: the lab's clock was set on by so much, or back.
    FileChanged,    ///< changes, files: another program committed while the run was settled; times.
    KillPointMissed,///< worker: it ended without coming by the kill point.
    TrafficStopped, ///< No new request is sent. byHand; otherwise after an error, or because the recording is full.
    RunEnded,       ///< intact.
    Failed,         ///< error.
};

/// Which try a row of jobs, requests or outbox, a mail or a charge stems from, as the worker that inserted it said.
struct Origin
{
    int worker = -1; ///< -1: the row is older than this run, or another program's.
    qint64 pid = 0;
    int client = -1;
    int tryNo = 0;
    QString scope; ///< The request's key; both null if it is not known.
    QString rid;
    std::optional<bool> found = {}; ///< What that try's look-up had said by then; none: it had not looked for a record.
    int item = 0;                   ///< Of a job: which of its request's items it is, from 0.
    /// That of the request. Events leave it out, and a Moment derives it from the row.
    std::optional<QString> payload = {};
    bool hasKey() const { return !rid.isNull(); }
    bool operator==(const Origin &) const = default;
};

/// Rows as they were seen in the file, with where they come from.
struct SeenChanges
{
    TableChanges rows;
    QList<Origin> jobOrigins;    ///< One for each of rows.jobsAdded.
    QList<Origin> recordOrigins; ///< One for each of rows.recordsAdded.
    QList<Origin> outboxOrigins; ///< One for each of rows.outboxAdded.

    /// Both as one, as if nobody had looked in between.
    SeenChanges followedBy(const SeenChanges &later) const;
};

/// What the services outside have done since the last look at their file.
struct SeenOutside
{
    OutsideChanges rows;
    QList<Origin> mailOrigins;   ///< One for each of rows.added.mails.
    QList<Origin> chargeOrigins; ///< One for each of rows.added.charges.
    QList<Origin> numberOrigins; ///< One for each of rows.added.numbers.
};

/// One thing that really happened. Everything on screen is a fold over these.
struct Event
{
    EventKind kind = EventKind::RunStarted;
    qint64 ns = 0;    ///< Real time since the run started.
    qint64 labMs = 0; ///< The lab clock since the run started.
    int client = -1;
    int worker = -1; ///< Number within the run, in order of first use.
    int tryNo = 0;   ///< Of its request, from 1.
    int step = -1;
    int op = -1;     ///< Number of a file operation within the step; -1: none.
    QList<FileOp> ops;
    qint64 pid = 0;
    int signal = 0;
    qint64 ms = 0;
    bool late = false;
    bool lost = false;
    bool relay = false; ///< worker is the relay, and step one of design.relay.
    bool intact = true;
    bool byHand = false; ///< Killed: by the user, not by the kill point.
    bool powerCut = false; ///< Killed: by a simulated power cut.
    /// Somebody chose what led to this, by hand or in a schedule, where the run would have gone on otherwise by itself.
    std::optional<Choice::Kind> instead = {};
    std::optional<DiskFiles> files;
    Boxed<Request> request;
    Boxed<Request> wish; ///< The request by which its client has first asked for the same.
    Boxed<Reply> reply;
    Boxed<protocol::StepDone> facts;
    Boxed<Error> error;
    Boxed<protocol::Call> call;
    Boxed<protocol::CallAnswer> callAnswer;
    Boxed<PowerCutReport> cut;
    std::shared_ptr<const SeenChanges> changes;
    std::shared_ptr<const SeenOutside> outside;
    int times = 1; ///< So many changes are told as this one.
    /// It is told as one with the event before it: this is both, and takes that one's place. See Timeline::folded().
    std::shared_ptr<const Event> whole;
};

} // namespace retrylab

/// Nothing in it points into it. A list of very many grows without a copy, which would stop the window for moments.
Q_DECLARE_TYPEINFO(retrylab::Event, Q_RELOCATABLE_TYPE);

namespace retrylab {

/// A run with more worker processes cannot be saved.
inline constexpr int maxRecordedWorkers = 10'000;

struct TrafficSummary;
/// The earlier run that traffic is shown beside. May be null.
using Baseline = std::shared_ptr<const TrafficSummary>;

/// What a run was and all that happened in it.
struct Recording
{
    Experiment experiment;
    QString file;
    QList<Event> events;
    Baseline baseline = {};
};

} // namespace retrylab
