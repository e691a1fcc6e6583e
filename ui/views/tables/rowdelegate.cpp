#include "views/tables/rowdelegate.h"

#include "views/tables/rowsmodel.h"
#include "widgets/theme.h"

#include <QPainter>
#include <QTableView>

namespace retrylab {

namespace {

/// Draws this cell's part of an outline around its row.
void outlineRow(QPainter &painter, const QRect &cell, const QPen &pen, const QWidget *view)
{
    const QRect rect = cell.adjusted(0, 1, 0, -2);
    painter.setPen(pen);
    painter.drawLine(rect.topLeft(), rect.topRight());
    painter.drawLine(rect.bottomLeft(), rect.bottomRight());
    if (cell.left() <= 0)
        painter.drawLine(rect.topLeft(), rect.bottomLeft());
    if (view && cell.right() >= view->width() - 1)
        painter.drawLine(rect.topRight(), rect.bottomRight());
}

} // namespace

RowDelegate::RowDelegate(QTableView &view) : QStyledItemDelegate(&view), m_view(view)
{
    m_fade.setDuration(200);
    m_fade.setStartValue(0.25);
    m_fade.setEndValue(1.0);
    connect(&m_fade, &QVariantAnimation::valueChanged, view.viewport(), qOverload<>(&QWidget::update));
}

void RowDelegate::setHighlight(std::function<bool(const ShownTable::Row &)> isRelated)
{
    m_isRelated = std::move(isRelated);
    m_view.viewport()->update();
}

void RowDelegate::fadeIn(int firstRow, int lastRow)
{
    constexpr int maxRows = 3;
    if (!m_isAnimated || m_fade.state() == QAbstractAnimation::Running || lastRow - firstRow >= maxRows || !m_view.isVisible())
        return;
    m_fadingRows = {firstRow, lastRow};
    m_fade.start();
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const Colors &colors = colorsOf(option.palette);
    const ShownTable::Row &row = static_cast<const RowsModel *>(index.model())->rowAt(index.row());
    const bool isGone = row.gone != ShownTable::Row::Gone::No, isUncommitted = row.ghostOf >= 0 && !isGone;
    const bool isBadRow = index.data(RowsModel::BadRole).toBool() && !row.isOriginal(),
               isSelected = option.state.testFlag(QStyle::State_Selected);
    const QColor ink = isSelected         ? option.palette.color(QPalette::HighlightedText)
                       : isBadRow         ? colors.bad
                       : row.isUndecided  ? colors.warn
                       : row.ghostOf >= 0 ? colors.ghost
                                          : colors.text;
    const bool isFading = m_fade.state() == QAbstractAnimation::Running && index.row() >= m_fadingRows.first &&
                          index.row() <= m_fadingRows.second && option.widget; // A figure has none.
    if (isFading)
        painter->setOpacity(m_fade.currentValue().toReal());
    if (isSelected) {
        painter->fillRect(option.rect, option.palette.highlight());
    } else if (isUncommitted) {
        QColor hatch = colors.ghost;
        hatch.setAlphaF(0.28F);
        painter->fillRect(option.rect.adjusted(0, 1, 0, -2), QBrush(hatch, Qt::BDiagPattern));
    } else if (isBadRow || row.isUndecided) {
        painter->fillRect(option.rect, isBadRow ? colors.badFill : colors.warnFill);
    }
    if (isUncommitted || option.state.testFlag(QStyle::State_HasFocus)) {
        QStyleOptionViewItem own = option;
        own.palette.setColor(QPalette::Text, ink);
        own.textElideMode = Qt::ElideMiddle; // "reader-1/12" and "reader-1/13" differ at their ends.
        QStyledItemDelegate::paint(painter, own, index);
    } else {
        paintText(*painter, option, index, ink);
    }
    const bool isOriginColumn = index.column() == index.model()->columnCount() - 1 &&
                                !std::holds_alternative<OutboxRow>(row.facts) && !std::holds_alternative<QStringList>(row.facts);
    if (isGone && index.column() != RowsModel::MarkColumn && !isOriginColumn) {
        painter->setPen(QPen(ink, 1.4));
        painter->drawLine(option.rect.left(), option.rect.center().y() + 1, option.rect.right(), option.rect.center().y() + 1);
    }
    const QWidget *viewport = option.widget ? m_view.viewport() : nullptr;
    if (isHighlighted(row))
        outlineRow(*painter, option.rect, QPen(option.palette.color(QPalette::Highlight), 2), viewport);
    else if (isUncommitted)
        outlineRow(*painter, option.rect, QPen(ink, 1, Qt::DashLine), viewport);
    if (isFading)
        painter->setOpacity(1);
}

/// Faster than the style's drawing, which is most of a refresh while another program writes.
void RowDelegate::paintText(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index,
                            const QColor &ink) const
{
    if (m_margin < 0 || option.font != m_font) {
        m_font = option.font;
        QFont bold = m_font;
        bold.setBold(true);
        m_texts = {QuickText(m_font), QuickText(bold)};
        m_margin = m_view.style()->pixelMetric(QStyle::PM_FocusFrameHMargin, &option, &m_view) + 1;
    }
    const bool isBold = index.data(Qt::FontRole).isValid(); // The only other font that such a row has.
    painter.setPen(ink);
    m_texts[isBold].draw(painter, option.rect.adjusted(m_margin, 0, -m_margin, 0),
                         Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()), index.data(Qt::DisplayRole).toString());
}

} // namespace retrylab
