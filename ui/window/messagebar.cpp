#include "window/messagebar.h"

#include "widgets/screenreader.h"

#include <QAbstractButton>
#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace retrylab {

MessageBar::MessageBar(QWidget *parent) : Banner(parent), m_text(new QLabel), m_close(new QToolButton)
{
    setObjectName(QStringLiteral("messageBar"));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(10, 4, 4, 4);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_close);
    m_text->setTextFormat(Qt::PlainText); // Paths and SQLite's words are not markup.
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_close->setText(QStringLiteral("✕"));
    m_close->setAutoRaise(true);
    connect(m_close, &QToolButton::clicked, this, &MessageBar::clear);
    hide();
    retranslate();
}

void MessageBar::show(const Error &error)
{
    m_error = error;
    m_hint.clear();
    appear();
}

void MessageBar::hint(const QString &text)
{
    m_error.reset();
    m_hint = text;
    appear();
}

void MessageBar::appear()
{
    speak(*this, {}); // What goes wrong once more is said once more.
    retranslate();
    Banner::show();
    qApp->installEventFilter(this);
}

void MessageBar::clear()
{
    m_error.reset();
    m_hint.clear();
    hide();
    qApp->removeEventFilter(this);
}

/// A message is about what was done last: whoever presses the next button has seen it. When that is let go, as the layout
/// must not move under the mouse.
bool MessageBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonRelease && qobject_cast<QAbstractButton *>(watched) && !isAncestorOf(static_cast<QWidget *>(watched)))
        clear();
    return Banner::eventFilter(watched, event);
}

void MessageBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange && !m_hint.isEmpty())
        clear();
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    Banner::changeEvent(event);
}

void MessageBar::retranslate()
{
    m_text->setText(m_error ? QStringLiteral("⚠  ") + m_error->text() : m_hint);
    m_close->setToolTip(tr("Close this message"));
    m_close->setAccessibleName(m_close->toolTip());
    speak(*this, m_text->text());
    setAlarming(m_error.has_value());
}

} // namespace retrylab
