#pragma once

#include "export/blocks/figureblock.h"

#include <QList>
#include <QModelIndex>
#include <QString>

class QAbstractItemView;
class QStyleOptionViewItem;

namespace retrylab {

/// A table or list of the window, not scrolled: the same model, and the same delegate for its cells.
class TableBlock : public FigureBlock
{
public:
    static constexpr int usualMaxRows = 40; ///< More would not fit on a page.

    /// `view` is in `panel`, which is shown nowhere. For a view on screen, `panel` is null, and the selection is outlined. `rows`
    /// are those to show; by default, the last usualMaxRows. A last line counts the others. A tree has its expanded rows too.
    TableBlock(const FigureLook &look, std::unique_ptr<QWidget> panel, const QAbstractItemView *view, const QString &title,
               QList<int> rows = {});
    ~TableBlock() override;
    /// Replaces "no rows".
    void setEmptyText(const QString &text);
    /// In a narrow figure, its columns may be as narrow as their longest words. The view's delegate must wrap text, and not use bold.
    void allowWrapping() { m_mayWrap = true; }
    /// Widens the gaps between the columns, for reading from a distance.
    void separateColumns();
    void makeNarrow() override;
    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override { return m_wanted; }
    void setDensity(FigureDensity density) override { m_isTight = density != FigureDensity::Usual; }
    void paint(QPainter &painter, const QRectF &area) override;

private:
    QStyleOptionViewItem option(const QModelIndex &index, const QRect &rect = {}) const;
    QString columnTitle(int column) const;
    QString rowTitle(int row) const;
    bool takesMore(int column) const;
    QString omittedText() const;
    int columnCount() const;
    int rowCount() const;
    QModelIndex cell(int row, int column) const;
    int indentOf(const QModelIndex &index) const;
    bool isSelected(int row) const;
    QSize cellSize(const QModelIndex &index, const QRect &room) const;
    void fitColumns(int room);
    void paintTitles(QPainter &painter) const;

    FigureLook m_look;
    QFont m_bold;
    std::unique_ptr<QWidget> m_panel;
    const QAbstractItemView *m_view;
    QString m_title, m_emptyText;
    QList<int> m_columns;   ///< Those of the model that the view does not hide.
    QModelIndexList m_rows; ///< The first cell of each row that is shown.
    QString m_omitted;      ///< The last line; empty if every row is shown.
    qreal m_wanted = 0;
    bool m_isTight = false, m_mayWrap = false;
    int m_rowTitles = 0;    ///< Width of the column of the rows' titles; 0: they have none.
    QList<int> m_natural;   ///< Widths of the columns.
    QList<int> m_least;     ///< Their widths with every word on a line of its own, or 0.
    QList<int> m_widths;    ///< As laid out.
    QList<int> m_heights;   ///< Of the rows.
    int m_head = 0;         ///< Height of the titles of table and columns.
    int m_columnTitles = 0; ///< Of these, that of the columns' titles.
};

} // namespace retrylab
