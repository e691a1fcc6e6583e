#pragma once

#include "export/runfile/runfile.h"

#include <functional>

namespace retrylab {

enum class NotesFigure { Steps, Timeline, Storage };
/// Provides a figure of the step with this index, and returns its file name. Only a timeline may have several pages.
using NotesFigureSource = std::function<QStringList(qsizetype index, NotesFigure which)>;

/// A lecture as Markdown in the current language, with pipe tables and alternative text. Each heading starts a slide in Pandoc.
QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFiles);
/// `page` counts from 0.
QString timelineHeading(qsizetype page, qsizetype pageCount);

} // namespace retrylab
