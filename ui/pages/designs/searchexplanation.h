#pragma once

#include "narration/why.h"
#include "views/search/searchsession.h"

namespace retrylab {

/// Why the selected outcome occurs. If it has no recorded run, or `chosen` is null, how this kind of search works.
/// It has no verdict, because the headline states the result.
Why searchExplanation(Way way, const SearchOutcome *chosen, const AttackReport *attack);

} // namespace retrylab
