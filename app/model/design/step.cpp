#include "model/design/step.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>

namespace retrylab {

namespace {

struct StepInfo
{
    enum Access : quint16 { NoAccess, Read, Write };
    /// step.h documents each flag at the function that tests it.
    enum Flag : unsigned {
        BeginsTransaction = 1U << 0,
        UsesJobKey = 1U << 1,
        DetectsRetry = 1U << 2,
        RelayOnly = 1U << 3,
    };

    Step step;
    QStringView id; ///< A released ID never changes.
    StepTarget target;
    Access access;
    quint16 flags;
    const char *label;
    const char *description;
};

namespace steptable {
using enum StepTarget;
using enum StepInfo::Access;
using enum StepInfo::Flag;
// clang-format off
constexpr StepInfo kRows[] = {
    {Step::BeginImmediate, u"begin-immediate", Transaction, NoAccess, BeginsTransaction,
     "BEGIN IMMEDIATE",
     QT_TRANSLATE_NOOP("Design", "BEGIN IMMEDIATE starts a transaction and acquires the write lock immediately.")},
    {Step::BeginDeferred, u"begin-deferred", Transaction, NoAccess, BeginsTransaction,
     "BEGIN DEFERRED",
     QT_TRANSLATE_NOOP("Design", "BEGIN DEFERRED starts a transaction but acquires no lock until one is needed.")},
    {Step::Commit, u"commit", Transaction, NoAccess, 0,
     "COMMIT",
     QT_TRANSLATE_NOOP("Design", "COMMIT applies all changes since BEGIN atomically: either all take effect or none do.")},
    {Step::LookUp, u"look-up", Records, Read, DetectsRetry,
     "SELECT requests",
     QT_TRANSLATE_NOOP("Design", "Looks up the completion record to check whether the request has already been processed.")},
    {Step::InsertJob, u"insert-job", Jobs, Write, 0,
     "INSERT jobs",
     QT_TRANSLATE_NOOP("Design", "Inserts the job: the effect that must happen exactly once.")},
    {Step::InsertRecord, u"insert-record", Records, Write, 0,
     "INSERT requests",
     QT_TRANSLATE_NOOP("Design", "Inserts the completion record so that a retry can find it.")},
    {Step::ReserveRecord, u"reserve-record", Records, Write, DetectsRetry,
     QT_TRANSLATE_NOOP("Design", "reserve key"),
     QT_TRANSLATE_NOOP("Design", "Inserts a record with no result to mark the request as in progress, or takes over a record "
                                 "whose lease has expired. If no lookup precedes this step, it also reads any existing record.")},
    {Step::FinishRecord, u"finish-record", Records, Write, 0,
     "UPDATE requests",
     QT_TRANSLATE_NOOP("Design", "Stores the result in the reserved record. Fails if another attempt has taken over the key.")},
    {Step::InsertKeyedJob, u"insert-job-with-key", Jobs, Write, UsesJobKey | DetectsRetry,
     QT_TRANSLATE_NOOP("Design", "INSERT jobs with key"),
     QT_TRANSLATE_NOOP("Design", "Inserts the job with its idempotency key, which must be unique. If the key already exists, "
                                 "nothing is inserted.")},
    {Step::SetValue, u"set-value", Jobs, Write, UsesJobKey | DetectsRetry,
     "REPLACE jobs",
     QT_TRANSLATE_NOOP("Design", "Sets the client’s value. This is idempotent: setting it twice gives the same result.")},
    {Step::CheckVersion, u"check-version", Jobs, Read, UsesJobKey | DetectsRetry,
     QT_TRANSLATE_NOOP("Design", "check version"),
     QT_TRANSLATE_NOOP("Design", "Checks the version: rejects the request if another request has changed the value since the "
                                 "version it is based on.")},
    {Step::LookUpMemory, u"look-up-memory", Memory, Read, 0,
     QT_TRANSLATE_NOOP("Design", "look up in memory"),
     QT_TRANSLATE_NOOP("Design", "Checks the worker’s memory to see whether it has already processed this request.")},
    {Step::Remember, u"remember", Memory, Write, 0,
     QT_TRANSLATE_NOOP("Design", "store in memory"),
     QT_TRANSLATE_NOOP("Design", "Stores the result in the worker’s memory, which is lost if the worker crashes.")},
    {Step::LookUpCache, u"look-up-cache", Cache, Read, DetectsRetry,
     QT_TRANSLATE_NOOP("Design", "look up in cache"),
     QT_TRANSLATE_NOOP("Design", "Looks up the request ID in a cache, which is independent of the database.")},
    {Step::KeepInCache, u"keep-in-cache", Cache, Write, 0,
     QT_TRANSLATE_NOOP("Design", "store in cache"),
     QT_TRANSLATE_NOOP("Design", "Stores the request ID in the cache. The cache is external, so ROLLBACK cannot undo this.")},
    {Step::CheckAge, u"check-age", Clock, Read, 0,
     QT_TRANSLATE_NOOP("Design", "check age"),
     QT_TRANSLATE_NOOP("Design", "Rejects a request that was first sent so long ago that its record may have expired.")},
    {Step::SendMail, u"send-mail", Email, Write, 0,
     QT_TRANSLATE_NOOP("Design", "send email"),
     QT_TRANSLATE_NOOP("Design", "Sends an email through the email service. The service is external, so ROLLBACK cannot undo "
                                 "this.")},
    {Step::InsertOutbox, u"insert-outbox", Outbox, Write, 0,
     "INSERT outbox",
     QT_TRANSLATE_NOOP("Design", "Inserts the outgoing message into the outbox, in the same database as the job.")},
    {Step::Charge, u"charge", Payments, Write, 0,
     QT_TRANSLATE_NOOP("Design", "charge no key"),
     QT_TRANSLATE_NOOP("Design", "Creates a charge at the payment service. Without an idempotency key, the service cannot "
                                 "distinguish a retry from a new payment.")},
    {Step::ChargeWithKey, u"charge-with-key", Payments, Write, 0,
     QT_TRANSLATE_NOOP("Design", "charge with key"),
     QT_TRANSLATE_NOOP("Design", "Creates a charge with the scope and request ID as the idempotency key, so the payment "
                                 "service deduplicates retries.")},
    {Step::Reply, u"reply", Client, NoAccess, 0,
     QT_TRANSLATE_NOOP("Design", "reply"),
     QT_TRANSLATE_NOOP("Design", "Sends the reply to the client.")},
    {Step::PickMessage, u"pick-message", Outbox, Read, RelayOnly,
     "SELECT outbox",
     QT_TRANSLATE_NOOP("Design", "The relay selects the oldest message that is not marked as sent.")},
    {Step::SendMessage, u"send-message", Email, Write, RelayOnly,
     QT_TRANSLATE_NOOP("Design", "send message"),
     QT_TRANSLATE_NOOP("Design", "The relay sends the message and its ID to the email service.")},
    {Step::MarkSent, u"mark-sent", Outbox, Write, RelayOnly,
     "UPDATE outbox",
     QT_TRANSLATE_NOOP("Design", "The relay marks the message as sent so that it is not selected again.")},
};
// clang-format on
static_assert(std::size(kRows) == std::size_t(Step::MarkSent) + 1, "Each Step needs a row.");
static_assert(std::ranges::is_sorted(kRows, {}, &StepInfo::step), "The rows must be in the order of Step.");
} // namespace steptable

const StepInfo &stepInfo(Step step)
{
    return steptable::kRows[std::size_t(step)];
}

QList<Step> listSteps(bool withRelay)
{
    QList<Step> steps;
    for (const StepInfo &row : steptable::kRows) {
        if (withRelay || !isRelayStep(row.step))
            steps.append(row.step);
    }
    return steps;
}

} // namespace

const QList<Step> &allSteps()
{
    static const QList<Step> steps = listSteps(true);
    return steps;
}

const QList<Step> &stepsToBuildFrom()
{
    static const QList<Step> steps = listSteps(false);
    return steps;
}

QString stepId(Step step)
{
    return stepInfo(step).id.toString();
}

std::optional<Step> stepFromId(QStringView id)
{
    const auto *row = std::ranges::find(steptable::kRows, id, &StepInfo::id);
    return row == std::end(steptable::kRows) ? std::nullopt : std::optional(row->step);
}

QString stepLine(Step step)
{
    return QCoreApplication::translate("Design", stepInfo(step).label);
}

QString stepName(const QList<Step> &steps, int at)
{
    if (at < 0 || at >= steps.size())
        return {};
    const QString name = stepLine(steps[at]);
    return steps.count(steps[at]) < 2 ? name : QStringLiteral("%1 (%2)").arg(name).arg(steps.first(at + 1).count(steps[at]));
}

QString stepDescription(Step step)
{
    return QCoreApplication::translate("Design", stepInfo(step).description);
}

StepTarget targetOf(Step step)
{
    return stepInfo(step).target;
}

bool isRead(Step step)
{
    return stepInfo(step).access == StepInfo::Read;
}

bool isWrite(Step step)
{
    return stepInfo(step).access == StepInfo::Write;
}

bool writesTo(Step step, StepTarget target)
{
    return isWrite(step) && targetOf(step) == target;
}

bool storesJob(Step step)
{
    return writesTo(step, StepTarget::Jobs);
}

bool usesFile(Step step)
{
    return targetOf(step) <= StepTarget::Outbox;
}

bool writesFile(Step step)
{
    return isWrite(step) && usesFile(step);
}

bool callsService(Step step)
{
    return targetOf(step) >= StepTarget::Cache && targetOf(step) <= StepTarget::Payments;
}

bool hasExternalEffect(Step step)
{
    return isWrite(step) && callsService(step);
}

bool beginsTransaction(Step step)
{
    return (stepInfo(step).flags & StepInfo::BeginsTransaction) != 0;
}

bool usesJobKey(Step step)
{
    return (stepInfo(step).flags & StepInfo::UsesJobKey) != 0;
}

bool detectsRetry(Step step)
{
    return (stepInfo(step).flags & StepInfo::DetectsRetry) != 0;
}

bool isRelayStep(Step step)
{
    return (stepInfo(step).flags & StepInfo::RelayOnly) != 0;
}

} // namespace retrylab
