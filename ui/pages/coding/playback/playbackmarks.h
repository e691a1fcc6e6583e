#pragma once

#include "pages/coding/editor/linemark.h"

#include <QList>

namespace retrylab {

struct Playback;

/// The marks in the file with this name after `position` events: where each process is, and where faults have struck.
QList<LineMark> playbackMarks(const Playback &playback, int position, const QString &fileName);
/// Puts a mark for the cause of a failure first, and makes it the only one of the kind Fault.
QList<LineMark> withCauseMark(QList<LineMark> marks, int line);

} // namespace retrylab
