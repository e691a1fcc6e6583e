#pragma once

#include "figure/figureblock.h"
#include "narration/tracealignment.h"
#include "timeline/timelinegeometry.h"

#include <QList>

#include <vector>

namespace retrylab {

/// The space-time diagram of a whole run, or of two on one clock. One too long for the width goes on below, like lines of music.
class TimelineBlock : public FigureBlock
{
public:
    /// position: the moment that is marked, or kNoPosition.
    TimelineBlock(const FigureLook &look, const Recording &recording, qsizetype position, const QString &fileName);
    /// As they are when the first so many columns are over, with a line where they part.
    TimelineBlock(const FigureLook &look, const TraceAlignment &clock, int columns, const QString &fileName);
    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    struct Line
    {
        int first = 0;
        int last = 0;
    }; ///< Columns.
    /// One run.
    struct Part
    {
        Timeline timeline;
        TimelineLayout layout;
        SlotColumns columns;
        TimelineGeometry geometry;
        qreal height = 0; ///< Of one line.
    };
    void paintPart(QPainter &painter, const Part &part, const QRectF &room, const Line &line) const;
    int columnCount() const;

    FigureLook m_look;
    std::vector<Part> m_parts; ///< Never moved: each layout looks at the timeline beside it.
    qsizetype m_position;
    QString m_fileName;
    int m_divergence = -1; ///< The column before which two part.
    QString m_sentence;    ///< What is said of that, between them.
    qreal m_titles = 0;
    qreal m_height = 0; ///< Of one line, of all runs.
    qreal m_gap = 0;
    QList<Line> m_lines;
};

} // namespace retrylab
