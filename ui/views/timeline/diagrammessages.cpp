#include "views/timeline/diagrammessages.h"

#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

using MessageState = DiagramMessage::State;

// In lines of text.
constexpr qreal kPillHeight = 1.1, kPillPitch = 1.2, kArrowRoom = 0.7;
constexpr qreal kPillText = 0.9, kLeastPillText = 0.75;

bool isHalfway(MessageState state)
{
    return state != MessageState::Arrived && state != MessageState::Queued;
}

Tone toneOf(MessageState state)
{
    switch (state) {
    case MessageState::InFlight: return Tone::Transaction;
    case MessageState::Delayed: return Tone::Warn;
    case MessageState::Lost: return Tone::Bad;
    case MessageState::Queued: return Tone::Dim;
    case MessageState::Arrived: break;
    }
    return Tone::Plain;
}

QString stateText(const DiagramMessage &message)
{
    switch (message.state) {
    case MessageState::InFlight: return TimelineText::tr("in flight");
    case MessageState::Delayed: return TimelineText::tr("delayed");
    case MessageState::Queued: return TimelineText::tr("queued");
    case MessageState::Lost: return message.isReply ? TimelineText::tr("reply lost") : TimelineText::tr("request lost");
    case MessageState::Arrived: break;
    }
    return {};
}

/// The messages that matter most if only `count` fit: those that can still be stopped, and otherwise the latest.
QList<DiagramMessage> mostNotable(QList<DiagramMessage> messages, qsizetype count)
{
    while (messages.size() > count) {
        const auto rank = [](const DiagramMessage &one) { return std::pair(one.which >= 0, one.state != MessageState::Delayed); };
        messages.removeAt(std::ranges::min_element(messages, {}, rank) - messages.begin());
    }
    return messages;
}

/// The way of a message from its sender. It rests at `middle` until it arrives.
struct Route
{
    QPointF from, middle, bend, to; ///< `bend` is on the server's edge.

    /// 0.5 is the middle.
    QPointF at(qreal share) const
    {
        return share < 0.5 ? QLineF(from, middle).pointAt(2 * share) : QLineF(middle, to).pointAt(2 * share - 1);
    }
};

class MessagePainter
{
public:
    MessagePainter(DiagramCanvas &canvas, const DiagramClient &client, const QRectF &box, const MessageLanes &lanes,
                   const DiagramOptions &options)
        : m_canvas(canvas), m_client(client), m_box(box), m_lanes(lanes), m_options(options), m_em(canvas.font().em())
    {
    }

    void addAll()
    {
        if (m_lanes.isCrowded || m_box.height() < 2 * kPillPitch * m_em)
            return addStack(m_client.messages, m_box.center().y(), 1);
        const auto room = qsizetype(m_box.height() / 2 / (kPillPitch * m_em));
        for (const bool isReply : {false, true}) {
            QList<DiagramMessage> messages = m_client.messages;
            messages.removeIf([isReply](const DiagramMessage &one) { return one.isReply != isReply; });
            addStack(messages, m_box.top() + m_box.height() * (isReply ? 0.75 : 0.25), room);
        }
    }

private:
    void addStack(const QList<DiagramMessage> &messages, qreal centre, qsizetype room)
    {
        const QList<DiagramMessage> shown = mostNotable(messages, room);
        const bool hasRoomBelow = shown.size() == 1 && room > 1;
        for (qsizetype i = 0; i < shown.size(); ++i)
            addMessage(shown[i], centre + (qreal(i) - qreal(shown.size() - 1) / 2) * kPillPitch * m_em, hasRoomBelow);
    }

    /// With several clients, a worker moves on to other requests, so only messages that still concern it lead to its box.
    bool reachesWorker(const DiagramMessage &message) const
    {
        const bool isAnswered = std::ranges::any_of(m_client.messages, &DiagramMessage::isReply);
        const bool isCurrent = message.isReply ? message.state == MessageState::InFlight : !isAnswered;
        return m_lanes.workers.contains(message.worker) && (m_lanes.hasOneClient || isCurrent);
    }

    Route routeOf(const DiagramMessage &message, qreal y) const
    {
        const QPointF client(m_box.right(), y), edge(m_lanes.serverEdge, y);
        QPointF server = edge;
        if (reachesWorker(message)) {
            const QRectF worker = m_lanes.workers[message.worker];
            const qreal inset = std::min(m_em / 2, worker.height() / 2);
            server = {worker.left(), std::clamp(y, worker.top() + inset, worker.bottom() - inset)};
        }
        const QPointF middle = (client + edge) / 2;
        return message.isReply ? Route{server, middle, edge, client} : Route{client, middle, edge, server};
    }

    void addLine(const QPointF &from, const QPointF &to, Tone tone, bool isDashed, bool hasHead)
    {
        if (from != to)
            m_canvas.add({.kind = hasHead ? SceneShape::Kind::Arrow : SceneShape::Kind::Line,
                          .tone = tone,
                          .line = {from, to},
                          .isDashed = isDashed});
    }

    void addRoute(const DiagramMessage &message, const Route &route)
    {
        const Tone tone = toneOf(message.state);
        const bool isOpen = isHalfway(message.state);
        const QPointF turn = message.isReply ? route.bend : route.from;
        addLine(route.from, turn, tone, false, false);
        addLine(turn, route.middle, tone, false, false);
        const QPointF last = message.isReply || route.bend == route.to ? route.middle : route.bend;
        addLine(route.middle, last, tone, isOpen, false);
        addLine(last, route.to, isOpen ? Tone::Dim : tone, isOpen, message.state != MessageState::Lost);
    }

    /// How far along its route it is drawn, or nothing if it is not moving.
    std::optional<qreal> shareOnTheMove(const DiagramMessage &message) const
    {
        if (!m_options.before || m_options.progress >= 1)
            return std::nullopt;
        const auto shareOf = [](const DiagramMessage &one) { return isHalfway(one.state) ? 0.5 : 1.0; };
        qreal from = 0;
        for (const DiagramClient &client : m_options.before->clients) {
            for (const DiagramMessage &earlier : client.messages)
                from = earlier.isSameAs(message) ? std::max(from, shareOf(earlier)) : from;
        }
        if (from >= shareOf(message))
            return std::nullopt;
        return from + (shareOf(message) - from) * m_options.progress;
    }

    SceneShape pill(const DiagramMessage &message, const QString &text, const QString &sign, const QPointF &centre) const
    {
        const SceneFont &font = m_canvas.font();
        SceneShape shape{.kind = isHalfway(message.state) ? SceneShape::Kind::Pill : SceneShape::Kind::Box,
                         .tone = toneOf(message.state)};
        const qreal room = m_lanes.serverEdge - m_box.right() - (2 * kArrowRoom + 0.5) * m_em;
        shape.textScale = std::clamp(room / font.width(text + sign, shape.tone), kLeastPillText, kPillText);
        shape.text = font.fitted(text, shape.tone, room / shape.textScale - font.width(sign, shape.tone) + 0.5) + sign;
        shape.rect.setSize({font.width(shape.text, shape.tone) * shape.textScale + m_em / 2, kPillHeight * m_em});
        shape.rect.moveCenter(centre);
        return shape;
    }

    void addMessage(const DiagramMessage &message, qreal y, bool hasRoomBelow)
    {
        const Route route = routeOf(message, y);
        addRoute(message, route);
        const QList<DiagramAction> actions = actionsOf(message, m_options.offers);
        const QString state = stateText(message);
        const QString sign = m_options.showsControls && !actions.isEmpty() ? u" ▾"_s : QString();
        const bool isLost = message.state == MessageState::Lost;
        QString text = message.text;
        if (isLost)
            text = u"✕ "_s + state;
        else if (message.state == MessageState::Delayed && !hasRoomBelow)
            text = state;
        const SceneShape resting = pill(message, text, sign, route.middle);

        const QString name = (message.isReply ? TimelineText::tr("reply to %1, attempt %2")
                                              : TimelineText::tr("request of %1, attempt %2"))
                                 .arg(m_client.name, ordinal(message.tryNo));
        if (message.tryNo > 0)
            m_canvas.addTarget({resting.rect, name, state.isEmpty() ? message.text : message.text + u", "_s + state, actions});
        if (const std::optional<qreal> share = shareOnTheMove(message)) {
            m_canvas.add(pill({}, message.text, {}, route.at(*share)));
            return;
        }
        m_canvas.add(resting);
        if (hasRoomBelow) {
            const QRectF below(m_box.right(), resting.rect.bottom(), m_lanes.serverEdge - m_box.right(), m_em * kPillText);
            m_canvas.addText({isLost ? message.text : state, Tone::Dim, false, kPillText}, below, Qt::AlignHCenter);
        }
    }

    DiagramCanvas &m_canvas;
    const DiagramClient &m_client;
    QRectF m_box;
    const MessageLanes &m_lanes;
    const DiagramOptions &m_options;
    qreal m_em;
};

} // namespace

void addMessages(DiagramCanvas &canvas, const DiagramClient &client, const QRectF &box, const MessageLanes &lanes,
                 const DiagramOptions &options)
{
    MessagePainter(canvas, client, box, lanes, options).addAll();
}

} // namespace retrylab
