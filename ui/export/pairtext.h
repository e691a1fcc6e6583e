#pragma once

#include "session/exportable.h"

#include <array>

// The texts of a figure that shows two runs: a comparison, or traffic beside its baseline.
namespace retrylab {

/// The entries of decidingSettings() that both have.
QStringList commonSettings(const Experiment &first, const Experiment &second);
/// The title of a pair names both designs. Any other figure has that of its content.
QString defaultFigureTitle(const FigureContent &content);

struct ComparisonText
{
    QStringList sharedSettings;
    std::array<QString, 2> headings;
};
/// Runs with the same design and crash name those once, and are headed by the settings in which they differ.
ComparisonText comparisonText(const Moment &first, const Moment &second);

/// Traffic with a baseline, unless one of its requests is opened.
bool showsTrafficPair(const FigureContent &content);
/// "Before: 3 duplicated. After: 0 duplicated, 0 lost."
QString trafficPairVerdict(const Baseline &before, const Moment &after);
/// "Before" for 0, and "After" for 1.
QString trafficSideName(int side);

} // namespace retrylab
