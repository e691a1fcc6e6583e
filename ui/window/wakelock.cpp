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
        const QDBusConnection bus = QDBusConnection::connectToBus(address, m_connection);
        // The screen savers of MATE and Xfce have the same method under their own names.
        for (const QString &owner : {u"freedesktop"_s, u"mate"_s, u"xfce"_s}) {
            const QString service = u"org.%1.ScreenSaver"_s.arg(owner), path = u"/org/%1/ScreenSaver"_s.arg(owner);
            QDBusMessage call = QDBusMessage::createMethodCall(service, path, service, u"Inhibit"_s);
            call.setAutoStartService(false);
            bus.send(call << u"Retry Lab"_s << reason);
        }
    }

    QString m_connection = QUuid::createUuid().toString();
};

#elif defined(Q_OS_WIN)

/// Unlike SetThreadExecutionState(), a power request for the display also keeps the screen saver and the lock screen off.
class WakeLock::Request
{
public:
    Request()
    {
        std::wstring reason = tr("Presenting").toStdWString();
        REASON_CONTEXT context{};
        context.Version = POWER_REQUEST_CONTEXT_VERSION;
        context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
        context.Reason.SimpleReasonString = reason.data();
        m_handle = PowerCreateRequest(&context);
        if (m_handle == INVALID_HANDLE_VALUE)
            return;
        for (const POWER_REQUEST_TYPE type : kTypes)
            PowerSetRequest(m_handle, type);
    }
    ~Request()
    {
        if (m_handle == INVALID_HANDLE_VALUE)
            return;
        for (const POWER_REQUEST_TYPE type : kTypes)
            PowerClearRequest(m_handle, type);
        CloseHandle(m_handle);
    }
    Q_DISABLE_COPY_MOVE(Request)

    static std::shared_ptr<Request> start() { return std::make_shared<Request>(); }

private:
    static constexpr POWER_REQUEST_TYPE kTypes[] = {PowerRequestDisplayRequired, PowerRequestSystemRequired};

    HANDLE m_handle = INVALID_HANDLE_VALUE;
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
