#include "views/guarantees/guaranteeview.h"

#include "guarantees/guaranteecache.h"
#include "guarantees/guaranteetext.h"
#include "widgets/style.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyledItemDelegate>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr int kLinesForCures = 62; ///< The width of a view, in line heights, from which a cure fits on one line.

/// A cell that is searching, the failure with the longest usual label, and that failure with each possible cure.
QList<Guarantee> likelyResults(const DesignGuarantees &row, const GuaranteeSettings &settings, FaultClass fault)
{
    const Guarantee duplicate{.state = Guarantee::State::Fails, .failure = Counterexample{{}, Verdict::Duplicate}};
    QList<Guarantee> results{{}, duplicate};
    for (const GuaranteeSettings &cure : possibleCures(row, settings, fault))
        results.emplaceBack(duplicate).cure = cure;
    return results;
}

/// Paints a result on its colour, in bold if it is a failure, and its cure below it.
class GuaranteeDelegate : public QStyledItemDelegate
{
public:
    GuaranteeDelegate(const GuaranteeModel &model, bool isInteractive, QTableView &view)
        : QStyledItemDelegate(&view), m_view(view), m_model(model), m_isInteractive(isInteractive)
    {
    }

    /// On screen, a cell has room for each result that it is likely to get, so that nothing moves while the table fills.
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QSize size = sizeOf(contentOf(option, index), option);
        if (!m_isInteractive || !m_model.guaranteeAt(index))
            return size;
        const DesignGuarantees &row = m_model.table().rows[index.row()];
        const GuaranteeSettings settings = m_model.table().settingsOf(row);
        for (const Guarantee &cell : likelyResults(row, settings, FaultClass(index.column() - 1)))
            size = size.expandedTo(sizeOf(contentOf(option, cell, settings), option));
        return size;
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Content content = contentOf(option, index);
        const Colors &colors = colorsOf(option.palette);
        const Guarantee *cell = m_model.guaranteeAt(index);
        const bool isInCurrentRow = m_isInteractive && m_view.currentIndex().row() == index.row();
        const QColor titleFill = isInCurrentRow ? colors.transactionFill : colors.base;
        const auto [ink, fill] = cell ? verdictColors(guaranteeTone(*cell), colors) : std::pair(colors.text, titleFill);
        const bool isMarked = option.state.testAnyFlags(QStyle::State_Selected | QStyle::State_HasFocus);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(isMarked ? QPen(colors.transaction, 2) : QPen(Qt::NoPen));
        painter->setBrush(fill);
        painter->drawRoundedRect(option.rect.adjusted(1, 1, -1, -1), 4, 4);
        const int labelHeight = heightOf(content.label, content.font, option.rect.width());
        const int height = labelHeight + heightOf(content.cure, option.font, option.rect.width());
        const QRect text = option.rect.adjusted(margin(), (option.rect.height() - height) / 2, -margin(), 0);
        painter->setPen(ink);
        painter->setFont(content.font);
        painter->drawText(text, Qt::TextWordWrap, content.label);
        painter->setFont(option.font);
        painter->drawText(text.adjusted(0, labelHeight, 0, 0), Qt::TextWordWrap, content.cure);
        painter->restore();
    }

private:
    static constexpr int kPadding = 5;

    struct Content
    {
        QString label, cure;
        QFont font; ///< Of the label.
    };

    bool isCompactFigure() const { return !m_isInteractive && m_model.isCompact(); }
    /// Left and right of the text.
    int margin() const { return isCompactFigure() ? 3 : kPadding; }

    Content contentOf(const QStyleOptionViewItem &option, const QModelIndex &index) const
    {
        const DesignGuarantees &row = m_model.table().rows[index.row()];
        if (const Guarantee *cell = m_model.guaranteeAt(index))
            return contentOf(option, *cell, m_model.table().settingsOf(row));
        Content content{index.data().toString(), {}, option.font};
        content.font.setBold(!row.design.ownTitle.isEmpty() && !isCompactFigure());
        return content;
    }

    Content contentOf(const QStyleOptionViewItem &option, const Guarantee &cell, const GuaranteeSettings &settings) const
    {
        Content content{guaranteeLabel(cell), cureText(cell, settings), option.font};
        if (m_model.isCompact() && cell.cure && cell.cure->receiverDeduplicates == settings.receiverDeduplicates)
            content.cure = synchronousWord(cell.cure->synchronous) + u": ✓"_s;
        if (cell.failure) {
            content.font.setBold(!m_model.isCompact());
            content.label += m_isInteractive ? u"\u00a0▸"_s : QString();
        }
        return content;
    }

    /// In a figure, a cell is wide enough for its cure on two or three lines.
    QSize sizeOf(const Content &content, const QStyleOptionViewItem &option) const
    {
        const int forCure = m_isInteractive ? 0 : QFontMetrics(option.font).size(0, content.cure).width() / 2;
        const int natural = std::max(QFontMetrics(content.font).size(0, content.label).width(), forCure) + 2 * margin() + 1;
        const int width = option.rect.width() > 0 ? option.rect.width() : natural;
        return {natural, heightOf(content.label, content.font, width) + heightOf(content.cure, option.font, width) +
                             (m_isInteractive ? kPadding : 2)};
    }

    int heightOf(const QString &text, const QFont &font, int width) const
    {
        const QRect room(0, 0, width - 2 * margin(), 0);
        return text.isEmpty() ? 0 : QFontMetrics(font).boundingRect(room, Qt::TextWordWrap, text).height();
    }

    const QTableView &m_view;
    const GuaranteeModel &m_model;
    bool m_isInteractive;
};

/// Shortens each line of a title by itself. Qt 6.8 measures two lines as one, and shortens titles that fit.
class TwoLineHeader : public QHeaderView
{
public:
    TwoLineHeader() : QHeaderView(Qt::Horizontal) { setTextElideMode(Qt::ElideNone); }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        const QScopedValueRollback room(m_room, rect.width() - 2 * style()->pixelMetric(QStyle::PM_HeaderMargin, nullptr, this));
        QHeaderView::paintSection(painter, rect, section);
    }

    void initStyleOptionForIndex(QStyleOptionHeader *option, int section) const override
    {
        QHeaderView::initStyleOptionForIndex(option, section);
        QStringList lines = option->text.split(u'\n');
        for (QString &line : lines)
            line = fontMetrics().elidedText(line, Qt::ElideRight, m_room);
        option->text = lines.join(u'\n');
    }

private:
    mutable int m_room = QWIDGETSIZE_MAX; ///< Unlimited while a section is measured.
};

/// Equal widths, except for the columns whose headers need more. If the headers cannot all fit, there is no exception.
QList<int> sharedWidths(QList<int> headers, int room)
{
    const auto totalAt = [&headers](int least) {
        return std::accumulate(headers.begin(), headers.end(), 0,
                               [least](int sum, int header) { return sum + std::max(header, least); });
    };
    int least = room / int(headers.size());
    if (totalAt(0) > room)
        return headers.fill(least);
    while (totalAt(least) > room)
        --least;
    for (int &header : headers)
        header = std::max(header, least);
    return headers;
}

} // namespace

GuaranteeView::GuaranteeView(bool isInteractive) : m_isInteractive(isInteractive)
{
    setHorizontalHeader(new TwoLineHeader);
    setObjectName(u"guaranteeTable"_s);
    setModel(&m_model);
    setItemDelegate(new GuaranteeDelegate(m_model, isInteractive, *this));
    setProperty(kFramelessProperty, true);
    setShowGrid(false);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(1);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, viewport(), qOverload<>(&QWidget::update));
    connect(this, &QTableView::clicked, this, &GuaranteeView::choose);
}

void GuaranteeView::setTable(const GuaranteeTable &table)
{
    m_model.setTable(table);
    setAccessibleName(tr("Guarantees of each design"));
    setWhatsThis(tr("Each cell is the result of a search with real workers. Click a failure, or press Enter, to play it."));
    setProperty("copyNote", guaranteeLegend(table));
    fitCells();
}

int GuaranteeView::naturalWidth(int column) const
{
    QStyleOptionViewItem option;
    option.font = font();
    int widest = horizontalHeader()->sectionSizeHint(column);
    for (int row = 0; row < m_model.rowCount(); ++row)
        widest = std::max(widest, itemDelegate()->sizeHint(option, m_model.index(row, column)).width() + 1);
    return widest;
}

int GuaranteeView::fitCells()
{
    constexpr int results = std::tuple_size_v<decltype(kFaultClasses)>;
    // The scroll bar always gets its room. If it changed the rows' heights, it could appear and disappear for ever.
    const bool mayScroll = m_isInteractive && verticalScrollBarPolicy() != Qt::ScrollBarAlwaysOff;
    const int room = maximumViewportSize().width() - (mayScroll ? verticalScrollBar()->sizeHint().width() : 0);
    m_model.setCompact(m_mayBeCompact && (!m_isInteractive || width() < kLinesForCures * fontMetrics().height()));
    const int titlesPercent = m_model.isCompact() ? 24 : 30;
    const int titles = std::min(naturalWidth(0), room * (m_fillsHeight ? 34 : titlesPercent) / 100);
    QList<int> headers;
    for (int column = 1; column <= results; ++column)
        headers << horizontalHeader()->sectionSizeHint(column);
    const QList<int> widths = sharedWidths(headers, room - titles);
    setColumnWidth(0, titles);
    for (int column = 1; column <= results; ++column)
        setColumnWidth(column, widths[column - 1]);
    QStyleOptionViewItem option;
    option.font = font();
    for (int row = 0; row < m_model.rowCount(); ++row) {
        int height = 0;
        for (int column = 0; column <= results; ++column) {
            const bool isStretched = column == results;
            const int cellWidth = isStretched ? room - horizontalHeader()->sectionPosition(column) : columnWidth(column);
            option.rect = {0, 0, cellWidth - 1, 1};
            height = std::max(height, itemDelegate()->sizeHint(option, m_model.index(row, column)).height());
        }
        setRowHeight(row, height + (m_fillsHeight ? 0 : fontMetrics().height() / 4));
    }
    const int needed = horizontalHeader()->sizeHint().height() + verticalHeader()->length() + 2 * frameWidth();
    for (int row = 0; m_fillsHeight && needed < height() && row < m_model.rowCount(); ++row)
        setRowHeight(row, rowHeight(row) + (height() - needed + row) / m_model.rowCount());
    return needed;
}

bool GuaranteeView::hasRoomForLabels() const
{
    for (int column = 0; column < m_model.columnCount(); ++column) {
        if (naturalWidth(column) > columnWidth(column))
            return false;
    }
    return true;
}

void GuaranteeView::choose(const QModelIndex &index)
{
    if (const Guarantee *cell = m_model.guaranteeAt(index); cell && cell->failure)
        Q_EMIT counterexampleChosen(Experiment(cell->failure->experiment)); // A copy, because the table may change.
}

void GuaranteeView::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fitCells();
    scrollTo(currentIndex());
}

void GuaranteeView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space)
        choose(currentIndex());
    else
        QTableView::keyPressEvent(event);
}

} // namespace retrylab
