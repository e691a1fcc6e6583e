// What a moment makes of the rows that were seen to come and go.
#include "model/history/moment.h"
#include "model/state/eraserun.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

template<typename Entry>
qint64 keyOfRow(const Entry &entry)
{
    return keyOf(entry.row);
}

template<typename Entry>
auto place(QList<Entry> &list, qint64 key)
{
    if (list.isEmpty() || keyOfRow(list.constLast()) < key)
        return list.end();
    return std::lower_bound(list.begin(), list.end(), key,
                            [](const Entry &entry, qint64 k) { return keyOfRow(entry) < k; });
}

/// Takes the rows with these keys out of the list, each shown to `last` before. In one go: thousands may go at once.
template<typename Entry, typename Last>
void takeOut(QList<Entry> &list, QList<qint64> keys, Last last)
{
    if (keys.isEmpty() || list.isEmpty())
        return;
    std::sort(keys.begin(), keys.end());
    const auto from = place(list, keys.constFirst());
    const auto to = std::upper_bound(from, list.end(), keys.constLast(),
                                     [](qint64 k, const Entry &entry) { return k < keyOfRow(entry); });
    const auto kept = std::stable_partition(from, to, [&keys](const Entry &entry) {
        return std::binary_search(keys.cbegin(), keys.cend(), keyOfRow(entry));
    });
    std::for_each(from, kept, last);
    eraseRun(list, from - list.begin(), kept - from);
}

} // namespace

/// A record names its job, which is then of the same request, whoever has stored it. What a try of this run has said goes
/// before, unless another program's record has taken the place of its own.
void Moment::followToJob(const Record &record)
{
    if (!record.row.result)
        return;
    const qsizetype at = indexOfJob(*record.row.result);
    if (at < 0) {
        m_missingJobs.insert(*record.row.result);
        return;
    }
    const Key key{record.row.scope, record.row.rid};
    const auto other = keyOf(m_jobs[at].origin);
    if (other && (*other == key || !isOthers(record) || known(*other).records > 0))
        return;
    Job &job = m_jobs[at];
    if (other) {
        tally(*other, [&job](Tally &t) { t.jobs.add(job.origin.item, -1); });
        job.origin = {};
        job.seenAt = m_eventCount;
    }
    giveJob(job, key, 0);
    if (m_items > 1)
        followToItems(record, at);
}

void Moment::giveJob(Job &job, const Key &key, int item)
{
    job.origin.scope = key.first;
    job.origin.rid = key.second;
    job.origin.item = item;
    tally(key, [this, item](Tally &t) { m_lastRemark = t.jobs.add(item, 1) > 1 ? m_eventCount : m_lastRemark; });
}

/// It names the first of several jobs: the others have come behind that one.
void Moment::followToItems(const Record &record, qsizetype first)
{
    for (int item = 1; item < m_items; ++item) {
        const QString payload = m_experiment.design.jobPayload(record.row.payload, item);
        const auto job = std::find_if(m_jobs.begin() + first + 1, m_jobs.end(), [&payload](const Job &one) {
            return !one.origin.hasKey() && one.row.payload == payload;
        });
        if (job != m_jobs.end())
            giveJob(*job, {record.row.scope, record.row.rid}, item);
    }
}

/// A request of this run has changed the value that another had set.
void Moment::replaceValue(const Key &before, const Key &by)
{
    if (m_assessment.ledger().originalKey(before) == m_assessment.ledger().originalKey(by))
        return;
    const int at = known(by).sentAt;
    tally(before, [at](Tally &t) { t.value = at > t.sentAt ? Tally::Value::Superseded : Tally::Value::Overwritten; });
}

void Moment::applyChanges(const SeenChanges &changes, EventKind kind, bool isAfterCut)
{
    const TableChanges &rows = changes.rows;
    const bool wasInterfered = m_interfered;
    const auto noteLost = [this, isAfterCut](const auto &entries, const QList<qint64> &removed) {
        for (qsizetype i = 0; isAfterCut && i < entries.size(); ++i) {
            if (removed.contains(keyOfRow(entries[i])))
                m_lostRows.add(entries[i].row, entries[i].origin, true);
        }
    };
    if (!rows.damage.any()) {
        noteLost(std::as_const(m_jobs), rows.jobsRemoved);
        noteLost(std::as_const(m_records), rows.recordsRemoved);
        noteLost(std::as_const(m_outbox), rows.outboxRemoved);
    }
    m_lostRows.onRowsAdded(changes);
    /// Whose value stands now where this job's stood; none: it is gone, or another program's.
    const auto successorOf = [&](qint64 job) -> std::optional<Key> {
        const auto same = std::find_if(rows.jobsAdded.begin(), rows.jobsAdded.end(), [job](const JobRow &row) { return row.id == job; });
        const Origin by = same == rows.jobsAdded.end() ? Origin() : changes.jobOrigins.value(same - rows.jobsAdded.begin());
        return same != rows.jobsAdded.end() && same->hasKey() && by.worker >= 0 ? keyOf(by) : std::nullopt;
    };
    const bool areJobsGone = std::any_of(rows.jobsRemoved.begin(), rows.jobsRemoved.end(), [&](qint64 job) { return !successorOf(job); });
    // Here nobody deletes a job, nor a record without a word, and each row has its worker: all else is another program's doing.
    const bool areOursDeleted = kind == EventKind::RecordsDeleted || kind == EventKind::RecordsPurged;
    const auto rob = [this, isAfterCut](const Key &key) {
        if (isAfterCut)
            return;
        m_interfered = true;
        tally(key, [](Tally &t) { t.deletedByOthers = t.isSent(); });
    };
    const auto noteDeleted = [this](const Key &key) {
        tally(key, [this](Tally &t) {
            t.recordDeleted = t.isSent();
            m_totals.deletedRecords += t.isSent() ? 1 : 0;
        });
    };
    QList<Key> without; // A record, unless it has only changed.
    m_interfered = m_interfered || areJobsGone || (kind == EventKind::FileChanged && !rows.isEmpty());
    const auto carriesAll = [this] { return std::pair(m_counts.jobs == m_jobs.size(), m_counts.records == m_records.size()); };
    const auto carriedAll = carriesAll();
    const bool removes = !rows.jobsRemoved.isEmpty() || !rows.recordsRemoved.isEmpty();
    bool remark = removes;
    takeOut(m_jobs, rows.jobsRemoved, [&](const Job &job) {
        if (const auto key = keyOf(job.origin)) {
            tally(*key, [&job](Tally &t) { t.jobs.add(job.origin.item, -1); });
            if (const auto by = successorOf(job.row.id))
                replaceValue(*key, *by);
            else
                rob(*key);
        }
    });
    const auto countOff = [this](const Record &record) {
        tally({record.row.scope, record.row.rid}, [&record](Tally &t) {
            --t.records;
            t.inProgress -= record.row.result ? 0 : 1;
        });
    };
    takeOut(m_records, rows.recordsRemoved, [&](const Record &record) {
        countOff(record);
        if (areOursDeleted)
            noteDeleted({record.row.scope, record.row.rid});
        else
            without.append({record.row.scope, record.row.rid});
    });
    // These are still in the file: of this run's requests that stays true.
    takeOut(m_jobs, rows.jobsDropped, [this](const Job &job) {
        if (const auto key = keyOf(job.origin); key && !known(*key).isSent())
            tally(*key, [&job](Tally &t) { t.jobs.add(job.origin.item, -1); });
    });
    takeOut(m_records, rows.recordsDropped, [this, &countOff](const Record &record) {
        if (!known({record.row.scope, record.row.rid}).isSent())
            countOff(record);
    });
    const auto insert = [&remark](auto &list, auto entry) {
        const auto at = place(list, keyOfRow(entry));
        remark = remark || at != list.end(); // Nearly always behind the others.
        list.insert(at, std::move(entry));
    };
    bool areKnownNamed = removes; // Records that were there before may name jobs that have come now.
    for (qsizetype i = 0; i < rows.jobsAdded.size(); ++i) {
        const Job job{rows.jobsAdded[i], changes.jobOrigins.value(i), m_eventCount};
        if (const auto key = keyOf(job.origin)) {
            tally(*key, [&](Tally &t) {
                remark = t.jobs.add(job.origin.item, 1) > 1 || remark;
                t.value = Tally::Value::Current;
            });
        }
        const bool wasMissing = m_missingJobs.remove(job.row.id);
        remark = wasMissing || remark;
        areKnownNamed = areKnownNamed || (wasMissing && !job.origin.hasKey());
        m_interfered = m_interfered || isOthers(job);
        insert(m_jobs, job);
    }
    for (qsizetype i = 0; i < rows.recordsAdded.size(); ++i) {
        const Record record{rows.recordsAdded[i], changes.recordOrigins.value(i), m_eventCount};
        tally({record.row.scope, record.row.rid}, [&](Tally &t) {
            remark = ++t.records > 1 || remark;
            t.inProgress += record.row.result ? 0 : 1;
        });
        m_interfered = m_interfered || (isOthers(record) && !areOursDeleted);
        if (!areKnownNamed)
            followToJob(record);
        insert(m_records, record);
    }
    if (areKnownNamed) {
        m_missingJobs.clear();
        for (const Record &record : std::as_const(m_records))
            followToJob(record);
    }
    for (const Key &key : std::as_const(without)) {
        if (known(key).records > 0)
            continue;
        if (m_experiment.isTraffic() && !isAfterCut) { // An operator's DELETE does not undo the work.
            m_interfered = true;
            noteDeleted(key);
        } else {
            rob(key);
        }
    }
    applyOutbox(changes);
    m_counts = rows.counts;
    const auto carries = carriesAll();
    if (carries.first > carriedAll.first || carries.second > carriedAll.second)
        countAfresh();
    if (remark || carries != carriedAll)
        m_lastRemark = m_eventCount;
    m_damage = rows.damage;
    if (isAfterCut) // No other program took part.
        m_interfered = wasInterfered;
    if (!rows.isEmpty() && m_eventCount > 1) // What was there at the start is not news.
        m_lastChange = m_eventCount;
}

/// Rows that were dropped may have been deleted since. Where all rows are carried again, nothing else is in the file.
void Moment::countAfresh()
{
    const bool jobs = m_counts.jobs == m_jobs.size();
    const bool records = m_counts.records == m_records.size();
    const QList<Key> keys = m_assessment.ledger().keys();
    for (const Key &key : keys) {
        tally(key, [&](Tally &t) {
            t.jobs = jobs ? JobCounts() : t.jobs;
            t.records = records ? 0 : t.records;
            t.inProgress = records ? 0 : t.inProgress;
        });
    }
    for (const Job &job : std::as_const(m_jobs)) {
        if (const auto key = keyOf(job.origin); key && jobs)
            tally(*key, [&job](Tally &t) { t.jobs.add(job.origin.item, 1); });
    }
    for (const Record &record : std::as_const(m_records)) {
        if (records) {
            tally({record.row.scope, record.row.rid}, [&record](Tally &t) {
                ++t.records;
                t.inProgress += record.row.result ? 0 : 1;
            });
        }
    }
}

void Moment::applyOutbox(const SeenChanges &changes)
{
    const auto count = [this](const Message &message, int by) {
        if (const auto key = keyOf(message.origin); key && !message.row.sentAt)
            tally(*key, [by](Tally &t) { t.unsent += by; });
    };
    takeOut(m_outbox, changes.rows.outboxRemoved, [&count](const Message &message) { count(message, -1); });
    takeOut(m_outbox, changes.rows.outboxDropped, [](const Message &) {});
    for (qsizetype i = 0; i < changes.rows.outboxAdded.size(); ++i) {
        const Message message{changes.rows.outboxAdded[i], changes.outboxOrigins.value(i), m_eventCount};
        count(message, 1);
        m_outbox.insert(place(m_outbox, message.row.id), message);
    }
}

/// Rows left by earlier runs have no recorded origin, but a retry of their request must still count them.
void Moment::attributeEarlierRows()
{
    const auto attribute = [this](Origin &origin, const Key &key, qint64 Tally::*which, int count = 1) {
        origin.scope = key.first;
        origin.rid = key.second;
        tally(key, [which, count](Tally &t) { t.*which += count; });
    };
    for (Job &job : m_jobs) {
        if (!job.origin.hasKey() && job.row.hasKey())
            giveJob(job, {job.row.scope, job.row.rid}, 0);
    }
    for (Charge &charge : m_charges) {
        if (const auto request = Request::fromReference(charge.row.reference); request && !charge.origin.hasKey())
            attribute(charge.origin, {request->scope, request->rid}, &Tally::charges, charge.row.refunded ? 0 : 1);
        if (const auto key = keyOf(charge.origin); key && charge.row.refunded)
            tally(*key, [](Tally &t) { ++t.refunds; });
    }
    for (Number &number : m_numbers) {
        const auto request = Request::fromReference(number.row.key);
        if (!request || number.origin.hasKey())
            continue;
        attribute(number.origin, {request->scope, request->rid}, &Tally::cacheEntries);
        if (const qsizetype at = indexOfJob(number.row.result); at >= 0 && !m_jobs[at].origin.hasKey())
            giveJob(m_jobs[at], {request->scope, request->rid}, 0);
    }
    // An email has no request ID. Each known request gets at most one with its scope and payload.
    QHash<Key, QList<Key>> requests;
    QSet<Key> listed;
    const auto list = [&](const Key &key, const QString &payload) {
        if (!listed.contains(key))
            requests[{key.first, payload}].append(key);
        listed.insert(key);
    };
    if (m_mails.isEmpty() && m_outbox.isEmpty())
        return;
    for (const Record &record : std::as_const(m_records))
        list({record.row.scope, record.row.rid}, record.row.payload);
    for (const Job &job : std::as_const(m_jobs)) {
        if (const auto key = keyOf(job.origin))
            list(*key, job.row.payload);
    }
    for (Mail &mail : m_mails) {
        if (QList<Key> &keys = requests[{mail.row.recipient, mail.row.text}]; !keys.isEmpty() && !mail.origin.hasKey())
            attribute(mail.origin, keys.takeFirst(), &Tally::mails);
    }
    for (Message &message : m_outbox) {
        QList<Key> &keys = requests[{message.row.recipient, message.row.text}];
        if (!keys.isEmpty() && !message.row.sentAt && !message.origin.hasKey())
            attribute(message.origin, keys.takeFirst(), &Tally::unsent);
    }
}

void Moment::applyOutside(const SeenOutside &outside, EventKind kind)
{
    const auto count = [this](const Origin &origin, qint64 Tally::*which, int by) {
        if (const auto key = keyOf(origin))
            tally(*key, [which, by](Tally &t) { t.*which += by; });
    };
    if (outside.rows.all) {
        for (const Mail &mail : std::as_const(m_mails))
            count(mail.origin, &Tally::mails, -1);
        for (const Charge &charge : std::as_const(m_charges))
            count(charge.origin, &Tally::charges, charge.row.refunded ? 0 : -1);
        m_mails.clear();
        m_charges.clear();
    }
    if (outside.rows.all || outside.rows.forgotten) {
        for (const Number &number : std::as_const(m_numbers)) {
            count(number.origin, &Tally::cacheEntries, -1);
            if (const auto key = keyOf(number.origin); key && kind == EventKind::RecordsDeleted)
                tally(*key, [](Tally &t) { t.recordDeleted = t.isSent(); });
        }
        m_numbers.clear();
    }
    for (qsizetype i = 0; i < outside.rows.added.numbers.size(); ++i) {
        m_numbers.append({outside.rows.added.numbers[i], outside.numberOrigins.value(i), m_eventCount});
        count(m_numbers.constLast().origin, &Tally::cacheEntries, 1);
    }
    for (qsizetype i = 0; i < outside.rows.added.mails.size(); ++i) {
        Mail mail{outside.rows.added.mails[i], outside.mailOrigins.value(i), m_eventCount};
        if (!mail.origin.hasKey() && m_eventCount > 1) { // The relay has sent a message that an earlier run left.
            const auto message = std::ranges::find_if(std::as_const(m_outbox), [&mail](const Message &one) {
                return !one.row.sentAt && one.row.recipient == mail.row.recipient && one.row.text == mail.row.text;
            });
            if (message != m_outbox.cend())
                mail.origin = message->origin;
        }
        count(mail.origin, &Tally::mails, 1);
        m_mails.append(mail);
    }
    for (qsizetype i = 0; i < outside.rows.added.charges.size(); ++i) {
        m_charges.append({outside.rows.added.charges[i], outside.chargeOrigins.value(i), m_eventCount});
        count(m_charges.constLast().origin, &Tally::charges, m_charges.constLast().row.refunded ? 0 : 1);
        if (const Origin &origin = m_charges.constLast().origin; origin.worker < 0 && origin.hasKey() && m_eventCount > 1)
            tally({origin.scope, origin.rid}, [](Tally &t) { ++t.addedCharges; });
    }
    for (Charge &charge : m_charges) {
        if (charge.row.refunded || !outside.rows.refunded.contains(charge.row.id))
            continue;
        charge.row.refunded = true;
        count(charge.origin, &Tally::charges, -1);
        if (const auto key = keyOf(charge.origin))
            tally(*key, [](Tally &t) { ++t.refunds; });
    }
}

} // namespace retrylab
