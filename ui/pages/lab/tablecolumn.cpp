#include "pages/lab/tablecolumn.h"

#include "pages/lab/bars/reconcilebar.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/subjectpanel.h"
#include "session/labsession.h"
#include "views/durability/layersview.h"
#include "views/run/runtables.h"
#include "views/tables/tablepanel.h"
#include "widgets/card.h"
#include "widgets/elidedlabel.h"
#include "widgets/scaledfont.h"
#include "widgets/style.h"
#include "widgets/textwidgets.h"

#include <QAction>
#include <QEvent>
#include <QFileInfo>
#include <QTableView>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kUsualPercent = 36, kLayersPercent = 56, kSlidePercent = 34; ///< Of the page's width.

} // namespace

TableColumn::TableColumn(LabSession &session, PlaybackModel &playback, RunTables *tables)
    : m_session(session), m_playback(playback), m_heading(new QWidget), m_file(new ElidedLabel), m_source(new NoteLabel),
      m_tables(tables), m_reconcile(new ReconcileBar), m_subject(new SubjectPanel), m_layersArea(new QWidget),
      m_delete(new QAction(this))
{
    m_file->setObjectName(QStringLiteral("tablesFile"));
    m_source->setObjectName(QStringLiteral("tablesSource"));
    tables->setProperty(kFramelessProperty, true);
    auto *heading = new QHBoxLayout(m_heading);
    heading->setContentsMargins({});
    heading->addWidget(m_file, 1);
    heading->addWidget(m_source);
    makeColumnLayout(*m_layersArea);
    m_layersArea->hide();

    auto *content = new QWidget;
    QVBoxLayout *column = makeColumnLayout(*content);
    column->setContentsMargins(kPageMargin - 3, kPageSpacing + 2, kPageMargin, kPageSpacing);
    column->addWidget(m_heading);
    column->addWidget(m_tables, 8);
    column->addWidget(m_reconcile);
    column->addWidget(m_subject, 4);
    column->addWidget(m_layersArea, 1);
    setWidget(content);
    content->setBackgroundRole(QPalette::Base);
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

void TableColumn::setControlsShown(bool shown)
{
    m_reconcile->setBlank(!shown);
}

void TableColumn::setLayers(LayersView *layers)
{
    if (m_layers)
        m_layers->setSteady(false);
    m_layers = layers;
    if (layers)
        m_layersArea->layout()->addWidget(layers);
}

void TableColumn::setParts(bool showsTables, bool showsLayers)
{
    if (m_tables->isHidden() != showsTables && m_layersArea->isHidden() != showsLayers)
        return;
    m_tables->setVisible(showsTables);
    m_layersArea->setVisible(showsLayers);
    showMoment(m_playback.moment());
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
    showSource();
}

/// A power cut works on a copy of the lab file.
void TableColumn::showSource()
{
    const QString name = QFileInfo(m_session.file()).fileName();
    const bool isCopy = !m_session.copy().isEmpty();
    m_heading->setVisible(!m_playback.isPresenting());
    m_file->setText(!m_playback.isLive() ? tr("Saved run") : isCopy ? tr("Copy of %1").arg(name) : name);
    m_source->setText(!m_playback.isLive()    ? tr("recorded rows")
                      : name.isEmpty()        ? QString()
                      : !m_playback.isAtEnd() ? tr("at an earlier point")
                      : isCopy                ? tr("temporary")
                                              : tr("live, on disk"));
}

/// An audience cannot scroll, so a presentation shrinks a full column instead. Layers that are alone in it fill it.
void TableColumn::fitFont()
{
    constexpr qreal tableHeight = 5.6, layersHeight = 16.5; // In line heights.
    constexpr qreal minScale = 0.7;
    const qreal lines = (m_tables->isHidden() ? 0 : qreal(m_tableCount) * tableHeight) +
                        (m_layersArea->isHidden() ? 0 : layersHeight);
    const qreal largest = m_slideQuestion ? std::min(window()->width() / 64.0, window()->height() / 36.0) / fontInfo().pixelSize()
                                          : 1;
    qreal scale = m_playback.isPresenting() ? std::min(largest, height() / std::max(1.0, lines * fontMetrics().height())) : 1;
    const bool hasLayersAlone = m_layers && m_tables->isHidden() && !m_layersArea->isHidden();
    if (hasLayersAlone) {
        const QSizeF room = size().shrunkBy(widget()->layout()->contentsMargins());
        scale = std::min(room.width() / LayersView::steadySize.width(), room.height() / LayersView::steadySize.height()) /
                QFontMetricsF(font()).height();
    }
    if (m_layers)
        m_layers->setSteady(hasLayersAlone);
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

int TableColumn::presentedWidth(int total) const
{
    if (m_tables->isHidden())
        return total * kLayersPercent / 100;
    const int tables = m_tables->sizeHint().width() + 2 * kPageMargin;
    if (m_slideQuestion)
        return std::clamp(tables, total * kSlidePercent / 100, total / 2);
    const int layers = m_layersArea->isHidden() ? 0 : m_layersArea->sizeHint().width() + 2 * fontMetrics().height();
    return std::max(layers, std::clamp(tables, total * kUsualPercent / 100, total / 2));
}

void TableColumn::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        retranslate();
    QScrollArea::changeEvent(event);
}

void TableColumn::retranslate()
{
    QFont title = scaledFont(font(), 4.0 / 3);
    title.setBold(true);
    m_file->setFont(title);
    m_delete->setText(tr("Delete records"));
    m_delete->setToolTip(tr("Delete all completion records, as if their retention period had ended"));
}

} // namespace retrylab
