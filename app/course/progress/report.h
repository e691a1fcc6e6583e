#pragma once

#include "course/progress/handin.h"

namespace retrylab {

// What a learner hands in: for each lesson that was worked on, what was predicted and what the runs showed, in the present
// language. The same is in it as data, see readHandIn().

/// A whole page with its texts escaped.
QString reportHtml(const QList<Lesson> &lessons, const HandIn &handIn);
QString reportMarkdown(const QList<Lesson> &lessons, const HandIn &handIn);

} // namespace retrylab
