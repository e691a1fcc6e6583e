#include "simulation/worker/recordstore.h"

#include "simulation/worker/statements.h"

namespace retrylab {

Result<std::optional<RecordStore::Record>> RecordStore::find()
{
    const Request &request = m_command.request;
    const bool reserves = m_command.design.steps.contains(Step::ReserveRecord); // Each extra column costs time in QSqlQuery.
    const auto read = [reserves](const QSqlQuery &row) {
        Record record{row.value(0).toString(), std::nullopt};
        if (!row.isNull(1))
            record.result = row.value(1).toLongLong();
        else if (reserves)
            record.reservation = {row.value(2).toLongLong(), row.value(3).toLongLong()};
        return record;
    };
    return m_database.selectOne(reserves ? statements::kLookUpReserved : statements::kLookUp,
                                {{u":scope", request.scope}, {u":rid", request.rid}}, read);
}

Result<RecordStore::Inserted> RecordStore::insert(qint64 job, qint64 now)
{
    const auto &[scope, rid, payload] = m_command.request;
    const auto change = m_database.execute(
        statements::kInsertRecord,
        {{u":scope", scope}, {u":rid", rid}, {u":payload", payload}, {u":result", job}, {u":now", now}});
    if (!change)
        return change.error();
    return Inserted{change->insertedId, job};
}

Result<RecordStore::Inserted> RecordStore::insertBeforeJob(qint64 now)
{
    const auto &[scope, rid, payload] = m_command.request;
    const auto row = m_database.insertReturning(statements::insertRecordBeforeJob(m_command.design),
                                                {{u":scope", scope},
                                                 {u":rid", rid},
                                                 {u":payload", payload},
                                                 {u":jobScope", scope},
                                                 {u":jobRid", rid},
                                                 {u":skips", m_command.skipsPromisedIds},
                                                 {u":now", now}});
    if (!row)
        return row.error();
    return Inserted{row->first, row->second};
}

Result<bool> RecordStore::reserve(qint64 now)
{
    const auto &[scope, rid, payload] = m_command.request;
    const auto change = m_database.execute(m_expired ? statements::kTakeOver : statements::kReserve,
                                           {{u":scope", scope},
                                            {u":rid", rid},
                                            {u":payload", payload},
                                            {u":now", now},
                                            {u":seen", m_expired ? m_expired->storedAt : 0}});
    if (!change)
        return change.error();
    if (change->rows != 1)
        return false;
    m_held = {m_expired ? m_expired->rowid : change->insertedId, now};
    return true;
}

Result<bool> RecordStore::complete(qint64 job)
{
    const Request &request = m_command.request;
    const auto change = m_database.execute(
        statements::kFinish,
        {{u":scope", request.scope}, {u":rid", request.rid}, {u":result", job}, {u":seen", m_held->storedAt}});
    if (!change)
        return change.error();
    return change->rows > 0;
}

} // namespace retrylab
