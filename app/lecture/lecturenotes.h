#pragma once

#include "runfile/runfile.h"

#include <functional>

namespace retrylab {

enum class NotesFigure { Steps, Timeline, Storage };
/// Provides a figure of the step with this index, and returns its file name.
using NotesFigureSource = std::function<QString(qsizetype index, NotesFigure which)>;

/// A lecture as Markdown in the current language, with pipe tables and alternative text. Each heading starts a slide in Pandoc.
QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFile);

} // namespace retrylab
