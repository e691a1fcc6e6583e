#pragma once

#include "export/blocks/figureblock.h"
#include "model/history/timeline.h"
#include "views/timeline/comparison.h"
#include "views/timeline/model/timelinemodel.h"

namespace retrylab {

struct FigureContent;

/// The diagram of a whole run. A long run wraps or is summarised.
class TimelineBlock : public FigureBlock
{
public:
    /// `recording` is the run of `content`, which may have been masked.
    TimelineBlock(const FigureLook &look, const Recording &recording, const FigureContent &content);
    Q_DISABLE_COPY_MOVE(TimelineBlock) // The model points to the timeline.
    ~TimelineBlock() override = default;

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void setMinTextScale(qreal scale) override { m_minTextScale = scale; }
    void paint(QPainter &painter, const QRectF &area) override;

private:
    FigureLook m_look;
    qreal m_minTextScale = 0;
    SceneFont m_font;
    Timeline m_timeline;
    TimelineModel m_model;
    qsizetype m_position;
    int m_request;
    QString m_fileName;
    TrafficOptions m_traffic;
    Scene m_scene;
};

/// The diagrams of two runs, with a line where they first differ.
class ComparisonBlock : public FigureBlock
{
public:
    /// Shows the first `columns` columns of both runs.
    ComparisonBlock(const FigureLook &look, const TraceAlignment &alignment, int columns, QString fileName);

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    FigureLook m_look;
    SceneFont m_font;
    Comparison m_comparison;
    QString m_fileName;
};

} // namespace retrylab
