#include "window/windowzoom.h"

#include "widgets/scaledfont.h"

#include <QEvent>
#include <QMainWindow>
#include <QStatusBar>

#include <algorithm>

namespace retrylab {

WindowZoom::WindowZoom(QMainWindow &window) : QObject(&window), m_window(window)
{
    window.installEventFilter(this);
}

void WindowZoom::setEnabled(bool enabled)
{
    m_isEnabled = enabled;
    apply();
}

bool WindowZoom::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        apply();
    return QObject::eventFilter(watched, event);
}

void WindowZoom::apply()
{
    constexpr QSize unzoomed(1366, 768);
    constexpr int maxTenths = 14;
    const int room = std::min(10 * m_window.width() / unzoomed.width(), 10 * m_window.height() / unzoomed.height());
    const int tenths = m_isEnabled ? std::clamp(room, 10, maxTenths) : 10;
    for (QWidget *part : std::initializer_list<QWidget *>{m_window.centralWidget(), m_window.statusBar()}) {
        if (tenths > 10)
            part->setFont(scaledFont(m_window.font(), tenths / 10.0));
        else if (part->testAttribute(Qt::WA_SetFont))
            part->setFont({});
    }
}

} // namespace retrylab
