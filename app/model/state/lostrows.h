#pragma once

#include "model/events/event.h"

#include <variant>

namespace retrylab {

/// A row that a rollback or a power cut has removed.
struct LostRow
{
    std::variant<JobRow, RecordRow, OutboxRow> row;
    Origin origin;
    bool wasCommitted = false; ///< Lost in a power cut. Otherwise its transaction was rolled back.
    bool operator==(const LostRow &) const = default;
};

/// The rows that have disappeared, for as long as the tables show them: usually until their client retries.
class LostRows
{
public:
    const QList<LostRow> &all() const { return m_rows; }

    template<typename Row>
    void add(const Row &row, const Origin &origin, bool wasCommitted)
    {
        m_rows.append({row, origin, wasCommitted});
        if (!wasCommitted) {
            m_lastRollback = origin;
            m_eventsLeft = rollbackEvents;
        }
    }
    /// Forgets the rows that this event makes irrelevant.
    void apply(const Event &event, const Experiment &experiment)
    {
        const bool isSent = event.kind == EventKind::RequestSent;
        if (experiment.isTraffic()) {
            if (isSent)
                onNextAttempt(event.client, event.wish.value_or(*event.request).rid);
            expireRolledBack(event.kind == EventKind::RunEnded);
        } else if (isSent && event.tryNo > 1) {
            m_rows.removeIf([&event](const LostRow &lost) { return lost.origin.client == event.client; });
        }
    }
    /// Forgets the rows that are in the file after all, or whose IDs have been reused by the same attempt.
    void onRowsAdded(const SeenChanges &changes)
    {
        if (m_rows.isEmpty())
            return;
        forget(changes.rows.jobsAdded, changes.jobOrigins);
        forget(changes.rows.recordsAdded, changes.recordOrigins);
        forget(changes.rows.outboxAdded, changes.outboxOrigins);
    }

private:
    /// In traffic. The rows that a power cut took from the client's earlier requests stay lost.
    void onNextAttempt(int client, const QString &rid)
    {
        m_rows.removeIf(
            [&](const LostRow &lost) { return lost.origin.client == client && (!lost.wasCommitted || lost.origin.rid == rid); });
    }
    /// In traffic, only the latest rollback is kept, and only briefly.
    void expireRolledBack(bool hasEnded)
    {
        if (m_eventsLeft == 0)
            return;
        m_eventsLeft = hasEnded ? 0 : m_eventsLeft - 1;
        m_rows.removeIf(
            [this](const LostRow &lost) { return !lost.wasCommitted && (m_eventsLeft == 0 || lost.origin != m_lastRollback); });
    }

    template<typename Row>
    void forget(const QList<Row> &added, const QList<Origin> &origins)
    {
        for (qsizetype i = 0; i < added.size(); ++i) {
            m_rows.removeIf([&](const LostRow &lost) {
                const Row *row = std::get_if<Row>(&lost.row);
                return row && keyOf(*row) == keyOf(added[i]) && lost.origin.worker == origins.value(i).worker;
            });
        }
    }

    static constexpr int rollbackEvents = 32;

    QList<LostRow> m_rows;
    Origin m_lastRollback;
    int m_eventsLeft = 0;
};

} // namespace retrylab
