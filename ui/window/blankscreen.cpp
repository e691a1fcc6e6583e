#include "window/blankscreen.h"

#include <QKeyEvent>

namespace retrylab {

BlankScreen::BlankScreen(QWidget &window) : QWidget(&window)
{
    setObjectName(QStringLiteral("blankScreen"));
    setAccessibleName(tr("The screen is blank. Press any key to continue."));
    setPalette(QPalette(Qt::black, Qt::black));
    setAutoFillBackground(true);
    setCursor(Qt::BlankCursor);
    setGeometry(window.rect());
    window.installEventFilter(this);
    show();
    raise();
    setFocus();
}

bool BlankScreen::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::ShortcutOverride && type != QEvent::KeyPress && type != QEvent::MouseButtonPress)
        return QWidget::event(event);
    event->accept();
    if (type == QEvent::MouseButtonPress || (type == QEvent::KeyPress && !static_cast<QKeyEvent *>(event)->isAutoRepeat())) {
        parentWidget()->setFocus();
        hide();
        deleteLater();
    }
    return true;
}

bool BlankScreen::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        setGeometry(parentWidget()->rect());
    return QWidget::eventFilter(watched, event);
}

} // namespace retrylab
