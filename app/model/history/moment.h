#pragma once

#include "model/design/verdict.h"
#include "model/events/event.h"
#include "model/history/assessment.h"
#include "model/history/cutresults.h"
#include "model/state/lostrows.h"
#include "model/state/workerstatus.h"
#include "storage/durability/syncstate.h"

#include <QHash>
#include <QSet>

#include <algorithm>

namespace retrylab {

/// The state of a run after some of its events: what is on screen at one position of the rewind slider.
/// A value, folded from events alone; copying is cheap until it changes.
class Moment
{
public:
    /// seenAt: after how many events the row was first seen.
    struct Job { JobRow row; Origin origin; int seenAt = 0; };
    struct Record { RecordRow row; Origin origin; int seenAt = 0; };
    struct Message { OutboxRow row; Origin origin; int seenAt = 0; };
    struct Mail { MailRow row; Origin origin; int seenAt = 0; };
    struct Charge { ChargeRow row; Origin origin; int seenAt = 0; };
    struct Number { NumberRow row; Origin origin; int seenAt = 0; };
    /// The services outside, one process.
    struct Service
    {
        qint64 pid = 0;
        bool up = false;
    };
    struct Client
    {
        enum class State { Idle, Waiting, BackingOff, Answered, GaveUp };
        Request request; ///< The last that it sent.
        State state = State::Idle;
        int tryNo = 0;
        std::optional<Reply> reply; ///< The last that it got.
        bool hasResult = false;     ///< Some attempt at its current request got a final reply.
        WorkerStatus by;                  ///< Who gave it, as it was then, with that try.
    };
    /// A request that no worker has yet, or a reply that its client has not.
    struct OnItsWay
    {
        int client = -1;
        int tryNo = 0;
        Request request;
        bool isReply = false;
        WorkerStatus by;           ///< Who has given the reply, as it was then.
        bool isHeld = false; ///< Until somebody lets it arrive.
    };
    /// The last kill, for its headline and the outcome table.
    struct Kill
    {
        int worker = -1;
        int client = -1;
        int tryNo = 0;
        int step = -1;
        int op = -1;                  ///< Inside the step, before this file operation; -1: before the step.
        bool relay = false;           ///< It was the relay, and step one of design.relay.
        qint64 pid = 0;
        bool byHand = false;
        bool powerCut = false;        ///< It was a simulated power cut.
        bool replied = false;         ///< The client had its reply already.
        bool replyLost = false;       ///< It had replied, and the reply was lost on its way.
        bool inTransaction = false;
        bool mailSent = false;        ///< By this try; outside, where no rollback reaches.
        bool charged = false;
        bool numberKept = false;      ///< In the cache.
        bool hadWritten = false;      ///< To the file, committed or not, or to an external service.
        bool hadCommitted = false;    ///< A transaction with a write, or a write in autocommit mode.
        bool commitsAhead = false;    ///< Another such commit had not begun yet.
        std::optional<Step> externalEffectAhead; ///< The next step with an external effect.
        std::optional<Counts> counts;    ///< At the first look after it.
        qint64 mails = 0;                ///< That had been sent by then, and
        qint64 charges = 0;              ///< charged, and not paid back.
        Judgement judgement; ///< Just after the kill; valid with counts.
    };

    explicit Moment(Experiment experiment = {});

    void apply(const Event &event);

    const Experiment &experiment() const { return m_experiment; }
    /// Each of those that are told as one counts.
    int eventCount() const { return m_eventCount; }
    /// Rows of the file: of a large one the last, see Observer. counts() has them all.
    const QList<Job> &jobs() const { return m_jobs; }
    const QList<Record> &records() const { return m_records; }
    const QList<Message> &outbox() const { return m_outbox; }
    const QList<Mail> &mails() const { return m_mails; }
    const QList<Charge> &charges() const { return m_charges; }
    const QList<Number> &numbers() const { return m_numbers; } ///< In the cache.
    const Service &service() const { return m_service; }
    const Counts &counts() const { return m_counts; }
    /// The same, without what another program did after the run.
    const Counts &ownCounts() const { return m_ownCounts; }
    /// Tables that cannot be read: their rows and counts are not known.
    const Damage &damage() const { return m_damage; }
    /// The event that the run began with; nothing before it.
    const std::optional<Event> &start() const { return m_start; }
    const DiskFiles &files() const { return m_files; }
    const QList<WorkerStatus> &workers() const { return m_workers; }
    /// What a worker goes through with the try that it has in hand.
    const QList<Step> &stepsOf(const WorkerStatus &worker) const
    {
        return worker.relay ? m_experiment.design.relay : m_experiment.designOfTry(worker.tryNo).steps;
    }
    /// Whether the worker's current attempt has completed a step for which matches(step) is true.
    template<typename Predicate>
    bool hasDone(const WorkerStatus &worker, Predicate matches) const
    {
        const QList<Step> &steps = stepsOf(worker);
        for (qsizetype i = 0; i < steps.size(); ++i) {
            if (worker.done.value(i) && matches(steps[i]))
                return true;
        }
        return false;
    }
    const QList<Client> &clients() const { return m_clients; }
    /// In the order in which they were sent.
    const QList<OnItsWay> &onTheWay() const { return m_onTheWay; }
    struct Totals
    {
        int kills = 0; ///< Of workers and relays. A power cut is not a kill.
        int retries = 0;
        int killsAtKillPoint = 0, killsAtRelayKillPoint = 0; ///< These include a power cut.
        int messageFaults = 0; ///< Lost or duplicated requests and replies.
        int failedCalls = 0;
        int deletedRecords = 0; ///< Of this run's requests.
        /// With kills anywhere: the (is relay, step) of each crash, except in attempts that had found a record.
        QSet<std::pair<bool, int>> killPointsHit;
        qint64 fsyncs = 0; ///< Of the lab file, its journal or WAL, and its directory.
    };
    const Totals &totals() const { return m_totals; }
    enum class TrafficStop { None, ByUser, Automatic };
    TrafficStop trafficStop() const { return m_trafficStop; }
    const std::optional<Kill> &kill() const { return m_kill; }
    /// The power has been cut. The server may not have restarted yet.
    bool hasLostPower() const { return m_cut.has_value() || (m_kill && m_kill->powerCut); }
    /// Set once the server has restarted after a simulated power cut.
    const Boxed<PowerCutReport> &cut() const { return m_cut; }
    /// Its times are event counts, like seenAt.
    const SyncState &syncState() const { return m_sync; }
    /// The file operations of the latest step that wrote pages, or of the step in progress.
    const QList<FileOp> &lastCommitOps() const { return m_lastCommitOps; }
    const QList<LostRow> &lostRows() const { return m_lostRows.all(); }
    /// Another program has changed the file since the run began. Its rows count like all others, so that what became of the
    /// requests is the work of both.
    bool interfered() const { return m_interfered; }
    /// This job, record or message is another program's, stored since the run began.
    template<typename Entry>
    static bool isOthers(const Entry &entry) { return entry.origin.worker < 0 && entry.seenAt > 1; }
    /// To send a mail is part of the requests of this run; to charge.
    bool wantsMail() const { return m_wantsMail; }
    bool wantsCharge() const { return m_wantsCharge; }
    bool usesCache() const { return m_experiment.design.usesCache() || m_experiment.designOfTry(2).usesCache(); }
    bool reachesOutside() const { return m_wantsMail || m_wantsCharge || usesCache(); }
    /// Jobs carry the key of their request.
    bool hasKeyedJobs() const { return m_experiment.design.hasKeyedJobs() || m_experiment.designOfTry(2).hasKeyedJobs(); }
    /// Messages for the relay are part of the requests of this run.
    bool hasOutbox() const { return m_experiment.design.hasOutbox() || m_experiment.designOfTry(2).hasOutbox(); }
    const std::optional<Error> &error() const { return m_error; }
    int errorAt() const { return m_errorAt; } ///< After how many events it was said.
    /// After how many events rows were last seen to come or go; 0: never in this run.
    int lastChange() const { return m_lastChange; }
    /// The same number in every copy and every later state of one fold, and in no other.
    quint64 fold() const { return m_fold; }
    /// After how many events anything became different for a row that was there before: another row of its request or
    /// before it, its job, its being deleted.
    int lastRemark() const { return m_lastRemark; }
    bool hasEnded() const { return m_ended; }
    bool retriedAfterKill() const { return m_retried; }
    /// The file operations of each step of the experiment's design, where a run has shown them: those of a first try
    /// if it came that far, else of a later one. Empty lists for steps that have changed no file yet.
    const QList<QList<FileOp>> &stepOps() const { return m_stepOps; }
    qint64 chargeCount() const; ///< Not paid back.
    /// Messages in the outbox that the relay has not marked as sent, oldest first.
    QList<OutboxRow> unsent() const;

    bool hasJob(qint64 id) const { return indexOfJob(id) >= 0; }
    /// The record with this very key: its origin tells whose try has reserved or stored it. Null: none.
    const Record *recordOf(const Request &request) const;

    /// The verdicts, counts and causes.
    const Assessment &assessment() const { return m_assessment; }
    Verdict verdict() const { return m_assessment.verdict(); }
    const CutResults &cutResults() const { return m_cutResults; }

private:
    using Key = RequestKey;
    using Tally = RequestLedger::Tally;
    WorkerStatus &worker(int number);
    Client &client(int number);
    const Tally &known(const Key &key) const { return m_assessment.ledger().tally(key); }
    static std::optional<Key> keyOf(const Origin &origin);
    template<typename Change>
    void tally(const Key &key, Change change) { m_assessment.ledger().update(key, change); }
    void applyChanges(const SeenChanges &changes, EventKind kind, bool isAfterCut);
    void applyFileOps(const QList<FileOp> &ops, qsizetype from = 0);
    qsizetype indexOfJob(qint64 id) const;
    void followToJob(const Record &record);
    void followToItems(const Record &record, qsizetype first);
    void giveJob(Job &job, const Key &key, int item);
    void countAfresh();
    void replaceValue(const Key &before, const Key &by);
    void applyOutbox(const SeenChanges &changes);
    void applyOutside(const SeenOutside &outside, EventKind kind);
    void attributeEarlierRows();
    bool isStillAtWork(const WorkerStatus &worker) const;
    static void finish(WorkerStatus &worker);
    QList<OnItsWay>::iterator messageOf(const Event &event, bool isReply);
    WorkerStatus arrived(const Event &event, bool isReply);
    void applyStep(const Event &event);
    void applyKill(const Event &event);
    void applyDeath(int number);
    void dropUncommitted(int number, bool isRolledBack);

    Experiment m_experiment;
    bool m_wantsMail;   ///< To send one is part of the request,
    bool m_wantsCharge; ///< and to charge.
    Assessment m_assessment;
    int m_items;        ///< Of each request.
    int m_eventCount = 0;
    int m_lastChange = 0;
    int m_lastRemark = 0;
    quint64 m_fold;
    QList<Job> m_jobs;
    QList<Record> m_records;
    QList<Message> m_outbox;
    QList<Mail> m_mails;
    QList<Charge> m_charges;
    QList<Number> m_numbers;
    Service m_service;
    Counts m_counts, m_ownCounts;
    Damage m_damage;
    std::optional<Event> m_start;
    DiskFiles m_files;
    QList<WorkerStatus> m_workers;
    QList<Client> m_clients;
    QList<OnItsWay> m_onTheWay;
    Totals m_totals;
    TrafficStop m_trafficStop = TrafficStop::None;
    std::optional<Kill> m_kill;
    Boxed<PowerCutReport> m_cut;
    CutResults m_cutResults;
    SyncState m_sync;
    QList<FileOp> m_lastCommitOps;
    LostRows m_lostRows;
    QList<QList<FileOp>> m_stepOps;
    std::optional<Error> m_error;
    int m_errorAt = 0;
    QSet<qint64> m_missingJobs; ///< That records name.
    bool m_ended = false;
    bool m_intact = true;
    bool m_retried = false;
    bool m_interfered = false;
};

/// What all of it came to.
Moment endOf(const Recording &recording);

/// afterRetry is set once a client has tried again and the run has ended.
Outcome outcomeOf(const Moment &moment);
/// The same as if the run had ended.
Outcome finalOutcomeOf(const Moment &moment);
/// See CutResults::outcomes().
inline QList<CutOutcome> cutOutcomesOf(const Moment &moment)
{
    return moment.cutResults().outcomes();
}

} // namespace retrylab
