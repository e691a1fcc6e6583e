#pragma once

#include "model/events/event.h"

namespace retrylab {

/// The kinds of fault that a user or a search can inject into a run.
enum class FaultKind {
    Kill,     ///< A worker, the relay or the external service is killed.
    Clients,  ///< A second client sends the same request at the same time.
    Turns,    ///< A worker other than the one that has waited longest runs next.
    Messages, ///< A message is delayed, duplicated or dropped.
    Clock,    ///< A timer fires early, or the lab clock jumps.
    Deletion, ///< The completion records are deleted.
};

/// The fault needed to make this choice instead of the default one. Delivering a message is not a fault.
std::optional<FaultKind> faultKindOf(Choice::Kind kind);

/// The name in files, which is not translated: "kill", "clients", …
QString faultKindId(FaultKind kind);
std::optional<FaultKind> faultKindFromId(QStringView id);
/// The translated description: "kill a process".
QString faultKindText(FaultKind kind);
/// Converts to and from "kill, clock, clock". Parsing fails on an unknown name.
QString faultKindIds(const QList<FaultKind> &faults);
std::optional<QList<FaultKind>> faultKindsFromIds(const QString &ids);
/// "kill a process, 2 × end a wait"
QString faultsText(const QList<FaultKind> &faults);

} // namespace retrylab
