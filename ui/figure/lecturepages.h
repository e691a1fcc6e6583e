#pragma once

#include "figure/figurefile.h"
#include "runfile/runfile.h"

// The printed forms of a lecture, in the current language. Use them in the GUI thread.
namespace retrylab {

/// Two 16:9 pages for each run: the question, then the answer.
Document lectureSlides(const QList<SavedRun> &runs, Scheme scheme);
/// A4 pages in greyscale, with room for a prediction and a reason.
Document lectureWorksheet(const QList<SavedRun> &runs);
Document lectureAnswerKey(const QList<SavedRun> &runs);
/// One run with its title and conclusion. `number` counts from 1, and appears in error messages.
Figure lectureFigure(const SavedRun &run, qsizetype number, Scheme scheme);

} // namespace retrylab
