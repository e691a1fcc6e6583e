#include "export/pairtext.h"

#include "export/lecture/settingstext.h"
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

QString headingOfDifferences(const Experiment &own, Experiment other)
{
    other.emptyFirst = own.emptyFirst; // A run on a temporary file has nothing to empty.
    return differingSettings(own, other).join(u" · ");
}

} // namespace

QStringList commonSettings(const Experiment &first, const Experiment &second)
{
    QStringList settings = decidingSettings(first);
    settings.removeIf([others = decidingSettings(second)](const QString &setting) { return !others.contains(setting); });
    return settings;
}

QString defaultFigureTitle(const FigureContent &content)
{
    if (content.clock && content.showsComparison())
        return titleOfDesigns(content.clock->run(0).experiment().design, content.clock->run(1).experiment().design);
    if (content.run && showsTrafficPair(content))
        return titleOfDesigns(content.run->baseline->experiment.design, content.run->experiment.design);
    return content.title;
}

ComparisonText comparisonText(const Moment &first, const Moment &second)
{
    const Experiment &a = first.experiment(), &b = second.experiment();
    const bool hasSameCrash = a.design == b.design && a.fault.kind == b.fault.kind && a.fault.place == b.fault.place;
    const std::array differences{headingOfDifferences(a, b), headingOfDifferences(b, a)};
    if (!hasSameCrash || differences[0].isEmpty())
        return {sharedSettings(first, second), pairTitles(first, second)};
    QStringList shared = commonSettings(a, b) + sharedSettings(first, second);
    shared.removeDuplicates();
    return {shared, differences};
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
