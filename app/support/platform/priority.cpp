#include "support/platform/priority.h"

#include <QThread>

#ifdef Q_OS_LINUX
#include <sys/resource.h>
#endif

namespace retrylab {

void lowerThreadPriority()
{
#ifdef Q_OS_LINUX
    // Linux ignores QThread's priorities, and gives each thread its own nice value instead.
    constexpr int niceValue = 10;
    setpriority(PRIO_PROCESS, 0, niceValue);
#else
    QThread::currentThread()->setPriority(QThread::LowPriority);
#endif
}

} // namespace retrylab
