#include "views/tables/rowsmodel.h"

#include "model/history/requeststate.h"
#include "model/state/eraserun.h"
#include "support/i18n/hangul.h"

#include <QFont>

#include <algorithm>
#include <utility>

namespace retrylab {

RowsModel::RowsModel(Table table, QObject *parent)
    : QAbstractTableModel(parent), m_which(table), m_table(ShownTable::make(table)), m_columns(columnsInLanguage())
{
}

/// Keeps the leading rows that are unchanged apart from their "new" mark, removes those that are gone, and returns how many
/// remain. In a large table almost all rows stay, and comparing each one would take longer than a frame.
int RowsModel::keepUnchanged(const Moment &moment)
{
    if (m_which != Table::Jobs && m_which != Table::Requests)
        return 0;
    const bool forward = moment.eventCount() >= m_eventCount;
    if (moment.fold() != m_fold || (forward ? moment.lastRemark() > m_eventCount : m_lastRemark > moment.eventCount()))
        return 0;
    // Without a remark, rows were only appended, and removed only to make room for others. The newest rows must have arrived that
    // way too.
    const auto isPlain = [](int lastChange, int lastRemark) { return lastChange == 0 || lastRemark < lastChange; };
    if (!isPlain(m_lastChange, m_lastRemark) || !isPlain(moment.lastChange(), moment.lastRemark()))
        return 0;
    const auto keep = [this, &moment](const auto &entries, auto keyOf) {
        auto ours = std::find_if(m_rows.crbegin(), m_rows.crend(), [](const Row &row) { return row.ghostOf < 0; }).base();
        auto theirs = std::find_if(entries.crbegin(), entries.crend(), [&moment](const auto &entry) {
                          return entry.seenAt != moment.lastChange();
                      }).base();
        if (ours == m_rows.cbegin() || theirs == entries.cbegin())
            return 0;
        const qint64 last = std::min((ours - 1)->key, keyOf(*(theirs - 1)));
        ours = std::upper_bound(m_rows.cbegin(), ours, last, [](qint64 key, const Row &row) { return key < row.key; });
        theirs = std::upper_bound(entries.cbegin(), theirs, last,
                                  [&keyOf](qint64 key, const auto &entry) { return key < keyOf(entry); });
        const int same = int(theirs - entries.cbegin());
        int gone = int(ours - m_rows.cbegin()) - same;
        if (gone < 0) // Rewound to a point where the removed rows still existed.
            return 0;
        for (int row = 0; gone > 0; ++row) {
            if (row < same && m_rows[row].key == keyOf(entries[row]))
                continue;
            int end = row;
            for (; gone > 0 && (row >= same || m_rows[end].key < keyOf(entries[row])); --gone)
                ++end;
            if (end == row)
                return 0;
            removeRun(row, end - 1);
        }
        return same;
    };
    const int same = m_which == Table::Jobs ? keep(moment.jobs(), [](const Moment::Job &job) { return job.row.id; })
                                            : keep(moment.records(), [](const Moment::Record &r) { return r.row.rowid; });
    int fresh = same;
    while (fresh > 0 && m_rows[fresh - 1].fresh)
        m_rows[--fresh].fresh = false;
    if (fresh < same)
        Q_EMIT dataChanged(index(fresh, 0), index(same - 1, columnCount() - 1));
    return same;
}

/// The leading rows that undisturbed traffic cannot have changed, because their requests had already finished.
int RowsModel::finishedRows(const Moment &moment) const
{
    if (moment.fold() != m_fold || moment.eventCount() < m_eventCount || moment.interfered() || moment.hasLostPower() ||
        moment.counts().jobs != moment.jobs().size())
        return 0;
    const auto countIn = [this](const auto &entries) {
        const auto isFinished = [this](const Row &row, const auto &entry) {
            return row.seenAt > 1 && row.seenAt < m_finishedBefore && row.seenAt == entry.seenAt && row.key == keyOf(entry.row) &&
                   !row.fresh;
        };
        return int(std::mismatch(m_rows.begin(), m_rows.end(), entries.begin(), entries.end(), isFinished).first -
                   m_rows.begin());
    };
    return m_which == Table::Jobs ? countIn(moment.jobs()) : m_which == Table::Requests ? countIn(moment.records()) : 0;
}

void RowsModel::unmarkFreshRows()
{
    for (Row &row : m_rows)
        row.fresh = false;
    if (!m_rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

void RowsModel::removeRun(int first, int last)
{
    beginRemoveRows({}, first, last);
    eraseRun(m_rows, first, last - first + 1);
    endRemoveRows();
}

/// The rows starting at `from`, sorted and with unique keys, which the workers' reports do not guarantee.
QList<RowsModel::Row> RowsModel::rowsAt(const Moment &moment, qsizetype from) const
{
    QList<Row> rows = m_table->rowsAt(moment, from);
    const bool isQueue = moment.experiment().design.isQueue();
    const bool isCorruptedByCut = moment.cut() && moment.verdict() == Verdict::Corrupt;
    for (Row &row : rows) {
        row.damaged = isCorruptedByCut && row.ghostOf < 0 && row.origin.worker < 0 && row.seenAt > 1;
        row.fresh = row.fresh && !row.damaged;
        row.namesClient = moment.experiment().namesClients() && row.origin.client >= 0;
        row.isQueue = isQueue;
    }
    const auto ghosts = std::partition_point(rows.begin(), rows.end(), [](const Row &row) { return row.ghostOf < 0; });
    std::stable_sort(ghosts, rows.end(), [](const Row &a, const Row &b) { return a.order() < b.order(); });
    rows.erase(std::unique(ghosts, rows.end(), [](const Row &a, const Row &b) { return a.order() == b.order(); }), rows.end());
    return rows;
}

void RowsModel::show(const Moment &moment)
{
    const int unchanged = keepUnchanged(moment), kept = unchanged > 0 ? unchanged : finishedRows(moment);
    m_finishedBefore = moment.experiment().isTraffic() ? startOfActiveRequests(moment) : 0;
    const QList<Row> wanted = rowsAt(moment, kept);
    m_fold = moment.fold();
    m_eventCount = moment.eventCount();
    m_lastChange = moment.lastChange();
    m_lastRemark = moment.lastRemark();
    merge(kept, wanted);
}

void RowsModel::show(const TableData &table)
{
    if (std::exchange(m_customColumns, table.columns) != table.columns) {
        beginResetModel();
        m_table = ShownTable::make(m_which, table.columns);
        m_columns = columnsInLanguage();
        endResetModel();
    }
    merge(0, table.rows);
}

/// Replaces all but the first `kept` rows.
void RowsModel::merge(int kept, const QList<Row> &wanted)
{
    // Both lists are sorted the same way, so one merge pass finds the differences.
    int w = int(wanted.size()) - 1;
    int removeLast = -1;
    const auto removeFrom = [&](int first) {
        if (removeLast >= 0)
            removeRun(first, std::exchange(removeLast, -1));
    };
    for (int i = int(m_rows.size()) - 1; i >= kept; --i) {
        while (w >= 0 && wanted[w].order() > m_rows[i].order())
            --w;
        if (w >= 0 && wanted[w].order() == m_rows[i].order())
            removeFrom(i + 1);
        else if (removeLast < 0)
            removeLast = i;
    }
    removeFrom(kept);
    for (int i = 0; i < wanted.size();) {
        const int row = kept + i;
        if (row < m_rows.size() && m_rows[row].order() == wanted[i].order()) {
            ++i;
            continue;
        }
        int end = i;
        while (end < wanted.size() && (row >= m_rows.size() || wanted[end].order() < m_rows[row].order()))
            ++end;
        beginInsertRows({}, row, kept + end - 1);
        m_rows.insert(row, end - i, Row());
        std::copy(wanted.begin() + i, wanted.begin() + end, m_rows.begin() + row);
        endInsertRows();
        i = end;
    }
    int changedFrom = -1;
    for (int i = 0; i <= wanted.size(); ++i) {
        const int row = kept + i;
        if (i < wanted.size() && !(m_rows[row] == wanted[i])) {
            m_rows[row] = wanted[i];
            if (changedFrom < 0)
                changedFrom = row;
        } else if (changedFrom >= 0) {
            Q_EMIT dataChanged(index(changedFrom, 0), index(row - 1, columnCount() - 1));
            changedFrom = -1;
        }
    }
}

void RowsModel::retranslate()
{
    m_columns = columnsInLanguage();
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    if (!m_rows.isEmpty())
        Q_EMIT dataChanged(index(0, 0), index(int(m_rows.size()) - 1, columnCount() - 1));
}

int RowsModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int RowsModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_columns.size());
}

QString RowsModel::mark(const Row &row) const
{
    if (row.gone != Row::Gone::No)
        return row.gone == Row::Gone::Lost ? tr("lost") : tr("rolled back");
    if (row.ghostOf >= 0)
        return tr("uncommitted");
    if (row.damaged)
        return tr("damaged");
    if (row.copies > 1 && !row.orphan && !row.isOriginal())
        return row.original > 0 ? tr("copy of %1").arg(row.original) : tr("duplicate");
    return m_table->noteOn(row).status;
}

QString RowsModel::remark(const Row &row) const
{
    if (row.gone != Row::Gone::No)
        return row.gone == Row::Gone::Lost ? tr("Lost: this row was committed, but did not survive the simulated power cut")
                                           : tr("Rolled back: this row was never committed");
    if (row.ghostOf >= 0)
        return tr("Not committed: this row is visible only inside this worker’s open transaction");
    if (row.damaged)
        return tr("Damaged: SQLite read this row from the corrupt file, but no worker had inserted it");
    QStringList remarks;
    if (const QString note = m_table->noteOn(row).words; !note.isEmpty())
        remarks << note;
    if (row.copies > 1)
        remarks << m_table->copiesText(row.copies);
    if (row.fresh)
        remarks << tr("Added by the last change");
    return remarks.join(u'\n');
}

QVariant RowsModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid() || index.row() >= m_rows.size())
        return {};
    const Row &row = m_rows[index.row()];
    switch (role) {
    case Qt::DisplayRole: return inOneLine(index.column() == MarkColumn ? mark(row) : m_table->value(row, index.column() - 1));
    case Qt::ToolTipRole: {
        const QString note = remark(row);
        const QString text = data(index, Qt::DisplayRole).toString();
        return note.isEmpty() ? text : index.column() == MarkColumn ? note : text + u'\n' + note;
    }
    case Qt::AccessibleTextRole: {
        QStringList parts{data(index, Qt::DisplayRole).toString(), index.column() == MarkColumn ? remark(row) : QString()};
        parts.removeAll(QString());
        return parts.join(u'\n');
    }
    case Qt::TextAlignmentRole: return int(Qt::AlignVCenter | Qt::AlignLeft);
    case Qt::FontRole: {
        QFont font;
        if (row.ghostOf >= 0 && row.gone == Row::Gone::No)
            font.setItalic(!containsHangul(data(index, Qt::DisplayRole).toString()));
        else if (row.fresh || index.column() == MarkColumn)
            font.setBold(true);
        else
            return {};
        return font;
    }
    case KeyRole: return row.ghostOf < 0 ? QVariant(row.key) : QVariant();
    case GhostRole: return row.ghostOf >= 0 && row.gone == Row::Gone::No;
    case GoneRole: return row.gone != Row::Gone::No;
    case FreshRole: return row.fresh;
    case BadRole:
        return row.gone == Row::Gone::Lost ||
               (row.ghostOf < 0 && !row.isUndecided && (row.orphan || row.stuck || row.damaged || row.copies > 1));
    default: return {};
    }
}

QList<ShownTable::Column> RowsModel::columnsInLanguage() const
{
    return QList<ShownTable::Column>{{{}, tr("Not a column in the file: what is unusual about the row")}} + m_table->columns();
}

QVariant RowsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount())
        return {};
    const ShownTable::Column &column = m_columns[section];
    switch (role) {
    case Qt::DisplayRole: return column.name;
    case Qt::AccessibleTextRole: return section == MarkColumn ? tr("status") : column.name;
    case Qt::TextAlignmentRole: return int(Qt::AlignLeft | Qt::AlignVCenter);
    case Qt::ToolTipRole: return column.tip;
    }
    return {};
}

} // namespace retrylab
