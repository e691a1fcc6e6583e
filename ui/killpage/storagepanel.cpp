#include "killpage/storagepanel.h"

#include "killpage/filespanel.h"
#include "killpage/outsidepanel.h"
#include "killpage/playbackmodel.h"
#include "killpage/predictioncontroller.h"
#include "run/labsession.h"
#include "tables/tablepanel.h"
#include "widgets/fieldcolumn.h"

#include <QFileInfo>

namespace retrylab {

namespace {
QList<int> storageColumnWidths(bool withServices)
{
    return withServices ? QList<int>{152, 336, 205, 157} : QList<int>{224, 382, 0, 175};
}
} // namespace

StoragePanel::StoragePanel(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, QWidget *parent)
    : QSplitter(Qt::Horizontal, parent), m_session(session), m_playback(playback), m_predictions(predictions),
      m_jobs(new TablePanel(RowsModel::Table::Jobs)), m_requests(new TablePanel(RowsModel::Table::Requests)),
      m_outside(new OutsidePanel), m_files(new FilesPanel), m_filesColumn(new FieldColumn(m_files))
{
    addWidget(m_jobs);
    addWidget(m_requests);
    addWidget(m_outside);
    addWidget(m_filesColumn);
    setChildrenCollapsible(false);
    setSizes(storageColumnWidths(false));

    connect(&playback, &PlaybackModel::momentChanged, this, &StoragePanel::showMoment);
    connect(m_outside, &OutsidePanel::reconcileRequested, this, [this] {
        m_playback.showLive();
        m_session.reconcile();
    });
    connect(m_requests, &TablePanel::deleteRequested, this, [this] {
        m_playback.showLive();
        m_session.onRun([](Run &run) { run.deleteRecords(); });
    });
    for (const TablePanel *table : {m_jobs, m_requests}) {
        connect(table, &TablePanel::lookedAtChanged, this, [this] {
            if (m_playback.isLive())
                m_session.onRun(
                    [jobs = m_jobs->lookedAt(), records = m_requests->lookedAt()](Run &run) { run.hold(jobs, records); });
        });
    }
}

void StoragePanel::showMoment(const Moment &moment)
{
    const bool isEditable = m_playback.isLive() && m_session.state() == LabSession::State::Idle;
    m_jobs->show(moment);
    m_requests->show(moment);
    m_requests->setDeletable(isEditable && !(moment.records().isEmpty() && moment.numbers().isEmpty()));

    const bool hadServices = !m_outside->isHidden();
    m_outside->show(moment);
    const bool hasServices = !m_outside->isHidden();
    if (hasServices != hadServices)
        setSizes(storageColumnWidths(hasServices));
    // A presentation has room for two tables. The timeline still counts the rows of the others and shows who wrote them.
    const bool showsOnlyServices = m_playback.isPresenting() && hasServices;
    m_outside->setSideBySide(showsOnlyServices);
    for (TablePanel *table : {m_jobs, m_requests}) {
        table->setVisible(!showsOnlyServices);
        table->setShowsWorker(!hasServices && !m_playback.isPresenting());
    }
    m_outside->setReconcilable(isEditable && m_playback.isAtEnd());

    const Event *last = m_playback.lastEvent();
    m_files->show(moment, QFileInfo(m_session.file()).fileName(), last && last->kind == EventKind::FilesSeen,
                  m_predictions.awaitsTablePrediction(moment) || m_predictions.isAsking());
}

} // namespace retrylab
