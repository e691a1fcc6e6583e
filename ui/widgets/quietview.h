#pragma once

#include <QAbstractItemView>

namespace retrylab {

/// A list, tree or table that sends no accessibility events while it lacks the focus. Qt 6.4 otherwise reports the current row as
/// focused whenever it changes.
template<typename View>
class QuietView : public View
{
public:
    using View::View;

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override
    {
        if (this->hasFocus())
            View::currentChanged(current, previous);
        else
            QAbstractItemView::currentChanged(current, previous); // NOLINT(bugprone-parent-virtual-call): that is the point.
    }
};

} // namespace retrylab
