#include "views/timeline/sequence.h"

#include "support/i18n/contexts.h"
#include "views/timeline/marklabels.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/sequencelanes.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxFoldedSteps = 5;
constexpr qsizetype kMaxOutsideChanges = 3; ///< Of consecutive changes by another program, only the last ones are drawn.
constexpr qint64 kMinDrawnPauseMs = 10'000;

QList<int> shownMarks(const SequenceSource &source)
{
    const QList<Mark> &marks = source.model->marks().marks();
    QList<int> shown;
    qsizetype outsideChanges = 0;
    bool followsHiddenDeath = false;
    for (int i = 0; i < marks.size(); ++i) {
        const bool isOfHiddenClient = source.row >= 0 && marks[i].client >= 0 && !source.clients.contains(marks[i].client);
        followsHiddenDeath = marks[i].kind == Mark::Kind::Death ? isOfHiddenClient : followsHiddenDeath;
        const bool isRecovery = marks[i].kind == Mark::Kind::State && marks[i].handling < 0 && marks[i].row >= 0;
        if (isOfHiddenClient || (isRecovery && followsHiddenDeath))
            continue;
        if (source.row >= 0 && marks[i].row != source.row && marks[i].row != Mark::everyRow)
            continue;
        if (source.row >= 0 && shown.isEmpty() && marks[i].row != source.row &&
            (marks[i].event > 0 || source.model->experiment().isTraffic()))
            continue; // It happened before the request was sent.
        outsideChanges = source.model->event(marks[i].event).kind == EventKind::FileChanged ? outsideChanges + 1 : 0;
        if (outsideChanges > kMaxOutsideChanges)
            shown.removeAt(shown.size() - kMaxOutsideChanges);
        shown << i;
    }
    const auto isDeletion = [&](const Mark &mark) {
        const EventKind kind = source.model->event(mark.event).kind;
        return mark.isOutsideDeletion || kind == EventKind::RecordsDeleted || kind == EventKind::RecordsPurged;
    };
    while (source.row >= 0 && source.model->experiment().isTraffic() && !shown.isEmpty() && isDeletion(marks[shown.constLast()]))
        shown.removeLast(); // It has had no effect on this request.
    return shown;
}

/// In a race whose clients are not all drawn: the last commit that changed the rows, if a hidden client made it. Otherwise -1.
int lastHiddenCommit(const SequenceSource &source)
{
    const QList<Mark> &marks = source.model->marks().marks();
    for (int i = int(marks.size()) - 1; source.row >= 0 && i >= 0; --i) {
        const Mark &mark = marks[i];
        if (mark.kind != Mark::Kind::Step || mark.row != source.row || mark.effect < 0)
            continue;
        if (const Event &event = source.model->event(mark.effect); event.changes && event.changes->rows.changesCounted())
            return mark.client >= 0 && !source.clients.contains(mark.client) ? i : -1;
    }
    return -1;
}

bool isExpiryOfMemory(const Event &event)
{
    return event.kind == EventKind::RecordsPurged && event.worker >= 0;
}

Sequence::Item::Role roleOfMark(const Mark &mark, EventKind event)
{
    using enum Sequence::Item::Role;
    using Finding = Mark::Finding;
    switch (mark.kind) {
    case Mark::Kind::Lost:
    case Mark::Kind::Death:
    case Mark::Kind::PowerCut: return Fault;
    case Mark::Kind::Arrive: return mark.isReply ? Result : None;
    case Mark::Kind::ClientNote:
        return event == EventKind::ClientGaveUp ? Result : event == EventKind::ClientTimedOut ? None : Fault;
    case Mark::Kind::Service: return mark.tone == Tone::Bad || mark.tone == Tone::Warn ? Fault : Check;
    case Mark::Kind::State:
        if (mark.tone == Tone::Bad)
            return Harm;
        return mark.restoredPages > 0 || (mark.uncommittedRows == 0 && mark.tone == Tone::Warn) ? Fault : None;
    case Mark::Kind::Step:
        if (mark.finding == Finding::Interrupted)
            return Fault;
        if (mark.tone == Tone::Bad && mark.finding != Finding::NoRecord)
            return Harm;
        return mark.finding == Finding::None || mark.finding == Finding::WriteLock ? None : Check;
    default: return None;
    }
}

class SequenceBuilder
{
public:
    SequenceBuilder(const SequenceSource &source, StepDetail detail, const SceneOptions &options)
        : m_model(*source.model), m_marks(m_model.marks().marks()), m_detail(detail), m_position(options.position),
          m_row(source.row), m_divergence(source.divergence), m_hiddenCommit(lastHiddenCommit(source)),
          m_shown(shownMarks(source)), m_lanes(source, m_shown, options)
    {
        if (options.isRevealed)
            m_sequence.revealed = options.position;
    }

    Sequence build()
    {
        m_sequence.lanes = m_lanes.lanes();
        for (qsizetype i = 0; i < m_shown.size(); ++i) {
            const Mark &mark = m_marks[m_shown[i]];
            if (m_hiddenCommit < m_shown[i])
                addHiddenCommit();
            if (i > 0) {
                addClockMoves(m_marks[m_shown[i - 1]].event, mark.event);
                addPause(m_marks[m_shown[i - 1]].event, mark.event);
            }
            if (m_divergence >= 0 && mark.event >= m_divergence)
                addDivergence();
            const bool arrivesAtOnce = i + 1 < m_shown.size() && m_marks[m_shown[i + 1]].send == m_shown[i];
            if (arrivesAtOnce)
                continue;
            add(mark, m_shown[i]);
            if (Item::Role &role = m_sequence.items.last().role; role == Item::Role::None)
                role = roleOfMark(mark, m_model.event(mark.event).kind);
            if (Item::Role &role = m_sequence.items.last().role; beginsAnotherPass(mark) && role == Item::Role::None)
                role = Item::Role::Turn;
        }
        addHiddenCommit();
        if (!m_shown.isEmpty())
            addClockMoves(m_marks[m_shown.constLast()].event, m_model.eventCount());
        if (!m_sequence.items.isEmpty() && !m_model.hasEnded())
            m_sequence.items.last().role = std::max(m_sequence.items.constLast().role, Item::Role::Latest);
        if (m_divergence >= 0)
            addDivergence();
        return m_sequence;
    }

private:
    using Item = Sequence::Item;
    using Span = Sequence::Span;

    /// A power cut has left the rows of the drawn request as they were.
    bool isLossOfOthers(const Mark &mark) const
    {
        const Event &event = m_model.event(mark.event);
        if (m_row < 0 || !event.cut || !event.intact || !event.changes || !event.changes->rows.outboxRemoved.isEmpty())
            return false;
        const RequestLog::Row &row = m_model.requests().rows()[m_row];
        return row.storedAt(mark.event) == row.storedAt(mark.event + 1);
    }

    /// Call it for each mark, in order.
    bool beginsAnotherPass(const Mark &mark)
    {
        if (mark.handling < 0 || !m_model.marks().handlings()[mark.handling].isRelay || m_passes.contains(mark.handling))
            return false;
        m_passes << mark.handling;
        return m_passes.size() > 1;
    }

    int nextItem() const { return int(m_sequence.items.size()); }

    Item &append(Item::Kind kind, const Mark &mark, int lane, int target = -1)
    {
        m_folded.clear();
        return m_sequence.items.emplace_back(Item{kind, mark.tone, lane, target,
                                                  markLabel(m_model, mark, m_detail == StepDetail::OneLine, m_row),
                                                  ShapeSource{mark.event, mark.event, mark.client, mark.tryNo}});
    }

    /// Without it, the last count on the database lane would differ from the tables.
    void addHiddenCommit()
    {
        if (m_hiddenCommit < 0)
            return;
        const Mark &mark = m_marks[std::exchange(m_hiddenCommit, -1)];
        Item &item = append(Item::Kind::State, mark, m_lanes.database());
        item.text = TimelineText::tr("total: %1").arg(effectLabel(m_model, mark, m_row));
        item.tone = mark.effectTone;
    }

    void addDivergence()
    {
        m_folded.clear();
        m_sequence.items.append({Item::Kind::Divergence, Tone::Warn});
        m_divergence = -1;
    }

    void addTimeJump(const QString &label, int event)
    {
        m_folded.clear();
        m_sequence.items.append({Item::Kind::TimeJump, Tone::Warn, 0, -1, label, {event, event}});
    }

    /// The user's moves of the lab clock between two events.
    void addClockMoves(int after, int before)
    {
        for (int event = after + 1; event < before; ++event) {
            if (m_model.event(event).kind == EventKind::ClockMoved)
                addTimeJump(clockMoveLabel(m_model.event(event).ms), event);
        }
    }

    void addPause(int from, int to)
    {
        if (const qint64 ms = m_model.event(to).labMs - m_model.event(from).labMs; ms >= kMinDrawnPauseMs)
            addTimeJump(pauseLabel(ms), to);
    }

    void openSpan(QHash<int, int> &open, int key, Span::Kind kind, int lane)
    {
        open.insert(key, int(m_sequence.spans.size()));
        m_sequence.spans.append({kind, lane, nextItem()});
    }

    /// Ends the span at the item that is added next.
    void closeSpan(QHash<int, int> &open, int key)
    {
        if (open.contains(key))
            m_sequence.spans[open.take(key)].last = nextItem();
    }

    void add(const Mark &mark, int index)
    {
        const int worker = m_lanes.ofHandling(mark.handling), client = m_lanes.ofClient(mark.client);
        closeSpan(m_waits, mark.handling);
        switch (mark.kind) {
        case Mark::Kind::Send:
            openSpan(m_inFlight, index, Span::Kind::InFlight, mark.isReply ? worker : client);
            append(mark.isReply ? Item::Kind::Step : Item::Kind::Note, mark, mark.isReply ? worker : client);
            break;
        case Mark::Kind::Arrive:
        case Mark::Kind::Lost:
        case Mark::Kind::NoReply: addMessage(mark, worker, client); break;
        case Mark::Kind::Step: addStep(mark, worker); break;
        case Mark::Kind::Wait:
            openSpan(m_waits, mark.handling, Span::Kind::Wait, worker);
            append(Item::Kind::Wait, mark, worker);
            break;
        case Mark::Kind::Death: append(Item::Kind::Death, mark, worker); break;
        case Mark::Kind::PowerCut:
            for (Span &span : m_sequence.spans)
                span.last = span.last < 0 ? nextItem() : span.last;
            append(Item::Kind::PowerCut, mark, m_lanes.firstWorker(), m_lanes.database());
            if (m_lastSync == CommitSync::LastSyncMissing) {
                QString &label = m_sequence.items.last().text;
                label = TimelineText::tr("%1: %2").arg(label, commitSyncLabel(m_lastSync));
            }
            break;
        case Mark::Kind::ClientNote:
        case Mark::Kind::NeverRetries: append(Item::Kind::Note, mark, client); break;
        case Mark::Kind::State:
            append(mark.uncommittedRows > 0 ? Item::Kind::Consequence : Item::Kind::State, mark,
                   isExpiryOfMemory(m_model.event(mark.event)) ? worker : m_lanes.database())
                .tone = isLossOfOthers(mark) ? Tone::Plain : mark.tone;
            break;
        case Mark::Kind::Service: append(Item::Kind::State, mark, m_lanes.service()); break;
        }
    }

    void addMessage(const Mark &mark, int worker, int client)
    {
        const bool wasInFlight = m_inFlight.contains(mark.send);
        if (wasInFlight) // Not closed for good, because a duplicate may arrive later.
            m_sequence.spans[m_inFlight.value(mark.send)].last = nextItem();
        const bool arrives = mark.kind == Mark::Kind::Arrive;
        const int receiver = mark.isReply ? client : arrives ? worker : m_lanes.firstWorker();
        Item &item = append(arrives ? Item::Kind::Message : Item::Kind::LostMessage, mark, mark.isReply ? worker : client,
                            receiver);
        if (mark.send < 0)
            return;
        item.source.pick = m_marks[mark.send].event; // The user can drop, duplicate or delay it from there.
        if (arrives && wasInFlight && !mark.isReply && m_model.event(item.source.pick).ms > 0)
            item.text = TimelineText::tr("%1, late").arg(item.text);
        if (arrives && !wasInFlight && !mark.isReply)
            item.source.event = item.source.pick;
    }

    void addStep(const Mark &mark, int lane)
    {
        const bool isFoldable = m_detail == StepDetail::Folded && mark.effect < 0 && mark.finding == Mark::Finding::None &&
                                mark.step != Step::Commit;
        if (isFoldable && !m_folded.isEmpty() && m_folded.size() < kMaxFoldedSteps && m_foldedHandling == mark.handling &&
            m_sequence.items.constLast().tone == mark.tone) {
            Item &box = m_sequence.items.last();
            if (m_sequence.revealed && mark.event >= m_position && !box.lookSoFar)
                box.lookSoFar = {foldedStepsLabel(m_folded), box.tone};
            m_folded << mark.step;
            box.text = foldedStepsLabel(m_folded);
            box.source.pick = box.lookSoFar ? box.source.pick : mark.event;
        } else {
            if (mark.inTransaction && (beginsTransaction(mark.step) || !m_transactions.contains(mark.handling)))
                openSpan(m_transactions, mark.handling, Span::Kind::Transaction, lane);
            if (mark.inTransaction)
                m_sequence.spans[m_transactions.value(mark.handling)].last = nextItem();
            Item &item = append(Item::Kind::Step, mark, lane);
            item.isExternal = callsService(mark.step);
            if (mark.blame.event >= m_position) {
                Mark unblamed = mark;
                unblamed.finding = mark.blame.earlierFinding;
                item.lookSoFar = {markLabel(m_model, unblamed, m_detail == StepDetail::OneLine, m_row), mark.blame.earlierTone};
            }
            if (mark.effect >= 0)
                addEffect(item, mark);
            if (isFoldable)
                m_folded << mark.step;
            m_foldedHandling = mark.handling;
        }
        if (m_sequence.items.constLast().text.contains(u'\n'))
            m_sequence.stepLines = 2;
    }

    void addEffect(Item &item, const Mark &mark)
    {
        const Event &event = m_model.event(mark.effect);
        item.effect = {{}, mark.effectTone, effectLabel(m_model, mark, m_row), mark.effectTone};
        if (event.kind == EventKind::CallAnswered) {
            item.target = m_lanes.service();
            return;
        }
        item.target = m_lanes.database();
        m_lastSync = commitSyncOf(event.facts->ops);
        item.effect.arrowTone = m_lastSync == CommitSync::NotSynced ? Tone::Warn
                                : mark.effectTone == Tone::Good     ? Tone::Good
                                                                    : Tone::Plain;
        if (m_lastSync != CommitSync::LastSyncMissing) // That is SQLite's default, so it is mentioned only at a power cut.
            item.effect.arrowLabel = commitSyncLabel(m_lastSync);
    }

    const TimelineModel &m_model;
    const QList<Mark> m_marks;
    StepDetail m_detail;
    qsizetype m_position;
    int m_row;
    int m_divergence;
    int m_hiddenCommit; ///< The mark that is still to be added, or -1.
    QList<int> m_shown;
    SequenceLanes m_lanes;
    Sequence m_sequence;
    QHash<int, int> m_transactions, m_waits; ///< The latest span of each handling.
    QHash<int, int> m_inFlight;              ///< The span of each Send mark.
    QList<Step> m_folded;                    ///< The steps in the last item, if more can join them.
    QList<int> m_passes;                     ///< The relay's handlings so far.
    int m_foldedHandling = -1;
    CommitSync m_lastSync = CommitSync::Unknown; ///< Of the latest commit.
};

} // namespace

Sequence buildSequence(const SequenceSource &source, StepDetail detail, const SceneOptions &options)
{
    return SequenceBuilder(source, detail, options).build();
}

} // namespace retrylab
