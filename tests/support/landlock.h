#pragma once

#include <QTest>

#ifdef Q_OS_LINUX
#include <unistd.h>
#endif

namespace retrylab {

/// Asks the kernel, so that the product takes no part in it. Not positive without Landlock.
inline long kernelLandlockAbi()
{
#ifdef Q_OS_LINUX
    constexpr long kCreateRuleset = 444, kQueryVersion = 1;
    return syscall(kCreateRuleset, nullptr, 0, kQueryVersion);
#else
    return 0;
#endif
}

inline bool hasLandlock()
{
    return kernelLandlockAbi() > 0;
}

/// tests/run.sh lists these skips, but accepts them even in CI, because nothing can be installed to avoid them.
#define SKIP_WITHOUT_LANDLOCK() \
    if (!hasLandlock())         \
    QSKIP("this system has no Landlock")

} // namespace retrylab
