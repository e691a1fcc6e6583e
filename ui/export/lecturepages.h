#pragma once

#include "export/figurefile.h"
#include "export/lecture/notesfigure.h"
#include "pages/lecture/editor/slidepreview.h"

// The printed forms of a lecture, in the current language. Use them in the GUI thread.
namespace retrylab {

/// 16:9 pages: the question and the answer for each run, and one for each text slide.
Document lectureSlides(const QList<SavedRun> &runs, Scheme scheme);
/// Those of them that show one side of one slide.
QList<SlidePreview::Painting> slidePages(const SlideSide &side, Scheme scheme);
/// A4 pages in greyscale, with room for a prediction and a reason. They leave out the text slides.
Document lectureWorksheet(const QList<SavedRun> &runs);
Document lectureAnswerKey(const QList<SavedRun> &runs);
/// One run with its title and conclusion. `number` counts from 1, and appears in error messages.
Figure lectureFigure(const SavedRun &run, qsizetype number, Scheme scheme, FigurePreset preset = FigurePreset::Page);

/// A question, an answer or the picture of a text slide, in pixels of a 1280 by 720 slide. These three functions return one
/// figure, unless a long trace needs further pages.
QList<Figure> slideFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, QSizeF size);
/// The pictures for slides ignore `preset`.
QList<Figure> notesFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, FigurePreset preset);
/// For the handout on the pages of restyledReference().
QList<Figure> wordFigures(const SavedRun &run, qsizetype number, NotesFigure which);

} // namespace retrylab
