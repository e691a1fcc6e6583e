#include "views/guarantees/guaranteemodel.h"

#include "guarantees/guaranteetext.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

void GuaranteeModel::setTable(const GuaranteeTable &table)
{
    if (!table.hasSameRows(m_table)) {
        beginResetModel();
        m_table = table;
        endResetModel();
    } else if (!table.rows.isEmpty()) {
        m_table = table;
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
        Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1); // The language may have changed.
    }
}

void GuaranteeModel::setCompact(bool compact)
{
    if (std::exchange(m_isCompact, compact) != compact)
        Q_EMIT headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

const Guarantee *GuaranteeModel::guaranteeAt(const QModelIndex &index) const
{
    return index.column() > 0 ? &m_table.rows[index.row()].under(FaultClass(index.column() - 1)) : nullptr;
}

int GuaranteeModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_table.rows.size());
}

int GuaranteeModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : 1 + int(kFaultClasses.size());
}

QVariant GuaranteeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const DesignGuarantees &row = m_table.rows[index.row()];
    const Design &design = row.design;
    const GuaranteeSettings settings = m_table.settingsOf(row);
    const Guarantee *cell = guaranteeAt(index);
    const auto summary = [&] { return guaranteeSummary(*cell, FaultClass(index.column() - 1), settings); };
    const auto details = [&] { return cell ? guaranteeBounds(*cell, FaultClass(index.column() - 1)) : design.summary(); };
    const QString title = guaranteeRowTitle(m_table, row);
    switch (role) {
    case Qt::DisplayRole: return cell ? QString(guaranteeLabel(*cell) + u'\n' + cureText(*cell, settings)).trimmed() : title;
    case Qt::AccessibleTextRole: return cell ? QString(title.simplified() + u". "_s + summary()) : title.simplified();
    case Qt::AccessibleDescriptionRole: return details();
    case Qt::ToolTipRole: return QString((cell ? summary() : design.title()) + u'\n' + details().replace(u". "_s, u".\n"_s));
    default: return {};
    }
}

QVariant GuaranteeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || (role != Qt::DisplayRole && role != Qt::ToolTipRole))
        return {};
    if (section == 0)
        return tr("Design");
    const auto fault = FaultClass(section - 1);
    if (!m_isCompact || role != Qt::DisplayRole)
        return QString(faultClassTitle(fault) + u'\n' + faultClassSubtitle(fault, m_table.settings));
    if (fault == FaultClass::PowerCut) // Its results hold only at this level.
        return u"%1 (%2)"_s.arg(faultClassTitle(fault), synchronousWord(m_table.settings.synchronous));
    return faultClassTitle(fault);
}

} // namespace retrylab
