#pragma once

#include "views/tables/rowsmodel.h"

#include <QWidget>

#include <functional>

class QLabel;
class QTableView;
class QToolButton;

namespace retrylab {

class ColumnFitter;
class ElidedLabel;
class RowDelegate;
class StillLabel;

/// One table of the lab file, or of the services outside, live.
class TablePanel : public QWidget
{
    Q_OBJECT
public:
    explicit TablePanel(RowsModel::Table table, QWidget *parent = nullptr);

    using QWidget::show;
    void show(const Moment &moment);
    /// For a custom table.
    void show(const TableData &table);
    /// Makes the columns wide enough for every moment of this run, so that they do not move while it is presented.
    void setExpectedRun(const Recording &run);
    /// The most rows that the table has in that run.
    int expectedRowCount() const { return m_expectedRowCount; }
    /// Leaves out columns of the requests table.
    void setOmitted(bool omitsScope, bool omitsPayload);
    /// An empty table that the design never writes shrinks to its title.
    void setUnused(bool unused);
    bool isCollapsed() const { return m_isUnused && rowCount() == 0 && !m_damaged; }
    /// The text size of the rows, relative to the panel's.
    void setRowScale(qreal scale);
    /// The width at which no cell is shortened.
    int widthFor(qreal scale) const;
    /// The height at which this many rows are visible.
    int heightFor(int rows, qreal scale) const;
    int rowCount() const { return m_model->rowCount(); }
    /// Says so if the table is corrupt, or only some of its rows are shown. Otherwise empty.
    QString incompleteText() const;
    /// The name, with its note.
    QString titleText() const;
    /// What is shown while there are no rows.
    QString emptyText() const;
    /// Outlines the rows for which this is true, and hides the others if they keep these out of view. Empty: none.
    void setHighlight(std::function<bool(const ShownTable::Row &)> isRelated);
    QList<int> highlightedRows() const;
    /// Does not emit rowSelected().
    void clearSelection();
    /// Whether changed rows fade in.
    void setAnimated(bool animated);
    QTableView *view() const { return m_view; }
    /// Keys of the rows that are selected, and of those in view unless the newest are followed.
    const QList<qint64> &lookedAt() const { return m_lookedAt; }

Q_SIGNALS:
    void lookedAtChanged();
    /// The user has selected this row, or cleared the selection.
    void rowSelected(const std::optional<retrylab::ShownTable::Row> &row);

protected:
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void retranslate();
    void showCount();
    void filterRows();
    void findHarm();
    void revealHarm();
    void noteLookedAt();
    bool isAtEnd() const;
    void applyRowFont();
    bool isJobs() const { return m_table == RowsModel::Table::Jobs; }
    bool isRequests() const { return m_table == RowsModel::Table::Requests; }
    static QString countText(qint64 carried, qint64 total);

    RowsModel::Table m_table;
    RowsModel *m_model;
    QLabel *m_title;
    ElidedLabel *m_note;
    StillLabel *m_count;
    QToolButton *m_showAll;
    QTableView *m_view;
    QString m_meaning; ///< What a row stands for.
    bool m_deduplicates = false; ///< The table belongs to an email service that does.
    QString m_problem;
    QList<QPersistentModelIndex> m_harm; ///< Harmful rows that stay in view until the user scrolls or selects.
    QList<qint64> m_lookedAt;
    qint64 m_total = 0;
    int m_expectedRowCount = 0;
    RowDelegate *m_delegate = nullptr;
    ColumnFitter *m_columns = nullptr;
    quint64 m_fold = 0;
    std::pair<int, int> m_changed; ///< The first and last row that the current update has added or changed.
    qreal m_rowScale = 1.15; ///< So that a class can read the rows.
    bool m_isUnused = false;
    bool m_isBeforeRun = true;
    bool m_hasEnded = false;
    bool m_isUpdating = false;
    bool m_hasHighlight = false;
    bool m_mayFilter = false; ///< Until the user asks for all rows.
    bool m_isFiltered = false;
    bool m_damaged = false; ///< The table cannot be read.
    bool m_isExternal = false; ///< For a custom table.
    bool m_followsEnd = false; ///< The last row was in view after the last update, and nobody has scrolled since.
};

} // namespace retrylab
