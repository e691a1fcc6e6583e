#pragma once

#include "model/state/labtables.h"

namespace retrylab {

/// The process that simulates the external services, and its emails, charges and cache entries. It counts them in a ledger.
class ServiceState
{
public:
    using Mail = SeenRow<MailRow>;
    using Charge = SeenRow<ChargeRow>;
    using CacheEntry = SeenRow<NumberRow>;
    struct Process
    {
        qint64 pid = 0;
        bool up = false;
    };

    /// `time`, `tables` and `workers` include this event.
    void apply(const Event &event, int time, const LabTables &tables, const QList<WorkerStatus> &workers, RequestLedger &ledger);
    /// Call at the start of a run. The rows of earlier runs have no recorded origin, but they count for a retry.
    void attributeEarlierRows(LabTables &tables, const Design &design, RequestLedger &ledger);

    const Process &process() const { return m_process; }
    const QList<Mail> &mails() const { return m_mails; }
    const QList<Charge> &charges() const { return m_charges; }
    const QList<CacheEntry> &cache() const { return m_cache; }
    /// Without the refunded ones.
    qint64 chargeCount() const;

private:
    using Tally = RequestLedger::Tally;

    void updateCache(const Event &event, int time, const QList<WorkerStatus> &workers, RequestLedger &ledger);
    void updateMails(const SeenOutside &seen, int time, const QList<LabTables::Message> &outbox, RequestLedger &ledger);
    void updateCharges(const SeenOutside &seen, int time, const LabTables &tables, const QList<WorkerStatus> &workers,
                       RequestLedger &ledger);

    Process m_process;
    QList<Mail> m_mails;
    QList<Charge> m_charges;
    QList<CacheEntry> m_cache;
};

} // namespace retrylab
