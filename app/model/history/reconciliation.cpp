#include "model/history/reconciliation.h"

#include <QCoreApplication>

namespace retrylab {

namespace {
struct ReconciliationText { Q_DECLARE_TR_FUNCTIONS(Reconciliation) };
}

QList<Difference> reconciliationOf(const Moment &moment)
{
    QHash<QString, Request> recorded;
    for (const Moment::Job &job : moment.jobs()) { // A key on the job outlives the record.
        const Request request{job.row.scope, job.row.rid, job.row.payload};
        if (job.row.hasKey())
            recorded.insert(request.reference(), request);
    }
    for (const Moment::Record &record : moment.records()) {
        const Request request{record.row.scope, record.row.rid, record.row.payload};
        recorded.insert(request.reference(), request);
    }
    QList<Difference> differences;
    QSet<QString> charged;
    for (const Moment::Charge &charge : moment.charges()) {
        if (charge.row.refunded)
            continue;
        const QString &reference = charge.row.reference;
        const Request request = recorded.value(reference, {charge.origin.scope, charge.origin.rid, {}});
        if (!recorded.contains(reference) || !isEquivalentPayload(charge.origin.payload.value_or(request.payload), request.payload)) {
            differences.append({Difference::Kind::ChargedNotRecorded, charge.row, request});
            continue;
        }
        if (charged.contains(reference))
            differences.append({Difference::Kind::ChargedTwice, charge.row, request});
        charged.insert(reference);
    }
    if (!moment.wantsCharge())
        return differences;
    for (const Moment::Record &record : moment.records()) {
        const Request request{record.row.scope, record.row.rid, record.row.payload};
        if (!record.row.result)
            continue; // Nobody has said yet that it is done.
        if (!charged.contains(request.reference()) && moment.assessment().of(request).evidence.wantsCharge)
            differences.append({Difference::Kind::RecordedNotCharged, {}, request});
    }
    return differences;
}

QString describe(const Difference &difference)
{
    const QString reference = inOneLine(difference.charge ? difference.charge->reference : difference.request.reference(), 80);
    switch (difference.kind) {
    case Difference::Kind::ChargedNotRecorded:
        return ReconciliationText::tr("Charge %1 for %2: no matching record. Needs a refund.").arg(difference.charge->id).arg(reference);
    case Difference::Kind::ChargedTwice:
        return ReconciliationText::tr("Charge %1 for %2: duplicate charge. Needs a refund.").arg(difference.charge->id).arg(reference);
    case Difference::Kind::RecordedNotCharged:
        return ReconciliationText::tr("%1: recorded but not charged. Needs a charge with the request’s idempotency key.").arg(reference);
    }
    return {};
}

} // namespace retrylab
