#pragma once

#include "export/lecture/slide.h"
#include "model/history/timeline.h"

namespace retrylab {

/// The answer to a step's question as handouts print it, in the current language.
struct SlideAnswer
{
    QString title;         ///< The lesson, if the step states one. Otherwise the answer, or the result of the run, in a sentence.
    QString explanation;   ///< The conclusion, or else the result, without repeating the title. May be empty.
    QString choice;        ///< "Answer: 3", if that says more than the right option. Otherwise empty.
    qsizetype position;    ///< The number of events before the state that the question is about.
    Moment moment;         ///< That state.
    QString momentName;    ///< Empty if that is the end of the run.
    QString question = {}; ///< Without its details. Empty if there is none.
    QStringList options = {}; ///< Each follows a circle, which is filled for the right one.
    int rightOption = -1;
};

SlideAnswer slideAnswerOf(const SavedRun &run);
/// "The crash leaves 1 job and 0 records."
QString crashRowsSentence(const Moment &now);
/// Without process IDs and measured times.
Timeline maskedTimelineOf(const Recording &run);

} // namespace retrylab
