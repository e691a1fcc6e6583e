#include "tables/tablepanel.h"

#include "tables/quicktext.h"
#include "widgets/stilllabel.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QLabel>
#include <QLocale>
#include <QPainter>
#include <QScrollBar>
#include <QStyle>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

/// Rows that are not committed are hatched and outlined with dashes; new ones and duplicates have a ground of their own.
class RowDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const Colors &c = colorsOf(option.palette);
        const bool ghost = index.data(RowsModel::GhostRole).toBool();
        const bool bad = index.data(RowsModel::BadRole).toBool();
        const bool fresh = index.data(RowsModel::FreshRole).toBool();
        const bool selected = option.state & QStyle::State_Selected;
        const QColor &ink = ghost ? c.ghost : bad ? c.bad : fresh ? c.good : c.text;
        if (!selected && (bad || fresh))
            painter->fillRect(option.rect, bad ? c.badFill : c.goodFill);
        if (!ghost && !(option.state & QStyle::State_HasFocus) && option.widget) {
            if (selected)
                option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
            return paintText(*painter, option, index, selected ? option.palette.color(QPalette::HighlightedText) : ink);
        }
        if (!selected && ghost) {
            QColor hatch = c.ghost; // Faint: the row is to be read through it.
            hatch.setAlphaF(0.28F);
            painter->fillRect(option.rect.adjusted(0, 1, 0, -2), QBrush(hatch, Qt::BDiagPattern));
        }
        QStyleOptionViewItem own = option;
        own.palette.setColor(QPalette::Text, ink);
        own.textElideMode = Qt::ElideMiddle; // "reader-1/12" and "reader-1/13" differ at their ends.
        QStyledItemDelegate::paint(painter, own, index);
        if (!ghost)
            return;
        painter->save();
        painter->setPen(QPen(selected ? option.palette.color(QPalette::HighlightedText) : c.ghost, 1, Qt::DashLine));
        const QRect r = option.rect.adjusted(0, 1, -1, -2);
        painter->drawLine(r.topLeft(), r.topRight());
        painter->drawLine(r.bottomLeft(), r.bottomRight());
        if (index.column() == 0)
            painter->drawLine(r.topLeft(), r.bottomLeft());
        if (index.column() == index.model()->columnCount() - 1)
            painter->drawLine(r.topRight(), r.bottomRight());
        painter->restore();
    }

private:
    /// What the style would draw, which is most of a refresh while another program writes.
    void paintText(QPainter &painter, const QStyleOptionViewItem &option, const QModelIndex &index, const QColor &ink) const
    {
        if (m_margin < 0 || option.font != m_font) {
            m_font = option.font;
            QFont bold = m_font;
            bold.setBold(true);
            m_texts = {QuickText(m_font), QuickText(bold)};
            m_margin = option.widget->style()->pixelMetric(QStyle::PM_FocusFrameHMargin, &option, option.widget) + 1;
        }
        const bool isBold = index.data(Qt::FontRole).isValid(); // The only other font that such a row has.
        painter.setPen(ink);
        m_texts[isBold].draw(painter, option.rect.adjusted(m_margin, 0, -m_margin, 0),
                             Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()), index.data(Qt::DisplayRole).toString());
    }

    mutable QFont m_font;
    mutable std::array<QuickText, 2> m_texts; ///< Plain and bold.
    mutable int m_margin = -1;                ///< Not known yet.
};

/// Its titles do not change with the rows, as a QHeaderView takes it: it would measure them anew each time.
class Header : public QHeaderView
{
public:
    Header() : QHeaderView(Qt::Horizontal) {}

protected:
    void dataChanged(const QModelIndex &, const QModelIndex &, const QList<int> &) override {}
};

constexpr int kResultColumn = 4; ///< Of requests.
constexpr int kKeyColumn = 3;    ///< Of jobs, where designs give them the request's number.

QString nameOf(RowsModel::Table table)
{
    switch (table) {
    case RowsModel::Table::Jobs: return QStringLiteral("jobs");
    case RowsModel::Table::Requests: return QStringLiteral("requests");
    case RowsModel::Table::Outbox: return QStringLiteral("outbox");
    case RowsModel::Table::Mails: return QStringLiteral("mails");
    case RowsModel::Table::Charges: return QStringLiteral("charges");
    case RowsModel::Table::Numbers: return QStringLiteral("cache");
    }
    return {};
}

} // namespace

TablePanel::TablePanel(RowsModel::Table table, QWidget *parent)
    : QWidget(parent), m_table(table), m_model(new RowsModel(table, this)), m_title(new QLabel), m_count(new StillLabel),
      m_delete(new QToolButton), m_view(new QTableView)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setText(nameOf(table));
    m_delete->setAutoRaise(true);
    m_delete->setEnabled(false); // Until there is something.
    if (isRequests())
        m_delete->setObjectName(QStringLiteral("deleteRecords"));
    else
        m_delete->hide(); // And never shown here: it has no parent yet, and would be a window of its own for a moment.
    connect(m_delete, &QToolButton::clicked, this, &TablePanel::deleteRequested);

    m_view->setObjectName(m_title->text());
    m_view->setHorizontalHeader(new Header);
    m_view->setModel(m_model);
    if (isJobs())
        m_view->setColumnHidden(kKeyColumn, true); // Until a design gives jobs a key.
    m_view->setItemDelegate(new RowDelegate(m_view));
    m_view->verticalHeader()->hide();
    m_view->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_view->setShowGrid(false);
    m_view->setWordWrap(false);
    m_view->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_view->setTabKeyNavigation(false);
    m_view->horizontalHeader()->setHighlightSections(false);
    m_view->horizontalHeader()->setStretchLastSection(true);
    m_view->horizontalHeader()->setMinimumSectionSize(20);
    m_view->viewport()->installEventFilter(this);
    connect(m_view->verticalScrollBar(), &QScrollBar::valueChanged, this, &TablePanel::noteLookedAt);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TablePanel::noteLookedAt);

    auto *head = new QHBoxLayout;
    head->setSpacing(4);
    head->setContentsMargins(0, 0, 6, 0);
    head->addWidget(m_title);
    head->addStretch();
    head->addWidget(m_count);
    head->addWidget(m_delete);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(head);
    layout->addWidget(m_view, 1);
    retranslate();
}

void TablePanel::show(const Moment &moment)
{
    const bool atEnd = isAtEnd();
    const int before = m_model->rowCount();
    const bool wasDamaged = m_damaged;
    const int topRow = m_view->rowAt(0);
    QList<QPersistentModelIndex> inView;
    for (int row = topRow; !atEnd && row >= 0 && row < before && m_view->rowViewportPosition(row) < m_view->viewport()->height(); ++row)
        inView.append(m_model->index(row, 0));
    m_model->show(moment);
    m_damaged = isJobs() ? moment.damage().jobs : isRequests() && moment.damage().records;
    m_total = isJobs() ? moment.counts().jobs : isRequests() ? moment.counts().records : -1;
    showCount();
    widenForIds();
    const Experiment &experiment = moment.experiment();
    const bool reserves = experiment.design.steps.contains(Step::ReserveRecord)
        || (experiment.retryDesign && experiment.retryDesign->steps.contains(Step::ReserveRecord));
    if (std::exchange(m_reserves, reserves) != reserves)
        fitResultColumn();
    if (isJobs() && m_view->isColumnHidden(kKeyColumn) == moment.hasKeyedJobs())
        m_view->setColumnHidden(kKeyColumn, !moment.hasKeyedJobs());
    if (atEnd && m_model->rowCount() > before)
        m_view->scrollToBottom();
    // Rows went above: what is read stays in place, or as much of it as there still is.
    const auto top = std::find_if(inView.cbegin(), inView.cend(), [](const auto &index) { return index.isValid(); });
    if (top != inView.cend() && top->row() != topRow)
        m_view->scrollTo(*top, QAbstractItemView::PositionAtTop);
    if ((before == 0) != (m_model->rowCount() == 0) || wasDamaged != m_damaged)
        m_view->viewport()->update();
    noteLookedAt();
}

bool TablePanel::isAtEnd() const
{
    return m_view->verticalScrollBar()->value() == m_view->verticalScrollBar()->maximum();
}

void TablePanel::noteLookedAt()
{
    constexpr qsizetype kMost = 1000; // Who selects all of them reads none.
    QList<qint64> keys;
    const auto add = [&](int first, int last) {
        for (int row = first; row <= last && keys.size() < kMost; ++row) {
            if (const QVariant key = m_model->index(row, 0).data(RowsModel::KeyRole); key.isValid())
                keys.append(key.toLongLong());
        }
    };
    if (const int first = m_view->rowAt(0); first >= 0 && !isAtEnd()) {
        const int last = m_view->rowAt(m_view->viewport()->height() - 1);
        add(first, last < 0 ? m_model->rowCount() - 1 : last);
    }
    for (const QItemSelectionRange &range : m_view->selectionModel()->selection())
        add(range.top(), range.bottom());
    if (std::exchange(m_lookedAt, keys) != keys)
        Q_EMIT lookedAtChanged();
}

void TablePanel::setShowsWorker(bool shows)
{
    m_view->setColumnHidden(m_model->columnCount() - 1, !shows);
}

void TablePanel::showOnly()
{
    m_delete->hide();
    setShowsWorker(false);
}

void TablePanel::setDeletable(bool deletable)
{
    m_delete->setEnabled(deletable);
}

int TablePanel::widthOf(const QString &sample) const
{
    QFont bold = m_view->font(); // As new rows are.
    bold.setBold(true);
    return QFontMetrics(bold).horizontalAdvance(sample) + 8;
}

/// The id of a job must be readable whole, in both tables. A column only ever grows, by a digit at a time, so that nothing
/// flickers.
void TablePanel::widenForIds()
{
    if (!(isJobs() || isRequests()) || m_model->rowCount() == 0)
        return;
    const int column = isJobs() ? 1 : kResultColumn;
    const QString id = m_model->index(m_model->rowCount() - 1, column).data().toString();
    if (id.size() <= m_longestId)
        return;
    m_longestId = id.size();
    m_view->setColumnWidth(column, std::max(widthOf(id), m_view->columnWidth(column)));
}

/// The word for a record in progress has its room where a design can make one, before it comes.
void TablePanel::fitResultColumn()
{
    if (isRequests())
        m_view->setColumnWidth(kResultColumn, std::max(widthOf(QStringLiteral("result")), m_reserves ? widthOf(RowsModel::inProgressWord()) : 0));
}

void TablePanel::fitDeleteButton()
{
    // With its word where there is room for the longest count beside it, so that the word never comes and goes.
    const QString longest = countText(999'999, 999'999) + QStringLiteral("  ◌ 99");
    m_delete->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    const int needed = m_title->sizeHint().width() + m_count->fontMetrics().horizontalAdvance(longest)
        + m_delete->sizeHint().width() + 22;
    m_title->setMinimumHeight(m_delete->sizeHint().height()); // Beside jobs too, so that both tables begin at one height.
    if (needed > width())
        m_delete->setToolButtonStyle(Qt::ToolButtonIconOnly);
}

void TablePanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitDeleteButton();
}

QString TablePanel::countText(qint64 carried, qint64 total)
{
    return carried == total ? tr("rows: %1").arg(QLocale().toString(total))
                            : tr("last %1 of %2 rows").arg(QLocale().toString(carried), QLocale().toString(total));
}

void TablePanel::showCount()
{
    int ghosts = 0;
    for (int row = m_model->rowCount() - 1; row >= 0 && m_model->index(row, 0).data(RowsModel::GhostRole).toBool(); --row)
        ++ghosts;
    QString text = m_damaged ? tr("corrupt") : countText(m_model->rowCount() - ghosts, m_total < 0 ? m_model->rowCount() - ghosts : m_total);
    if (ghosts > 0)
        text += QStringLiteral("  ◌ %1").arg(ghosts);
    m_count->setText(text);
    const QString signs = m_model->headerData(RowsModel::MarkColumn, Qt::Horizontal, Qt::ToolTipRole).toString();
    const bool isPart = m_total > m_model->rowCount() - ghosts;
    const QString part = tr("For a large table, only the last %1 rows and the rows you view are loaded, so memory use stays "
                            "bounded while another program keeps writing. The count includes all rows.")
                             .arg(QLocale().toString(Observer::rowLimit));
    m_count->setToolTip(isPart ? part + u'\n' + signs : signs);
}

bool TablePanel::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_view->viewport() && event->type() == QEvent::Paint && m_model->rowCount() == 0) {
        QPainter painter(m_view->viewport());
        painter.setPen(m_damaged ? colorsOf(palette()).bad : colorsOf(palette()).dim);
        painter.drawText(m_view->viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap,
                         m_damaged ? tr("cannot be read: corrupt") : tr("no rows"));
    }
    return QWidget::eventFilter(watched, event);
}

void TablePanel::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::FontChange)
        retranslate();
    QWidget::changeEvent(event);
}

void TablePanel::retranslate()
{
    m_model->retranslate();
    showCount();
    m_delete->setIcon(glyphIcon(Glyph::Delete, palette()));
    m_delete->setText(tr("Delete records"));
    m_delete->setToolTip(tr("Delete all completion records, as if their retention period had ended"));
    m_delete->setAccessibleName(m_delete->text());
    const QHash<RowsModel::Table, QString> names{{RowsModel::Table::Jobs, tr("The jobs table: effects")},
                                                 {RowsModel::Table::Requests, tr("The requests table: completion records")},
                                                 {RowsModel::Table::Outbox, tr("The outbox table in the lab file: messages for the relay to send")},
                                                 {RowsModel::Table::Mails, tr("The email service’s table: emails sent")},
                                                 {RowsModel::Table::Charges, tr("The payment service’s table: charges made")},
                                                 {RowsModel::Table::Numbers, tr("The cache: keys stored until it restarts")}};
    m_view->setAccessibleName(names.value(m_table));
    m_view->setWhatsThis(tr("The rows in the lab file at this point in the run. Dashed rows are uncommitted and are discarded "
                            "if their worker crashes."));
    m_title->setToolTip(m_view->accessibleName());
    m_view->verticalHeader()->setDefaultSectionSize(m_view->fontMetrics().height() + 8);
    m_view->setMinimumHeight(m_view->horizontalHeader()->sizeHint().height() + m_view->verticalHeader()->defaultSectionSize()
                             + 2 * m_view->frameWidth()); // One row can be read.
    // Fixed widths from typical contents: columns that follow their contents would jump during a run.
    const auto sampled = [&](const char *sample) { return widthOf(QString::fromUtf8(sample)); };
    const QList<int> widths = isRequests() ? QList<int>{sampled("×99"), sampled("reader-1"), sampled("request-7"), sampled("payload"),
                                                        sampled("result")}
        : isJobs() ? QList<int>{sampled("×99"), sampled("999"), sampled("payload"), sampled("request-7")}
        : m_table == RowsModel::Table::Charges || m_table == RowsModel::Table::Numbers
            ? QList<int>{sampled("×99"), sampled("99"), sampled("reader-1")}
            : QList<int>{sampled("×99"), sampled("99"), sampled("payload")};
    for (int i = 0; i < widths.size(); ++i)
        m_view->setColumnWidth(i, widths[i]);
    fitResultColumn();
    m_view->setColumnWidth(int(widths.size()), sampled(isJobs() || isRequests() ? "999, try 9" : "waits")); // The least of the one that stretches.
    m_longestId = 0;
    widenForIds();
    fitDeleteButton();
}

} // namespace retrylab
