#include "diagram/diagramactions.h"

#include "support/i18n/contexts.h"

namespace retrylab {

namespace {

void addIfOffered(QList<DiagramAction> &actions, const DiagramOffers &offers, const Choice &choice, const QString &text)
{
    if (offers.choices.contains(choice))
        actions.append({DiagramAction::Kind::Choose, text, choice});
}

} // namespace

QList<DiagramAction> actionsOf(const DiagramProcess &process, const DiagramOffers &offers)
{
    QList<DiagramAction> actions;
    addIfOffered(actions, offers, {Choice::Kind::Step, process.worker}, TimelineText::tr("Step"));
    addIfOffered(actions, offers, {Choice::Kind::Kill, process.worker},
                 offers.cutsPower ? TimelineText::tr("Cut power") : TimelineText::tr("Kill"));
    addIfOffered(actions, offers, {Choice::Kind::Lock, process.worker}, TimelineText::tr("Time out the lock wait"));
    return actions;
}

QList<DiagramAction> actionsOf(const DiagramClient &client, const DiagramOffers &offers)
{
    const Choice timer{Choice::Kind::Client, client.number};
    QList<DiagramAction> actions{{DiagramAction::Kind::Select, TimelineText::tr("Show its trace"), timer}};
    addIfOffered(actions, offers, timer,
                 client.state == DiagramClient::State::Waiting ? TimelineText::tr("Time out") : TimelineText::tr("Retry"));
    return actions;
}

QList<DiagramAction> actionsOf(const DiagramMessage &message, const DiagramOffers &offers)
{
    using Kind = Choice::Kind;
    const bool canReplay = offers.replaysMessages && message.state != DiagramMessage::State::Lost;
    const bool isDelayed = message.state == DiagramMessage::State::Delayed;
    const auto choiceOf = [&message](Kind kind) { return Choice{kind, message.client, -1, message.isReply, message.which}; };
    QList<DiagramAction> actions;
    const auto add = [&](Kind kind, const QString &text, bool isReplayed) {
        if (isReplayed || offers.choices.contains(choiceOf(kind)))
            actions.append({DiagramAction::Kind::Choose, text, choiceOf(kind), message});
    };
    add(Kind::Loss, TimelineText::tr("Drop"), canReplay);
    add(Kind::Copy, TimelineText::tr("Duplicate"), canReplay && !isDelayed);
    if (canReplay && !isDelayed)
        actions.append({DiagramAction::Kind::Delay, TimelineText::tr("Delay"), choiceOf(Kind::Arrival), message});
    add(Kind::Arrival, TimelineText::tr("Deliver"), false);
    return actions;
}

std::optional<Choice> choiceFor(Choice::Kind kind, const DiagramMessage &message, const Moment &now)
{
    Choice choice{kind, message.client, -1, message.isReply};
    for (const Moment::OnItsWay &other : now.onTheWay()) {
        if (other.client != message.client || other.isReply != message.isReply)
            continue;
        if (other.tryNo == message.tryNo && other.request.rid == message.rid)
            return choice;
        ++choice.which;
    }
    return std::nullopt;
}

} // namespace retrylab
