#pragma once

#include "support/waitlimit.h"

#include <QEventLoop>
#include <QTimer>

namespace retrylab {

/// An event loop that aborts the suite if nothing ends it within the wait limit.
class LimitedEventLoop : public QEventLoop
{
public:
    int exec()
    {
        QTimer limit;
        limit.callOnTimeout([] { qFatal("the event loop did not end within the wait limit"); });
        limit.start(waitLimitMs());
        return QEventLoop::exec();
    }
};

} // namespace retrylab
