#pragma once

#include "export/lecture/notesfigure.h"

namespace retrylab {

/// A lecture as a Markdown document for Word, in the current language: one section for each step, with its tables as text.
QString lectureHandout(const QList<SavedRun> &runs, const NotesFigureSource &figureFile);

} // namespace retrylab
