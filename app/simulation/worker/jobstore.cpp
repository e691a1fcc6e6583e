#include "simulation/worker/jobstore.h"

#include "simulation/worker/statements.h"

namespace retrylab {

namespace {

/// Another program's trigger can make an INSERT do nothing.
JobStore::Written requireRow(const JobStore::Written &written)
{
    if (written && !written->has_value())
        return Error{ErrorCode::Sql, {}, QStringLiteral("no job inserted")};
    return written;
}

} // namespace

JobStore::Written JobStore::insert(int item)
{
    static const std::u16string sql = statements::insertJob(statements::newJobId());
    return requireRow(write(sql, m_command.design.jobPayload(m_command.request.payload, item), !m_result));
}

JobStore::Written JobStore::insertWithKey()
{
    static const std::u16string sql = statements::insertKeyedJob(statements::newJobId());
    return write(sql, m_command.request.payload, true);
}

JobStore::Written JobStore::setValue()
{
    static const std::u16string sql = statements::setValue(statements::newJobId());
    return requireRow(write(sql, m_command.request.payload, true));
}

JobStore::Written JobStore::write(const std::u16string &sql, const QString &payload, bool becomesResult)
{
    const Request &request = m_command.request;
    const auto change = m_database.execute(sql.c_str(), {{u":id", m_promised && !m_result ? QVariant(*m_promised) : QVariant()},
                                                         {u":chooses", m_command.skipsPromisedIds},
                                                         {u":skips", true},
                                                         {u":payload", payload},
                                                         {u":scope", request.scope},
                                                         {u":of", request.scope},
                                                         {u":rid", request.rid}});
    if (!change)
        return change.error();
    if (change->rows == 0)
        return {std::nullopt};
    if (becomesResult)
        m_result = change->insertedId;
    return {change->insertedId};
}

Result<std::optional<JobStore::Job>> JobStore::findByKey()
{
    const auto read = [](const QSqlQuery &row) { return Job{row.value(0).toString(), row.value(1).toLongLong()}; };
    const Request &request = m_command.request;
    return m_database.selectOne(statements::kJobOfKey, {{u":scope", request.scope}, {u":rid", request.rid}}, read);
}

Result<std::optional<JobStore::Job>> JobStore::findValue()
{
    return m_database.selectOne(statements::kValueOf, {{u":scope", m_command.request.scope}}, [](const QSqlQuery &row) {
        return Job{row.value(0).toString(), row.value(1).toLongLong(), row.value(2).toString()};
    });
}

Result<> JobStore::resume()
{
    if (m_result)
        return Done{};
    const auto job = findByKey();
    if (!job)
        return job.error();
    if (*job)
        m_result = (*job)->id;
    return Done{};
}

} // namespace retrylab
