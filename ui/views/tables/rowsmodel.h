#pragma once

#include "views/tables/showntable.h"

#include <QAbstractTableModel>

namespace retrylab {

/// The rows of a table at the moment that is shown: the committed ones, then those that only a worker's open transaction
/// has. Changes by exact insertions and removals, never by a reset, so that selection and scroll stay.
class RowsModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using Table = ShownTable::Which;
    enum Role {
        GhostRole = Qt::UserRole, ///< bool: not committed.
        FreshRole,                ///< bool: came with the last change.
        BadRole,                  ///< bool: a duplicate, or a record without its job.
        GoneRole,                 ///< bool: rolled back, or lost in a power cut.
        KeyRole,                  ///< qint64: the row's id or rowid; none if it is not committed.
    };
    /// The status of a row, such as "copy of 5". Views show this column last.
    static constexpr int MarkColumn = 0;

    explicit RowsModel(Table table, QObject *parent = nullptr);

    void show(const Moment &moment);
    /// For a custom table. Other columns than before reset the model.
    void show(const TableData &table);
    /// For a picture of a finished run, in which it does not matter which rows came last.
    void unmarkFreshRows();
    void retranslate();
    const ShownTable::Row &rowAt(int row) const { return m_rows[row]; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    using Row = ShownTable::Row;
    QList<Row> rowsAt(const Moment &moment, qsizetype from) const;
    QList<ShownTable::Column> columnsInLanguage() const;
    int keepUnchanged(const Moment &moment);
    int finishedRows(const Moment &moment) const;
    void merge(int kept, const QList<Row> &wanted);
    void removeRun(int first, int last);
    QString mark(const Row &row) const;
    QString remark(const Row &row) const;

    Table m_which;
    std::unique_ptr<const ShownTable> m_table;
    QList<ShownTable::Column> m_columns; ///< In the present language.
    QStringList m_customColumns;
    QList<Row> m_rows;
    // Of the moment that is shown.
    quint64 m_fold = 0;
    int m_eventCount = 0;
    int m_lastChange = 0;
    int m_lastRemark = 0;
    int m_finishedBefore = 0; ///< In traffic: rows seen before this event belong to finished requests.
};

} // namespace retrylab
