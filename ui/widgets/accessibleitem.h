#pragma once

#include <QAccessible>
#include <QWidget>

namespace retrylab {

/// An accessible object that is part of a widget, not a widget itself.
class AccessibleItem : public QAccessibleInterface
{
public:
    AccessibleItem(QWidget &in, QAccessible::Role role) : m_in(in), m_role(role) {}

    bool isValid() const override { return true; }
    QObject *object() const override { return nullptr; }
    QWindow *window() const override { return parent()->window(); }
    QAccessibleInterface *parent() const override { return QAccessible::queryAccessibleInterface(&m_in); }
    QAccessibleInterface *child(int) const override { return nullptr; }
    QAccessibleInterface *childAt(int, int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface *) const override { return -1; }
    void setText(QAccessible::Text, const QString &) override {}
    QRect rect() const override { return parent()->rect(); }
    QAccessible::Role role() const override { return m_role; }
    QAccessible::State state() const override
    {
        QAccessible::State state;
        state.invisible = !m_in.isVisible();
        return state;
    }

private:
    QWidget &m_in;
    QAccessible::Role m_role;
};

} // namespace retrylab
