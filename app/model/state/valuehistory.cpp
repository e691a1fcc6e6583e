#include "model/state/valuehistory.h"

namespace retrylab {

void ValueHistory::replace(const Job &old, const Origin &by, RequestLedger &ledger)
{
    const RequestLedger::Replacer replacer = ledger.replacerOf(old.origin, by);
    ledger.addReplacedValue(old.origin, replacer, 1);
    QList<Replaced> &values = m_replaced[old.row.id];
    if (replacer == RequestLedger::Replacer::Earlier)
        countRewrites(values, -1, ledger);
    values.append({old.row, old.origin, replacer});
}

/// The latest values that the same operation has written again share the fate of its last one.
void ValueHistory::countRewrites(const QList<Replaced> &values, int by, RequestLedger &ledger)
{
    for (auto value = values.crbegin(); value != values.crend() && value->by == RequestLedger::Replacer::Same; ++value)
        ledger.addReplacedValue(value->origin, value->by, by);
}

bool ValueHistory::contains(const JobRow &row) const
{
    return std::ranges::any_of(m_replaced.value(row.id), [&row](const Replaced &one) { return one.row == row; });
}

void ValueHistory::rollBack(qint64 id, const std::optional<JobRow> &restored, RequestLedger &ledger)
{
    const auto values = m_replaced.find(id);
    while (values != m_replaced.end() && !values->isEmpty()) {
        const Replaced last = values->takeLast();
        ledger.addReplacedValue(last.origin, last.by, -1);
        if (last.by == RequestLedger::Replacer::Earlier)
            countRewrites(*values, 1, ledger);
        if (last.row == restored)
            return;
    }
}

} // namespace retrylab
