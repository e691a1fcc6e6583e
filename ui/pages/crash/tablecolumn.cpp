#include "pages/crash/tablecolumn.h"

#include "pages/crash/filespanel.h"
#include "pages/crash/outsidepanel.h"
#include "pages/crash/state/playbackmodel.h"
#include "pages/crash/state/predictioncontroller.h"
#include "pages/crash/subjectpanel.h"
#include "session/labsession.h"
#include "views/tables/tablepanel.h"
#include "widgets/card.h"

#include <QAction>
#include <QEvent>
#include <QScopedValueRollback>
#include <QTableView>

#include <algorithm>
#include <array>
#include <utility>

namespace retrylab {

namespace {

constexpr std::array kRowScales{1.5, 1.35, 1.2, 1.1, 1.0};
constexpr int kMaxExpectedRows = 10; ///< A longer table scrolls, and keeps its text size.
constexpr int kManyRequests = 30;
constexpr int kUsualPercent = 36, kManyRequestsPercent = 44; ///< Of the page's width.

bool mayWrite(const Experiment &experiment, StepTarget table)
{
    const auto writes = [table](Step step) { return writesTo(step, table); };
    return std::ranges::any_of(experiment.design.steps + experiment.designOfTry(2).steps, writes);
}

/// The record names the job. A row that is gone, or has no result yet, is matched by its attempt, because IDs are reused.
bool isJobWithRecord(const ShownTable::Row &job, const ShownTable::Row &record)
{
    const auto *named = std::get_if<RecordRow>(&record.facts);
    if (!named)
        return false;
    const bool isSameAttempt = job.origin.client >= 0 && job.origin.client == record.origin.client &&
                               job.origin.tryNo == record.origin.tryNo && job.origin.rid == record.origin.rid;
    const bool areBothCommitted = job.ghostOf < 0 && record.ghostOf < 0;
    return isSameAttempt || (areBothCommitted && named->result == job.key);
}
} // namespace

TableColumn::TableColumn(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, QWidget *parent)
    : QScrollArea(parent), m_session(session), m_playback(playback), m_predictions(predictions), m_layout(new QVBoxLayout),
      m_jobs(new TablePanel(RowsModel::Table::Jobs)), m_requests(new TablePanel(RowsModel::Table::Requests)),
      m_outside(new OutsidePanel), m_subject(new SubjectPanel), m_files(new LazyPanel<FilesPanel>), m_delete(new QAction(this))
{
    auto *content = new QWidget;
    content->setLayout(m_layout);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(kPageSpacing);
    for (QWidget *part : std::initializer_list<QWidget *>{m_jobs, m_requests, m_outside, m_subject, m_files})
        m_layout->addWidget(part);
    m_layout->setStretchFactor(m_subject, 4);
    m_layout->addStretch(); // Takes the room only if every table is collapsed.
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_delete->setObjectName(QStringLiteral("deleteRecords"));
    m_delete->setEnabled(false);
    m_requests->view()->addAction(m_delete);
    m_requests->view()->setContextMenuPolicy(Qt::ActionsContextMenu);
    retranslate();

    connect(&playback, &PlaybackModel::momentChanged, this, &TableColumn::showMoment);
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { highlightAttempt(-1, 0); });
    connect(&playback, &PlaybackModel::requestSelected, this, &TableColumn::highlightRequest);
    connect(m_outside, &OutsidePanel::reconcileRequested, this, [this] {
        m_playback.showLive();
        m_session.reconcile();
    });
    connect(m_delete, &QAction::triggered, this, [this] {
        m_playback.showLive();
        m_session.onRun([](Run &run) { run.deleteRecords(); });
    });
    for (TablePanel *table : {m_jobs, m_requests}) {
        connect(table, &TablePanel::rowSelected, this,
                [this, table](const std::optional<ShownTable::Row> &row) { highlightRelated(*table, row); });
        connect(table, &TablePanel::lookedAtChanged, this, [this] {
            if (m_playback.isLive())
                m_session.onRun(
                    [jobs = m_jobs->lookedAt(), records = m_requests->lookedAt()](Run &run) { run.hold(jobs, records); });
        });
    }
}

void TableColumn::addLayers(QWidget *layers)
{
    m_layers = new Card({layers});
    m_layout->insertWidget(m_layout->indexOf(m_files), m_layers);
}

void TableColumn::setTablesShown(bool shown)
{
    if (std::exchange(m_showsTables, shown) == shown)
        return;
    m_jobs->setVisible(shown);
    m_requests->setVisible(shown);
    m_layout->setStretchFactor(m_layers, shown ? 0 : 1);
    showMoment(m_playback.moment());
}

void TableColumn::setExtras(bool showsLayers, bool showsFiles)
{
    m_layers->setVisible(showsLayers);
    m_files->setOpen(showsFiles);
    fit();
}

void TableColumn::setNextExperiment(const Experiment &experiment)
{
    m_next = experiment;
    if (m_playback.isOfRun())
        return;
    collapseUnusedTables(experiment);
    fit();
}

void TableColumn::highlightRelated(TablePanel &source, const std::optional<ShownTable::Row> &selected)
{
    TablePanel &other = &source == m_jobs ? *m_requests : *m_jobs;
    source.setHighlight({});
    other.clearSelection();
    other.setHighlight({});
    if (selected) {
        other.setHighlight([selected = *selected](const ShownTable::Row &row) {
            return isJobWithRecord(selected, row) || isJobWithRecord(row, selected);
        });
    }
    const Origin origin = selected ? selected->origin : Origin();
    if (!m_playback.timeline().experiment().isTraffic())
        return Q_EMIT attemptSelected(origin.client, origin.tryNo);
    const QScopedValueRollback selecting(m_isSelecting, true);
    m_playback.selectRequest(requestOf(origin));
}

int TableColumn::requestOf(const Origin &origin) const
{
    return origin.hasKey() ? m_playback.timeline().latest().assessment().indexOf({origin.scope, origin.rid, {}}) : -1;
}

void TableColumn::highlightRequest(int request)
{
    if (m_isSelecting)
        return;
    const auto isOfRequest = [this, request](const ShownTable::Row &row) { return requestOf(row.origin) == request; };
    for (TablePanel *table : {m_jobs, m_requests}) {
        table->clearSelection();
        table->setHighlight(request < 0 ? std::function<bool(const ShownTable::Row &)>() : isOfRequest);
        if (request < 0) // To follow the new rows again.
            table->view()->scrollToBottom();
    }
}

void TableColumn::highlightAttempt(int client, int tryNo)
{
    const auto isOfAttempt = [client, tryNo](const ShownTable::Row &row) {
        return row.origin.client == client && (tryNo == 0 || row.origin.tryNo == tryNo);
    };
    for (TablePanel *table : {m_jobs, m_requests}) {
        table->clearSelection();
        table->setHighlight(client < 0 ? std::function<bool(const ShownTable::Row &)>() : isOfAttempt);
    }
}

void TableColumn::setAnimated(bool animated)
{
    m_jobs->setAnimated(animated);
    m_requests->setAnimated(animated);
}

void TableColumn::showMoment(const Moment &moment)
{
    const bool isEditable = m_playback.isLive() && m_session.state() == LabSession::State::Idle;
    m_jobs->show(moment);
    m_requests->show(moment);
    m_delete->setEnabled(isEditable && !(moment.records().isEmpty() && moment.numbers().isEmpty()));
    m_outside->show(m_showsTables ? moment : Moment());
    m_outside->setReconcilable(isEditable && m_playback.isAtEnd());
    m_subject->setSubject(subjectAt(m_playback.timeline(), m_playback.position(), moment));
    m_requestCount = moment.experiment().plannedRequests();
    collapseUnusedTables(m_playback.isOfRun() ? moment.experiment() : m_next);
    fit();

    if (FilesPanel *files = m_files->openPanel()) {
        const Event *last = m_playback.lastEvent();
        const QString fileName = m_playback.fileName(m_session.file());
        files->show(moment, fileName.isEmpty() ? FilesPanel::tr("database") : fileName,
                    last && last->kind == EventKind::FilesSeen,
                    m_predictions.awaitsTablePrediction(moment) || m_predictions.isAsking());
    }
}

void TableColumn::collapseUnusedTables(const Experiment &experiment)
{
    m_jobs->setUnused(!mayWrite(experiment, StepTarget::Jobs));
    m_requests->setUnused(!mayWrite(experiment, StepTarget::Records));
}

QList<TablePanel *> TableColumn::shownTables() const
{
    return m_showsTables ? QList{m_jobs, m_requests} + m_outside->shownTables() : QList<TablePanel *>();
}

/// Judged by the requests to come, so that the text rarely changes its size during a run.
int TableColumn::expectedRows(const TablePanel &table) const
{
    return table.isCollapsed() ? 0 : std::clamp(std::max(table.rowCount(), 2 * m_requestCount), 2, kMaxExpectedRows);
}

int TableColumn::wantedWidth(int total) const
{
    int needed = m_layers->isHidden() ? 0 : m_layers->sizeHint().width();
    for (const TablePanel *table : shownTables())
        needed = std::max(needed, table->widthFor(1) + 2 * kPageSpacing);
    return std::max(needed, total * (m_requestCount > kManyRequests ? kManyRequestsPercent : kUsualPercent) / 100);
}

/// Chooses one text size for all tables, and shares the height among them.
void TableColumn::fit()
{
    if (!m_layers)
        return;
    const QList<TablePanel *> tables = shownTables();
    QList<int> inputs{wantedWidth(0), m_requestCount > kManyRequests};
    const bool wantsOtherWidth = inputs != m_fitted.mid(0, inputs.size());
    inputs += {width(), height(), fontMetrics().height(), m_layers->isHidden(), m_files->isHidden(), m_subject->isHidden()};
    for (const TablePanel *table : tables)
        inputs += {table->widthFor(1), expectedRows(*table), std::min(table->rowCount(), 2)};
    if (std::exchange(m_fitted, inputs) == inputs)
        return;

    int room = height() - kPageSpacing * int(tables.size()) - m_outside->extraHeight();
    for (const QWidget *part : std::initializer_list<const QWidget *>{m_subject, m_layers, m_files})
        room -= part->isHidden() ? 0 : part->sizeHint().height() + kPageSpacing;
    const auto fits = [&](qreal scale) {
        int needed = 0;
        for (const TablePanel *table : tables) {
            if (table->widthFor(scale) > width())
                return false;
            needed += table->heightFor(expectedRows(*table), scale);
        }
        return needed <= room;
    };
    const qreal scale = *std::find_if(kRowScales.begin(), kRowScales.end() - 1, fits);
    const auto weightOf = [this](const TablePanel *table) { return table->isCollapsed() ? 0 : expectedRows(*table) + 2; };
    int outsideWeight = 0;
    for (TablePanel *table : tables) {
        table->setRowScale(scale);
        table->setSizePolicy(QSizePolicy::Ignored, table->isCollapsed() ? QSizePolicy::Fixed : QSizePolicy::Ignored);
        table->setMinimumHeight(table->heightFor(std::clamp(table->rowCount(), 1, 2), scale));
        if (!m_layout->setStretchFactor(table, weightOf(table)))
            outsideWeight += weightOf(table);
    }
    m_layout->setStretchFactor(m_outside, outsideWeight);
    if (wantsOtherWidth)
        Q_EMIT wantedWidthChanged();
}

void TableColumn::resizeEvent(QResizeEvent *event)
{
    fit();
    QScrollArea::resizeEvent(event);
}

void TableColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QScrollArea::changeEvent(event);
}

void TableColumn::retranslate()
{
    m_delete->setText(tr("Delete records"));
    m_delete->setToolTip(tr("Delete all completion records, as if their retention period had ended"));
}

} // namespace retrylab
