#pragma once

#include "model/design/design.h"

#include <QFont>
#include <QList>
#include <QPointF>

#include <utility>

namespace retrylab {

/// The geometry of a rail: where its steps and kill points are, and how their labels fit at the full text size.
struct RailLayout
{
    /// A text fitted into a width: on one line, on two, or left out.
    struct Caption
    {
        QString text;
        int lines = 1;
    };

    RailLayout() = default;
    /// `hasMarkers` leaves room for an outcome marker at each end.
    RailLayout(const Design &design, const QFont &railFont, qreal railWidth, bool hasMarkers);

    qreal gapX(int gap) const { return margin + gap * pitch; }
    qreal stepX(int step) const { return margin + (step + 0.5) * pitch; }
    /// The left and right edges of a commit group's box.
    std::pair<qreal, qreal> boxEdges(const CommitGroup &group) const;
    /// The nearest kill point.
    int gapAt(qreal x) const;
    /// `inside` means within the step that follows the kill point.
    qreal killX(int gap, bool inside) const;
    QPointF markerCentre(int gap) const;

    QFont font;
    int stepCount = 0;
    qreal width = 0, em = 0, margin = 0, pitch = 0;
    qreal pill = 0, boxTop = 0, line = 0, labels = 0, boxBottom = 0, height = 0; ///< From the top.
    QList<Caption> captions;                                                     ///< One for each commit group.
    QList<qreal> labelCentres;                                                   ///< One for each step.
    qreal labelHeight = 0;
    int labelRows = 1;
    bool cutLabels = false;

private:
    Caption fitCaption(const QString &text, qreal room) const;
    void fitLabels(const Design &design);
    void placeLabels(const Design &design);
};

} // namespace retrylab
