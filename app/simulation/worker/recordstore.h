#pragma once

#include "simulation/worker/protocol.h"
#include "simulation/worker/workerdatabase.h"

namespace retrylab {

/// One attempt's access to the record of its request, and the reservation that it holds.
class RecordStore
{
public:
    /// Identifies a record in progress. A takeover changes storedAt.
    struct Reservation
    {
        qint64 rowid = 0;
        qint64 storedAt = 0;
        bool operator==(const Reservation &) const = default;
    };
    struct Record
    {
        QString payload;
        std::optional<qint64> result; ///< Empty while the request is in progress.
        Reservation reservation = {}; ///< Only while it is in progress.
    };
    struct Inserted
    {
        qint64 rowid = 0;
        qint64 job = 0;
    };

    /// Both arguments must outlive it.
    RecordStore(WorkerDatabase &database, const protocol::Handle &command) : m_database(database), m_command(command) {}

    Result<std::optional<Record>> find();
    Result<Inserted> insert(qint64 job, qint64 now);
    /// Chooses the job's ID in the same statement, so that no other worker can take it.
    Result<Inserted> insertBeforeJob(qint64 now);
    /// Inserts a record in progress, or takes over an expired one. False if another attempt was first.
    Result<bool> reserve(qint64 now);
    /// Stores the result in the reserved record. False if this attempt no longer holds it.
    Result<bool> complete(qint64 job);

    const std::optional<Reservation> &held() const { return m_held; }
    /// Shares an earlier attempt's reservation.
    void resume(const Reservation &reservation) { m_held = reservation; }
    /// reserve() will take this one over.
    void noteExpired(const Reservation &reservation) { m_expired = reservation; }
    bool takesOver() const { return m_expired.has_value(); }

private:
    WorkerDatabase &m_database;
    const protocol::Handle &m_command;
    std::optional<Reservation> m_held, m_expired;
};

} // namespace retrylab
