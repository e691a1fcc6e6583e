#pragma once

#include "model/design/verdict.h"
#include "widgets/lazypanel.h"

#include <QScrollArea>

#include <optional>

namespace retrylab {

class FilesPanel;
class LabSession;
class LayersView;
class Moment;
class PlaybackModel;
class PredictionController;
class ReconcileBar;
class RunTables;
class SubjectPanel;

/// The right column of the lab page: the tables and, when they matter, the subject of the design, the storage layers and the
/// files on disk.
class TableColumn : public QScrollArea
{
    Q_OBJECT
public:
    TableColumn(LabSession &session, PlaybackModel &playback, const PredictionController &predictions, RunTables *tables);

    /// Takes ownership of the picture of the storage layers, which goes below the tables.
    void addLayers(LayersView *layers);
    /// For a slide: only the tables that the question is about, in a column of fixed width.
    void setSlideQuestion(std::optional<Counted> counted);
    /// Without them, only the extras remain.
    void setTablesShown(bool shown);
    void setExtras(bool showsLayers, bool showsFiles);
    /// Whether the tables leave room for the explanation.
    bool hasSpareRoom() const;
    /// The tables scroll anyway.
    bool hasManyRows() const;
    /// Takes ownership of the panel, which goes below the tables.
    void addPanel(QWidget *panel);
    QAction *deleteAction() const { return m_delete; }

    /// How much of `total` it should get.
    int wantedWidth(int total) const;
    QSize minimumSizeHint() const override { return QSize(12, 8) * fontMetrics().height(); }

Q_SIGNALS:
    /// The wanted size or hasSpareRoom() may have changed.
    void needsChanged();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showMoment(const Moment &moment);
    bool presentsLayersAlone() const;
    void fitFont();
    void retranslate();

    LabSession &m_session;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    QVBoxLayout *m_layout;
    RunTables *m_tables;
    ReconcileBar *m_reconcile;
    SubjectPanel *m_subject;
    LayersView *m_layersView = nullptr;
    QWidget *m_layers = nullptr; ///< The card around it.
    std::optional<Counted> m_slideQuestion;
    LazyPanel<FilesPanel> *m_files;
    QAction *m_delete;
    qsizetype m_tableCount = 0;
    int m_fontPixels = 0;   ///< The font size of the contents, or 0 if it is inherited.
    int m_requestCount = 0; ///< Of the run that is shown.
};

} // namespace retrylab
