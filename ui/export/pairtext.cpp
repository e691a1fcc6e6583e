#include "export/pairtext.h"

#include "export/lecture/trafficcaption.h"
#include "support/i18n/contexts.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString titleOfDesigns(const Design &first, const Design &second)
{
    const QString title = figureTitle(first), other = figureTitle(second);
    return title == other ? title : title + u" / "_s + other;
}

} // namespace

QString defaultFigureTitle(const FigureContent &content)
{
    if (content.clock && content.showsComparison())
        return titleOfDesigns(content.clock->run(0).experiment().design, content.clock->run(1).experiment().design);
    if (content.run && showsTrafficPair(content))
        return titleOfDesigns(content.run->baseline->experiment.design, content.run->experiment.design);
    return content.title;
}

bool showsTrafficPair(const FigureContent &content)
{
    return content.run && content.run->baseline && content.run->experiment.isTraffic() && content.request < 0;
}

QString trafficPairVerdict(const Baseline &before, const Moment &after)
{
    const QList<TrafficCaption> pair = trafficCaptions(withBaseline(before, summarizeTraffic(after)));
    return FigureText::tr("Before: %1. After: %2.").arg(pair.constFirst().result, pair.constLast().result);
}

QString trafficSideName(int side)
{
    return side == 0 ? FigureText::tr("Before") : FigureText::tr("After");
}

} // namespace retrylab
