#pragma once

#include "model/state/trackedtable.h"

namespace retrylab {

/// The values that each row of `jobs` had before its current one. It counts them in a ledger: a value that a later operation
/// replaced was still set, and one that an earlier operation replaced is lost.
class ValueHistory
{
public:
    using Job = SeenRow<JobRow>;

    /// Call it before `old` is removed from the ledger.
    void replace(const Job &old, const Origin &by, RequestLedger &ledger);
    /// Whether the row once had this value.
    bool contains(const JobRow &row) const;
    /// A power cut has brought back an earlier value of the row, or removed the row. Call it after `restored` is counted.
    void rollBack(qint64 id, const std::optional<JobRow> &restored, RequestLedger &ledger);

private:
    struct Replaced
    {
        JobRow row;
        Origin origin;
        RequestLedger::Replacer by;
    };

    static void countRewrites(const QList<Replaced> &values, int by, RequestLedger &ledger);

    QHash<qint64, QList<Replaced>> m_replaced; ///< By job ID, the oldest first.
};

} // namespace retrylab
