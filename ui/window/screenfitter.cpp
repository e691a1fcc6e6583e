#include "window/screenfitter.h"

#include <QEvent>
#include <QGuiApplication>
#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kWindowSettlingMs = 300;
}

ScreenFitter::ScreenFitter(QWidget &window) : QObject(&window), m_window(window)
{
    m_settling.setSingleShot(true);
    m_settling.setInterval(kWindowSettlingMs);
    m_settling.callOnTimeout(this, &ScreenFitter::fit);
    for (const QScreen *screen : QGuiApplication::screens())
        watch(screen);
    connect(qGuiApp, &QGuiApplication::screenAdded, this, &ScreenFitter::watch);
    connect(qGuiApp, &QGuiApplication::screenRemoved, this, &ScreenFitter::noteChange);
    window.installEventFilter(this);
}

void ScreenFitter::watch(const QScreen *screen)
{
    connect(screen, &QScreen::geometryChanged, this, &ScreenFitter::noteChange);
    connect(screen, &QScreen::availableGeometryChanged, this, &ScreenFitter::noteChange);
}

void ScreenFitter::noteChange()
{
    m_isFitDue = true;
    m_settling.start();
}

bool ScreenFitter::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::ScreenChangeInternal && m_window.isFullScreen()) // Otherwise the user is dragging the window.
        noteChange();
    else if (m_isFitDue && (type == QEvent::WindowStateChange || type == QEvent::Resize || type == QEvent::Move))
        m_settling.start();
    return QObject::eventFilter(watched, event);
}

void ScreenFitter::fit()
{
    Q_EMIT screenChanged();
    if (m_window.windowState() != Qt::WindowNoState || !m_window.isVisible())
        return;
    m_isFitDue = false;
    QRegion desktop;
    for (const QScreen *screen : QGuiApplication::screens())
        desktop += screen->availableGeometry();
    const QRect frame = m_window.frameGeometry(), room = m_window.screen()->availableGeometry();
    if (QRegion(frame).subtracted(desktop).isEmpty())
        return;
    const QSize border = frame.size() - m_window.size(), size = frame.size().boundedTo(room.size());
    m_window.resize(size - border);
    m_window.move(std::clamp(frame.x(), room.x(), room.x() + room.width() - size.width()),
                  std::clamp(frame.y(), room.y(), room.y() + room.height() - size.height()));
}

} // namespace retrylab
