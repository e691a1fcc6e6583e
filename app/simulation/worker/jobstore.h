#pragma once

#include "simulation/worker/protocol.h"
#include "simulation/worker/workerdatabase.h"

namespace retrylab {

/// One attempt's access to the jobs table, and the job that is its result.
class JobStore
{
public:
    struct Job
    {
        QString payload;
        qint64 id = 0;
        QString rid = {}; ///< Only from findValue().
    };
    /// The ID of the row that was written. Empty only if insertWithKey() finds the key taken.
    using Written = Result<std::optional<qint64>>;

    /// Both arguments must outlive it.
    JobStore(WorkerDatabase &database, const protocol::Handle &command) : m_database(database), m_command(command) {}

    Written insert(int item);
    Written insertWithKey();
    /// Replaces the one row of the request's scope.
    Written setValue();
    Result<std::optional<Job>> findByKey();
    Result<std::optional<Job>> findValue();

    /// The job that the reply and the record refer to. Of several items, it is the first.
    const std::optional<qint64> &result() const { return m_result; }
    /// Makes an earlier attempt's job the result, if it exists and there is no result yet.
    Result<> resume();
    /// A record already refers to this ID, so the first job must get it.
    void promise(qint64 id) { m_promised = id; }

private:
    Written write(const std::u16string &sql, const QString &payload, bool becomesResult);

    WorkerDatabase &m_database;
    const protocol::Handle &m_command;
    std::optional<qint64> m_result, m_promised;
};

} // namespace retrylab
