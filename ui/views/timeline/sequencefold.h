#pragma once

#include "views/timeline/sequence.h"

namespace retrylab {

/// Shortens a sequence diagram by folding the items that matter least.
class SequenceFolder
{
public:
    explicit SequenceFolder(Sequence sequence);

    /// The faults, the decisive step, the retries, the replies, the starts of the relay's passes, and a lone client's calls.
    int essentialCount() const { return m_essentialCount; }
    int itemCount() const { return int(m_order.size()); }
    /// Shows the `count` most important items.
    Sequence folded(int count) const;

private:
    Sequence m_sequence;
    QList<int> m_order; ///< The items, most important first.
    int m_essentialCount = 0;
};

/// The event of the last fault or racing lookup before the first harm, or else of that harm. -1 if the run has neither.
int causeEventOf(const Sequence &sequence);
/// Moves lanes together that have no label between them.
Sequence withTightLanes(Sequence sequence);

} // namespace retrylab
