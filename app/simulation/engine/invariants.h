#pragma once

namespace retrylab {

struct RunState;

/// Asserts what must hold between two transitions of a run. It visits every client, so it does nothing outside the tests.
void assertInvariants(const RunState &run);

} // namespace retrylab
