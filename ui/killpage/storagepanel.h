#pragma once

#include "tables/showntable.h"

#include <QSplitter>

namespace retrylab {

class FilesPanel;
class LabSession;
class OutsidePanel;
class PlaybackModel;
class PredictionController;
class SubjectPanel;
class TablePanel;

/// The stored data at the playback position: the two tables, the external services, the subject of the design and the files
/// on disk.
class StoragePanel : public QSplitter
{
    Q_OBJECT
public:
    StoragePanel(LabSession &session, PlaybackModel &playback, const PredictionController &predictions,
                 QWidget *parent = nullptr);

    void setFilesVisible(bool visible) { m_filesColumn->setVisible(visible); }
    /// Outlines the rows that this attempt wrote. client -1 is none, and tryNo 0 is every attempt.
    void highlightAttempt(int client, int tryNo);
    void setAnimated(bool animated);
    /// The height at which both tables show this many rows.
    int heightForRows(int rows) const;

Q_SIGNALS:
    /// The user has selected a row that this attempt wrote. client is -1 if there is none.
    void attemptSelected(int client, int tryNo);

private:
    void highlightRelated(TablePanel &source, const std::optional<ShownTable::Row> &selected);
    void showMoment(const Moment &moment);

    LabSession &m_session;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    TablePanel *m_jobs, *m_requests;
    OutsidePanel *m_outside;
    SubjectPanel *m_subject;
    FilesPanel *m_files;
    QWidget *m_filesColumn;
    std::pair<qsizetype, bool> m_others; ///< The number of other tables, and whether there is a subject.
};

} // namespace retrylab
