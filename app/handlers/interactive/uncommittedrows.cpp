#include "handlers/interactive/uncommittedrows.h"

#include <utility>

namespace retrylab {

void UncommittedRows::see(int process, const QList<QStringList> &visible, const TableSnapshot &committed)
{
    m_rows.removeIf([process](const Playback::UncommittedRow &row) { return row.process == process; });
    for (const QStringList &values : visible) {
        Playback::UncommittedRow &row = m_rows.emplaceBack(Playback::UncommittedRow{values.constFirst(), {}, process});
        for (const QString &value : values.sliced(1))
            row.cells << TableSnapshot::cellText(value);
    }
    m_rows = rows(committed);
}

bool UncommittedRows::endTransaction(int process, const TableSnapshot &committed)
{
    m_rows = rows(committed);
    bool hasRolledBack = false;
    for (Playback::UncommittedRow &row : m_rows) {
        if (row.process == process && !std::exchange(row.isRolledBack, true))
            hasRolledBack = true;
    }
    return hasRolledBack;
}

void UncommittedRows::forgetRolledBack()
{
    m_rows.removeIf([](const Playback::UncommittedRow &row) { return row.isRolledBack; });
}

QList<Playback::UncommittedRow> UncommittedRows::rows(const TableSnapshot &committed) const
{
    QList<Playback::UncommittedRow> all = m_rows;
    all.removeIf([&committed](const Playback::UncommittedRow &row) {
        return !row.isRolledBack && committed.table(row.table).rows.contains(row.cells);
    });
    return all;
}

} // namespace retrylab
