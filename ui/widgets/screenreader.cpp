#include "widgets/screenreader.h"

#include "widgets/accessibleitem.h"

#include <QEvent>
#include <QTimer>

#include <utility>

namespace retrylab {

namespace {

constexpr int kStaysMs = 600;
constexpr int kRecent = 4;

/// Screen readers speak a notification when it is shown. The widget cannot have that role itself, because it is shown whenever
/// its page is.
class Notification : public AccessibleItem
{
public:
    Notification(QWidget &in, QString text) : AccessibleItem(in, QAccessible::Notification), m_text(std::move(text)) {}
    QString text(QAccessible::Text what) const override { return what == QAccessible::Name ? m_text : QString(); }

private:
    QString m_text;
};

/// Remembers what a widget has announced.
class Voice : public QObject
{
public:
    explicit Voice(QWidget &widget) : QObject(&widget), m_widget(widget)
    {
        setObjectName(name());
        widget.installEventFilter(this);
        m_stays.setSingleShot(true);
        m_stays.setInterval(kStaysMs);
        connect(&m_stays, &QTimer::timeout, this, &Voice::say);
    }
    ~Voice() override
    {
        while (!m_recent.isEmpty())
            QAccessible::deleteAccessibleInterface(m_recent.takeFirst());
    }
    Q_DISABLE_COPY_MOVE(Voice)

    static Voice &of(QWidget &widget)
    {
        auto *known = static_cast<Voice *>(widget.findChild<QObject *>(name(), Qt::FindDirectChildrenOnly));
        return known ? *known : *new Voice(widget);
    }

    void take(const QString &text, Speak when)
    {
        if (text == m_text)
            return;
        m_text = text;
        m_widget.setAccessibleName(text);
        m_stays.stop();
        if (text.isEmpty())
            m_said.clear();
        else if (when == Speak::Debounced)
            m_stays.start();
        else
            say();
    }

    void announce(const QString &text)
    {
        if (m_recent.size() == kRecent)
            QAccessible::deleteAccessibleInterface(m_recent.takeFirst());
        auto *notification = new Notification(m_widget, text);
        m_recent << QAccessible::registerAccessibleInterface(notification);
        QAccessibleEvent shown(notification, QAccessible::ObjectShow);
        QAccessible::updateAccessibility(&shown);
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Show && !m_stays.isActive())
            say();
        return QObject::eventFilter(watched, event);
    }

private:
    static QString name() { return QStringLiteral("voice"); }

    void say()
    {
        if (m_text == m_said || !m_widget.isVisible())
            return;
        m_said = m_text;
        announce(m_text);
    }

    QWidget &m_widget;
    QString m_text, m_said;
    QTimer m_stays;
    QList<QAccessible::Id> m_recent; ///< Kept alive, because a screen reader fetches the text after the event.
};

} // namespace

void speak(QWidget &widget, const QString &text, Speak when)
{
    Voice::of(widget).take(text, when);
}

void announce(QWidget &widget, const QString &text)
{
    Voice::of(widget).announce(text);
}

} // namespace retrylab
