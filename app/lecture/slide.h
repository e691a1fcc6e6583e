#pragma once

#include "narration/headline.h"
#include "runfile/runfile.h"

namespace retrylab {

/// What a class is shown with a saved run, in the current language. The author's own texts replace those of its scenario.
struct Slide
{
    QString title;                                ///< Never reveals the result.
    QString caption;                              ///< Shown from the start. May be empty.
    QString conclusion;                           ///< Shown only at the end. May be empty.
    std::optional<CrashQuestion> prediction = {}; ///< Asked before the run.
};

Slide slideOf(const SavedRun &run);

/// A slide for paper, where nobody can step: the conclusion defaults to the final headline, and the prediction to the question
/// after the crash.
Slide printedSlideOf(const SavedRun &run);

} // namespace retrylab
