#include "killpage/storagepanel.h"

#include "killpage/filespanel.h"
#include "killpage/outsidepanel.h"
#include "labstate/playbackmodel.h"
#include "labstate/predictioncontroller.h"
#include "killpage/subjectpanel.h"
#include "run/labsession.h"
#include "tables/tablepanel.h"
#include "widgets/fieldcolumn.h"

#include <algorithm>

namespace retrylab {

namespace {
QList<int> storageColumnWidths(qsizetype otherTables, bool withSubject)
{
    const bool isShared = otherTables > 0 || withSubject;
    return {isShared ? 190 : 300, isShared ? 350 : 470, int(otherTables) * 230, withSubject ? 240 : 0, 170};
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

StoragePanel::StoragePanel(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, QWidget *parent)
    : QSplitter(Qt::Horizontal, parent), m_session(session), m_playback(playback), m_predictions(predictions),
      m_jobs(new TablePanel(RowsModel::Table::Jobs)), m_requests(new TablePanel(RowsModel::Table::Requests)),
      m_outside(new OutsidePanel), m_subject(new SubjectPanel), m_files(new FilesPanel), m_filesColumn(new FieldColumn(m_files))
{
    addWidget(m_jobs);
    addWidget(m_requests);
    addWidget(m_outside);
    addWidget(m_subject);
    addWidget(m_filesColumn);
    setChildrenCollapsible(false);
    setSizes(storageColumnWidths(0, false));

    connect(&playback, &PlaybackModel::momentChanged, this, &StoragePanel::showMoment);
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] { highlightAttempt(-1, 0); });
    connect(m_outside, &OutsidePanel::reconcileRequested, this, [this] {
        m_playback.showLive();
        m_session.reconcile();
    });
    connect(m_requests, &TablePanel::deleteRequested, this, [this] {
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

void StoragePanel::highlightRelated(TablePanel &source, const std::optional<ShownTable::Row> &selected)
{
    TablePanel &other = &source == m_jobs ? *m_requests : *m_jobs;
    source.setHighlight({});
    other.clearSelection();
    if (!selected) {
        other.setHighlight({});
        return Q_EMIT attemptSelected(-1, 0);
    }
    other.setHighlight([selected = *selected](const ShownTable::Row &row) {
        return isJobWithRecord(selected, row) || isJobWithRecord(row, selected);
    });
    Q_EMIT attemptSelected(selected->origin.client, selected->origin.tryNo);
}

void StoragePanel::highlightAttempt(int client, int tryNo)
{
    const auto isOfAttempt = [client, tryNo](const ShownTable::Row &row) {
        return row.origin.client == client && (tryNo == 0 || row.origin.tryNo == tryNo);
    };
    for (TablePanel *table : {m_jobs, m_requests}) {
        table->clearSelection();
        table->setHighlight(client < 0 ? std::function<bool(const ShownTable::Row &)>() : isOfAttempt);
    }
}

void StoragePanel::setAnimated(bool animated)
{
    m_jobs->setAnimated(animated);
    m_requests->setAnimated(animated);
}

int StoragePanel::heightForRows(int rows) const
{
    return std::max(m_jobs->heightForRows(rows), m_requests->heightForRows(rows));
}

void StoragePanel::showMoment(const Moment &moment)
{
    const bool isEditable = m_playback.isLive() && m_session.state() == LabSession::State::Idle;
    m_jobs->show(moment);
    m_requests->show(moment);
    m_requests->setDeletable(isEditable && !(moment.records().isEmpty() && moment.numbers().isEmpty()));

    m_outside->show(moment);
    m_subject->setSubject(subjectAt(m_playback.timeline(), m_playback.position(), moment));
    const std::pair others(ShownTable::outsideOf(moment).size(), !m_subject->isHidden());
    if (std::exchange(m_others, others) != others)
        setSizes(storageColumnWidths(others.first, others.second));
    for (TablePanel *table : {m_jobs, m_requests})
        table->setShowsWorker(m_outside->isHidden() && m_subject->isHidden() && !m_playback.isPresenting());
    m_outside->setReconcilable(isEditable && m_playback.isAtEnd());

    const Event *last = m_playback.lastEvent();
    const QString fileName = m_playback.fileName(m_session.file());
    m_files->show(moment, fileName.isEmpty() ? FilesPanel::tr("database") : fileName, last && last->kind == EventKind::FilesSeen,
                  m_predictions.awaitsTablePrediction(moment) || m_predictions.isAsking());
}

} // namespace retrylab
