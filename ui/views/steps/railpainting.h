#pragma once

#include "views/steps/railview.h"

namespace retrylab {

/// With a line break at the space nearest to the middle, if there is one.
QString wrappedInTwo(const QString &text);
QString stateSentence(RailView::State state);

} // namespace retrylab
