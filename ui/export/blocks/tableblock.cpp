#include "export/blocks/tableblock.h"

#include "support/i18n/contexts.h"
#include "views/tables/rowsmodel.h"

#include <QAbstractItemDelegate>
#include <QAbstractItemView>
#include <QCoreApplication>
#include <QFontMetrics>
#include <QHeaderView>
#include <QPainter>
#include <QStyleOptionViewItem>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QTreeView>

#include <algorithm>
#include <numeric>
#include <typeinfo>

namespace retrylab {

namespace {
constexpr int kPadding = 6; ///< Before and behind the words of a cell.

const QHeaderView *headerOf(const QAbstractItemView &view)
{
    const auto *table = qobject_cast<const QTableView *>(&view);
    const auto *tree = qobject_cast<const QTreeView *>(&view);
    return table ? table->horizontalHeader() : tree ? tree->header() : nullptr;
}
} // namespace

TableBlock::TableBlock(const FigureLook &look, std::unique_ptr<QWidget> panel, const QAbstractItemView *view, const QString &title,
                       QList<int> rows)
    : m_look(look), m_bold(look.font), m_panel(std::move(panel)), m_view(view), m_title(title),
      m_emptyText(QCoreApplication::translate("retrylab::TablePanel", "no rows"))
{
    m_bold.setBold(true);
    const QHeaderView *header = headerOf(*m_view);
    for (int place = 0; place < m_view->model()->columnCount(); ++place) {
        const int column = header ? header->logicalIndex(place) : place;
        if (!header || !header->isSectionHidden(column))
            m_columns << column;
    }
    if (const int all = m_view->model()->rowCount(); rows.isEmpty()) {
        rows.resize(std::min(all, usualMaxRows));
        std::iota(rows.begin(), rows.end(), all - int(rows.size()));
    }
    const auto *tree = qobject_cast<const QTreeView *>(m_view);
    for (const int row : std::as_const(rows)) {
        m_rows << m_view->model()->index(row, 0);
        while (tree && tree->indexBelow(m_rows.constLast()).parent().isValid())
            m_rows << tree->indexBelow(m_rows.constLast());
    }
    m_omitted = omittedText();
    const QFontMetrics metrics(m_bold);
    const auto widthOf = [&](const QString &text) {
        return text.isEmpty() ? 0 : metrics.size(0, text).width() + 2 * kPadding;
    };
    for (int column = 0; column < columnCount(); ++column) {
        int width = columnTitle(column).isEmpty() ? 0 : QFontMetrics(m_look.font).size(0, columnTitle(column)).width() + kPadding + 1;
        for (int row = 0; row < rowCount(); ++row)
            width = std::max(width, cellSize(cell(row, column), {}).width() + 2 + indentOf(cell(row, column)));
        m_natural.append(width);
        m_least.append(0);
    }
    for (int row = 0; row < rowCount(); ++row)
        m_rowTitles = std::max(m_rowTitles, widthOf(rowTitle(row)));
    m_wanted = std::max({widthOf(m_title), widthOf(m_omitted), m_rowTitles + std::accumulate(m_natural.begin(), m_natural.end(), 0)});
}

TableBlock::~TableBlock() = default;

void TableBlock::setEmptyText(const QString &text)
{
    m_emptyText = text;
    if (rowCount() == 0)
        m_wanted = std::max(m_wanted, QFontMetricsF(m_look.font).horizontalAdvance(text) + 2 * kPadding);
}

void TableBlock::separateColumns()
{
    for (int &width : m_natural)
        width += kPadding;
    m_wanted = std::max(m_wanted, qreal(m_rowTitles + std::accumulate(m_natural.begin(), m_natural.end(), 0)));
}

void TableBlock::makeNarrow()
{
    if (!m_mayWrap)
        return;
    const auto widestWord = [this](QString text) { return QFontMetrics(m_look.font).size(0, text.replace(u' ', u'\n')).width(); };
    for (int column = 0; column < columnCount(); ++column) {
        int widest = widestWord(columnTitle(column));
        for (int row = 0; row < rowCount(); ++row)
            widest = std::max(widest, widestWord(cell(row, column).data().toString()));
        m_least[column] = std::min(m_natural[column], widest + kPadding + 1);
    }
    m_wanted = m_rowTitles + std::accumulate(m_least.begin(), m_least.end(), 0);
}

QString TableBlock::omittedText() const
{
    const QAbstractItemModel *model = m_view->model();
    const auto isTopLevel = [](const QModelIndex &row) { return !row.parent().isValid(); };
    const int omitted = model->rowCount() - int(std::ranges::count_if(m_rows, isTopLevel));
    if (omitted == 0)
        return {};
    int bad = 0;
    const auto *rows = qobject_cast<const RowsModel *>(model);
    for (int i = 0; rows && i < rows->rowCount(); ++i) {
        const ShownTable::Row &row = rows->rowAt(i);
        const bool isDuplicate = row.ghostOf < 0 && row.copies > 1 && !row.orphan && !row.damaged && !row.isOriginal();
        bad += (isDuplicate || row.gone == ShownTable::Row::Gone::Lost) && !m_rows.contains(rows->index(i, 0));
    }
    const QString text = omitted == 1 ? FigureText::tr("+ 1 more row") : FigureText::tr("+ %L1 more rows").arg(omitted);
    return bad == 0 ? text : FigureText::tr("%1 (%L2 duplicated or lost)").arg(text).arg(bad);
}

int TableBlock::columnCount() const
{
    return int(m_columns.size());
}

int TableBlock::rowCount() const
{
    return int(m_rows.size());
}

QModelIndex TableBlock::cell(int row, int column) const
{
    return m_rows[row].siblingAtColumn(m_columns[column]);
}

int TableBlock::indentOf(const QModelIndex &index) const
{
    return index.column() == 0 && index.parent().isValid() ? 3 * kPadding : 0;
}

bool TableBlock::isSelected(int row) const
{
    return !m_panel && m_view->selectionModel()->rowIntersectsSelection(m_rows[row].row(), m_rows[row].parent());
}

QString TableBlock::columnTitle(int column) const
{
    return headerOf(*m_view) ? m_view->model()->headerData(m_columns[column], Qt::Horizontal).toString() : QString();
}

QString TableBlock::rowTitle(int row) const
{
    const auto *table = qobject_cast<const QTableView *>(m_view);
    return table && !table->verticalHeader()->isHidden() ? m_view->model()->headerData(m_rows[row].row(), Qt::Vertical).toString() : QString();
}

/// A sign needs no more than its own room.
bool TableBlock::takesMore(int column) const
{
    return columnCount() == 1 || !columnTitle(column).isEmpty();
}

QStyleOptionViewItem TableBlock::option(const QModelIndex &index, const QRect &rect) const
{
    QStyleOptionViewItem option;
    option.rect = rect;
    option.font = m_look.font;
    option.fontMetrics = QFontMetrics(m_look.font);
    option.palette = m_look.palette;
    option.state = QStyle::State_Enabled;
    option.displayAlignment = Qt::AlignLeft | Qt::AlignVCenter;
    option.decorationSize = QSize(0, 0);
    option.textElideMode = Qt::ElideRight;
    option.showDecorationSelected = false;
    option.index = index;
    if (rect.isValid())
        option.features |= QStyleOptionViewItem::WrapText;
    option.rect.adjust(rect.isValid() ? indentOf(index) : 0, 0, 0, 0);
    return option;
}

/// An empty list has a column of zero width, and an empty table may have no columns at all.
void TableBlock::fitColumns(int room)
{
    m_widths = m_natural;
    if (m_widths.isEmpty())
        return;
    int sum = std::accumulate(m_widths.begin(), m_widths.end(), 0);
    if (sum <= room) { // Columns with a title share the spare width in proportion. The last column gets the remainder.
        int titled = 0;
        for (int column = 0; column < m_widths.size(); ++column)
            titled += takesMore(column) ? m_widths[column] : 0;
        for (int column = 0; titled > 0 && column < m_widths.size(); ++column) {
            if (takesMore(column))
                m_widths[column] += m_natural[column] * (room - sum) / titled;
        }
        m_widths.last() += room - std::accumulate(m_widths.begin(), m_widths.end(), 0);
    }
    for (; sum > room; --sum) { // Shrink the column with the most width to spare.
        int widest = 0;
        for (int column = 1; column < m_widths.size(); ++column)
            widest = m_widths[column] - m_least[column] > m_widths[widest] - m_least[widest] ? column : widest;
        --m_widths[widest];
    }
}

/// At its natural width if `room` is null. An item's own size hint is ignored, because it is for the window's layout.
QSize TableBlock::cellSize(const QModelIndex &index, const QRect &room) const
{
    const QAbstractItemDelegate &delegate = *m_view->itemDelegate();
    if (typeid(delegate) != typeid(QStyledItemDelegate) || !index.data(Qt::SizeHintRole).isValid())
        return delegate.sizeHint(option(index, room), index);
    const QFontMetrics metrics(index.data(Qt::FontRole).value<QFont>().bold() ? m_bold : m_look.font);
    const QRect area(0, 0, room.isValid() ? room.width() - kPadding : 9999, 9999);
    return metrics.boundingRect(area, Qt::TextWordWrap, index.data().toString()).size() + QSize(kPadding, 0);
}

qreal TableBlock::heightFor(qreal width)
{
    fitColumns(int(width) - m_rowTitles);
    const QFontMetrics metrics(m_bold), plain(m_look.font);
    m_columnTitles = 0;
    for (int column = 0; column < columnCount(); ++column) {
        const QRect own(0, 0, m_widths[column] - kPadding, 9999);
        if (const QString title = columnTitle(column); !title.isEmpty())
            m_columnTitles = std::max(m_columnTitles, plain.boundingRect(own, Qt::TextWordWrap, title).height() + kPadding);
    }
    m_head = m_columnTitles + (m_title.isEmpty() ? 0 : metrics.height() + kPadding / 2);
    m_heights.clear();
    for (int row = 0; row < rowCount(); ++row) {
        int height = 0;
        for (int column = 0; column < columnCount(); ++column)
            height = std::max(height, cellSize(cell(row, column), QRect(0, 0, m_widths[column], 9999)).height());
        m_heights.append(height + (m_isTight ? 1 : kPadding));
    }
    const int rows = m_heights.isEmpty() ? metrics.height() + kPadding : std::accumulate(m_heights.begin(), m_heights.end(), 0);
    return m_head + rows + (m_omitted.isEmpty() ? 0 : plain.height() + kPadding) + 1;
}

void TableBlock::paintTitles(QPainter &painter) const
{
    const Colors &c = m_look.colors();
    painter.setFont(m_bold);
    painter.setPen(c.text);
    const int top = m_head - m_columnTitles;
    painter.drawText(QRect(0, 0, int(m_wanted) + 99, top), Qt::AlignLeft | Qt::AlignTop, m_title);
    painter.setFont(m_look.font);
    painter.setPen(c.dim);
    int x = m_rowTitles;
    for (int column = 0; column < columnCount(); ++column) {
        const QVariant alignment = rowCount() > 0 ? cell(0, column).data(Qt::TextAlignmentRole) : QVariant();
        const int across = alignment.isValid() ? alignment.toInt() & int(Qt::AlignHorizontal_Mask) : int(Qt::AlignLeft);
        painter.drawText(QRect(x, top, m_widths[column], m_columnTitles).adjusted(3, 0, -3, -kPadding / 2),
                         across | int(Qt::AlignBottom | Qt::TextWordWrap), columnTitle(column));
        x += m_widths[column];
    }
}

void TableBlock::paint(QPainter &painter, const QRectF &area)
{
    const Colors &c = m_look.colors();
    painter.save();
    painter.translate(area.topLeft());
    paintTitles(painter);
    const auto rule = [&](int y, qreal width) {
        painter.setPen(QPen(c.dim, width));
        painter.drawLine(QPointF(0, y), QPointF(area.width(), y));
    };
    int y = m_head;
    for (int row = 0; row < rowCount(); ++row) {
        painter.setFont(m_bold);
        painter.setPen(c.text);
        painter.drawText(QRect(3, y, m_rowTitles, m_heights[row]), Qt::AlignLeft | Qt::AlignVCenter, rowTitle(row));
        int x = m_rowTitles;
        for (int column = 0; column < columnCount(); ++column) {
            const QRect rect(x, y, m_widths[column], m_heights[row]);
            m_view->itemDelegate()->paint(&painter, option(cell(row, column), rect), cell(row, column));
            x += m_widths[column];
        }
        if (isSelected(row)) {
            painter.setPen(QPen(m_look.palette.color(QPalette::Highlight), 2));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(QRectF(1, y + 1, area.width() - 2, m_heights[row] - 2));
        }
        y += m_heights[row];
        if (row + 1 < rowCount() || !m_omitted.isEmpty()) {
            painter.setPen(QPen(c.line, 0.5));
            painter.drawLine(QPointF(0, y), QPointF(area.width(), y));
        }
    }
    if (rowCount() == 0 || !m_omitted.isEmpty()) {
        painter.setFont(m_look.font);
        painter.setPen(c.dim);
        painter.drawText(QRectF(0, y, area.width(), area.height() - y), Qt::AlignCenter,
                         rowCount() == 0 ? m_emptyText : m_omitted);
    }
    if (m_columnTitles > 0)
        rule(m_head, 1);
    rule(int(area.height()) - 1, 1);
    painter.restore();
}

} // namespace retrylab
