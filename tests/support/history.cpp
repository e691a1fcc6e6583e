#include "support/history.h"

#include "narration/subject.h"

#include "narration/claim.h"

#include <QJsonDocument>

#include <algorithm>

namespace retrylab {

const protocol::StepDone *History::Attempt::resultOf(Step step) const
{
    const auto done = std::find_if(did.begin(), did.end(), [&](const protocol::StepDone &one) {
        return steps.value(one.step) == step && one.error.isEmpty();
    });
    return done == did.end() ? nullptr : &*done;
}

std::optional<Step> History::Attempt::lookup() const
{
    std::optional<Step> last;
    for (const protocol::StepDone &one : did) {
        if (one.found)
            last = steps.value(one.step);
    }
    return last;
}

void History::add(const Event &e)
{
    ++count;
    const auto current = [this](int worker) {
        const auto last = std::find_if(attempts.crbegin(), attempts.crend(),
                                       [worker](const Attempt &one) { return one.worker == worker; });
        return last == attempts.crend() ? -1 : int(attempts.size() - 1 - (last - attempts.crbegin()));
    };
    const bool isOfClient = e.kind == EventKind::RequestSent || e.kind == EventKind::ClientTimedOut ||
                            e.kind == EventKind::ClientBacksOff || e.kind == EventKind::ClientGaveUp ||
                            (e.kind == EventKind::Replied && !e.late && !e.lost);
    if (isOfClient)
        lastEventOf[e.client] = e.kind;
    switch (e.kind) {
    case EventKind::RequestSent:
        hasEnded = false;
        if (e.wish && e.wish->scope == e.request->scope && e.wish->payload == e.request->payload)
            m_originalOf[e.request->reference()] = e.wish->reference();
        m_sentAt.insert(nameOf(*e.request), m_sentAt.value(nameOf(*e.request), count));
        break;
    case EventKind::RequestReceived: {
        const Design &design = e.relay ? experiment.design : experiment.designOfTry(e.tryNo);
        attempts.append({e.client, e.tryNo, e.worker, *e.request, e.relay ? design.relay : design.steps, {}, {}});
        break;
    }
    case EventKind::StepDone: attempts[current(e.worker)].did << *e.facts; break;
    case EventKind::Replied: {
        const auto of = std::find_if(attempts.begin(), attempts.end(), [&e](const Attempt &one) {
            return one.worker == e.worker && one.client == e.client && one.no == e.tryNo && one.request == *e.request &&
                   !one.replied;
        });
        if (of != attempts.end()) // Otherwise this is a duplicate reply.
            of->replied = e;
        repliesLost += experiment.messages && e.lost;
        break;
    }
    case EventKind::RequestLost: ++requestsLost; break;
    case EventKind::MessageHeld: ++held; break; // No test that uses History releases a delayed message.
    case EventKind::MessageDoubled: ++(e.reply ? repliesDoubled : requestsDoubled); break;
    case EventKind::Killed:
        killed = e;
        dead = current(e.worker);
        read.reset();
        break;
    case EventKind::ClientGaveUp: hasGivenUp = true; break;
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged: deletedAt = count; break;
    case EventKind::FileChanged: haveOthersWritten = true; break;
    case EventKind::RunEnded:
        hasEnded = true;
        isDamaged = !e.intact;
        break;
    case EventKind::Failed: isDamaged = e.error->code == ErrorCode::Corrupt || e.error->code == ErrorCode::NotADatabase; break;
    default: break;
    }
    // A worker killed during a step cannot report what it stored, so such rows are attributed to the killed attempt.
    const auto whoStored = [&](const auto &isIt) {
        for (int i = int(attempts.size()) - 1; i >= 0; --i) {
            if (std::any_of(attempts[i].did.begin(), attempts[i].did.end(), isIt))
                return i;
        }
        return e.kind == EventKind::FileRead ? dead : -1;
    };
    if (e.changes) {
        const TableChanges &rows = e.changes->rows;
        const auto before = records;
        const auto jobsBefore = jobs;
        for (const qint64 id : rows.jobsRemoved)
            jobs.remove(id);
        for (const qint64 rowid : rows.recordsRemoved)
            records.remove(rowid);
        for (const qint64 id : rows.outboxRemoved)
            outbox.remove(id);
        for (const JobRow &row : rows.jobsAdded) {
            int by = whoStored([&](const auto &did) { return did.job == row.id; });
            if (by >= 0 && row.hasKey() && row.rid != attempts[by].request.rid)
                by = -1; // Another program overwrote this attempt's value.
            if (jobsBefore.contains(row.id) && jobsBefore[row.id].by >= 0 && by >= 0) {
                const QString old = nameOf(attempts[jobsBefore[row.id].by].request), now = nameOf(attempts[by].request);
                m_superseded[now] = false;
                m_superseded[old] = old != now && m_sentAt[now] > m_sentAt[old];
            }
            jobs[row.id] = {by, count, row.payload};
        }
        for (const RecordRow &row : rows.recordsAdded) {
            const bool isOurs = row.result || (e.facts && e.facts->record == row.rowid);
            haveOthersWritten = haveOthersWritten || (before.contains(row.rowid) && !isOurs);
            records[row.rowid] = {row, whoStored([&](const auto &did) { return did.record == row.rowid; }), count};
        }
        for (const OutboxRow &row : rows.outboxAdded)
            outbox[row.id] = row;
        haveOthersWritten = haveOthersWritten ||
                            (e.kind != EventKind::RunStarted &&
                             std::any_of(jobs.begin(), jobs.end(), [](const Job &job) { return job.by < 0 && job.at > 1; }));
    }
    if (e.kind == EventKind::FileRead && !read)
        read = e;
    if (e.outside && (e.outside->rows.all || e.outside->rows.forgotten))
        numbers.clear();
    if (e.outside) {
        for (const NumberRow &number : e.outside->rows.added.numbers)
            numbers << number.key;
        if (e.outside->rows.all) {
            mails.clear();
            charges.clear();
        }
        mails << e.outside->mailOrigins;
        for (qsizetype i = 0; i < e.outside->rows.added.charges.size(); ++i)
            charges[e.outside->rows.added.charges[i].id] = e.outside->chargeOrigins[i];
        for (const qint64 id : e.outside->rows.refunded)
            hasRefund = charges.remove(id) > 0 || hasRefund;
    }
}

QString History::nameOf(const Request &request) const
{
    const QJsonDocument json = QJsonDocument::fromJson(request.payload.toUtf8());
    return m_originalOf.value(request.reference(), request.reference()) + u' ' +
           (json.isNull() ? request.payload : QString::fromUtf8(json.toJson(QJsonDocument::Compact)));
}

Request History::requestOf(const Origin &origin) const
{
    Request request{origin.scope, origin.rid, {}};
    for (auto one = attempts.crbegin(); one != attempts.crend(); ++one) {
        if (one->request.hasSameKey(request) && one->worker == origin.worker && one->no == origin.tryNo)
            return one->request;
        request.payload = one->request.hasSameKey(request) ? one->request.payload : request.payload;
    }
    return request;
}

QList<History::Totals> History::totals() const
{
    QMap<QString, Totals> totals;
    const auto of = [&](const Request &request) -> Totals & { return totals[nameOf(request)]; };
    const int items = std::max(experiment.design.itemCount(), experiment.designOfTry(2).itemCount());
    for (const Job &job : jobs) {
        if (job.by < 0)
            continue;
        Totals &total = of(attempts[job.by].request);
        total.jobs = std::max<qint64>(total.jobs, ++total.items[items > 1 ? job.payload : QString()]);
        total.itemsMissing = std::max(0, items - int(total.items.size()));
    }
    for (const Record &record : records) {
        Totals &total = of({record.row.scope, record.row.rid, record.row.payload});
        ++total.records;
        total.inProgress += record.row.result ? 0 : 1;
    }
    for (auto set = m_superseded.begin(); set != m_superseded.end(); ++set)
        totals[set.key()].jobs += set.value();
    for (const QString &number : numbers) {
        const Request key = Request::fromReference(number).value_or(Request());
        ++of(requestOf({.scope = key.scope, .rid = key.rid})).records;
    }
    for (const Origin &mail : mails)
        ++of(requestOf(mail)).mails;
    for (const Origin &charge : charges)
        ++of(requestOf(charge)).charges;
    for (const Attempt &one : attempts) {
        if (one.client < 0)
            continue;
        Totals &total = of(one.request);
        if (const auto *stored = one.resultOf(Step::InsertOutbox))
            total.waiting += outbox.contains(*stored->message) && !outbox[*stored->message].sentAt ? 1 : 0;
        const bool hasArrived = one.replied && !one.replied->lost;
        total.acked = total.acked || (hasArrived && one.replied->reply->acknowledges());
        total.gotInProgress = total.gotInProgress || (hasArrived && one.replied->reply->kind == ReplyKind::InProgress);
        total.gotConflict = total.gotConflict || (hasArrived && one.replied->reply->kind == ReplyKind::PayloadConflict);
    }
    totals.removeIf([](QMap<QString, Totals>::iterator one) {
        return one->gotConflict && !one->acked && one->jobs + one->records + one->mails + one->charges == 0;
    });
    return totals.values();
}

const History::Attempt *History::named(const QString &name) const
{
    const auto last = std::find_if(
        attempts.crbegin(), attempts.crend(), [&name, isQueue = experiment.design.isQueue()](const Attempt &one) {
            return one.client >= 0 &&
                   (attemptName(one.no, -1, isQueue) == name || attemptName(one.no, one.client, isQueue) == name);
        });
    return last == attempts.crend() ? nullptr : &*last;
}

bool History::isKeptJobOf(int which) const
{
    return std::any_of(jobs.begin(), jobs.end(), [which](const Job &job) { return job.by == which; });
}

} // namespace retrylab
