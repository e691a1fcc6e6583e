#include "model/state/operationindex.h"

#include <algorithm>

namespace retrylab {

bool OperationIndex::Key::isFirst(const std::optional<QString> &payload) const
{
    if (first.operation < 0) // It has been removed, or the key is new.
        return !payload || others.isEmpty();
    return !payload || !firstPayload || isEquivalentPayload(*firstPayload, *payload);
}

OperationIndex::Use &OperationIndex::Key::use(const std::optional<QString> &payload)
{
    if (!isFirst(payload))
        return others[canonicalPayload(payload.value_or(QString()))];
    if (!firstPayload)
        firstPayload = payload;
    return first;
}

int OperationIndex::find(const RequestKey &key, const std::optional<QString> &payload) const
{
    const auto own = m_keys.constFind(key);
    if (own == m_keys.cend())
        return -1;
    return (own->isFirst(payload) ? own->first : own->others.value(canonicalPayload(payload.value_or(QString())))).operation;
}

int OperationIndex::enter(const RequestKey &key, const std::optional<QString> &payload)
{
    Use &use = m_keys[key].use(payload);
    if (use.operation < 0)
        use.operation = m_nextOperation++;
    return use.operation;
}

int OperationIndex::enterAttempt(const Event &sent, bool setsValue)
{
    const Request &request = *sent.request;
    const RequestKey key{request.scope, request.rid};
    if (const int retried = find(key, request.payload) < 0 ? retriedOperation(sent, setsValue) : -1; retried >= 0)
        m_keys[key].use(request.payload).operation = retried;
    const int operation = enter(key, request.payload);
    if (QList<Sent> &own = m_sentByClient[sent.client]; own.isEmpty() || own.constLast().operation != operation)
        own.append({request.scope, request.payload, operation});
    return operation;
}

/// The operation that an attempt repeats under a wrongly changed ID, or -1.
int OperationIndex::retriedOperation(const Event &sent, bool setsValue) const
{
    // A client that has since sent other requests with the same payload may still be retrying its first.
    if (const Boxed<Request> &original = sent.wish; original && sent.tryNo > 1 && !setsValue &&
                                                    original->scope == sent.request->scope &&
                                                    isEquivalentPayload(original->payload, sent.request->payload)) {
        if (const int operation = find({original->scope, original->rid}, original->payload); operation >= 0)
            return operation;
    }
    const QList<Sent> earlier = sent.tryNo > 1 ? m_sentByClient.value(sent.client) : QList<Sent>();
    const auto latest = std::find_if(earlier.crbegin(), earlier.crend(), [&request = *sent.request](const Sent &one) {
        return one.scope == request.scope && isEquivalentPayload(one.payload, request.payload);
    });
    const bool maySetValueBack = setsValue && latest != earlier.crbegin();
    return latest == earlier.crend() || maySetValueBack ? -1 : latest->operation;
}

void OperationIndex::remove(const RequestKey &key, const std::optional<QString> &payload)
{
    Key &own = m_keys[key];
    if (own.isFirst(payload)) {
        own.first = {};
        own.firstPayload.reset();
    } else {
        own.others.remove(canonicalPayload(payload.value_or(QString())));
    }
    if (own.useCount() == 0)
        m_keys.remove(key);
}

std::optional<OperationIndex::Reuse> OperationIndex::addJobs(const RequestKey &key, const std::optional<QString> &payload,
                                                             qint64 by)
{
    const int operation = enter(key, payload);
    Key &own = m_keys[key];
    qint64 &jobs = own.use(payload).jobs;
    const bool hadJobs = jobs > 0;
    jobs += by;
    if (hadJobs == (jobs > 0))
        return std::nullopt;
    if (!hadJobs) {
        own.withJobs.append(operation);
        return own.withJobs.size() > 1 ? std::optional(Reuse{operation, 1}) : std::nullopt;
    }
    const bool wasOwner = own.withJobs.value(0) == operation;
    own.withJobs.removeOne(operation);
    return own.withJobs.isEmpty() ? std::nullopt : std::optional(Reuse{wasOwner ? own.withJobs.constFirst() : operation, -1});
}

} // namespace retrylab
