#include "course/lessons/repairmoves.h"

#include <algorithm>
#include <array>
#include <set>

namespace retrylab {

namespace {

/// Branch and bound over the alignments of two lists. Removing a step and adding the same step elsewhere is one move.
class StepAligner
{
public:
    StepAligner(const QList<Step> &from, const QList<Step> &to)
        : m_from(from), m_to(to), m_best(int(std::max(from.size(), to.size())))
    {
        align(0, 0, 0);
    }
    int best() const { return m_best; }

private:
    void align(qsizetype i, qsizetype j, int moves)
    {
        if (moves >= m_best || --m_budget < 0)
            return;
        const bool hasFrom = i < m_from.size(), hasTo = j < m_to.size();
        if (!hasFrom && !hasTo)
            m_best = moves;
        if (hasFrom && hasTo)
            align(i + 1, j + 1, moves + (m_from[i] == m_to[j] ? 0 : 1));
        if (hasFrom) {
            int &surplus = m_surplus[std::size_t(m_from[i])];
            --surplus;
            align(i + 1, j, moves + (surplus < 0 ? 1 : 0));
            ++surplus;
        }
        if (hasTo) {
            int &surplus = m_surplus[std::size_t(m_to[j])];
            ++surplus;
            align(i, j + 1, moves + (surplus > 0 ? 1 : 0));
            --surplus;
        }
    }

    const QList<Step> &m_from, &m_to;
    int m_best;
    int m_budget = 300'000;
    std::array<int, std::size_t(Step::MarkSent) + 1> m_surplus{}; ///< For each step, additions minus removals so far.
};

bool excludeEachOther(Step one, Step other)
{
    const auto both = [=](auto matches) { return matches(one) && matches(other); };
    return both([](Step step) { return writesTo(step, StepTarget::Payments); }) ||
           both([](Step step) { return writesTo(step, StepTarget::Email) || writesTo(step, StepTarget::Outbox); }) ||
           (both(storesJob) && (usesJobKey(one) || usesJobKey(other)));
}

} // namespace

int movesBetween(const QList<Step> &from, const QList<Step> &to)
{
    return StepAligner(from, to).best();
}

QList<QList<Step>> movedOnce(const QList<Step> &from, const QList<Step> &offered)
{
    QList<QList<Step>> all;
    std::set<QList<Step>> known{from};
    const auto add = [&](const QList<Step> &one) {
        if (known.insert(one).second)
            all << one;
    };
    for (qsizetype at = 0; at < from.size(); ++at) {
        for (qsizetype to = 0; to < from.size(); ++to) {
            QList<Step> moved = from;
            moved.move(at, to);
            add(moved);
        }
        QList<Step> without = from;
        without.removeAt(at);
        add(without);
    }
    for (Step step : offered) {
        for (qsizetype at = 0; at <= from.size(); ++at) {
            QList<Step> more = from;
            more.insert(at, step);
            add(more);
            if (at < from.size()) {
                QList<Step> other = from;
                other[at] = step;
                add(other);
            }
        }
    }
    return all;
}

QList<Step> withReplacement(const QList<Step> &before, const QList<Step> &after)
{
    if (after.size() != before.size() + 1)
        return after;
    const Step added = *std::ranges::mismatch(before, after).in2;
    QList<Step> replaced = before;
    const auto old = std::ranges::find_if(replaced, [added](Step step) { return excludeEachOther(step, added); });
    if (old == replaced.end())
        return after;
    *old = added;
    return replaced;
}

} // namespace retrylab
