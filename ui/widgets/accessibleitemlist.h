#pragma once

#include <QRect>
#include <QString>

namespace retrylab {

/// Presents a custom-painted widget to screen readers as a list, with one item for each position that the arrow keys can reach.
/// Inherit from it in addition to QWidget.
class AccessibleItemList
{
public:
    AccessibleItemList();
    virtual ~AccessibleItemList() = default;
    Q_DISABLE_COPY_MOVE(AccessibleItemList)

    virtual int itemCount() const = 0;
    /// The item that has the keyboard cursor, or -1.
    virtual int currentItem() const = 0;
    virtual QString itemText(int place) const = 0;
    /// In the widget. Empty if the item is out of view. By default, it is the whole widget.
    virtual QRect itemRect(int place) const;

    /// Call when the user has moved to another item or changed the current one. Announces it once if the widget has the focus.
    void announceCurrentItem() const;
};

} // namespace retrylab
