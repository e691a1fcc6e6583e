#pragma once

#include <QCoreApplication>

#include <utility>

namespace retrylab {

/// Delivers posted events until no layout asks for another pass. Aborts the suite if the layouts never agree.
inline void finishLayout()
{
    struct RequestWatcher : QObject
    {
        bool hasSeenRequest = true;

        bool eventFilter(QObject *, QEvent *event) override
        {
            hasSeenRequest = hasSeenRequest || event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize;
            return false;
        }
    };

    constexpr int mostPasses = 200;
    RequestWatcher watcher;
    QCoreApplication::instance()->installEventFilter(&watcher);
    for (int pass = 0; std::exchange(watcher.hasSeenRequest, false); ++pass) {
        if (pass == mostPasses)
            qFatal("the layout never comes to rest");
        QCoreApplication::sendPostedEvents();
    }
}

} // namespace retrylab
