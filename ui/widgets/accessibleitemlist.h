#pragma once

#include <QString>

namespace retrylab {

/// What a widget that paints itself, and whose arrow keys go from place to place, is to those who cannot see it: a list with
/// an entry for each place. To be inherited beside QWidget.
class AccessibleItemList
{
public:
    AccessibleItemList();
    virtual ~AccessibleItemList() = default;
    Q_DISABLE_COPY_MOVE(AccessibleItemList)

    virtual int itemCount() const = 0;
    /// Where the keys have come to; -1: nowhere.
    virtual int currentItem() const = 0;
    virtual QString itemText(int place) const = 0;

    /// To be called when the user has come to another place, or changed this one. It is said if the keyboard is here, once.
    void announceCurrentItem() const;
};

} // namespace retrylab
