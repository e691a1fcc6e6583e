#pragma once

#include <atomic>

namespace retrylab {

/// The contents of the file that RETRYLAB_FAULT_PLAN names. Every process that preloads failingcalls.cpp maps it.
struct CallFaults
{
    enum Calls { Writes, ProcessStarts };

    Calls calls = Writes;
    int first = 0, last = 0; ///< The calls that fail, counted from 1.
    int error = 0;           ///< Their errno.
    std::atomic<int> count = 0;
};

} // namespace retrylab
