// A run as a whole: its moments, and what came of it.
#include "model/history/timeline.h"

#include "model/history/safety.h"

#include <algorithm>

namespace retrylab {

void Timeline::start(const Experiment &experiment)
{
    m_experiment = experiment;
    m_events.clear();
    m_kept.clear();
    m_rewound.reset();
    m_stride = kFirstStride;
    m_latest = Moment(experiment);
}

void Timeline::append(const Event &event)
{
    if (event.whole) {
        m_events.last() = *event.whole;
        return m_latest.apply(event);
    }
    if (m_rewinds && m_events.size() % m_stride == 0) {
        if (m_kept.size() == kMostKept) {
            for (qsizetype i = 0; i < kMostKept / 2; ++i)
                m_kept.swapItemsAt(i, 2 * i);
            m_kept.resize(kMostKept / 2);
            m_stride *= 2;
        }
        m_kept.append(m_latest);
    }
    m_events.append(event);
    m_latest.apply(event);
}

Event Timeline::folded(Event event) const
{
    const auto isWatched = [](const Event &e) { return e.kind == EventKind::FileChanged && e.changes; };
    if (!isWatched(event) || m_events.size() < kMostWatched || !std::all_of(m_events.cend() - kMostWatched, m_events.cend(), isWatched))
        return event;
    Event both = event;
    both.times += m_events.constLast().times;
    both.changes = std::make_shared<SeenChanges>(m_events.constLast().changes->followedBy(*event.changes));
    event.whole = std::make_shared<const Event>(std::move(both));
    return event;
}

bool Timeline::isBeingWritten() const
{
    constexpr qsizetype kInARow = 3;
    const auto isChange = [](const Event &e) { return e.kind == EventKind::FileChanged; };
    return m_events.size() >= kInARow && std::all_of(m_events.cend() - kInARow, m_events.cend(), isChange);
}

Moment Timeline::at(qsizetype count) const
{
    if (count >= m_events.size())
        return m_latest;
    const qsizetype kept = m_kept.isEmpty() ? 0 : qMax<qsizetype>(0, count) / m_stride;
    if (!m_rewound || m_rewound->first > count || m_rewound->first < kept * m_stride)
        m_rewound.emplace(kept * m_stride, m_kept.isEmpty() ? Moment(m_experiment) : m_kept[kept]);
    auto &[position, moment] = *m_rewound;
    for (; position < count; ++position)
        moment.apply(m_events[position]);
    return moment;
}

Timeline Timeline::until(qsizetype count) const
{
    Timeline then = *this;
    then.m_latest = at(count);
    then.m_rewound.reset();
    then.m_events = m_events.first(count);
    then.m_kept = m_kept.first(m_rewinds ? (count + m_stride - 1) / m_stride : 0);
    return then;
}

Moment endOf(const Recording &recording)
{
    Moment end(recording.experiment);
    for (const Event &event : recording.events)
        end.apply(event);
    return end;
}

namespace {

Outcome outcomeAt(const Moment &moment, bool hasEnded)
{
    Outcome outcome;
    const auto outside = [&moment](qint64 mails, qint64 charges) {
        return Outcome::Outside{moment.wantsMail() ? std::optional(mails) : std::nullopt,
                                moment.wantsCharge() ? std::optional(charges) : std::nullopt};
    };
    const auto &kill = moment.kill();
    if (kill && kill->counts) {
        if (!kill->powerCut || kill->judgement.verdict != Verdict::Corrupt)
            outcome.afterKill = kill->counts;
        outcome.verdictAfterKill = kill->judgement.verdict;
        outcome.detailAfterKill = {kill->judgement.qualifier, kill->judgement.copies, kill->judgement.otherHarms};
        outcome.outsideAfterKill = outside(kill->mails, kill->charges);
    }
    if (hasEnded && !moment.clients().isEmpty()) {
        // After the relay's death it is the next relay that tries again.
        if (!kill || (kill->relay && outcome.afterKill) || moment.retriedAfterKill())
            outcome.afterRetry = moment.ownCounts();
        const Judgement judgement = withSafetyRule(moment.assessment().judgement(), moment, true);
        outcome.verdict = judgement.verdict;
        outcome.detail = {judgement.qualifier, judgement.copies, judgement.otherHarms};
        outcome.outside = outside(moment.mails().size(), moment.chargeCount());
    }
    if (!moment.clients().isEmpty())
        outcome.lastReply = moment.clients().constFirst().reply;
    return outcome;
}

} // namespace

Outcome outcomeOf(const Moment &moment)
{
    return outcomeAt(moment, moment.hasEnded());
}

Outcome finalOutcomeOf(const Moment &moment)
{
    return outcomeAt(moment, true);
}

} // namespace retrylab
