#pragma once

#include "model/history/moment.h"

#include <QScrollArea>

#include <optional>

class QLabel;
class QVBoxLayout;

namespace retrylab {

class ElidedLabel;
class LabSession;
class LayersView;
class PlaybackModel;
class ReconcileBar;
class RunTables;
class SubjectPanel;

/// The right column of the lab page: the tables under the name of the file that they show, and the value or lease of a
/// design that has one.
class TableColumn : public QScrollArea
{
    Q_OBJECT

public:
    TableColumn(LabSession &session, PlaybackModel &playback, RunTables *tables);

    /// On a slide, the storage layers go below the tables. With null, the caller takes them back.
    void setLayers(LayersView *layers);
    void setParts(bool showsTables, bool showsLayers);
    /// For a slide: only the tables that the question is about, in a column of fixed width.
    void setSlideQuestion(std::optional<Counted> counted);
    /// A slide hides the reconciliation.
    void setControlsShown(bool shown);
    QAction *deleteAction() const { return m_delete; }
    /// How much of `total` it should get in a presentation.
    int presentedWidth(int total) const;

    QSize minimumSizeHint() const override { return QSize(12, 8) * fontMetrics().height(); }

Q_SIGNALS:
    /// presentedWidth() may have changed.
    void needsChanged();

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showMoment(const Moment &moment);
    void showSource();
    void fitFont();
    void retranslate();

    LabSession &m_session;
    PlaybackModel &m_playback;
    QWidget *m_heading;
    ElidedLabel *m_file;
    QLabel *m_source;
    RunTables *m_tables;
    ReconcileBar *m_reconcile;
    SubjectPanel *m_subject;
    QWidget *m_layersArea;
    LayersView *m_layers = nullptr;
    std::optional<Counted> m_slideQuestion;
    QAction *m_delete;
    qsizetype m_tableCount = 0;
    int m_fontPixels = 0; ///< The font size of the contents, or 0 if it is inherited.
};

} // namespace retrylab
