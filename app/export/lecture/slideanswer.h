#pragma once

#include "export/lecture/slide.h"
#include "model/history/timeline.h"

namespace retrylab {

/// The answer to a step's question as handouts print it, in the current language.
struct SlideAnswer
{
    QString title;       ///< One sentence. For a step without a question, the result of the run.
    QString explanation; ///< The conclusion, without repeating the title. May be empty.
    qsizetype position;  ///< The number of events before the state that the question is about.
    Moment moment;       ///< That state.
    QString momentName;  ///< Empty if that is the end of the run.
};

SlideAnswer slideAnswerOf(const SavedRun &run);
/// Without process IDs and measured times.
Timeline maskedTimelineOf(const Recording &run);

} // namespace retrylab
