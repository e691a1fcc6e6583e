#include "model/history/faultkind.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct FaultKindText
{
    Q_DECLARE_TR_FUNCTIONS(Acts)
};

constexpr std::array<QStringView, 6> kIds{u"kill",     u"clients", u"turns",
                                          u"messages", u"clock",   u"deletion"}; ///< Indexed by FaultKind.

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

QString faultKindId(FaultKind kind)
{
    return kIds[std::size_t(kind)].toString();
}

std::optional<FaultKind> faultKindFromId(QStringView id)
{
    const auto found = std::find(kIds.begin(), kIds.end(), id);
    return found == kIds.end() ? std::nullopt : std::optional(FaultKind(found - kIds.begin()));
}

QString faultKindText(FaultKind kind)
{
    switch (kind) {
    case FaultKind::Kill: return FaultKindText::tr("kill a process");
    case FaultKind::Clients: return FaultKindText::tr("add a second client");
    case FaultKind::Turns: return FaultKindText::tr("choose who runs next");
    case FaultKind::Messages: return FaultKindText::tr("delay, drop or duplicate a message");
    case FaultKind::Clock: return FaultKindText::tr("end a wait or move the clock");
    case FaultKind::Deletion: return FaultKindText::tr("delete the records");
    }
    return {};
}

QString faultKindIds(const QList<FaultKind> &faults)
{
    QStringList ids;
    for (FaultKind one : faults)
        ids << faultKindId(one);
    return ids.join(u',');
}

std::optional<QList<FaultKind>> faultKindsFromIds(const QString &ids)
{
    QList<FaultKind> faults;
    for (const QString &id : ids.split(u',', Qt::SkipEmptyParts)) {
        const auto kind = faultKindFromId(id.trimmed());
        if (!kind)
            return std::nullopt;
        faults << *kind;
    }
    return faults;
}

QString faultsText(const QList<FaultKind> &faults)
{
    QStringList parts;
    for (std::size_t i = 0; i < kIds.size(); ++i) {
        const FaultKind kind{int(i)};
        if (const qsizetype count = faults.count(kind); count > 0)
            parts << (count > 1 ? QStringLiteral("%1 × ").arg(count) : QString()) + faultKindText(kind);
    }
    return parts.join(QStringLiteral(", "));
}

} // namespace retrylab
