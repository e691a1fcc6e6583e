// The steps that choose a job's ID. Each does so in the statement that stores it, so no other worker can come in between.
#include "simulation/worker/interpreter_p.h"
#include "simulation/worker/statements.h"

#include <QSqlError>
#include <QVariant>

#include <string>

namespace retrylab {

using namespace protocol;

namespace {

/// The ID after those of all jobs and, if :skips is true, after those promised in records.
constexpr char16_t kNextJobId[] = u"MAX(IFNULL((SELECT MAX(id) FROM jobs), 0), CASE WHEN :skips THEN "
                                  u"(SELECT IFNULL(MAX(result), 0) FROM requests WHERE typeof(result)='integer') ELSE 0 END) + 1";

/// Inserts a record before its job. existingJob is an expression for the ID of the row that the job's step would reuse.
std::u16string promiseSql(const std::u16string &existingJob)
{
    return u"INSERT INTO requests(scope, rid, payload, result, stored_at) VALUES(:scope, :rid, :payload, IFNULL(" + existingJob +
           u", " + kNextJobId + u"), :now) RETURNING rowid, result";
}

} // namespace

std::u16string Interpreter::newJobIdSql()
{
    return std::u16string(u"IFNULL(:id, CASE WHEN :chooses THEN ") + kNextJobId + u" END)"; // For NULL, SQLite chooses.
}

void Interpreter::bindNewJobId(const Handling &h, QSqlQuery &query)
{
    query.bindValue(QStringLiteral(":id"), h.promised && !h.job ? QVariant(*h.promised) : QVariant());
    query.bindValue(QStringLiteral(":chooses"), h.command.skipsPromisedIds);
    query.bindValue(QStringLiteral(":skips"), true);
}

bool Interpreter::insertJob(Handling &h, StepDone &done, QSqlQuery *&used)
{
    static const std::u16string sql = statements::insertJob(newJobIdSql());
    const Design &design = h.command.design;
    used = &m_session->prepared(sql.c_str());
    bindNewJobId(h, *used);
    used->bindValue(QStringLiteral(":payload"), design.jobPayload(h.request().payload, design.itemOf(h.step)));
    if (!used->exec())
        return false;
    done.job = used->lastInsertId().toLongLong();
    h.job = h.job ? h.job : done.job;
    return true;
}

bool Interpreter::promiseJob(Handling &h, StepDone &done, QSqlQuery *&used)
{
    static const std::u16string ofNewJob = promiseSql(u"NULL");
    static const std::u16string ofKeyedJob = promiseSql(u"(SELECT id FROM jobs WHERE scope=:jobScope AND rid=:jobRid)");
    static const std::u16string ofValue = promiseSql(u"(SELECT id FROM jobs WHERE scope=:jobScope)");
    const Request &request = h.request();
    const bool isKeyed = h.steps().contains(Step::InsertKeyedJob), isValue = h.steps().contains(Step::SetValue);
    used = &m_session->prepared((isKeyed ? ofKeyedJob : isValue ? ofValue : ofNewJob).c_str());
    if (isKeyed || isValue)
        used->bindValue(QStringLiteral(":jobScope"), request.scope);
    if (isKeyed)
        used->bindValue(QStringLiteral(":jobRid"), request.rid);
    used->bindValue(QStringLiteral(":scope"), request.scope);
    used->bindValue(QStringLiteral(":rid"), request.rid);
    used->bindValue(QStringLiteral(":payload"), request.payload);
    used->bindValue(QStringLiteral(":skips"), h.command.skipsPromisedIds);
    used->bindValue(QStringLiteral(":now"), h.now);
    if (!used->exec() || !used->next())
        return false;
    const qint64 record = used->value(0).toLongLong(), job = used->value(1).toLongLong();
    used->next(); // In autocommit mode, the commit happens after the last row, and can fail.
    if (used->lastError().isValid())
        return false;
    done.record = record;
    done.recordResult = h.promised = job;
    return true;
}

} // namespace retrylab
