#include "views/tables/tablepanel.h"

#include "views/tables/columnfitter.h"
#include "views/tables/rowdelegate.h"
#include "widgets/elidedlabel.h"
#include "widgets/scaledfont.h"
#include "widgets/stilllabel.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QItemSelectionModel>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTableView>
#include <QToolButton>
#include <QVBoxLayout>
#include <QtMath>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// Its titles do not change with the rows, as a QHeaderView takes it: it would measure them anew each time.
class Header : public QHeaderView
{
public:
    Header() : QHeaderView(Qt::Horizontal) {}

protected:
    void dataChanged(const QModelIndex &, const QModelIndex &, const QList<int> &) override {}
};

constexpr int kRowPadding = 6;
constexpr int kScopeColumn = 1, kRidColumn = 2, kPayloadColumn = 3, kResultColumn = 4; ///< Of requests.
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
    case RowsModel::Table::Custom: break;
    }
    return {};
}

} // namespace

TablePanel::TablePanel(RowsModel::Table table, QWidget *parent)
    : QWidget(parent), m_table(table), m_model(new RowsModel(table, this)), m_title(new QLabel), m_note(new ElidedLabel), m_count(new StillLabel),
      m_showAll(new QToolButton), m_view(new QTableView)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setText(nameOf(table));
    m_showAll->setObjectName(QStringLiteral("showAllRows"));
    m_showAll->setAutoRaise(true);
    m_showAll->hide();
    connect(m_showAll, &QToolButton::clicked, this, [this] {
        m_mayFilter = false;
        filterRows();
        showCount();
    });

    m_view->setObjectName(m_title->text());
    m_view->setHorizontalHeader(new Header);
    m_view->setModel(m_model);
    if (isJobs())
        m_view->setColumnHidden(kKeyColumn, true); // Until a design gives jobs a key.
    m_delegate = new RowDelegate(*m_view);
    m_view->setItemDelegate(m_delegate);
    m_columns = new ColumnFitter(*m_view);
    if (isJobs() || isRequests()) {
        m_columns->setKeyColumn(isJobs() ? kKeyColumn : kRidColumn);
        m_columns->setLastColumnWanted(isJobs()); // Beside the four columns of a record, it would come and go with the room.
    }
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
    m_view->horizontalHeader()->setMinimumSectionSize(10);
    m_view->installEventFilter(this);
    m_view->viewport()->installEventFilter(this);
    connect(m_view->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_harm.clear(); });
    connect(m_view->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int maximum) {
        if (m_followsEnd && !m_hasHighlight && m_harm.isEmpty() && !m_view->selectionModel()->hasSelection())
            m_view->verticalScrollBar()->setValue(maximum); // A new size or font must not stop that.
        revealHarm();
    });
    connect(m_view->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { m_followsEnd = m_followsEnd && isAtEnd(); });
    connect(m_view->verticalScrollBar(), &QScrollBar::valueChanged, this, &TablePanel::noteLookedAt);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TablePanel::noteLookedAt);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        const QItemSelection selection = m_view->selectionModel()->selection();
        if (!m_isUpdating)
            Q_EMIT rowSelected(selection.isEmpty() ? std::nullopt : std::optional(m_model->rowAt(selection.constFirst().top())));
    });
    const auto noteChanged = [this](int first, int last) { m_changed = {std::min(m_changed.first, first), std::max(m_changed.second, last)}; };
    connect(m_model, &RowsModel::rowsInserted, this, [noteChanged](const QModelIndex &, int first, int last) { noteChanged(first, last); });
    connect(m_model, &RowsModel::dataChanged, this, [noteChanged](const QModelIndex &from, const QModelIndex &to) { noteChanged(from.row(), to.row()); });

    auto *head = new QHBoxLayout;
    head->setSpacing(4);
    head->setContentsMargins(0, 0, 6, 0);
    head->addWidget(m_title);
    head->addWidget(m_note, 1);
    head->addWidget(m_count);
    head->addWidget(m_showAll);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addLayout(head);
    layout->addWidget(m_view, 1);
    retranslate();
}

void TablePanel::show(const Moment &moment)
{
    const bool deduplicates = m_table == RowsModel::Table::Mails && moment.experiment().receiverRecognises &&
                              moment.experiment().design.hasOutbox() && moment.experiment().designOfTry(2).hasOutbox();
    if (std::exchange(m_deduplicates, deduplicates) != deduplicates)
        retranslate();
    const bool atEnd = isAtEnd() || !m_harm.isEmpty();
    const bool wasBeforeRun = std::exchange(m_isBeforeRun, moment.experiment().clients == 0 || moment.eventCount() == 0);
    const bool hasJustEnded = (!std::exchange(m_hasEnded, moment.hasEnded()) || m_fold != moment.fold()) && m_hasEnded;
    if (!m_hasEnded)
        m_harm.clear();
    const int before = m_model->rowCount();
    const bool wasDamaged = m_damaged;
    const int topRow = m_view->rowAt(0);
    QList<QPersistentModelIndex> inView;
    for (int row = topRow; !atEnd && row >= 0 && row < before && m_view->rowViewportPosition(row) < m_view->viewport()->height(); ++row)
        inView.append(m_model->index(row, 0));
    m_changed = {std::numeric_limits<int>::max(), -1};
    m_isUpdating = true;
    m_model->show(moment);
    m_isUpdating = false;
    m_damaged = isJobs() ? moment.damage().jobs : isRequests() && moment.damage().records;
    m_total = isJobs() ? moment.counts().jobs : isRequests() ? moment.counts().records : -1;
    if (m_total < Observer::rowLimit && moment.cut()) // All rows are loaded; a damaged index may count others.
        m_total = -1;
    filterRows();
    showCount();
    const bool togglesKey = isJobs() && m_view->isColumnHidden(kKeyColumn) == moment.hasKeyedJobs();
    if (togglesKey)
        m_view->setColumnHidden(kKeyColumn, !moment.hasKeyedJobs());
    if (std::exchange(m_fold, moment.fold()) != moment.fold() || togglesKey)
        m_columns->reset();
    if (const int last = std::min(m_changed.second, m_model->rowCount() - 1); last >= m_changed.first) {
        m_columns->measure(m_changed.first, last);
        m_delegate->fadeIn(m_changed.first, last);
    }
    m_columns->setFinal(m_hasEnded && !m_isBeforeRun);
    if (isRequests() && moment.experiment().clients > 0 && before == 0) {
        const Request request = moment.experiment().requestOf(0);
        int column = 0;
        for (const QString &text : {request.scope, request.rid, request.payload}) // So that the first row changes no size.
            m_columns->reserve(++column, inOneLine(text));
    }
    if (isRequests() && moment.experiment().design.steps.contains(Step::ReserveRecord))
        m_columns->reserve(kResultColumn, QStringLiteral("NULL"));
    if (atEnd && m_model->rowCount() > before)
        m_view->scrollToBottom();
    m_followsEnd = atEnd && isAtEnd();
    // Rows went above: what is read stays in place, or as much of it as there still is.
    const auto top = std::find_if(inView.cbegin(), inView.cend(), [](const auto &index) { return index.isValid(); });
    if (top != inView.cend() && top->row() != topRow)
        m_view->scrollTo(*top, QAbstractItemView::PositionAtTop);
    if ((before == 0) != (m_model->rowCount() == 0) || wasDamaged != m_damaged || wasBeforeRun != m_isBeforeRun)
        m_view->viewport()->update();
    if (hasJustEnded && !m_isBeforeRun && !m_hasHighlight && !m_view->selectionModel()->hasSelection())
        findHarm();
    noteLookedAt();
}

void TablePanel::show(const TableData &table)
{
    const QScopedValueRollback updating(m_isUpdating, true);
    m_title->setText(inOneLine(table.name, 24));
    m_view->setObjectName(table.name);
    m_model->show(table);
    m_isBeforeRun = m_followsEnd = false;
    m_damaged = table.isCorrupt;
    m_total = table.rowCount;
    m_problem = table.problem;
    m_isExternal = table.isExternal;
    m_columns->reset();
    retranslate();
    findHarm();
    m_view->viewport()->update();
}

void TablePanel::setExpectedRun(const Recording &run)
{
    RowsModel rows(m_table);
    QList<std::pair<int, QString>> texts;
    Moment moment(run.experiment);
    m_expectedRowCount = 0;
    for (const Event &event : run.events) {
        moment.apply(event);
        rows.show(moment);
        m_expectedRowCount = std::max(m_expectedRowCount, rows.rowCount());
        for (int cell = 0; cell < rows.rowCount() * rows.columnCount(); ++cell) {
            const QModelIndex index = rows.index(cell / rows.columnCount(), cell % rows.columnCount());
            if (const std::pair text(index.column(), index.data().toString()); !texts.contains(text))
                texts << text;
        }
    }
    m_columns->setExpectedTexts(texts);
}

/// Two rows, so that a duplicate is seen with its original if both fit.
void TablePanel::findHarm()
{
    m_harm.clear();
    for (int row = m_model->rowCount() - 1; row >= 0 && m_harm.size() < 2; --row) {
        if (m_model->index(row, 0).data(RowsModel::BadRole).toBool())
            m_harm.prepend(m_model->index(row, 0));
    }
    revealHarm();
}

void TablePanel::revealHarm()
{
    for (const QPersistentModelIndex &row : std::as_const(m_harm))
        m_view->scrollTo(row);
}

void TablePanel::setOmitted(bool omitsScope, bool omitsPayload)
{
    if (m_view->isColumnHidden(kScopeColumn) == omitsScope && m_view->isColumnHidden(kPayloadColumn) == omitsPayload)
        return;
    m_view->setColumnHidden(kScopeColumn, omitsScope);
    m_view->setColumnHidden(kPayloadColumn, omitsPayload);
    m_columns->apply();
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

void TablePanel::setHighlight(std::function<bool(const ShownTable::Row &)> isRelated)
{
    m_harm.clear();
    m_delegate->setHighlight(isRelated);
    m_mayFilter = m_hasHighlight = bool(isRelated);
    filterRows();
    showCount();
    for (int row = 0; isRelated && row < m_model->rowCount(); ++row) {
        if (isRelated(m_model->rowAt(row)) && !m_view->selectionModel()->hasSelection())
            return m_view->scrollTo(m_model->index(row, 0));
    }
}

/// Hides the other rows while the outlined ones are too far apart to be in view together.
void TablePanel::filterRows()
{
    const QList<int> outlined = m_mayFilter && m_total <= m_model->rowCount() ? highlightedRows() : QList<int>();
    const int rowsInView = m_view->viewport()->height() / m_view->verticalHeader()->defaultSectionSize();
    const bool filters = outlined.size() > 1 && outlined.constLast() - outlined.constFirst() >= rowsInView &&
                         outlined.size() < m_model->rowCount();
    if (!std::exchange(m_isFiltered, filters) && !filters)
        return;
    for (int row = 0; row < m_model->rowCount(); ++row)
        m_view->setRowHidden(row, filters && !std::ranges::binary_search(outlined, row));
    m_showAll->setVisible(filters);
    if (const QModelIndexList selected = m_view->selectionModel()->selectedRows(); !selected.isEmpty())
        m_view->scrollTo(selected.constFirst());
}

QList<int> TablePanel::highlightedRows() const
{
    QList<int> rows;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (m_delegate->isHighlighted(m_model->rowAt(row)))
            rows << row;
    }
    return rows;
}

void TablePanel::clearSelection()
{
    const QScopedValueRollback quiet(m_isUpdating, true);
    m_view->clearSelection();
}

void TablePanel::setAnimated(bool animated)
{
    m_delegate->setAnimated(animated);
}

void TablePanel::setUnused(bool unused)
{
    if (std::exchange(m_isUnused, unused) != unused)
        showCount();
}

void TablePanel::setRowScale(qreal scale)
{
    if (std::exchange(m_rowScale, scale) != scale)
        applyRowFont();
}

int TablePanel::widthFor(qreal scale) const
{
    const int title = m_note->text().isEmpty() ? 0
        : fontMetrics().horizontalAdvance(m_title->text() + m_note->text() + countText(9, 9)) + 2 * fontMetrics().height();
    const int columns = m_columns->requiredWidth(scale) + 2 * m_view->frameWidth() + m_view->verticalScrollBar()->sizeHint().width();
    return isCollapsed() ? 0 : std::max(title, columns);
}

int TablePanel::heightFor(int rows, qreal scale) const
{
    const int title = layout()->itemAt(0)->sizeHint().height();
    if (isCollapsed())
        return title;
    return title + layout()->spacing() + m_view->horizontalHeader()->sizeHint().height() + 2 * m_view->frameWidth() +
           rows * (qCeil(fontMetrics().height() * scale) + kRowPadding);
}

QString TablePanel::countText(qint64 carried, qint64 total)
{
    return carried == total ? tr("rows: %1").arg(QLocale().toString(total))
                            : tr("last %1 of %2 rows").arg(QLocale().toString(carried), QLocale().toString(total));
}

QString TablePanel::incompleteText() const
{
    return m_damaged || m_isFiltered || m_total > rowCount() ? m_count->text() : QString();
}

QString TablePanel::titleText() const
{
    return QString(m_title->text() + u' ' + m_note->text()).trimmed();
}

QString TablePanel::emptyText() const
{
    return m_damaged ? tr("cannot be read: corrupt") : m_isBeforeRun ? m_meaning : tr("no rows");
}

void TablePanel::showCount()
{
    int committed = m_model->rowCount(), ghosts = 0;
    for (; committed > 0 && m_model->rowAt(committed - 1).ghostOf >= 0; --committed)
        ghosts += m_model->rowAt(committed - 1).gone == ShownTable::Row::Gone::No;
    m_view->setVisible(!isCollapsed());
    const auto total = m_total < 0 ? committed : m_total;
    QString text = m_damaged ? tr("corrupt") : countText(committed, total);
    if (isCollapsed())
        text = tr("not written by this design");
    if (m_table == RowsModel::Table::Custom && m_total > committed)
        text = tr("first %1 of %2 rows").arg(committed).arg(m_total);
    if (ghosts > 0)
        text = tr("%1, uncommitted: %2").arg(text).arg(ghosts);
    const qsizetype outlined = m_hasHighlight && m_total <= committed ? highlightedRows().size() : 0;
    if (m_isFiltered)
        text = tr("%1, shown: %2").arg(text).arg(outlined);
    else if (outlined > 1) // Some may be out of view.
        text = tr("%1, outlined: %2").arg(text).arg(outlined);
    m_count->setText(text);
    const bool isPart = m_total > committed && m_table != RowsModel::Table::Custom;
    const QString part = tr("For a large table, only the last %1 rows and the rows you view are loaded, so memory use stays "
                            "bounded while another program keeps writing. The count includes all rows.")
                             .arg(QLocale().toString(Observer::rowLimit));
    m_count->setToolTip(isPart ? part : QString());
}

bool TablePanel::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_view->viewport() && event->type() == QEvent::Paint && m_model->rowCount() == 0) {
        QPainter painter(m_view->viewport());
        if (m_isBeforeRun)
            painter.setFont(scaledFont(font(), std::min(m_rowScale, 1.2)));
        painter.setPen(m_damaged ? colorsOf(palette()).bad : colorsOf(palette()).dim);
        painter.drawText(m_view->viewport()->rect(), Qt::AlignCenter | Qt::TextWordWrap, emptyText());
    }
    // The focus makes the first row current without selecting it, so Down would skip it.
    if (watched == m_view && event->type() == QEvent::KeyPress && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Down &&
        m_view->currentIndex().isValid() && !m_view->selectionModel()->hasSelection()) {
        const QModelIndex current = m_view->currentIndex();
        m_view->selectionModel()->clearCurrentIndex(); // A screen reader speaks only when it changes.
        m_view->setCurrentIndex(current);
        return true;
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
    m_showAll->setText(tr("Show all"));
    m_showAll->setToolTip(tr("Only the rows of the selected request are shown"));
    const QHash<RowsModel::Table, QString> names{{RowsModel::Table::Jobs, tr("The jobs table: the work that the server did, ideally one row per request")},
                                                 {RowsModel::Table::Requests, tr("The requests table: a record of each completed request, by which the server recognises a retry")},
                                                 {RowsModel::Table::Outbox, tr("The outbox table in the lab file: messages for the relay to send")},
                                                 {RowsModel::Table::Mails, tr("The email service’s table: emails sent")},
                                                 {RowsModel::Table::Charges, tr("The payment service’s table: charges made")},
                                                 {RowsModel::Table::Numbers, tr("The cache: keys stored until it restarts")}};
    m_view->setAccessibleName(names.value(m_table, tr("The %1 table").arg(m_title->text())));
    using enum ShownTable::Which;
    m_meaning = QHash<RowsModel::Table, QString>{{Jobs, tr("Each row is a job that was done.")},
                                                 {Requests, tr("Each row records a handled request ID.")},
                                                 {Outbox, tr("Each row is a message to send.")},
                                                 {Mails, tr("Each row is an email that was sent.")},
                                                 {Charges, tr("Each row is a payment that was taken.")},
                                                 {Numbers, tr("Each row is a cached request ID.")}}.value(m_table);
    const bool isExternal = m_isExternal || m_table == Mails || m_table == Charges || m_table == Numbers;
    m_note->setText(m_deduplicates ? tr("(external, deduplicates)") : isExternal ? tr("(external)") : m_problem);
    m_note->setToolTip(isExternal ? tr("These rows belong to external services. Neither a rollback nor a power cut undoes them.") : m_problem);
    QPalette ink;
    ink.setColor(QPalette::WindowText, isExternal ? colorsOf(palette()).dim : colorsOf(palette()).bad);
    m_note->setPalette(ink);
    QStringList help{m_view->accessibleName()};
    for (int column = 1; column < m_model->columnCount(); ++column) {
        if (!isJobs() || column != kKeyColumn)
            help << m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString() + QStringLiteral(": ") +
                        m_model->headerData(column, Qt::Horizontal, Qt::ToolTipRole).toString();
    }
    help << tr("Dashed rows are uncommitted and are discarded if their worker crashes.");
    m_view->setWhatsThis(help.join(u'\n'));
    m_title->setToolTip(m_view->accessibleName());
    applyRowFont();
    m_columns->reset();
}

void TablePanel::applyRowFont()
{
    m_view->setFont(scaledFont(font(), m_rowScale));
    m_view->horizontalHeader()->setFont(scaledFont(font(), 1)); // An explicit size, or it would inherit that of the rows.
    m_view->verticalHeader()->setMinimumSectionSize(1);
    m_view->verticalHeader()->setDefaultSectionSize(qCeil(fontMetrics().height() * m_rowScale) + kRowPadding);
    m_view->setMinimumHeight(m_view->horizontalHeader()->sizeHint().height() + m_view->verticalHeader()->defaultSectionSize()
                             + 2 * m_view->frameWidth()); // One row can be read.
    m_columns->remeasure();
}

} // namespace retrylab
