#pragma once

#include "export/lecture/notesfigure.h"

namespace retrylab {

/// A lecture as Markdown slides for Pandoc, in the current language: two for each run, each with one picture beside its text.
/// The tables are in the picture, because Pandoc drops or overlaps a second picture or table in a column.
QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFile);
/// The same for the layouts of restyledReference(), which have the text above a picture as wide as the slide.
QString lectureDeck(const QList<SavedRun> &runs, const NotesFigureSource &figureFile);

} // namespace retrylab
