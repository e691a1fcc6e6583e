#pragma once

#include "course/progress/handin.h"

namespace retrylab {

// What a learner hands in, in the current language: the code, the written answers, and the predictions with their results.
// The file also contains them as data; see readHandIn().

/// A whole page with its texts escaped.
QString reportHtml(const QList<Lesson> &lessons, const HandIn &handIn);
QString reportMarkdown(const QList<Lesson> &lessons, const HandIn &handIn);

} // namespace retrylab
