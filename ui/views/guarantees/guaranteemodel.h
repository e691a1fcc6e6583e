#pragma once

#include "guarantees/guarantee.h"

#include <QAbstractTableModel>

namespace retrylab {

/// A table of guarantees: the design's title, then one column for each class of faults.
class GuaranteeModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;

    /// Keeps the selection if the designs stay the same.
    void setTable(const GuaranteeTable &table);
    const GuaranteeTable &table() const { return m_table; }
    /// In a narrow view, the cures are abbreviated, and only the tooltips have the subtitles of the columns.
    void setCompact(bool compact);
    bool isCompact() const { return m_isCompact; }
    /// Null in the column of titles.
    const Guarantee *guaranteeAt(const QModelIndex &index) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    /// The display text of a cell has its result, and its cure on a second line.
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    GuaranteeTable m_table;
    bool m_isCompact = false;
};

} // namespace retrylab
