#pragma once

namespace retrylab {

/// Seccomp does not show the result of a call that it allows. The preloaded library therefore reports a disk error by calling
/// fsync() with this invalid descriptor minus the errno.
constexpr int kDiskErrorDescriptor = -1'000'000;

} // namespace retrylab
