#include "widgets/accessibleitemlist.h"

#include "widgets/accessibleitem.h"

#include <QAccessibleWidget>
#include <QEvent>
#include <QHash>

#include <utility>

namespace retrylab {

namespace {

/// One place. Nothing on screen is behind it but the widget that paints them all.
class PlaceEntry : public AccessibleItem
{
public:
    PlaceEntry(QWidget &in, const AccessibleItemList &places, int place)
        : AccessibleItem(in, QAccessible::ListItem), m_in(in), m_places(places), m_place(place)
    {
    }

    int place() const { return m_place; }
    QString text(QAccessible::Text what) const override
    {
        return what == QAccessible::Name && m_place < m_places.itemCount() ? m_places.itemText(m_place) : QString();
    }
    QAccessible::State state() const override
    {
        QAccessible::State state = AccessibleItem::state();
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

class PlaceList : public QAccessibleWidget
{
public:
    PlaceList(QWidget *widget, const AccessibleItemList &places) : QAccessibleWidget(widget, QAccessible::List), m_places(places)
    {
    }
    ~PlaceList() override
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
            m_entries.insert(place, QAccessible::registerAccessibleInterface(new PlaceEntry(*widget(), m_places, place)));
        return QAccessible::accessibleInterface(m_entries.value(place));
    }
    int indexOfChild(const QAccessibleInterface *child) const override
    {
        const auto *entry = dynamic_cast<const PlaceEntry *>(child);
        return entry ? entry->place() : -1;
    }
    QAccessibleInterface *childAt(int, int) const override { return nullptr; }
    QAccessibleInterface *focusChild() const override { return widget()->hasFocus() ? child(m_places.currentItem()) : nullptr; }

    /// Whoever comes back to the widget wants to hear where it stands.
    void forgetTold() { m_told = -1; }
    void tell()
    {
        const int place = m_places.currentItem();
        if (!widget()->hasFocus() || place < 0 || place >= childCount())
            return;
        const QString text = m_places.itemText(place);
        if (place == m_told && text == m_toldText)
            return;
        if (place == m_told) // A screen reader takes the same entry for old news, whatever it says now.
            QAccessible::deleteAccessibleInterface(m_entries.take(place));
        m_told = place;
        m_toldText = text;
        QAccessibleEvent reached(child(place), QAccessible::Focus);
        QAccessible::updateAccessibility(&reached);
    }

private:
    const AccessibleItemList &m_places;
    mutable QHash<int, QAccessible::Id> m_entries; ///< Of those that were asked for.
    int m_told = -1;
    QString m_toldText;
};

/// Qt speaks of the widget after it has got the keyboard; the place is to be heard after that.
void tellSoon(QWidget &widget, bool isAnew)
{
    QMetaObject::invokeMethod(
        &widget,
        [&widget, isAnew] {
            auto *list = dynamic_cast<PlaceList *>(QAccessible::queryAccessibleInterface(&widget));
            if (!list)
                return;
            if (isAnew)
                list->forgetTold();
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
            tellSoon(m_widget, true);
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
    if (widget->hasFocus()) // It is asked for because it has just got it.
        tellSoon(*widget, true);
    return new PlaceList(widget, *places);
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

void AccessibleItemList::announceCurrentItem() const
{
    auto *widget = dynamic_cast<QWidget *>(const_cast<AccessibleItemList *>(this));
    if (widget && widget->hasFocus())
        tellSoon(*widget, false);
}

} // namespace retrylab
