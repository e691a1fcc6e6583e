#include "model/state/servicestate.h"

namespace retrylab {

namespace {

/// A charge or cache entry does not show its payload, but the worker that called the service is still on that attempt.
Origin withPayloadOfCaller(Origin origin, const QList<WorkerStatus> &workers)
{
    if (origin.worker >= 0 && origin.worker < workers.size())
        origin.payload = workers[origin.worker].request.payload;
    return origin;
}

} // namespace

void ServiceState::apply(const Event &event, int time, const LabTables &tables, const QList<WorkerStatus> &workers,
                         RequestLedger &ledger)
{
    if (event.kind == EventKind::ServiceStarted)
        m_process = {event.pid, true};
    else if (event.kind == EventKind::ServiceEnded)
        m_process.up = false;
    if (!event.outside)
        return;
    updateCache(event, time, workers, ledger);
    updateMails(*event.outside, time, tables.outbox(), ledger);
    updateCharges(*event.outside, time, tables, workers, ledger);
}

void ServiceState::updateCache(const Event &event, int time, const QList<WorkerStatus> &workers, RequestLedger &ledger)
{
    const SeenOutside &seen = *event.outside;
    if (seen.rows.all || seen.rows.forgotten) {
        for (const CacheEntry &entry : std::exchange(m_cache, {})) {
            ledger.add(entry.origin, &Tally::cacheEntries, -1);
            if (event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged)
                ledger.flag(entry.origin, &Tally::recordDeleted);
        }
    }
    for (qsizetype i = 0; i < seen.rows.added.numbers.size(); ++i) {
        m_cache.append({seen.rows.added.numbers[i], withPayloadOfCaller(seen.numberOrigins.value(i), workers), time});
        ledger.add(m_cache.constLast().origin, &Tally::cacheEntries, 1);
    }
}

void ServiceState::updateMails(const SeenOutside &seen, int time, const QList<LabTables::Message> &outbox, RequestLedger &ledger)
{
    if (seen.rows.all) {
        for (const Mail &mail : std::exchange(m_mails, {}))
            ledger.add(mail.origin, &Tally::mails, -1);
    }
    for (qsizetype i = 0; i < seen.rows.added.mails.size(); ++i) {
        Mail mail{seen.rows.added.mails[i], seen.mailOrigins.value(i), time};
        if (!mail.origin.hasKey() && time > 1) { // The relay has sent a message that an earlier run left.
            const auto message = std::ranges::find_if(outbox, [&mail](const LabTables::Message &one) {
                return !one.row.sentAt && one.row.recipient == mail.row.recipient && one.row.text == mail.row.text;
            });
            if (message != outbox.end())
                mail.origin = message->origin;
        }
        mail.origin.payload = mail.row.text;
        ledger.add(mail.origin, &Tally::mails, 1);
        m_mails.append(mail);
    }
}

void ServiceState::updateCharges(const SeenOutside &seen, int time, const LabTables &tables, const QList<WorkerStatus> &workers,
                                 RequestLedger &ledger)
{
    if (seen.rows.all) {
        for (const Charge &charge : std::exchange(m_charges, {}))
            ledger.add(charge.origin, &Tally::charges, charge.row.refunded ? 0 : -1);
    }
    for (qsizetype i = 0; i < seen.rows.added.charges.size(); ++i) {
        Charge charge{seen.rows.added.charges[i], withPayloadOfCaller(seen.chargeOrigins.value(i), workers), time};
        if (charge.origin.worker < 0 && time > 1) { // Reconciliation made it.
            if (const LabTables::Record *record = tables.recordOf({charge.origin.scope, charge.origin.rid, {}}))
                charge.origin.payload = record->row.payload;
            ledger.add(charge.origin, &Tally::addedCharges, 1);
        }
        ledger.add(charge.origin, &Tally::charges, charge.row.refunded ? 0 : 1);
        m_charges.append(charge);
    }
    if (seen.rows.refunded.isEmpty())
        return;
    for (Charge &charge : m_charges) {
        if (charge.row.refunded || !seen.rows.refunded.contains(charge.row.id))
            continue;
        charge.row.refunded = true;
        ledger.add(charge.origin, &Tally::charges, -1);
        ledger.add(charge.origin, &Tally::refunds, 1);
    }
}

void ServiceState::attributeEarlierRows(LabTables &tables, const Design &design, RequestLedger &ledger)
{
    for (CacheEntry &entry : m_cache) {
        if (const auto request = Request::fromReference(entry.row.key); request && !entry.origin.hasKey()) {
            tables.attributeJob(entry.row.result, {request->scope, request->rid}, design, ledger);
            entry.attributeTo({request->scope, request->rid}, std::nullopt);
            ledger.add(entry.origin, &Tally::cacheEntries, 1);
        }
    }
    for (Charge &charge : m_charges) {
        if (const auto request = Request::fromReference(charge.row.reference); request && !charge.origin.hasKey()) {
            charge.attributeTo({request->scope, request->rid}, std::nullopt);
            ledger.add(charge.origin, &Tally::charges, charge.row.refunded ? 0 : 1);
        }
        if (charge.row.refunded)
            ledger.add(charge.origin, &Tally::refunds, 1);
    }
    if (m_mails.isEmpty() && tables.outbox().isEmpty())
        return;
    // An email has no request ID. Each known request gets at most one with its scope and payload.
    LabTables::RequestsByEmail requests = tables.requestsByEmail();
    for (Mail &mail : m_mails) {
        if (QList<RequestKey> &keys = requests[{mail.row.recipient, mail.row.text}]; !keys.isEmpty() && !mail.origin.hasKey()) {
            mail.attributeTo(keys.takeFirst(), mail.row.text);
            ledger.add(mail.origin, &Tally::mails, 1);
        }
    }
    tables.attributeUnsent(requests, ledger);
}

qint64 ServiceState::chargeCount() const
{
    return std::ranges::count_if(m_charges, [](const Charge &charge) { return !charge.row.refunded; });
}

} // namespace retrylab
