#pragma once

#include <QJsonObject>

namespace retrylab {

/// Converts the break tasks of a lesson.json of format 1 to 3 to the current form. Invalid values are left for the reader to
/// report.
QJsonObject upgradePuzzles(QJsonObject lesson);

} // namespace retrylab
