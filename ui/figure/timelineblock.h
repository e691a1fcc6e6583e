#pragma once

#include "figure/figureblock.h"
#include "narration/tracealignment.h"
#include "timeline/timelinegeometry.h"

#include <QList>

#include <vector>

namespace retrylab {

/// The space-time diagram of one run, or of two aligned runs. A diagram that is too wide wraps onto further lines.
class TimelineBlock : public FigureBlock
{
public:
    /// `position` is the moment to mark, or kNoPosition.
    TimelineBlock(const FigureLook &look, const Recording &recording, qsizetype position, const QString &fileName);
    /// Shows the first `columns` columns of both runs, with a line where they diverge.
    TimelineBlock(const FigureLook &look, const TraceAlignment &clock, int columns, const QString &fileName);
    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    struct Line
    {
        int first = 0;
        int last = 0;
    }; ///< A range of columns.
    /// One run.
    struct Part
    {
        Timeline timeline;
        TimelineLayout layout;
        SlotColumns columns;
        TimelineGeometry geometry;
        qreal height = 0; ///< The height of one line.
    };
    void paintPart(QPainter &painter, const Part &part, const QRectF &room, const Line &line) const;
    int columnCount() const;

    FigureLook m_look;
    std::vector<Part> m_parts; ///< Never reallocated, because each layout refers to the timeline in its Part.
    qsizetype m_position;
    QString m_fileName;
    int m_divergence = -1; ///< The first column in which the two runs differ.
    QString m_sentence;    ///< Describes the divergence. Drawn between the runs.
    qreal m_titles = 0;
    qreal m_height = 0; ///< The height of one line, summed over the runs.
    qreal m_gap = 0;
    QList<Line> m_lines;
};

} // namespace retrylab
