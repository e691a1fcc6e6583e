#include "storage/labfile/observer.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

std::pair<qint64, QDateTime> lastWriting(const QString &path)
{
    const QFileInfo file(path);
    return {file.size(), file.fileTime(QFile::FileMetadataChangeTime)};
}

/// Both lists ascend by key.
template<typename Row>
void compare(const QList<Row> &before, const QList<Row> &after, QList<Row> &added, QList<qint64> &removed)
{
    auto a = before.begin();
    auto b = after.begin();
    while (a != before.end() || b != after.end()) {
        if (b == after.end() || (a != before.end() && keyOf(*a) < keyOf(*b))) {
            removed.append(keyOf(*a++));
        } else if (a == before.end() || keyOf(*b) < keyOf(*a)) {
            added.append(*b++);
        } else {
            if (!(*a == *b)) {
                removed.append(keyOf(*a));
                added.append(*b);
            }
            ++a;
            ++b;
        }
    }
}

/// Removes the rows up to this key from the front of the list, and returns them.
template<typename Row>
QList<Row> takeUpTo(QList<Row> &rows, qint64 key)
{
    const auto end = std::ranges::upper_bound(rows, key, {}, [](const Row &row) { return keyOf(row); });
    const QList<Row> taken(rows.begin(), end);
    rows.remove(0, taken.size());
    return taken;
}

/// The first row whose key is not smaller.
template<typename Row>
auto rowAt(QList<Row> &rows, qint64 key)
{
    return std::ranges::lower_bound(rows, key, {}, [](const Row &row) { return keyOf(row); });
}

/// Every row that was read again must be among those seen.
template<typename Row>
void update(QList<Row> &seen, const QList<Row> &readAgain, const QList<Row> &newRows, QList<Row> &added, QList<qint64> &removed)
{
    for (const Row &row : readAgain) {
        if (std::exchange(*rowAt(seen, keyOf(row)), row) != row) {
            removed += keyOf(row);
            added += row;
        }
    }
    added += newRows;
    seen += newRows;
}

} // namespace

bool Observer::Window::holds(qint64 key) const
{
    return std::binary_search(held.cbegin(), held.cend(), key);
}

LabFile::Wanted Observer::Window::wanted(Carry carry) const
{
    return {rowLimit, carry == Carry::All ? from : std::numeric_limits<qint64>::max(), held};
}

/// Lets go of all but the last rowLimit and those that are held.
template<typename Row>
void Observer::Window::shrink(QList<Row> &rows, QList<qint64> &dropped)
{
    if (rows.size() <= rowLimit)
        return;
    const auto last = rows.end() - rowLimit;
    from = keyOf(*last);
    const auto kept = std::stable_partition(rows.begin(), last, [this](const Row &row) { return !holds(keyOf(row)); });
    std::for_each(rows.begin(), kept, [&dropped](const Row &row) { dropped.append(keyOf(row)); });
    rows.erase(rows.begin(), kept);
}

/// After all rows were read that are wanted.
template<typename Row>
void Observer::Window::compare(const QList<Row> &before, const QList<Row> &after, Carry carry, QList<Row> &added,
                               QList<qint64> &removed, QList<qint64> &dropped)
{
    const qint64 last = after.size() < rowLimit ? std::numeric_limits<qint64>::min() : keyOf(after[after.size() - rowLimit]);
    from = carry == Carry::All ? std::min(from, last) : last;
    QList<qint64> gone;
    retrylab::compare(before, after, added, gone);
    // Of rows before the window nobody has looked for more than those that are held.
    for (qint64 key : std::as_const(gone))
        (key < from && !holds(key) ? dropped : removed).append(key);
}

bool Observer::isUpToDate() const
{
    if (!m_version || m_mistrust || m_newOnly)
        return false;
    const auto version = m_file->dataVersion();
    // That number is in the file: another one that was copied over it may have the same.
    return version && *version == *m_version && lastWriting(m_file->path()) == m_written;
}

void Observer::carryAllRows()
{
    m_jobs.from = m_records.from = m_outbox.from = std::numeric_limits<qint64>::min();
}

void Observer::hold(const QList<qint64> &jobs, const QList<qint64> &records)
{
    const auto carried = [](const QList<qint64> &keys, const auto &rows) {
        QList<qint64> held;
        for (qint64 key : keys) {
            const auto at = std::lower_bound(rows.cbegin(), rows.cend(), key, [](const auto &row, qint64 k) { return keyOf(row) < k; });
            if (at != rows.cend() && keyOf(*at) == key)
                held.append(key);
        }
        std::sort(held.begin(), held.end());
        return held;
    };
    m_jobs.held = carried(jobs, m_seen.jobs);
    m_records.held = carried(records, m_seen.records);
}

Result<TableChanges> Observer::look(Carry carry)
{
    if (!std::exchange(m_afterKill, false))
        return readChanges(carry);
    m_file->recorder().start();
    if (const auto opened = m_file->openAnew(); !opened) {
        m_afterKill = true;
        return opened.error();
    }
    auto changes = readChanges(carry);
    m_file->recorder().stop();
    m_repairs = m_file->recorder().ops();
    return changes;
}

Result<TableChanges> Observer::readChanges(Carry carry)
{
    TableChanges changes;
    const auto version = m_file->dataVersion();
    if (!version)
        return version.error();
    changes.counts = m_seen.counts;
    changes.damage = m_seen.damage;
    // Once another program pauses, what it has changed where it stood is looked for too.
    const bool pauses = m_version == *version && m_newOnly && carry == Carry::Last;
    if (m_version == *version && !m_mistrust && !pauses)
        return changes;
    if (pauses)
        carry = Carry::All; // Nothing has come that others would have to make room for.
    m_mistrust = false;
    const bool first = !m_version;
    // The version is taken before the rows: a commit in between is seen again by the next look, never missed.
    m_version = *version;
    m_written = lastWriting(m_file->path());
    // With few jobs, reading everything is as fast and sees every change. Values that are set in place are always few:
    // one for each client.
    constexpr qsizetype kFewJobs = 250;
    m_newOnly = false;
    if (!first && !pauses && m_seen.jobs.size() > kFewJobs) {
        const auto complete = lookAtNewRows(changes, carry);
        if (!complete)
            return complete.error();
        m_newOnly = *complete;
        if (*complete && carry == Carry::Last && !changes.isEmpty()) {
            m_jobs.shrink(m_seen.jobs, changes.jobsDropped);
            m_records.shrink(m_seen.records, changes.recordsDropped);
            m_outbox.shrink(m_seen.outbox, changes.outboxDropped);
        }
        if (*complete)
            return changes;
    }
    const auto now = m_file->read(m_jobs.wanted(carry), m_records.wanted(carry), m_outbox.wanted(carry));
    if (!now)
        return now.error();
    if (pauses) {
        const auto versionAfter = m_file->dataVersion();
        if (!versionAfter)
            return versionAfter.error();
        if (*versionAfter != *version) // Rows were committed during the read, so the limit applies after all.
            return readChanges(Carry::Last);
    }
    changes = {};
    m_jobs.compare(m_seen.jobs, now->jobs, carry, changes.jobsAdded, changes.jobsRemoved, changes.jobsDropped);
    m_records.compare(m_seen.records, now->records, carry, changes.recordsAdded, changes.recordsRemoved, changes.recordsDropped);
    m_outbox.compare(m_seen.outbox, now->outbox, carry, changes.outboxAdded, changes.outboxRemoved, changes.outboxDropped);
    changes.counts = now->counts;
    changes.damage = now->damage;
    changes.recounted = now->counts != m_seen.counts;
    const bool dropsRows = !changes.jobsDropped.isEmpty() || !changes.recordsDropped.isEmpty() || !changes.outboxDropped.isEmpty();
    if (!changes.isEmpty() || !dropsRows) // Callers ignore an empty result, so it must not drop rows.
        m_seen = *now;
    return changes;
}

/// False: all must be read.
Result<bool> Observer::lookAtNewRows(TableChanges &changes, Carry &carry)
{
    // Marking a message as sent updates its row, so the sent messages after the first unsent one are read again. They do not count
    // towards the limit, because a slow relay's backlog can be any size.
    const auto isSent = [](const OutboxRow &row) { return row.sentAt.has_value(); };
    const qsizetype settled = std::ranges::find_if_not(std::as_const(m_seen.outbox), isSent) - m_seen.outbox.cbegin();
    const auto last = [](const auto &rows, qsizetype count) { return count == 0 ? 0 : keyOf(rows[count - 1]); };
    const qint64 lastRecord = last(m_seen.records, m_seen.records.size());
    const qint64 lastMessage = last(m_seen.outbox, m_seen.outbox.size());
    QList<qint64> inProgress; // Workers update no other record.
    for (const RecordRow &record : std::as_const(m_seen.records)) {
        if (!record.result)
            inProgress << record.rowid;
    }
    auto fresh = m_file->readAfter({last(m_seen.jobs, m_seen.jobs.size()), rowLimit}, {lastRecord, rowLimit, {}, inProgress},
                                   {lastMessage, m_seen.outbox.size() - settled + rowLimit, last(m_seen.outbox, settled)});
    if (!fresh)
        return fresh.error();
    if (fresh->damage.any())
        return false;
    const QList<RecordRow> reserved = takeUpTo(fresh->records, lastRecord);
    const QList<OutboxRow> sent = takeUpTo(fresh->outbox, lastMessage);
    if (std::max({fresh->jobs.size(), fresh->records.size(), fresh->outbox.size()}) >= rowLimit)
        carry = Carry::Last;
    // Fewer rows than expected: some were deleted, and ids may have been given out again.
    if (fresh->counts.jobs != m_seen.counts.jobs + fresh->jobs.size()
        || fresh->counts.records != m_seen.counts.records + fresh->records.size() || reserved.size() != inProgress.size()
        || fresh->messages != m_seen.messages + fresh->outbox.size() || fresh->outbox.size() > rowLimit)
        return false;
    if (std::ranges::any_of(sent, [this](const OutboxRow &row) { return rowAt(m_seen.outbox, row.id)->id != row.id; }))
        return false;
    update(m_seen.jobs, {}, fresh->jobs, changes.jobsAdded, changes.jobsRemoved);
    update(m_seen.records, reserved, fresh->records, changes.recordsAdded, changes.recordsRemoved);
    update(m_seen.outbox, sent, fresh->outbox, changes.outboxAdded, changes.outboxRemoved);
    changes.counts = m_seen.counts = fresh->counts;
    m_seen.messages = fresh->messages;
    return true;
}

} // namespace retrylab
