#pragma once

#include "handlers/tracing/sourceline.h"
#include "pages/coding/editor/linemark.h"

#include <QList>

namespace retrylab {

struct Playback;

/// The marks in the file with this name after `position` events: where each process is, and where faults have struck.
QList<LineMark> playbackMarks(const Playback &playback, int position, const QString &fileName);
/// Leaves only the cause of a failure, if it is known, as a mark of the kind Fault, and puts that first.
QList<LineMark> withCauseMark(QList<LineMark> marks, const std::optional<SourceLine> &cause);

} // namespace retrylab
