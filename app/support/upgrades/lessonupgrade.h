#pragma once

#include <QJsonObject>

namespace retrylab {

/// Converts a lesson.json to the current form. Invalid values are left for the reader to report.
QJsonObject upgradeLesson(QJsonObject lesson);

/// What a lesson runs and asks, in format 1 or 2. Hand-ins store a checksum of this, so the result must never change.
/// Takes the lesson.json as it was written, before upgradeLesson().
QJsonObject lessonForChecksum(QJsonObject lesson);

} // namespace retrylab
