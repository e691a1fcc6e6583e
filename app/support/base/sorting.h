// A stable sort whose algorithm is compiled once. Each use of std::stable_sort() instantiates dozens of templates, so keep that
// for code in which sorting takes much of the time.
#pragma once

#include <QtGlobal>

#include <functional>
#include <utility>

namespace retrylab {

class Sortable
{
public:
    virtual ~Sortable() = default;
    virtual bool isLess(qsizetype a, qsizetype b) const = 0;
    virtual void swap(qsizetype a, qsizetype b) = 0;
};

void sortStably(Sortable &items, qsizetype count);

template<typename List, typename Less>
void stableSort(List &list, const Less &less)
{
    using Item = typename List::value_type;
    struct Items final : Sortable
    {
        Items(Item *first, const Less &comparison) : items(first), compare(comparison) {}
        bool isLess(qsizetype a, qsizetype b) const override { return compare(items[a], items[b]); }
        void swap(qsizetype a, qsizetype b) override { std::swap(items[a], items[b]); }

        Item *items;
        const Less &compare;
    } items(list.data(), less);
    sortStably(items, qsizetype(list.size()));
}

/// `key` is a function of an item, or a pointer to its member.
template<typename List, typename Key>
void stableSortBy(List &list, const Key &key)
{
    using Item = typename List::value_type;
    stableSort(list, [&key](const Item &a, const Item &b) { return std::invoke(key, a) < std::invoke(key, b); });
}

/// Keeps the order among the items that match, and among the others.
template<typename List, typename Predicate>
void moveToFront(List &list, const Predicate &matches)
{
    stableSortBy(list, [&matches](const typename List::value_type &item) { return !matches(item); });
}

} // namespace retrylab
