#pragma once

#include <QList>

#include <algorithm>

namespace retrylab {

/// Takes so many entries out of a list and moves those on the shorter side. QList::erase() moves all that are behind, which
/// are thousands where rows go from the front of a table.
template<typename Entry>
void eraseRun(QList<Entry> &list, qsizetype first, qsizetype count)
{
    if (first < list.size() - first - count) {
        std::move_backward(list.begin(), list.begin() + first, list.begin() + first + count);
        first = 0;
    }
    list.remove(first, count);
}

} // namespace retrylab
