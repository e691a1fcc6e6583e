#pragma once

#include "views/tables/quicktext.h"
#include "views/tables/showntable.h"

#include <QStyledItemDelegate>
#include <QVariantAnimation>

#include <functional>

class QTableView;

namespace retrylab {

/// Paints the rows of a RowsModel. Uncommitted rows are hatched, rows that are gone are struck out, and harmful rows have a
/// background of their own.
class RowDelegate : public QStyledItemDelegate
{
public:
    explicit RowDelegate(QTableView &view);

    /// Outlines the rows for which this is true. Empty: none.
    void setHighlight(std::function<bool(const ShownTable::Row &)> isRelated);
    bool isHighlighted(const ShownTable::Row &row) const { return m_isRelated && m_isRelated(row); }
    void setAnimated(bool animated) { m_isAnimated = animated; }
    /// Starts a short transition for rows that have changed, if there are only a few.
    void fadeIn(int firstRow, int lastRow);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

private:
    void paintText(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index, const QColor &ink) const;

    QTableView &m_view;
    std::function<bool(const ShownTable::Row &)> m_isRelated;
    bool m_isAnimated = false;
    QVariantAnimation m_fade;
    std::pair<int, int> m_fadingRows;
    mutable QFont m_font;
    mutable QList<QuickText> m_texts; ///< Plain and bold. Made on first use, because they load fonts.
    mutable int m_margin = -1;        ///< Not known yet.
};

} // namespace retrylab
