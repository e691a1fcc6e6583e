#include "window/wakelock.h"

#if defined(Q_OS_LINUX)
#include <QDBusConnection>
#include <QDBusMessage>
#include <QFileInfo>
#include <QThreadPool>
#include <QUrl>
#include <QUuid>
#elif defined(Q_OS_WIN)
#include <qt_windows.h>
#endif

using namespace Qt::StringLiterals;

namespace retrylab {

#if defined(Q_OS_LINUX)

namespace {

/// Empty if there is no session bus. QDBusConnection::sessionBus() could launch one, which would outlive the app.
QString sessionBusAddress()
{
    if (qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS"))
        return qEnvironmentVariable("DBUS_SESSION_BUS_ADDRESS");
    const QString folder = qEnvironmentVariable("XDG_RUNTIME_DIR"), socket = folder + u"/bus"_s;
    if (folder.isEmpty() || !QFileInfo::exists(socket))
        return {};
    return u"unix:path="_s + QString::fromLatin1(QUrl::toPercentEncoding(socket, "/", "~"));
}

} // namespace

/// An inhibition ends when its sender disconnects. So each has its own connection, and nothing waits for the service's reply.
class WakeLock::Request
{
public:
    Request() = default;
    ~Request() { QDBusConnection::disconnectFromBus(m_connection); }
    Q_DISABLE_COPY_MOVE(Request)

    static std::shared_ptr<Request> start()
    {
        const QString address = sessionBusAddress();
        if (address.isEmpty())
            return {};
        auto request = std::make_shared<Request>();
        QThreadPool::globalInstance()->start([request, address, reason = tr("Presenting")] { request->send(address, reason); });
        return request;
    }

private:
    /// Blocks while it connects.
    void send(const QString &address, const QString &reason) const
    {
        const QString service = u"org.freedesktop.ScreenSaver"_s;
        QDBusMessage call = QDBusMessage::createMethodCall(service, u"/org/freedesktop/ScreenSaver"_s, service, u"Inhibit"_s);
        call.setAutoStartService(false);
        QDBusConnection::connectToBus(address, m_connection).send(call << u"Retry Lab"_s << reason);
    }

    QString m_connection = QUuid::createUuid().toString();
};

#elif defined(Q_OS_WIN)

/// The execution state belongs to the calling thread, which is the GUI thread.
class WakeLock::Request
{
public:
    Request() { SetThreadExecutionState(ES_CONTINUOUS | ES_DISPLAY_REQUIRED | ES_SYSTEM_REQUIRED); }
    ~Request() { SetThreadExecutionState(ES_CONTINUOUS); }
    Q_DISABLE_COPY_MOVE(Request)

    static std::shared_ptr<Request> start() { return std::make_shared<Request>(); }
};

#else

class WakeLock::Request
{
public:
    static std::shared_ptr<Request> start() { return {}; }
};

#endif

void WakeLock::setHeld(bool held)
{
    if (!held)
        m_request.reset();
    else if (!m_request)
        m_request = Request::start();
}

} // namespace retrylab
