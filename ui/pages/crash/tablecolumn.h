#pragma once

#include "views/tables/showntable.h"
#include "widgets/lazypanel.h"

#include <QScrollArea>

namespace retrylab {

class FilesPanel;
class LabSession;
class OutsidePanel;
class PlaybackModel;
class PredictionController;
class SubjectPanel;
class TablePanel;

/// The stored data at the playback position: the two tables and, when they matter, the external services, the subject of the
/// design, the storage layers and the files on disk. The rows are as large as the room allows.
class TableColumn : public QScrollArea
{
    Q_OBJECT
public:
    TableColumn(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, QWidget *parent = nullptr);

    /// Takes ownership of the picture of the storage layers, which goes below the tables.
    void addLayers(QWidget *layers);
    /// Without them, only the extras remain.
    void setTablesShown(bool shown);
    void setExtras(bool showsLayers, bool showsFiles);
    /// The design of the next run. Until there is a run, it decides which tables shrink to their titles.
    void setNextExperiment(const Experiment &experiment);
    /// Outlines the rows that this attempt wrote. client -1 is none, and tryNo 0 is every attempt.
    void highlightAttempt(int client, int tryNo);
    void setAnimated(bool animated);
    QAction *deleteAction() const { return m_delete; }

    /// How much of `total` it should get.
    int wantedWidth(int total) const;
    QSize minimumSizeHint() const override { return QSize(12, 8) * fontMetrics().height(); }

Q_SIGNALS:
    /// The user has selected a row that this attempt wrote. client is -1 if there is none.
    void attemptSelected(int client, int tryNo);
    void wantedWidthChanged();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void highlightRelated(TablePanel &source, const std::optional<ShownTable::Row> &selected);
    /// The number in the assessment, or -1.
    int requestOf(const Origin &origin) const;
    void highlightRequest(int request);
    void showMoment(const Moment &moment);
    void collapseUnusedTables(const Experiment &experiment);
    QList<TablePanel *> shownTables() const;
    int expectedRows(const TablePanel &table) const;
    void fit();
    void retranslate();

    LabSession &m_session;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    QVBoxLayout *m_layout;
    bool m_showsTables = true;
    TablePanel *m_jobs, *m_requests;
    OutsidePanel *m_outside;
    SubjectPanel *m_subject;
    QWidget *m_layers = nullptr;
    LazyPanel<FilesPanel> *m_files;
    QAction *m_delete;
    Experiment m_next;
    bool m_isSelecting = false; ///< The selection of a request comes from a table.
    int m_requestCount = 0;     ///< Of the run that is shown.
    QList<int> m_fitted;        ///< Everything that the last fit() depended on.
};

} // namespace retrylab
