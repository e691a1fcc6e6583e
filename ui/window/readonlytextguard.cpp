#include "window/readonlytextguard.h"

#include <QCoreApplication>
#include <QInputMethodQueryEvent>
#include <QPlainTextEdit>
#include <QTextEdit>

namespace retrylab {

namespace {

bool isReadOnlyTextView(const QObject *object)
{
    if (const auto *rich = qobject_cast<const QTextEdit *>(object))
        return rich->isReadOnly();
    const auto *plain = qobject_cast<const QPlainTextEdit *>(object);
    return plain && plain->isReadOnly();
}

} // namespace

ReadOnlyTextGuard::ReadOnlyTextGuard(QObject *parent) : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool ReadOnlyTextGuard::eventFilter(QObject *watched, QEvent *event)
{
    const bool isQuery = event->type() == QEvent::InputMethodQuery;
    if ((!isQuery && event->type() != QEvent::InputMethod) || !isReadOnlyTextView(watched))
        return false;
    if (isQuery) // Letter keys then reach the window's shortcuts.
        static_cast<QInputMethodQueryEvent *>(event)->setValue(Qt::ImEnabled, false);
    event->setAccepted(isQuery);
    return true;
}

} // namespace retrylab
