#pragma once

namespace retrylab {

struct RunState;

/// Asserts what must hold between two transitions of a run. It does nothing in a release build.
void assertInvariants(const RunState &run);

} // namespace retrylab
