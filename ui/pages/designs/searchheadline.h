#pragma once

#include "narration/headline.h"

namespace retrylab {

class SearchSession;

/// The state or the result of a search in one sentence.
Headline searchHeadline(const SearchSession &search);
/// The search ended at its run limit, or was cancelled.
bool isIncomplete(const SearchSession &search);

} // namespace retrylab
