#pragma once

#include "model/experiment/choice.h"

#include <QHashFunctions>

namespace retrylab {

/// A permutation of worker and client indices, for symmetry reduction (Ip and Dill, "Better verification through symmetry").
/// Position i of the canonical state holds worker workers[i] or client clients[i] of the run.
struct SymmetryPermutation
{
    QList<int> workers;
    QList<int> clients;

    /// Maps a choice from the run's indices to canonical positions.
    Choice toCanonical(Choice choice) const
    {
        choice.index = int(indicesFor(choice).indexOf(choice.index));
        return choice;
    }
    Choice fromCanonical(Choice choice) const
    {
        choice.index = indicesFor(choice)[choice.index];
        return choice;
    }
    /// This permutation followed by the other. An index that the other lacks belongs to a new worker and is unchanged.
    SymmetryPermutation followedBy(const SymmetryPermutation &other) const
    {
        const auto mapped = [](QList<int> indices, const QList<int> &by) {
            for (int &index : indices)
                index = index < by.size() ? by[index] : index;
            return indices;
        };
        return {mapped(workers, other.workers), mapped(clients, other.clients)};
    }
    /// This permutation followed by the inverse of the other.
    SymmetryPermutation relativeTo(const SymmetryPermutation &other) const
    {
        const auto mapped = [](QList<int> indices, const QList<int> &by) {
            for (int &index : indices)
                index = by.contains(index) ? int(by.indexOf(index)) : index;
            return indices;
        };
        return {mapped(workers, other.workers), mapped(clients, other.clients)};
    }
    /// relativeTo() for permutations that leave out dead workers. A new worker's index in its run depends on how many have died,
    /// so it is replaced by a label that is the same in every run.
    SymmetryPermutation relativeToSurvivors(const SymmetryPermutation &other) const
    {
        constexpr int firstLabel = 1000;
        SymmetryPermutation relative = relativeTo(other);
        for (qsizetype i = 0; i < workers.size(); ++i) {
            const auto isNewBefore = [&](int worker) { return worker < workers[i] && !other.workers.contains(worker); };
            if (!other.workers.contains(workers[i]))
                relative.workers[i] = firstLabel + int(std::ranges::count_if(workers, isNewBefore));
        }
        return relative;
    }
    bool operator==(const SymmetryPermutation &) const = default;

private:
    const QList<int> &indicesFor(const Choice &choice) const { return choice.isOfClient() ? clients : workers; }
};

inline size_t qHash(const SymmetryPermutation &permutation, size_t seed = 0)
{
    return qHashMulti(seed, permutation.workers, permutation.clients);
}

} // namespace retrylab
