#pragma once

#include "model/state/eraserun.h"
#include "model/state/lostrows.h"
#include "model/state/requestledger.h"

#include <algorithm>

namespace retrylab {

/// A row of the lab file or of a service, with the attempt that made it.
template<typename Row>
struct SeenRow
{
    Row row;
    Origin origin;
    int seenAt = 0; ///< The event count when it appeared.

    void attributeTo(const RequestKey &key, const std::optional<QString> &payload)
    {
        origin.scope = key.first;
        origin.rid = key.second;
        origin.payload = payload;
    }
    /// For the lab file: another program has stored it since the run began.
    bool isFromOtherProgram() const { return origin.worker < 0 && seenAt > 1; }
};

/// The rows of one table that a run has seen, ordered by keyOf().
template<typename Row>
class TrackedTable
{
public:
    using Entry = SeenRow<Row>;

    const QList<Entry> &rows() const { return m_rows; }
    /// The caller must not change the row's key.
    Entry &operator[](qsizetype index) { return m_rows[index]; }
    /// -1 if there is no such row.
    qsizetype indexOf(qint64 key) const
    {
        const qsizetype index = lowerBound(key);
        return index < m_rows.size() && keyOf(m_rows[index].row) == key ? index : -1;
    }

    /// Calls onAdd with each entry before inserting it, which may complete the origin. Returns whether any existing row has
    /// moved.
    template<typename OnAdd>
    bool add(const QList<Row> &added, const QList<Origin> &origins, int time, const OnAdd &onAdd)
    {
        bool hasMovedRows = false;
        for (qsizetype i = 0; i < added.size(); ++i) {
            Entry entry{added[i], origins.value(i), time};
            onAdd(entry);
            const qsizetype index = lowerBound(keyOf(entry.row));
            hasMovedRows |= index < m_rows.size();
            m_rows.insert(index, std::move(entry));
        }
        return hasMovedRows;
    }

    /// Calls onRemove with each entry that has one of the keys. It erases them in one pass, because there can be thousands.
    template<typename OnRemove>
    void remove(QList<qint64> keys, const OnRemove &onRemove)
    {
        if (keys.isEmpty() || m_rows.isEmpty())
            return;
        std::sort(keys.begin(), keys.end());
        const qsizetype index = lowerBound(keys.constFirst());
        const auto first = m_rows.begin() + index;
        const auto last = std::partition_point(first, m_rows.end(),
                                               [&keys](const Entry &entry) { return keyOf(entry.row) <= keys.constLast(); });
        const auto kept = std::stable_partition(first, last, [&keys](const Entry &entry) {
            return std::binary_search(keys.cbegin(), keys.cend(), keyOf(entry.row));
        });
        std::for_each(first, kept, onRemove);
        eraseRun(m_rows, index, kept - first);
    }

    /// Lists the rows with these keys as lost in a power cut. Call it before remove().
    void reportLost(const QList<qint64> &keys, LostRows &lost) const
    {
        for (const Entry &entry : m_rows) {
            if (keys.contains(keyOf(entry.row)))
                lost.add(entry.row, entry.origin, true);
        }
    }

private:
    qsizetype lowerBound(qint64 key) const
    {
        const auto isBefore = [key](const Entry &entry) { return keyOf(entry.row) < key; };
        if (m_rows.isEmpty() || isBefore(m_rows.constLast())) // The usual case for a new row.
            return m_rows.size();
        return std::partition_point(m_rows.cbegin(), m_rows.cend(), isBefore) - m_rows.cbegin();
    }

    QList<Entry> m_rows;
};

} // namespace retrylab
