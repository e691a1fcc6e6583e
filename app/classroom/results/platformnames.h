#pragma once

#include <QString>

namespace retrylab {

/// The part of a student's or group's name that is the same in Moodle's folder names and in its sheets.
QString moodleNameKey(const QString &name);

/// Whether both can be one person's name. Platforms remove punctuation and spaces, and may change the order of the names or
/// leave out a middle name.
bool isSamePersonName(const QString &first, const QString &second);

/// Whether Moodle shows this word in place of a name during blind marking, in English or Korean.
bool isBlindMarkingName(const QString &name);

} // namespace retrylab
