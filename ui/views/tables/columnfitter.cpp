#include "views/tables/columnfitter.h"

#include <QEvent>
#include <QHeaderView>
#include <QTableView>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kMeasuredRows = 30; ///< The newest ones. Measuring thousands would take longer than a frame.
constexpr int kLargeTable = 1000; ///< From this many rows, only the newest is measured, and only if its text is longer.
constexpr int kCellPadding = 10;
constexpr int kLargeTextPixels = 18;

/// New rows are bold.
int boldWidth(QFont font, const QString &text)
{
    font.setBold(true);
    return QFontMetrics(font).horizontalAdvance(text);
}
} // namespace

ColumnFitter::ColumnFitter(QTableView &view) : QObject(&view), m_view(view)
{
    view.viewport()->installEventFilter(this);
}

void ColumnFitter::reset()
{
    const QAbstractItemModel &model = *m_view.model();
    m_columns = QList<Column>(model.columnCount());
    m_view.horizontalHeader()->moveSection(m_view.horizontalHeader()->visualIndex(0), model.columnCount() - 1);
    widen(0, QStringLiteral(" "));
    for (int column = 1; column < m_columns.size(); ++column) {
        widen(column, model.headerData(column, Qt::Horizontal).toString());
        m_columns[column].longest = 0;
    }
    for (const auto &[column, text] : std::as_const(m_expectedTexts))
        widen(column, text);
    measure(0, model.rowCount() - 1);
    apply();
}

void ColumnFitter::setExpectedTexts(const QList<std::pair<int, QString>> &texts)
{
    if (std::exchange(m_expectedTexts, texts) != texts)
        reset();
}

bool ColumnFitter::widen(int column, const QString &text)
{
    Column &known = m_columns[column];
    if (text.size() < known.longest || text.isEmpty())
        return false;
    known.longest = text.size();
    const int width = boldWidth(m_view.font(), text) + kCellPadding;
    if (width <= known.width)
        return false;
    known.width = width;
    known.widest = text;
    known.unscaledWidth = boldWidth(m_view.horizontalHeader()->font(), text);
    return true;
}

void ColumnFitter::remeasure()
{
    for (Column &column : m_columns)
        column.width = boldWidth(m_view.font(), column.widest) + kCellPadding;
    apply();
}

int ColumnFitter::requiredWidth(qreal scale) const
{
    constexpr qreal rounding = 1.04; // Glyphs have whole widths, so text does not scale exactly.
    int total = 0;
    for (int column = 0; column < m_columns.size() - (m_isLastWanted ? 1 : 0); ++column) {
        if (!m_view.isColumnHidden(column))
            total += qRound(m_columns[column].unscaledWidth * scale * (scale > 1 ? rounding : 1)) + kCellPadding;
    }
    return total;
}

void ColumnFitter::reserve(int column, const QString &text)
{
    if (widen(column, text))
        apply();
}

void ColumnFitter::measure(int firstRow, int lastRow)
{
    const QAbstractItemModel &model = *m_view.model();
    const bool isLarge = firstRow >= kLargeTable;
    const int rows = isLarge ? 1 : kMeasuredRows;
    bool hasGrown = false;
    for (int column = 0; column < m_columns.size(); ++column) {
        QString longest;
        for (int row = std::max(firstRow, lastRow - rows + 1); row <= lastRow; ++row) {
            if (const QString text = model.index(row, column).data().toString(); text.size() > longest.size())
                longest = text;
        }
        if (!isLarge || longest.size() > m_columns[column].longest)
            hasGrown = widen(column, longest) || hasGrown;
    }
    if (hasGrown || model.rowCount() <= kMeasuredRows) // A status may also have become shorter.
        apply();
}

void ColumnFitter::setLastColumnWanted(bool wanted)
{
    if (std::exchange(m_isLastWanted, wanted) != wanted)
        apply();
}

void ColumnFitter::setFinal(bool isFinal)
{
    if (std::exchange(m_isFinal, isFinal) != isFinal)
        apply();
}

int ColumnFitter::widthOfPresentStatus() const
{
    const QAbstractItemModel &model = *m_view.model();
    QString longest;
    for (int row = 0; row < model.rowCount(); ++row) {
        if (const QString status = model.index(row, 0).data().toString(); status.size() >= longest.size())
            longest = status;
    }
    return boldWidth(m_view.font(), longest) + kCellPadding;
}

void ColumnFitter::apply()
{
    if (m_columns.isEmpty())
        return;
    const int last = int(m_columns.size()) - 1, room = m_view.viewport()->width();
    QList<int> wanted, narrowest;
    for (int column = 0; column <= last; ++column) {
        wanted << (column < last && m_view.isColumnHidden(column) ? 0 : m_columns[column].width);
        const int least = std::max(m_view.horizontalHeader()->sectionSizeHint(column), m_view.fontMetrics().height() * 3);
        narrowest << (column == 0 ? wanted.constLast() : least);
    }
    const auto widthWith = [&](int column, int limit) { return std::min(wanted[column], std::max(limit, narrowest[column])); };
    const auto totalWith = [&](int limit) {
        int total = 0;
        for (int column = 0; column <= last; ++column)
            total += widthWith(column, limit);
        return total;
    };
    if (m_isLastWanted && (!*m_isLastWanted || (m_view.isVisible() && totalWith(room) > room)))
        wanted[last] = 0;
    m_view.setColumnHidden(last, wanted[last] == 0);
    if (totalWith(room) > room && (m_isFinal || m_view.model()->rowCount() <= kMeasuredRows))
        wanted[0] = widthOfPresentStatus(); // The room for an earlier status matters less than the data.
    if (m_keyColumn >= 0)
        narrowest[m_keyColumn] += std::max(0, std::min(room / 3 - narrowest[m_keyColumn], room - totalWith(0)));
    int limit = room;
    while (limit > 0 && totalWith(limit) > room)
        --limit;
    // In a presentation's large text, the usual padding would run the columns together.
    const bool isLarge = !m_expectedTexts.isEmpty() || m_view.fontInfo().pixelSize() >= kLargeTextPixels;
    const int shownColumns = std::max(1, int(wanted.size() - wanted.count(0)));
    const int gap = isLarge ? std::clamp((room - totalWith(limit)) / shownColumns, 0, m_view.fontMetrics().height()) : 0;
    for (int column = 0; column <= last; ++column) {
        if (wanted[column] > 0)
            m_view.setColumnWidth(column, widthWith(column, limit) + gap);
    }
}

bool ColumnFitter::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        apply();
    return false;
}

} // namespace retrylab
