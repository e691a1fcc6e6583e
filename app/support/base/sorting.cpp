#include "support/base/sorting.h"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <vector>

namespace retrylab {

void sortStably(Sortable &items, qsizetype count)
{
    std::vector<qsizetype> sources(std::size_t(count), 0); // For each position, where its item is now.
    std::iota(sources.begin(), sources.end(), 0);
    std::stable_sort(sources.begin(), sources.end(), [&items](qsizetype a, qsizetype b) { return items.isLess(a, b); });
    for (qsizetype start = 0; start < count; ++start) { // Follows each cycle of the permutation once.
        for (qsizetype at = start;;) {
            const qsizetype source = std::exchange(sources[std::size_t(at)], at);
            if (source == start)
                break;
            items.swap(at, source);
            at = source;
        }
    }
}

} // namespace retrylab
