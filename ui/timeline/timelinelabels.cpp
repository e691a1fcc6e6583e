#include "timeline/timelinelabels.h"

#include "i18n/contexts.h"
#include "narration/shortlabels.h"
#include "timeline/labelplaces.h"
#include "widgets/scaledfont.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab {

namespace {

using Item = TimelineLayout::Item;
using Kind = TimelineLayout::Kind;
using End = TimelineLayout::End;
using Tone = TimelineLabel::Tone;

constexpr int kPriorities = 5;

/// What the marks say, the more important first.
class Speaker
{
public:
    Speaker(const TimelineLayout &layout, const TimelineGeometry &pinned, const QFont &font, const QRectF &visible, qsizetype position)
        : m_layout(layout), m_g(pinned), m_visible(visible), m_metrics(font), m_smallMetrics(smallFont(font)),
          m_slots(layout.slotsIn(position)), m_places(layout, pinned, font, visible)
    {
    }

    QList<TimelineLabel> run()
    {
        // Words of what lies just outside may reach inside, and may not jump when it scrolls in.
        const qreal margin = m_g.wordsTo < m_visible.right() + 1 ? 0 : m_g.em * 14;
        const auto items = m_layout.itemsBetween(m_g.slotAt(m_visible.left() - margin), m_g.slotAt(m_visible.right() + margin));
        const qreal above = m_visible.top() - m_g.em * 4;
        const qreal below = m_visible.bottom() + m_g.em * 4;
        for (int index : items) {
            const Item &item = m_layout.item(index);
            const QRectF bounds = m_g.bounds(item);
            if (bounds.bottom() < above || bounds.top() > below)
                continue;
            m_places.keepClear(index);
            if (item.kind == Kind::Counts || item.kind == Kind::Ghost)
                m_onFile.append(bounds.left());
        }
        std::sort(m_onFile.begin(), m_onFile.end());
        for (int index : items) {
            const Item &item = m_layout.item(index);
            const QRectF bounds = m_g.bounds(item);
            if (bounds.bottom() >= above && bounds.top() <= below)
                ask(index, item);
        }
        for (const auto &wishes : m_wishes) {
            for (const LabelWish &wish : wishes)
                m_places.grant(wish);
        }
        return m_places.granted();
    }

private:
    void wish(int priority, LabelWish w)
    {
        m_wishes[std::size_t(priority)].append(std::move(w));
    }

    void ask(int index, const Item &item)
    {
        const Event &e = m_layout.event(item.event);
        const qreal gap = m_g.markRadius() + m_g.em * 0.3;
        LabelWish w;
        w.label.item = index;
        w.label.slot = item.first;
        w.texts = shortLabels(e, m_layout.experiment());
        switch (item.kind) {
        case Kind::Call:
            return askCall(w, item, e);
        case Kind::ServiceEnded:
            w.label.tone = Tone::Bad;
            w.places = {{{m_g.x(item.first) + gap, m_g.outsideY()}, 1, 0}, {{m_g.x(item.first) - gap, m_g.outsideY()}, -1, 0}};
            return wish(0, w);
        case Kind::Kill:
        case Kind::Ended: {
            w.label.tone = Tone::Bad;
            w.label.bold = true;
            const QPointF at(m_g.x(item.first), m_g.workerY(item.worker));
            w.places = {{at + QPointF(-gap, gap), 1, 1}, {at + QPointF(gap, 0), 1, 0}, {at + QPointF(0, gap), -1, 1}};
            return wish(0, w);
        }
        case Kind::TimedOut: {
            const bool last = item.event + 1 < m_layout.countAt(m_layout.slotCount() - 1)
                && m_layout.event(item.event + 1).kind == EventKind::ClientGaveUp;
            if (last)
                w.texts.removeFirst();
            w.label.tone = Tone::Warn;
            return askAboveClient(0, w, item, gap);
        }
        case Kind::LostRequest:
            w.label.tone = Tone::Bad;
            w.places = alongArrow(m_g.arrow(item));
            return wish(0, w);
        case Kind::Befallen: {
            w.label.tone = Tone::Warn;
            if (item.worker < 0)
                return askAboveClient(0, w, item, gap);
            const QPointF at = m_g.bounds(item).center();
            w.places = {{at + QPointF(0, gap), 1, 1}, {at - QPointF(0, gap), 1, -1}};
            return wish(0, w);
        }
        case Kind::GaveUp:
            w.label.tone = Tone::Bad;
            return askAboveClient(0, w, item, gap);
        case Kind::Failed: {
            w.label.tone = Tone::Bad;
            const QPointF at = m_g.bounds(item).center();
            w.places = {{at + QPointF(0, gap), 1, 1}, {at - QPointF(0, gap), 1, -1}};
            return wish(0, w);
        }
        case Kind::Reply:
            if (item.isOpen()) // Its step says it.
                return;
            return askReply(w, item, e);
        case Kind::LostReply:
            if (e.kind != EventKind::Replied)
                w.texts = {TimelineText::tr("no reply")};
            w.label.tone = Tone::Ghost;
            w.places = alongArrow(m_g.arrow(item));
            return wish(0, w);
        case Kind::Ghost:
            return askGhost(w, item);
        case Kind::Counts:
            return askCounts(w, item, e);
        case Kind::Request: {
            if (e.kind == EventKind::MessageDoubled) // Its mark says it.
                return;
            if (!item.isOpen())
                w.label.slot = std::max(item.first, item.last - 2);
            if (item.isOpen()) {
                w.places = {{{m_g.x(item.first) + gap, m_g.clientY(item.client) + m_g.em * 0.3}, 1, 1}};
            } else {
                w.places = alongArrow(m_g.arrow(item));
            }
            return wish(2, w);
        }
        case Kind::Transaction: {
            w.texts = {TimelineText::tr("transaction")};
            w.label.tone = Tone::Transaction;
            w.label.inside = true;
            w.within = m_g.bounds(item);
            w.places = {{w.within.center(), 0, 0}};
            return wish(2, w);
        }
        case Kind::Blocked: {
            w.label.tone = Tone::Warn;
            const QRectF span = m_g.bounds(item);
            w.places = {{{span.left(), span.bottom() + 1}, 1, 1}, {{span.left(), span.top() - 1}, 1, -1}};
            return wish(1, w);
        }
        case Kind::WriteLock: {
            w.texts = {TimelineText::tr("write lock")};
            w.label.tone = Tone::Transaction;
            w.label.small = true;
            w.places = {{m_g.bounds(item).topLeft() + QPointF(m_g.em * 0.7, 0), 1, -1}};
            return wish(4, w);
        }
        case Kind::Commit:
            w.texts = {QStringLiteral("COMMIT")};
            w.label.tone = Tone::Good;
            w.label.small = true;
            w.places = alongArrow(m_g.arrow(item), -1); // On the other side are the words of the next step.
            return wish(3, w);
        case Kind::Step:
            return askStep(w, item, e);
        }
    }

    void askAboveClient(int priority, LabelWish &w, const Item &item, qreal gap)
    {
        const QPointF at(m_g.x(item.first), m_g.clientY(item.client));
        w.places = {{at - QPointF(0, gap), 0, -1}, {at - QPointF(gap, gap), 1, -1}, {at + QPointF(gap, gap), -1, -1},
                    {at + QPointF(gap, 0), 1, 0}};
        wish(priority, w);
    }

    void askReply(LabelWish &w, const Item &item, const Event &e)
    {
        w.label.tone = e.reply->acknowledges() ? Tone::Good
            : e.reply->kind == ReplyKind::Failed ? Tone::Bad
                                                 : Tone::Warn;
        w.label.bold = true;
        w.label.slot = item.last;
        w.places = alongArrow(m_g.arrow(item));
        wish(0, w);
    }

    /// What the service has done, on its lane.
    void askCall(LabelWish &w, const Item &item, const Event &e)
    {
        const protocol::CallAnswer answer = e.callAnswer.value_or(protocol::CallAnswer());
        w.label.tone = !answer.error.isEmpty() ? Tone::Bad : answer.known ? Tone::Dim : Tone::Good;
        w.label.boxed = true;
        w.places = {{{m_g.x(item.first) + m_g.slotWidth * 0.3 - m_g.em * 0.4, m_g.outsideY()}, 1, 0}};
        wish(1, w);
    }

    void askGhost(LabelWish &w, const Item &item)
    {
        const QRectF box = m_g.bounds(item);
        // As many as there were at the moment that is looked at.
        const auto isThere = [&](int slot) { return m_slots > slot || m_slots <= item.first; };
        const auto rows = std::count_if(item.rows.begin(), item.rows.end(), isThere);
        w.texts = {rows > 1 ? TimelineText::tr("%1 rows, not committed").arg(rows) : TimelineText::tr("1 row, not committed"),
                   TimelineText::tr("%1 uncommitted").arg(rows)};
        w.label.tone = Tone::Ghost;
        w.label.inside = true;
        w.within = box;
        w.places = {{box.center(), 0, 0}};
        // Without room inside, outside.
        const auto fits = [&](const QString &text) { return m_metrics.horizontalAdvance(text) + 6 <= box.width(); };
        if (std::none_of(w.texts.begin(), w.texts.end(), fits)) {
            w.texts.removeFirst();
            w.label.inside = false;
            w.label.small = true;
            w.within = {};
            // Not beyond its end, where the commit's arrow comes down.
            w.places = {{{box.right(), box.top() - 1}, -1, -1}, {{box.center().x(), box.bottom() + 1}, 0, 1},
                        {{box.left(), box.top() - 1}, 1, -1}};
        }
        wish(1, w);
    }

    void askCounts(LabelWish &w, const Item &item, const Event &e)
    {
        const QString reason = w.texts.value(0); // Where somebody meant them to change.
        w.texts = countLabels(e);
        const QString full = w.texts.value(0), brief = w.texts.value(1);
        const auto with = [&](const QString &title) {
            const QString longest = full.isEmpty() ? title : TimelineText::tr("%1: %2").arg(title, full);
            w.texts = {longest, title, brief};
        };
        w.label.tone = item.commits ? Tone::Good : Tone::Plain;
        const bool damaged = m_layout.isDamaged(item);
        const bool begins = e.kind == EventKind::RunStarted;
        if (damaged) {
            w.label.tone = Tone::Bad;
            with(TimelineText::tr("corrupt"));
        } else if (begins && m_layout.experiment().powerCut) {
            w.label.tone = Tone::Warn;
            with(TimelineText::tr("after the power cut"));
        } else if (item.undone) {
            w.label.tone = Tone::Warn;
            // After a kill, whether SQLite replays the journal depends on the synchronous level, but the outcome does not.
            with(e.kind == EventKind::FileRead ? TimelineText::tr("never committed") : TimelineText::tr("rolled back"));
        } else if (e.kind != EventKind::StepDone && !reason.isEmpty()) {
            w.label.tone = Tone::Warn;
            with(reason);
        }
        w.texts.removeAll(QString());
        w.label.boxed = true;
        // Up to what comes next: every change keeps at least its numbers.
        const qreal left = m_g.bounds(item).left();
        const auto next = std::upper_bound(m_onFile.begin(), m_onFile.end(), left + 0.5);
        const qreal end = m_g.size().width() - 2;
        const qreal right = next == m_onFile.end() ? end : *next - 3;
        w.places = {{{left, m_g.fileY()}, 1, 0, right}, {{left, m_g.fileY() + m_g.blockHeight() * 1.08}, 1, 0, end}};
        wish(damaged || item.undone ? 0 : begins ? 3 : 1, w);
    }

    void askStep(LabelWish &w, const Item &item, const Event &e)
    {
        const auto &steps = m_layout.stepsOf(e);
        if (e.step < 0 || e.step >= steps.size())
            return;
        const bool failed = !e.facts->error.isEmpty();
        if (steps[e.step] == Step::Commit && !failed && e.changes && !e.changes->rows.isEmpty())
            return; // Its arrow says so.
        w.label.small = true;
        w.label.tone = failed ? Tone::Bad : item.commits ? Tone::Transaction : Tone::Dim;
        const qreal below = m_g.workerY(item.worker) + m_g.blockHeight() / 2 + m_g.em * 0.25;
        const qreal line = m_smallMetrics.height();
        w.places = {{{m_g.x(item.first), below}, 0, 1}, {{m_g.x(item.first), below + 2 * line}, 0, 1}};
        // Only where a lane has room for them, and never into the next one.
        const qreal room = m_g.workerPitch * 0.6;
        w.within = QRectF(m_g.x(item.first) - m_g.em * 20, below - 1, m_g.em * 40, std::max(0.0, room - (below - m_g.workerY(item.worker))));
        wish(failed ? 1 : item.commits ? 3 : 4, w);
    }

    /// Beside an arrow, at the first of a few places: rather between the lanes than on one, and there first on this side.
    QList<LabelPlace> alongArrow(const QLineF &arrow, int sideOnLane = 1) const
    {
        QList<LabelPlace> clear, onLane, last;
        for (int side : {1, -1}) {
            for (qreal t : {0.5, 0.38, 0.62, 0.26, 0.74, 0.16, 0.84}) {
                const QPointF at = arrow.pointAt(t);
                (!nearLane(at.y()) ? clear : side == sideOnLane ? onLane : last).append({at + QPointF(side * m_g.em * 0.4, 0), side, 0});
            }
        }
        return clear + onLane + last;
    }

    bool nearLane(qreal y) const
    {
        const qreal clientsEnd = m_g.top + m_g.clients * m_g.clientPitch;
        if (y < clientsEnd) {
            const int client = int((y - m_g.top) / m_g.clientPitch);
            return std::abs(m_g.clientY(client) - y) < m_g.em * 0.7;
        }
        const int worker = int((y - clientsEnd) / m_g.workerPitch);
        if (worker >= m_g.workers)
            return y > m_g.fileTop() - m_g.em;
        const qreal below = y - m_g.workerY(worker); // Where the words of its steps are.
        return below > -m_g.em && below < m_g.em * 2.8;
    }

    const TimelineLayout &m_layout;
    const TimelineGeometry &m_g;
    const QRectF m_visible;
    QFontMetricsF m_metrics;
    QFontMetricsF m_smallMetrics;
    int m_slots;
    std::array<QList<LabelWish>, kPriorities> m_wishes;
    QList<qreal> m_onFile; ///< Where something begins on the file's lane.
    LabelPlaces m_places;
};

} // namespace

QFont smallFont(const QFont &font)
{
    return scaledFont(font, 0.85);
}

QList<TimelineLabel> placeLabels(const TimelineLayout &layout, const TimelineGeometry &geometry,
                                 const QRectF &visible, const QFont &font, qsizetype position)
{
    if (layout.isEmpty())
        return {};
    return Speaker(layout, geometry.pinned(visible), font, visible, position).run();
}

} // namespace retrylab
