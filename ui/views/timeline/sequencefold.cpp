#include "views/timeline/sequencefold.h"

#include "support/i18n/contexts.h"

#include <QHash>
#include <QSet>

#include <algorithm>
#include <functional>
#include <numeric>

namespace retrylab {

namespace {

using FoldItem = Sequence::Item;

constexpr qsizetype kMaxFoldTipLines = 12;

/// The outline is what a reader needs to tell the attempts, and their effects outside the database, apart.
enum class Importance { Essential, Outline, Evidence, Harm, Message, Write, Context, Routine };

/// The lane of the database or service on which the item shows a new state, or -1.
int writtenLaneOf(const FoldItem &item)
{
    return item.kind == FoldItem::Kind::State ? item.lane : item.kind == FoldItem::Kind::Step ? item.target : -1;
}

/// The clients' lanes come before the workers'.
bool isRequestArrow(const FoldItem &item)
{
    return item.kind == FoldItem::Kind::Message && item.lane < item.target;
}

bool isReplyOrResult(const FoldItem &item)
{
    return item.role == FoldItem::Role::Result || (item.kind == FoldItem::Kind::Message && !isRequestArrow(item));
}

bool writesToService(const FoldItem &item, const Sequence &sequence)
{
    return sequence.lanes.value(writtenLaneOf(item)).role == Sequence::Lane::Role::Service;
}

/// The lookups that missed each other and so caused the first harm. Empty unless there are several.
QList<int> racingChecksOf(const Sequence &sequence)
{
    QList<int> checks;
    for (int i = 0; i < sequence.items.size(); ++i) {
        const FoldItem &item = sequence.items[i];
        if (item.role == FoldItem::Role::Harm)
            return checks.size() > 1 ? checks : QList<int>();
        if (item.role == FoldItem::Role::Check && item.tone == Tone::Bad)
            checks << i;
    }
    return {};
}

Importance importanceOf(const FoldItem &item, const FoldItem &next)
{
    using enum Importance;
    if (item.role == FoldItem::Role::Fault || item.role == FoldItem::Role::Latest || item.kind == FoldItem::Kind::Divergence ||
        item.kind == FoldItem::Kind::TimeJump)
        return Essential;
    if (item.role == FoldItem::Role::Turn)
        return Outline;
    if (item.role == FoldItem::Role::Harm)
        return Harm;
    if (item.kind == FoldItem::Kind::Step && item.target >= 0 && next.role == FoldItem::Role::Fault)
        return Evidence;                      // What the crash has left behind.
    if (item.kind == FoldItem::Kind::Message) // Without them, the steps of different attempts would seem to be one.
        return Message;
    if (item.role == FoldItem::Role::Check || item.role == FoldItem::Role::Write || writtenLaneOf(item) >= 0)
        return Write;
    if (item.kind == FoldItem::Kind::Wait || item.kind == FoldItem::Kind::Consequence)
        return Context;
    return item.kind != FoldItem::Kind::Step || next.role == FoldItem::Role::Fault ? Context : Routine;
}

QList<Importance> importancesOf(const Sequence &sequence)
{
    const QList<FoldItem> &items = sequence.items;
    QList<Importance> importances;
    int firstHarm = -1, lastCheck = -1, lastWrite = -1, lastResult = -1, lastReply = -1, repeatedCall = -1;
    QHash<int, int> firstOnLane, lastOnLane; // The writes to a database or service, and the results of a client.
    QSet<int> senders;
    // A race has too little room for the calls of every client.
    const bool keepsCalls = std::ranges::count(sequence.lanes, Sequence::Lane::Role::Client, &Sequence::Lane::role) <= 1;
    // The replies and retries of more than two clients would leave no room for the lookups that explain the race.
    const QList<int> racingChecks = keepsCalls ? QList<int>() : racingChecksOf(sequence);
    const bool isCrowded = racingChecks.size() > 2;
    const Importance ofRacingCheck = isCrowded ? Importance::Essential : Importance::Evidence;
    for (int i = 0; i < items.size(); ++i) {
        const FoldItem &item = items[i];
        importances << (racingChecks.contains(i) ? ofRacingCheck : importanceOf(item, items.value(i + 1)));
        if (isReplyOrResult(item) || (keepsCalls && writesToService(item, sequence)) ||
            (isRequestArrow(item) && senders.contains(item.lane)))
            importances[i] = std::min(importances[i], isCrowded ? Importance::Message : Importance::Outline);
        if (isRequestArrow(item))
            senders << item.lane;
        const bool writes = item.kind == FoldItem::Kind::Step && item.target >= 0;
        if (item.role == FoldItem::Role::Harm && firstHarm < 0)
            firstHarm = i;
        if (item.role == FoldItem::Role::Check)
            lastCheck = i;
        if (item.role == FoldItem::Role::Result)
            lastResult = i;
        if (item.role == FoldItem::Role::Result && item.kind == FoldItem::Kind::Message)
            lastReply = i;
        if (writes && item.isExternal && firstOnLane.contains(item.target))
            repeatedCall = i;
        if (writes) {
            lastWrite = i;
            firstOnLane.insert(item.target, firstOnLane.value(item.target, i));
        }
        if (writes || item.role == FoldItem::Role::Result || item.kind == FoldItem::Kind::State)
            lastOnLane.insert(item.target < 0 ? item.lane : item.target, i);
    }
    for (const int i : firstOnLane.values() + lastOnLane.values())
        importances[i] = std::min(importances[i], Importance::Evidence);
    // Without its request, a late attempt would look like part of an earlier retry.
    for (int i = 0; firstHarm >= 0 && i < items.size(); ++i) {
        const ShapeSource &own = items[i].source, &harm = items[firstHarm].source;
        const bool isShownAttempt = own.tryNo == harm.tryNo || own.tryNo == items.value(lastReply).source.tryNo;
        if (isRequestArrow(items[i]) && harm.tryNo > 2 && isShownAttempt && own.client == harm.client)
            importances[i] = Importance::Essential;
    }
    for (int i = 0; isCrowded && i < lastReply; ++i) { // The reply that is shown keeps its retry.
        const ShapeSource &own = items[i].source, &reply = items[lastReply].source;
        if (isRequestArrow(items[i]) && own.tryNo > 1 && own.tryNo == reply.tryNo && own.client == reply.client)
            importances[i] = Importance::Essential;
    }
    const QList<int> decisive = firstHarm >= 0                        ? QList{firstHarm}
                                : lastCheck >= 0 || repeatedCall >= 0 ? QList{lastCheck, repeatedCall}
                                                                      : QList{lastWrite};
    for (const int i : decisive + QList{lastResult, lastReply}) {
        if (i >= 0)
            importances[i] = Importance::Essential;
    }
    return importances;
}

/// The worker lane that an item is on or points at, or -1.
int workerLaneOf(const FoldItem &item, const Sequence &sequence)
{
    const auto isWorker = [&](int lane) { return sequence.lanes.value(lane).role == Sequence::Lane::Role::Worker; };
    return isWorker(item.lane) ? item.lane : isWorker(item.target) ? item.target : -1;
}

/// Copies a sequence, with a fold on each lane for consecutive items that are not shown.
class FoldedSequenceBuilder
{
public:
    FoldedSequenceBuilder(const Sequence &whole, QSet<int> shown) : m_whole(whole), m_shown(std::move(shown)) {}

    Sequence build()
    {
        m_result.lanes = m_whole.lanes;
        m_result.revealed = m_whole.revealed;
        int lane = int(std::ranges::count(m_whole.lanes, Sequence::Lane::Role::Client, &Sequence::Lane::role));
        for (int i = 0; i < m_whole.items.size(); ++i) {
            const FoldItem &item = m_whole.items[i];
            if (const int own = workerLaneOf(item, m_whole); own >= 0)
                lane = own;
            if (m_shown.contains(i)) {
                m_folds.clear();
                m_newIndex << append(item, i);
                m_result.stepLines = item.text.contains(u'\n') ? m_whole.stepLines : m_result.stepLines;
            } else {
                m_newIndex << fold(i, lane, item.text);
                if (writtenLaneOf(item) >= 0)
                    foldWrite(i);
                const int client = item.target < 0 ? item.lane : item.target;
                if (item.role == FoldItem::Role::Result && !m_folds.contains(client)) // Or it would seem to have had no result.
                    m_folds[client] = append({FoldItem::Kind::Note,
                                              Tone::Dim,
                                              client,
                                              -1,
                                              QStringLiteral("…"),
                                              {.event = item.source.event, .isFold = true}},
                                             i);
            }
        }
        for (const Sequence::Span &span : m_whole.spans)
            addSpan(span);
        return m_result;
    }

private:
    int append(const FoldItem &item, int index)
    {
        m_result.items << item;
        m_ranges.append({index, index});
        return int(m_ranges.size()) - 1;
    }

    int fold(int index, int lane, const QString &text)
    {
        if (!m_folds.contains(lane)) {
            const ShapeSource source{.event = m_whole.items[index].source.event, .isFold = true};
            m_folds.insert(lane, append({FoldItem::Kind::Fold, Tone::Dim, lane, -1,
                                         TimelineText::tr("Click to show every step. Folded here:"), source},
                                        index));
        }
        const int at = m_folds.value(lane);
        m_ranges[at].second = index;
        QString &tip = m_result.items[at].text;
        if (const qsizetype lines = tip.count(u'\n'); lines <= kMaxFoldTipLines)
            tip += u'\n' + (lines < kMaxFoldTipLines ? text.simplified() : QStringLiteral("…"));
        return at;
    }

    /// A lane always shows its last state, and that of a service also its first. Otherwise it would contradict the tables.
    void foldWrite(int index)
    {
        const FoldItem &item = m_whole.items[index];
        const int lane = writtenLaneOf(item);
        const bool isStep = item.kind == FoldItem::Kind::Step;
        const QString text = isStep ? item.effect.text : item.text;
        const auto writesLane = [lane](const FoldItem &other) { return writtenLaneOf(other) == lane; };
        const auto at = m_whole.items.begin() + index;
        if (std::none_of(at + 1, m_whole.items.end(), writesLane) ||
            (item.isExternal && std::none_of(m_whole.items.begin(), at, writesLane)))
            append({FoldItem::Kind::Consequence,
                    isStep ? item.effect.tone : item.tone,
                    lane,
                    -1,
                    text,
                    {.event = item.source.event, .isFold = true}},
                   index);
        else
            fold(index, lane, text);
    }

    /// A transaction does not include a fold that also stands for steps outside it.
    void addSpan(const Sequence::Span &span)
    {
        if (span.kind != Sequence::Span::Kind::Transaction) {
            if (m_shown.contains(span.first))
                m_result.spans.append({span.kind, span.lane, m_newIndex[span.first], m_newIndex.value(span.last, -1)});
            return;
        }
        QList<int> inside;
        for (int i = span.first; i <= span.last; ++i) {
            const int at = m_newIndex[i];
            if (m_result.items[at].lane == span.lane && m_ranges[at].first >= span.first && m_ranges[at].second <= span.last)
                inside << at;
        }
        if (!inside.isEmpty())
            m_result.spans.append({span.kind, span.lane, inside.constFirst(), inside.constLast()});
    }

    const Sequence &m_whole;
    QSet<int> m_shown;
    Sequence m_result;
    QList<int> m_newIndex;               ///< Of each item of the whole sequence.
    QList<std::pair<int, int>> m_ranges; ///< The first and last of those items that each new one stands for.
    QHash<int, int> m_folds;             ///< By lane, since the last item that is shown.
};

} // namespace

SequenceFolder::SequenceFolder(Sequence sequence) : m_sequence(std::move(sequence)), m_order(m_sequence.items.size())
{
    const QList<Importance> importances = importancesOf(m_sequence);
    std::iota(m_order.begin(), m_order.end(), 0);
    const auto isKept = [&importances](int i) { return importances[i] <= Importance::Outline; };
    // These appear from the last one backwards. Otherwise a reply would seem to answer an earlier attempt.
    std::ranges::sort(m_order, {}, [&](int i) { return std::pair(importances[i], isKept(i) ? -i : i); });
    m_essentialCount = int(std::ranges::count_if(m_order, isKept));
}

Sequence SequenceFolder::folded(int count) const
{
    QSet<int> shown(m_order.begin(), m_order.begin() + std::clamp(count, 0, itemCount()));
    // If only some first requests were drawn, the other clients would seem not to have sent one.
    QSet<int> firstRequests;
    for (const int i : m_order.mid(m_essentialCount)) {
        if (isRequestArrow(m_sequence.items[i]) && m_sequence.items[i].source.tryNo == 1)
            firstRequests << i;
    }
    if (!shown.contains(firstRequests))
        shown -= firstRequests;
    return withTightLanes(FoldedSequenceBuilder(m_sequence, shown).build());
}

int causeEventOf(const Sequence &sequence)
{
    int fault = -1;
    if (const QList<int> checks = racingChecksOf(sequence); !checks.isEmpty())
        fault = sequence.items[checks.constLast()].source.event;
    for (const FoldItem &item : sequence.items) {
        if (item.role == FoldItem::Role::Harm)
            return fault >= 0 ? fault : item.source.event;
        if (item.role == FoldItem::Role::Fault)
            fault = item.source.event;
    }
    return fault;
}

Sequence withTightLanes(Sequence sequence)
{
    QSet<int> labelled;
    for (const FoldItem &item : std::as_const(sequence.items)) {
        switch (item.kind) {
        case FoldItem::Kind::Step: labelled << (item.effect.arrowLabel.isEmpty() ? -1 : item.target); break;
        case FoldItem::Kind::Message: labelled << std::min(item.lane, item.target) + 1; break;
        case FoldItem::Kind::LostMessage: labelled << (item.target < item.lane ? item.lane : item.lane + 1); break;
        case FoldItem::Kind::Note: labelled << item.lane; break;
        case FoldItem::Kind::Death: labelled << item.lane + 1; break;
        case FoldItem::Kind::PowerCut: labelled << item.target; break;
        case FoldItem::Kind::TimeJump: labelled << 0; break;
        default: break;
        }
    }
    for (int lane = 0; lane < sequence.lanes.size(); ++lane)
        sequence.lanes[lane].hasLabelsAbove = labelled.contains(lane);
    return sequence;
}

} // namespace retrylab
