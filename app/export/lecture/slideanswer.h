#pragma once

#include "export/lecture/slide.h"
#include "model/history/timeline.h"

namespace retrylab {

/// The answer to a step's question as handouts print it, in the current language.
struct SlideAnswer
{
    QString title;       ///< The lesson, if the step states one. Otherwise the answer, or the result of the run, in a sentence.
    QString explanation; ///< The conclusion, or else the result, without repeating the title. May be empty.
    QString choice;      ///< "Answer: 2". Empty if there is no question.
    qsizetype position;  ///< The number of events before the state that the question is about.
    Moment moment;       ///< That state.
    QString momentName;  ///< Empty if that is the end of the run.
};

SlideAnswer slideAnswerOf(const SavedRun &run);
/// Without process IDs and measured times.
Timeline maskedTimelineOf(const Recording &run);

} // namespace retrylab
