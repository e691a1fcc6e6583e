#pragma once

#include "model/history/timeline.h"
#include "narration/tracealignment.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/scene.h"
#include "views/timeline/scenepainter.h"

#include <array>

class QPainter;

namespace retrylab {

struct Colors;

/// The diagrams of two runs, one above the other, with a line and a sentence where they first differ.
class Comparison
{
public:
    /// Shows the first `columns` columns of the alignment.
    Comparison(const TraceAlignment &alignment, int columns);
    Q_DISABLE_COPY_MOVE(Comparison) // The models point to the timelines.
    ~Comparison() = default;

    /// `options.size` is the space for both runs and the sentence.
    void layOut(const SceneFont &font, SceneOptions options);
    /// A run that has ended gets no pointer.
    void paint(QPainter &painter, const SceneFont &font, const Colors &colors,
               const std::array<SceneState, 2> &states = {}) const;

    const Timeline &run(int run) const { return m_runs[std::size_t(run)]; }
    const Scene &scene(int run) const { return m_scenes[std::size_t(run)]; }
    const QString &sentence() const { return m_sentence; }
    /// The width in which the sentence is complete.
    qreal sentenceWidth(const SceneFont &font) const { return font.boxWidth(m_sentence) + 4; }
    qreal height() const { return m_strip.bottom() + scene(1).pixelSize().height(); }
    /// The column of the event that is drawn closest to a point, or -1.
    int columnAt(const QPointF &point) const;
    int runAt(const QPointF &point) const { return point.y() < m_strip.center().y() ? 0 : 1; }
    ShapeSource sourceAt(const QPointF &point) const;

private:
    std::array<Timeline, 2> m_runs;
    std::array<TimelineModel, 2> m_models;
    std::array<QList<int>, 2> m_columns;     ///< The column of each visible event.
    std::array<int, 2> m_divergence{-1, -1}; ///< The first event of each run after the common prefix.
    QString m_sentence;
    std::array<Scene, 2> m_scenes;
    QRectF m_strip; ///< Between the runs.
    Scene m_stripScene;
};

} // namespace retrylab
