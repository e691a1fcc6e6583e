#include "session/exportable.h"

#include "support/i18n/contexts.h"

namespace retrylab {

QString figurePartLabel(FigurePart part)
{
    switch (part) {
    case FigurePart::Verdict: return FigureText::tr("Verdict");
    case FigurePart::KillPointResults: return FigureText::tr("Steps with outcomes");
    case FigurePart::Periods: return FigureText::tr("Retention period and retry window");
    case FigurePart::Rail: return FigureText::tr("Steps and kill point");
    case FigurePart::Inside: return FigureText::tr("File operations inside the steps");
    case FigurePart::Diagram: return FigureText::tr("Clients, workers and file");
    case FigurePart::Timeline: return FigureText::tr("Trace");
    case FigurePart::Tables: return FigureText::tr("Tables");
    case FigurePart::Matrix: return FigureText::tr("Outcomes at each kill point");
    case FigurePart::Why: return FigureText::tr("Explanation");
    case FigurePart::Order: return FigureText::tr("Interleaving, step by step");
    case FigurePart::Endings: return FigureText::tr("Possible outcomes");
    case FigurePart::Layers: return FigureText::tr("Memory, page cache and disk");
    case FigurePart::Grid: return FigureText::tr("Verdicts by kill point and level");
    case FigurePart::Commit: return FigureText::tr("Steps and pages of the commit");
    case FigurePart::Levels: return FigureText::tr("Journal modes and levels");
    case FigurePart::Guarantees: return FigureText::tr("Guarantees of each design");
    }
    return {};
}

QString figureTitle(const Design &design)
{
    const QString title = design.title();
    return title.left(1).toUpper() + title.mid(1);
}

QList<FigurePart> FigureContent::parts() const
{
    QList<FigurePart> parts;
    if (run && run->experiment.isTraffic())
        parts << FigurePart::Verdict;
    if (!fates.isEmpty())
        parts << FigurePart::KillPointResults;
    if (retention)
        parts << FigurePart::Periods;
    if (run)
        parts << FigurePart::Rail << FigurePart::Inside << FigurePart::Diagram << FigurePart::Timeline << FigurePart::Tables
              << FigurePart::Layers;
    else if (clock)
        parts << FigurePart::Timeline << FigurePart::Tables;
    if (!cases.isEmpty())
        parts << FigurePart::Matrix;
    if (run)
        parts << FigurePart::Why;
    if (schedule)
        parts << FigurePart::Order;
    if (!endings.isEmpty())
        parts << FigurePart::Endings;
    if (grid)
        parts << FigurePart::Grid;
    if (commit.analysis)
        parts << FigurePart::Commit;
    if (!levels.isEmpty())
        parts << FigurePart::Levels;
    if (guarantees)
        parts << FigurePart::Guarantees;
    return parts;
}

} // namespace retrylab
