#pragma once

#include "model/history/assessment.h"
#include "model/history/cutresults.h"
#include "model/state/clientstates.h"
#include "model/state/faultlog.h"
#include "model/state/fileactivity.h"
#include "model/state/runstatus.h"
#include "model/state/servicestate.h"
#include "model/state/workerstates.h"

namespace retrylab {

/// The state of a run after some of its events, as shown at one position of the rewind slider. It passes each event to its
/// parts in model/state, which also document the accessors. Copying is cheap, because the parts share their data implicitly.
class Moment
{
public:
    using Job = LabTables::Job;
    using Record = LabTables::Record;
    using Message = LabTables::Message;
    using Mail = ServiceState::Mail;
    using Charge = ServiceState::Charge;
    using Number = ServiceState::CacheEntry;
    using Client = ClientStates::Client;
    using OnItsWay = NetworkState::Message;
    using Kill = FaultLog::Kill;
    using Totals = FaultLog::Totals;
    using TrafficStop = RunStatus::TrafficStop;

    explicit Moment(Experiment experiment = {});

    void apply(const Event &event);
    /// An ID that this moment shares only with its copies and their later states.
    quint64 fold() const { return m_fold; }

    const Experiment &experiment() const { return m_experiment; }
    /// These cover the design of the first attempt and that of the retries.
    bool wantsMail() const { return m_assessment.ledger().requirements().wantsMail; }
    bool wantsCharge() const { return m_assessment.ledger().requirements().wantsCharge; }
    bool usesCache() const { return m_experiment.design.usesCache() || m_experiment.designOfTry(2).usesCache(); }
    bool reachesOutside() const { return wantsMail() || wantsCharge() || usesCache(); }
    bool hasKeyedJobs() const { return m_experiment.design.hasKeyedJobs() || m_experiment.designOfTry(2).hasKeyedJobs(); }
    bool hasOutbox() const { return m_experiment.design.hasOutbox() || m_experiment.designOfTry(2).hasOutbox(); }

    int eventCount() const { return m_status.eventCount; }
    const std::optional<Event> &start() const { return m_status.start; }
    TrafficStop trafficStop() const { return m_status.trafficStop; }
    bool hasEnded() const { return m_status.hasEnded; }
    const std::optional<Error> &error() const { return m_status.error; }
    int errorAt() const { return m_status.errorAt; }

    const QList<Client> &clients() const { return m_clients.all(); }
    const QList<OnItsWay> &onTheWay() const { return m_network.messages(); }
    const QList<WorkerStatus> &workers() const { return m_workers.all(); }
    const QList<Step> &stepsOf(const WorkerStatus &worker) const { return worker.steps(m_experiment); }
    bool hasDone(const WorkerStatus &worker, const auto &matches) const { return worker.hasDone(m_experiment, matches); }

    const QList<Job> &jobs() const { return m_tables.jobs(); }
    const QList<Record> &records() const { return m_tables.records(); }
    const QList<Message> &outbox() const { return m_tables.outbox(); }
    QList<OutboxRow> unsent() const { return m_tables.unsent(); }
    bool hasJob(qint64 id) const { return m_tables.hasJob(id); }
    const Record *recordOf(const Request &request) const { return m_tables.recordOf(request); }
    const Counts &counts() const { return m_tables.counts(); }
    const Counts &ownCounts() const { return m_tables.ownCounts(); }
    const Damage &damage() const { return m_tables.damage(); }
    bool interfered() const { return m_tables.wasChangedByOtherProgram(); }
    int deletedRecords() const { return m_tables.deletedRecords(); }
    int lastChange() const { return m_tables.lastChange(); }
    /// The event count when an existing row or one of its marks last changed.
    int lastRemark() const { return std::max(m_tables.lastChangeToOldRows(), m_lastChangeToMarks); }
    const QList<LostRow> &lostRows() const { return m_lostRows.all(); }

    const ServiceState::Process &service() const { return m_services.process(); }
    const QList<Mail> &mails() const { return m_services.mails(); }
    const QList<Charge> &charges() const { return m_services.charges(); }
    qint64 chargeCount() const { return m_services.chargeCount(); }
    const QList<Number> &numbers() const { return m_services.cache(); }

    const DiskFiles &files() const { return m_files.files(); }
    const SyncState &syncState() const { return m_files.syncState(); }
    qint64 fsyncs() const { return m_files.fsyncs(); }
    const QList<FileOp> &lastCommitOps() const { return m_files.lastCommitOps(); }
    const QList<QList<FileOp>> &stepOps() const { return m_files.stepOps(); }

    const Totals &totals() const { return m_faults.totals(); }
    const std::optional<Kill> &kill() const { return m_faults.lastKill(); }
    const std::optional<FaultLog::LostReply> &firstLostReply() const { return m_faults.firstLostReply(); }
    bool retriedAfterKill() const { return m_faults.wasRetriedAfterKill(); }
    bool hasLostPower() const { return m_faults.hasLostPower(); }
    const Boxed<PowerCutReport> &cut() const { return m_faults.cut(); }

    const Assessment &assessment() const { return m_assessment; }
    Verdict verdict() const { return m_assessment.verdict(); }
    const CutResults &cutResults() const { return m_cutResults; }

private:
    Moment(Experiment experiment, quint64 fold);
    void applyToProcesses(const Event &event);
    void applyToRows(const Event &event);
    void assess(const Event &event);

    Experiment m_experiment;
    quint64 m_fold;
    RunStatus m_status;
    ClientStates m_clients;
    NetworkState m_network;
    WorkerStates m_workers;
    FileActivity m_files;
    FaultLog m_faults;
    LabTables m_tables;
    LostRows m_lostRows;
    ServiceState m_services;
    Assessment m_assessment;
    CutResults m_cutResults;
    int m_lastChangeToMarks = 0;
};

/// The state after all events.
Moment endOf(const Recording &recording);

/// afterRetry is set once a client has retried and the run has ended.
Outcome outcomeOf(const Moment &moment);
/// The same as if the run had ended.
Outcome finalOutcomeOf(const Moment &moment);
/// See CutResults::outcomes().
inline QList<CutOutcome> cutOutcomesOf(const Moment &moment)
{
    return moment.cutResults().outcomes();
}

} // namespace retrylab
