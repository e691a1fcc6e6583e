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

std::optional<FaultKind> faultKindOf(const Event &event)
{
    switch (event.kind) {
    case EventKind::Killed: return FaultKind::Kill;
    case EventKind::ServiceEnded: return event.signal != 0 ? std::optional(FaultKind::Kill) : std::nullopt;
    case EventKind::MessageHeld: return FaultKind::Messages;
    case EventKind::ClockMoved: return FaultKind::Clock;
    case EventKind::RecordsDeleted: return FaultKind::Deletion;
    default: break;
    }
    const bool isDeath = event.instead == Choice::Kind::Kill; // Told by an event of its own.
    return event.instead && !isDeath ? faultKindOf(*event.instead) : std::nullopt;
}

} // namespace

std::optional<FaultKind> faultKindOf(Choice::Kind kind)
{
    switch (kind) {
    case Choice::Kind::Step: return FaultKind::Turns;
    case Choice::Kind::Kill: return FaultKind::Kill;
    case Choice::Kind::Client:
    case Choice::Kind::Lock: return FaultKind::Clock;
    case Choice::Kind::Loss:
    case Choice::Kind::Copy: return FaultKind::Messages;
    case Choice::Kind::Arrival: break;
    }
    return std::nullopt;
}

QString faultKindId(FaultKind means)
{
    return kIds[std::size_t(means)].toString();
}

std::optional<FaultKind> faultKindFromId(QStringView id)
{
    const auto found = std::find(kIds.begin(), kIds.end(), id);
    return found == kIds.end() ? std::nullopt : std::optional(FaultKind(found - kIds.begin()));
}

QString faultKindText(FaultKind means)
{
    switch (means) {
    case FaultKind::Kill: return ActsText::tr("kill a process");
    case FaultKind::Clients: return ActsText::tr("add a second client");
    case FaultKind::Turns: return ActsText::tr("choose who runs next");
    case FaultKind::Messages: return ActsText::tr("delay, drop or duplicate a message");
    case FaultKind::Clock: return ActsText::tr("end a wait, move the clock");
    case FaultKind::Deletion: return ActsText::tr("delete the records");
    }
    return {};
}

QString faultKindIds(const QList<FaultKind> &acts)
{
    QStringList ids;
    for (FaultKind one : acts)
        ids << faultKindId(one);
    return ids.join(u',');
}

std::optional<QList<FaultKind>> faultKindsFromIds(const QString &ids)
{
    QList<FaultKind> acts;
    for (const QString &id : ids.split(u',', Qt::SkipEmptyParts)) {
        const auto means = faultKindFromId(id.trimmed());
        if (!means)
            return std::nullopt;
        acts << *means;
    }
    return acts;
}

QString faultsText(const QList<FaultKind> &acts)
{
    QStringList parts;
    for (std::size_t i = 0; i < kIds.size(); ++i) {
        const FaultKind means{int(i)};
        if (const qsizetype count = acts.count(means); count > 0)
            parts << (count > 1 ? QStringLiteral("%1 × ").arg(count) : QString()) + faultKindText(means);
    }
    return parts.join(QStringLiteral(", "));
}

QList<FaultKind> faultsOf(const Recording &run, const Experiment &given)
{
    QList<FaultKind> acts;
    if (run.experiment.clients > given.clients)
        acts << FaultKind::Clients;
    if (run.experiment.firstTryDelayMs > given.firstTryDelayMs)
        acts << FaultKind::Messages;
    if (run.experiment.service == ServiceFate::Down && given.service != ServiceFate::Down)
        acts << FaultKind::Kill;
    for (const Event &event : run.events) {
        if (const auto means = faultKindOf(event))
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
