#include "simulation/worker/statements.h"

namespace retrylab::statements {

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
