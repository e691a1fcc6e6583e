#pragma once

#include "experiment/choice.h"

#include <QHash>

namespace retrylab {

/// What the workers and clients of a run are called by somebody who looks only at what they do: place i is worker (or client)
/// workers[i] of the run. Two runs in the same state can have come there with different ones in the same parts.
struct SymmetryPermutation
{
    QList<int> workers;
    QList<int> clients;

    const QList<int> &of(const Choice &choice) const { return choice.isOfClient() ? clients : workers; }
    /// From the run's number to the place, and back.
    Choice placed(Choice choice) const
    {
        choice.index = int(of(choice).indexOf(choice.index));
        return choice;
    }
    Choice numbered(Choice choice) const
    {
        choice.index = of(choice)[choice.index];
        return choice;
    }
    /// With the numbers that the places of this one have in another. Who is new there keeps the number: the next free one.
    SymmetryPermutation in(const SymmetryPermutation &other) const
    {
        const auto renamed = [](QList<int> numbers, const QList<int> &by) {
            for (int &number : numbers)
                number = number < by.size() ? by[number] : number;
            return numbers;
        };
        return {renamed(workers, other.workers), renamed(clients, other.clients)};
    }
    /// The places that its numbers have in another; who is new keeps the number.
    SymmetryPermutation from(const SymmetryPermutation &other) const
    {
        const auto places = [](QList<int> numbers, const QList<int> &in) {
            for (int &number : numbers)
                number = in.contains(number) ? int(in.indexOf(number)) : number;
            return numbers;
        };
        return {places(workers, other.workers), places(clients, other.clients)};
    }
    bool operator==(const SymmetryPermutation &) const = default;
};

inline size_t qHash(const SymmetryPermutation &naming, size_t seed = 0)
{
    return qHashMulti(seed, naming.workers, naming.clients);
}

} // namespace retrylab
