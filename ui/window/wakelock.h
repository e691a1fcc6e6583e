#pragma once

#include <QObject>

#include <memory>

namespace retrylab {

/// Keeps the screen saver and the display's sleep timer off while it is held, on Linux desktops and Windows. It never blocks, and
/// does nothing where the desktop has no such service. The system releases it if the process is killed.
class WakeLock : public QObject
{
    Q_OBJECT
public:
    explicit WakeLock(QObject *parent = nullptr) : QObject(parent) {}

    void setHeld(bool held);

private:
    class Request;
    std::shared_ptr<Request> m_request; ///< Shared with the thread that sends it.
};

} // namespace retrylab
