#pragma once

#include "export/figure.h"
#include "export/textprobe.h"
#include "trace/runtracebuilder.h"

#include <algorithm>

namespace retrylab {

/// A figure as a reader sees it on paper.
struct PrintedFigure
{
    static constexpr double halfA4Mm = 125, leastPoints = 8;

    double heightMm;
    double smallestPoints = 99;
    QString text; ///< Without spaces, because lines break at them.

    explicit PrintedFigure(const Figure &figure) : heightMm(figure.size().height() * 25.4 / 96)
    {
        const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        for (const TextProbe::Word &word : probe->words()) {
            smallestPoints = std::min(smallestPoints, word.box.height() * 72 / 96);
            text += word.text.simplified().remove(u' ');
        }
    }

    /// With an external service or a lease, a figure can need more than half a page.
    static double roomFor(const Recording &run)
    {
        const auto isService = [](const TraceLane &lane) { return lane.kind == TraceLane::Kind::Service; };
        const bool isLarge = std::ranges::any_of(buildTrace(run).lanes, isService) ||
                             run.experiment.design.id == u"in-progress-lease";
        return isLarge ? FigureOptions::pageHeightMm : halfA4Mm;
    }

    bool names(const QString &words) const { return text.contains(words.simplified().remove(u' '), Qt::CaseInsensitive); }
    /// Empty if it is low enough, is legible and has all these words.
    QString problem(const QStringList &expected, double maxHeightMm = halfA4Mm) const
    {
        if (heightMm > maxHeightMm || smallestPoints < leastPoints)
            return QString("%1 mm high, with text of %2 pt").arg(heightMm, 0, 'f', 0).arg(smallestPoints, 0, 'f', 1);
        const auto missing = std::ranges::find_if_not(expected, [this](const QString &words) { return names(words); });
        return missing == expected.end() ? QString() : "does not name " + *missing;
    }
};

} // namespace retrylab
