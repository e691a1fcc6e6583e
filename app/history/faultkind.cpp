#include "history/faultkind.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct ActsText
{
    Q_DECLARE_TR_FUNCTIONS(Acts)
};

constexpr std::array<QStringView, 6> kIds{u"kill", u"clients", u"turns", u"messages", u"clock", u"deletion"}; ///< By Means.

std::optional<Means> meansOf(const Event &event)
{
    switch (event.kind) {
    case EventKind::Killed: return Means::Kill;
    case EventKind::ServiceEnded: return event.signal != 0 ? std::optional(Means::Kill) : std::nullopt;
    case EventKind::MessageHeld: return Means::Messages;
    case EventKind::ClockMoved: return Means::Clock;
    case EventKind::RecordsDeleted: return Means::Deletion;
    default: break;
    }
    const bool isDeath = event.instead == Choice::Kind::Kill; // Told by an event of its own.
    return event.instead && !isDeath ? meansOf(*event.instead) : std::nullopt;
}

} // namespace

std::optional<Means> meansOf(Choice::Kind kind)
{
    switch (kind) {
    case Choice::Kind::Step: return Means::Turns;
    case Choice::Kind::Kill: return Means::Kill;
    case Choice::Kind::Client:
    case Choice::Kind::Lock: return Means::Clock;
    case Choice::Kind::Loss:
    case Choice::Kind::Copy: return Means::Messages;
    case Choice::Kind::Arrival: break;
    }
    return std::nullopt;
}

QString meansId(Means means)
{
    return kIds[std::size_t(means)].toString();
}

std::optional<Means> meansFromId(QStringView id)
{
    const auto found = std::find(kIds.begin(), kIds.end(), id);
    return found == kIds.end() ? std::nullopt : std::optional(Means(found - kIds.begin()));
}

QString meansText(Means means)
{
    switch (means) {
    case Means::Kill: return ActsText::tr("kill a process");
    case Means::Clients: return ActsText::tr("add a second client");
    case Means::Turns: return ActsText::tr("choose who runs next");
    case Means::Messages: return ActsText::tr("delay, drop or duplicate a message");
    case Means::Clock: return ActsText::tr("end a wait, move the clock");
    case Means::Deletion: return ActsText::tr("delete the records");
    }
    return {};
}

QString meansIds(const QList<Means> &acts)
{
    QStringList ids;
    for (Means one : acts)
        ids << meansId(one);
    return ids.join(u',');
}

std::optional<QList<Means>> meansFromIds(const QString &ids)
{
    QList<Means> acts;
    for (const QString &id : ids.split(u',', Qt::SkipEmptyParts)) {
        const auto means = meansFromId(id.trimmed());
        if (!means)
            return std::nullopt;
        acts << *means;
    }
    return acts;
}

QString actsText(const QList<Means> &acts)
{
    QStringList parts;
    for (std::size_t i = 0; i < kIds.size(); ++i) {
        const Means means{int(i)};
        if (const qsizetype count = acts.count(means); count > 0)
            parts << (count > 1 ? QStringLiteral("%1 × ").arg(count) : QString()) + meansText(means);
    }
    return parts.join(QStringLiteral(", "));
}

QList<Means> actsOf(const Recording &run, const Experiment &given)
{
    QList<Means> acts;
    if (run.experiment.clients > given.clients)
        acts << Means::Clients;
    if (run.experiment.firstTryDelayMs > given.firstTryDelayMs)
        acts << Means::Messages;
    if (run.experiment.service == ServiceFate::Down && given.service != ServiceFate::Down)
        acts << Means::Kill;
    for (const Event &event : run.events) {
        if (const auto means = meansOf(event))
            acts << *means;
    }
    return acts;
}

bool isOfSameServer(const Experiment &one, const Experiment &given)
{
    Experiment undisturbed = one;
    undisturbed.clients = given.clients;
    undisturbed.workers = given.workers;
    undisturbed.killGap = given.killGap;
    undisturbed.killOp = given.killOp;
    undisturbed.relayKillGap = given.relayKillGap;
    undisturbed.service = given.service;
    undisturbed.fatefulCall = given.fatefulCall;
    undisturbed.firstTryDelayMs = given.firstTryDelayMs;
    undisturbed.schedule = given.schedule;
    undisturbed.countedClock = given.countedClock;
    undisturbed.messages = given.messages;
    undisturbed.askAgain = given.askAgain;
    undisturbed.request = given.request;
    undisturbed.emptyFirst = given.emptyFirst;
    undisturbed.labSeconds = given.labSeconds;
    undisturbed.madeFor = given.madeFor;
    return undisturbed == given;
}

} // namespace retrylab
