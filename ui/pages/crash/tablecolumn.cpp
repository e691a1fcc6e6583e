#include "pages/crash/tablecolumn.h"

#include "pages/crash/filespanel.h"
#include "pages/crash/reconcilebar.h"
#include "pages/crash/state/playbackmodel.h"
#include "pages/crash/state/predictioncontroller.h"
#include "pages/crash/subjectpanel.h"
#include "session/labsession.h"
#include "views/durability/layersview.h"
#include "views/run/runtables.h"
#include "views/tables/tablepanel.h"
#include "widgets/card.h"

#include <QAction>
#include <QEvent>
#include <QTableView>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kFewRequests = 5;
constexpr int kUsualPercent = 36, kLayersPercent = 56, kSlidePercent = 34; ///< Of the page's width.

} // namespace

TableColumn::TableColumn(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, RunTables *tables)
    : m_session(session), m_playback(playback), m_predictions(predictions), m_layout(new QVBoxLayout), m_tables(tables),
      m_reconcile(new ReconcileBar), m_subject(new SubjectPanel), m_files(new LazyPanel<FilesPanel>), m_delete(new QAction(this))
{
    auto *content = new QWidget;
    content->setLayout(m_layout);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(kPageSpacing);
    for (QWidget *part : std::initializer_list<QWidget *>{m_tables, m_reconcile, m_subject, m_files})
        m_layout->addWidget(part);
    m_layout->setStretchFactor(m_tables, 8);
    m_layout->setStretchFactor(m_subject, 4);
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_delete->setObjectName(QStringLiteral("deleteRecords"));
    m_delete->setEnabled(false);
    tables->showMoment(Moment());
    const TablePanel *jobs = &tables->table(ShownTable::Which::Jobs), *records = &tables->table(ShownTable::Which::Requests);
    records->view()->addAction(m_delete); // CopyController puts it in the context menu.
    retranslate();

    connect(&playback, &PlaybackModel::momentChanged, this, &TableColumn::showMoment);
    connect(tables, &RunTables::wantedSizeChanged, this, &TableColumn::needsChanged);
    connect(m_reconcile, &ReconcileBar::reconcileRequested, this, [this] {
        m_playback.showLive();
        m_session.reconcile();
    });
    connect(m_delete, &QAction::triggered, this, [this] {
        m_playback.showLive();
        m_session.onRun([](Run &run) { run.deleteRecords(); });
    });
    for (const TablePanel *table : {jobs, records}) {
        connect(table, &TablePanel::lookedAtChanged, this, [this, jobs, records] {
            if (m_playback.isLive())
                m_session.onRun(
                    [jobKeys = jobs->lookedAt(), recordKeys = records->lookedAt()](Run &run) { run.hold(jobKeys, recordKeys); });
        });
    }
}

void TableColumn::setSlideQuestion(std::optional<Counted> counted)
{
    if (std::exchange(m_slideQuestion, counted) == counted)
        return;
    m_tables->setSlideQuestion(counted);
    m_reconcile->setNarrow(counted.has_value());
    m_tables->showMoment(m_playback.moment());
    fitFont();
}

void TableColumn::addLayers(LayersView *layers)
{
    m_layersView = layers;
    m_layers = new Card({layers});
    m_layout->insertWidget(m_layout->indexOf(m_files), m_layers);
}

void TableColumn::setTablesShown(bool shown)
{
    if (m_tables->isHidden() != shown)
        return;
    m_tables->setVisible(shown);
    m_layout->setStretchFactor(m_layers, shown ? 0 : 1);
    showMoment(m_playback.moment());
}

void TableColumn::setExtras(bool showsLayers, bool showsFiles)
{
    m_layers->setVisible(showsLayers);
    m_files->setOpen(showsFiles);
    fitFont();
    Q_EMIT needsChanged();
}

bool TableColumn::hasSpareRoom() const
{
    return m_layers->isHidden() && m_files->isHidden() && !hasManyRows();
}

bool TableColumn::hasManyRows() const
{
    return m_requestCount > kFewRequests;
}

void TableColumn::addPanel(QWidget *panel)
{
    m_layout->insertWidget(m_layout->indexOf(m_layers), panel, 6);
}

void TableColumn::showMoment(const Moment &moment)
{
    const bool isEditable = m_playback.isLive() && m_session.state() == LabSession::State::Idle;
    m_delete->setEnabled((isEditable || (moment.experiment().isTraffic() && m_playback.isLive())) &&
                         !(moment.records().isEmpty() && moment.numbers().isEmpty()));
    m_reconcile->showMoment(m_tables->isHidden() ? Moment() : moment, isEditable && m_playback.isAtEnd());
    m_subject->setSubject(subjectAt(m_playback.timeline(), m_playback.position(), moment));
    m_tableCount = 2 + ShownTable::outsideOf(moment).size();
    fitFont();
    if (const int planned = moment.experiment().plannedRequests(); std::exchange(m_requestCount, planned) != planned)
        Q_EMIT needsChanged();

    if (FilesPanel *files = m_files->openPanel()) {
        const Event *last = m_playback.lastEvent();
        const QString fileName = m_playback.fileName(m_session.file());
        files->show(moment, fileName.isEmpty() ? FilesPanel::tr("database") : fileName,
                    last && last->kind == EventKind::FilesSeen,
                    m_predictions.awaitsTablePrediction(moment) || m_predictions.isAsking());
    }
}

bool TableColumn::presentsLayersAlone() const
{
    return m_playback.isPresenting() && m_tables->isHidden() && !m_layers->isHidden();
}

/// An audience cannot scroll, so a presentation shrinks a full column instead. Layers that are alone in it fill it.
void TableColumn::fitFont()
{
    constexpr qreal tableHeight = 5.6, layersHeight = 16.5; // In line heights.
    constexpr qreal minScale = 0.7;
    const qreal lines = (m_tables->isHidden() ? 0 : qreal(m_tableCount) * tableHeight) +
                        (m_layers->isHidden() ? 0 : layersHeight);
    const qreal largest = m_slideQuestion ? std::min(window()->width() / 64.0, window()->height() / 36.0) / fontInfo().pixelSize()
                                          : 1;
    qreal scale = m_playback.isPresenting() ? std::min(largest, height() / std::max(1.0, lines * fontMetrics().height())) : 1;
    if (presentsLayersAlone()) {
        const QSizeF room = size().shrunkBy(m_layers->layout()->contentsMargins() + m_layers->contentsMargins());
        scale = std::min(room.width() / LayersView::steadySize.width(), room.height() / LayersView::steadySize.height()) /
                QFontMetricsF(font()).height();
    }
    m_layersView->setSteady(presentsLayersAlone());
    const int pixels = qFuzzyCompare(scale, 1) ? 0 : int(fontInfo().pixelSize() * std::max(scale, minScale));
    if (std::exchange(m_fontPixels, pixels) == pixels)
        return;
    QFont fitted;
    if (pixels > 0)
        fitted.setPixelSize(pixels);
    widget()->setFont(fitted);
    QMetaObject::invokeMethod(this, &TableColumn::needsChanged, Qt::QueuedConnection); // It may be being resized.
}

void TableColumn::resizeEvent(QResizeEvent *event)
{
    fitFont();
    QScrollArea::resizeEvent(event);
}

int TableColumn::wantedWidth(int total) const
{
    if (presentsLayersAlone())
        return total * kLayersPercent / 100;
    if (m_slideQuestion)
        return std::clamp(m_tables->sizeHint().width() + 2 * kPageSpacing, total * kSlidePercent / 100, total / 2);
    const int spare = m_playback.isPresenting() ? 2 * fontMetrics().height() : 0; // For the longest labels and rows.
    const int needed = std::max(m_layers->isHidden() ? 0 : m_layers->sizeHint().width() + spare,
                                m_tables->isHidden() ? 0 : m_tables->sizeHint().width() + 2 * kPageSpacing);
    return std::max({needed, widget()->minimumSizeHint().width(), total * kUsualPercent / 100});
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
