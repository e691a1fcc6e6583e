#include "widgets/accessibleitemlist.h"

#include "widgets/accessibleitem.h"

#include <QAccessibleWidget>
#include <QEvent>
#include <QHash>

#include <utility>

namespace retrylab {

namespace {

/// The accessible object for one item. It has no widget of its own.
class ItemInterface : public AccessibleItem
{
public:
    ItemInterface(QWidget &in, const AccessibleItemList &places, int place)
        : AccessibleItem(in, QAccessible::ListItem), m_in(in), m_places(places), m_place(place)
    {
    }

    int place() const { return m_place; }
    QString text(QAccessible::Text what) const override
    {
        return what == QAccessible::Name && m_place < m_places.itemCount() ? m_places.itemText(m_place) : QString();
    }
    QRect rect() const override
    {
        const QRect own = m_place < m_places.itemCount() ? m_places.itemRect(m_place) : QRect();
        return own.isEmpty() ? QRect() : QRect(m_in.mapToGlobal(own.topLeft()), own.size());
    }
    QAccessible::State state() const override
    {
        QAccessible::State state = AccessibleItem::state();
        state.offscreen = rect().isEmpty();
        state.selectable = state.focusable = true;
        state.selected = m_place == m_places.currentItem();
        state.focused = state.selected && m_in.hasFocus();
        return state;
    }

private:
    QWidget &m_in;
    const AccessibleItemList &m_places;
    int m_place;
};

class ItemListInterface : public QAccessibleWidget
{
public:
    ItemListInterface(QWidget *widget, const AccessibleItemList &places)
        : QAccessibleWidget(widget, QAccessible::List), m_places(places)
    {
    }
    ~ItemListInterface() override
    {
        for (const QAccessible::Id entry : std::as_const(m_entries))
            QAccessible::deleteAccessibleInterface(entry);
    }

    int childCount() const override { return m_places.itemCount(); }
    QAccessibleInterface *child(int place) const override
    {
        if (place < 0 || place >= childCount())
            return nullptr;
        if (!m_entries.contains(place))
            m_entries.insert(place, QAccessible::registerAccessibleInterface(new ItemInterface(*widget(), m_places, place)));
        return QAccessible::accessibleInterface(m_entries.value(place));
    }
    int indexOfChild(const QAccessibleInterface *child) const override
    {
        const auto *entry = dynamic_cast<const ItemInterface *>(child);
        return entry ? entry->place() : -1;
    }
    QAccessibleInterface *childAt(int, int) const override { return nullptr; }
    QAccessibleInterface *focusChild() const override { return widget()->hasFocus() ? child(m_places.currentItem()) : nullptr; }

    /// Makes the current item be announced again when the focus returns.
    void resetAnnounced() { m_announced = -1; }
    void tell()
    {
        const int place = m_places.currentItem();
        if (!widget()->hasFocus() || place < 0 || place >= childCount())
            return;
        const QString text = m_places.itemText(place);
        if (place == m_announced && text == m_toldText)
            return;
        if (place == m_announced) // Screen readers ignore a repeated event for the same item, even if its text has changed.
            QAccessible::deleteAccessibleInterface(m_entries.take(place));
        m_announced = place;
        m_toldText = text;
        QAccessibleEvent reached(child(place), QAccessible::Focus);
        QAccessible::updateAccessibility(&reached);
    }

private:
    const AccessibleItemList &m_places;
    mutable QHash<int, QAccessible::Id> m_entries; ///< Created on demand.
    int m_announced = -1;
    QString m_toldText;
};

/// Deferred, because Qt announces the widget after it gets the focus, and the item must come after that.
void announceSoon(QWidget &widget, bool isNewFocus)
{
    QMetaObject::invokeMethod(
        &widget,
        [&widget, isNewFocus] {
            auto *list = dynamic_cast<ItemListInterface *>(QAccessible::queryAccessibleInterface(&widget));
            if (!list)
                return;
            if (isNewFocus)
                list->resetAnnounced();
            list->tell();
        },
        Qt::QueuedConnection);
}

class KeyboardWatch : public QObject
{
public:
    explicit KeyboardWatch(QWidget &widget) : QObject(&widget), m_widget(widget) { widget.installEventFilter(this); }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::FocusIn)
            announceSoon(m_widget, true);
        return QObject::eventFilter(watched, event);
    }

private:
    QWidget &m_widget;
};

QAccessibleInterface *placeListOf(const QString &, QObject *object)
{
    const auto *places = dynamic_cast<const AccessibleItemList *>(object);
    auto *widget = qobject_cast<QWidget *>(object);
    if (!places || !widget)
        return nullptr;
    new KeyboardWatch(*widget);
    if (widget->hasFocus()) // Qt asks for the interface because the widget has just got the focus.
        announceSoon(*widget, true);
    return new ItemListInterface(widget, *places);
}

} // namespace

AccessibleItemList::AccessibleItemList()
{
    static const bool isInstalled = [] {
        QAccessible::installFactory(placeListOf);
        return true;
    }();
    Q_UNUSED(isInstalled)
}

QRect AccessibleItemList::itemRect(int) const
{
    const auto *widget = dynamic_cast<const QWidget *>(this);
    return widget ? widget->rect() : QRect();
}

void AccessibleItemList::announceCurrentItem() const
{
    auto *widget = dynamic_cast<QWidget *>(const_cast<AccessibleItemList *>(this));
    if (widget && widget->hasFocus())
        announceSoon(*widget, false);
}

} // namespace retrylab
