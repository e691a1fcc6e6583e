#pragma once

#include "model/history/moment.h"

#include <QWidget>

#include <optional>

namespace retrylab {

/// Draws the file operations of a design's steps for a figure: one lane for each file, with time running to the right.
class FileOpTrack : public QWidget
{
    Q_OBJECT

public:
    struct Place
    {
        int step = -1;
        int op = -1;
    };

    /// `ops` has the operations of each step. `kill` is marked if it is inside a step.
    FileOpTrack(Design design, const QList<QList<FileOp>> &ops, const FaultPlace &kill);

    /// Explains the marks that occur. Empty if there are none.
    QString legend() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    /// If there are too many operations to draw, consecutive writes to one file share a mark.
    struct Mark
    {
        Place place;
        FileOp op;
        int count = 1;
    };
    struct Geometry
    {
        qreal em = 0, left = 0, pitch = 0, laneTop = 0, laneHeight = 0;
        QList<FileRole> lanes;
        QList<qreal> edges; ///< Where the room of each mark begins, and where the last one ends.

        qreal x(qsizetype mark) const { return edges[mark] + pitch / 2; }
        qreal y(FileRole role) const { return laneTop + (qreal(lanes.indexOf(role)) + 0.5) * laneHeight; }
    };

    void gather();
    Geometry geometry() const;
    QList<qreal> edgesFor(qreal left, qreal pitch) const;
    QString laneName(FileRole role) const;
    qsizetype markOf(const Place &place) const;

    Design m_design;
    QList<QList<FileOp>> m_ops;
    QList<Mark> m_marks;
    std::optional<Place> m_kill;
};

} // namespace retrylab
