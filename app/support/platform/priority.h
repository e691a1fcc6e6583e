#pragma once

namespace retrylab {

/// Makes the calling thread yield to the rest of the program. On Linux, the processes that it starts inherit this.
void lowerThreadPriority();

} // namespace retrylab
