#pragma once

#include "export/runfile/runfile.h"

#include <functional>

namespace retrylab {

/// The pictures in the editable forms of a lecture. A question and an answer have the shape of half a slide.
enum class NotesFigure { Steps, Timeline, Storage, Question, Answer, Guarantees, Commit };

/// Provides a figure of the step with this index, and returns its file name. A long trace has one for each page.
using NotesFigureSource = std::function<QStringList(qsizetype index, NotesFigure which)>;

/// The picture of a text slide, once it has been computed.
std::optional<NotesFigure> pictureOfTextSlide(const SavedRun &run);
/// The part of the file name, such as "steps".
QString notesFigureId(NotesFigure which);
/// In the current language. It reveals the result only if the figure does.
QString alternativeTextOf(const SavedRun &run, NotesFigure which);

} // namespace retrylab
