#pragma once

#include "model/history/trafficscore.h"

#include <QStringList>

// The texts of the scoreboard, in the current language.
namespace retrylab {

struct ScoreColumn
{
    QString key; ///< In CSV and JSON.
    QString title;
    qint64 value = 0;
};

/// Requests, kills, retries, the four outcomes, and fsyncs.
QList<ScoreColumn> scoreColumns(const TrafficScore &score);
/// The synchronous level and kill point of a row, and whatever else distinguishes it from the others apart from the design.
QString distinguishingSettings(const TrafficSummary &row, const QList<TrafficSummary> &all);
/// "20%"
QString shareText(int perMillion);
/// What the kill point is aimed at: "every first attempt", "request 3", "20% of the attempts" or "the first relay pass".
QString targetText(const Experiment &experiment);
/// A reminder that the counts are not probabilities.
QString countsCaveat();

} // namespace retrylab
