#pragma once

#include <QSplitter>

namespace retrylab {

class FilesPanel;
class LabSession;
class Moment;
class OutsidePanel;
class PlaybackModel;
class PredictionController;
class TablePanel;

/// The stored data at the playback position: the two tables, the external services and the files on disk.
class StoragePanel : public QSplitter
{
public:
    StoragePanel(LabSession &session, PlaybackModel &playback, const PredictionController &predictions,
                 QWidget *parent = nullptr);

    void setFilesVisible(bool visible) { m_filesColumn->setVisible(visible); }

private:
    void showMoment(const Moment &moment);

    LabSession &m_session;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    TablePanel *m_jobs, *m_requests;
    OutsidePanel *m_outside;
    FilesPanel *m_files;
    QWidget *m_filesColumn;
};

} // namespace retrylab
