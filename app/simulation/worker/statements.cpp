#include "simulation/worker/statements.h"

namespace retrylab::statements {

namespace {

/// The ID after those of all jobs and, if :skips is true, after those promised in records.
constexpr char16_t kNextJobId[] = u"MAX(IFNULL((SELECT MAX(id) FROM jobs), 0), CASE WHEN :skips THEN "
                                  u"(SELECT IFNULL(MAX(result), 0) FROM requests WHERE typeof(result)='integer') ELSE 0 END) + 1";

/// existingJob is an expression for the ID of the row that the job's step would reuse.
std::u16string promiseSql(const std::u16string &existingJob)
{
    return u"INSERT INTO requests(scope, rid, payload, result, stored_at) VALUES(:scope, :rid, :payload, IFNULL(" + existingJob +
           u", " + kNextJobId + u"), :now) RETURNING rowid, result";
}

} // namespace

std::u16string newJobId()
{
    return std::u16string(u"IFNULL(:id, CASE WHEN :chooses THEN ") + kNextJobId + u" END)"; // For NULL, SQLite chooses.
}

const char16_t *insertRecordBeforeJob(const Design &design)
{
    static const std::u16string ofNewJob = promiseSql(u"NULL");
    static const std::u16string ofKeyedJob = promiseSql(u"(SELECT id FROM jobs WHERE scope=:jobScope AND rid=:jobRid)");
    static const std::u16string ofValue = promiseSql(u"(SELECT id FROM jobs WHERE scope=:jobScope)");
    if (design.steps.contains(Step::InsertKeyedJob))
        return ofKeyedJob.c_str();
    return (design.steps.contains(Step::SetValue) ? ofValue : ofNewJob).c_str();
}

std::u16string insertJob(const std::u16string &id)
{
    return u"INSERT INTO jobs(id, payload) VALUES(" + id + u", :payload)";
}

std::u16string insertKeyedJob(const std::u16string &id)
{
    return u"INSERT INTO jobs(id, payload, scope, rid) VALUES(" + id + u", :payload, :scope, :rid) ON CONFLICT DO NOTHING";
}

std::u16string setValue(const std::u16string &id)
{
    return u"INSERT OR REPLACE INTO jobs(id, payload, scope, rid) VALUES(IFNULL((SELECT id FROM jobs WHERE scope=:of), " + id +
           u"), :payload, :scope, :rid)";
}

QStringList ofStep(const Design &design, Step step)
{
    const auto text = QString::fromStdU16String;
    const std::u16string id = u":id";
    const QString lookUp = text(design.steps.contains(Step::ReserveRecord) ? kLookUpReserved : kLookUp);
    switch (step) {
    case Step::BeginImmediate: return {text(kBeginImmediate)};
    case Step::BeginDeferred: return {text(kBeginDeferred)};
    case Step::Commit: return {text(kCommit)};
    case Step::LookUp: return design.goesOnFromRecord() ? QStringList{lookUp, text(kJobOfKey)} : QStringList{lookUp};
    case Step::InsertJob: return {text(insertJob(id))};
    case Step::InsertKeyedJob: return {text(insertKeyedJob(id)), text(kJobOfKey)};
    case Step::SetValue: return {text(setValue(id))};
    case Step::CheckVersion: return {text(kValueOf)};
    case Step::InsertRecord: return {text(kInsertRecord)};
    case Step::ReserveRecord:
        if (design.leaseSeconds > 0)
            return {text(kReserve), text(kTakeOver)};
        return design.claimsFirst() ? QStringList{text(kReserve), lookUp} : QStringList{text(kReserve)};
    case Step::FinishRecord: return {text(kFinish)};
    case Step::InsertOutbox: return {text(kInsertOutbox)};
    case Step::PickMessage: return {text(kPickMessage)};
    case Step::MarkSent: return {text(kMarkSent)};
    default: return {};
    }
}

} // namespace retrylab::statements
