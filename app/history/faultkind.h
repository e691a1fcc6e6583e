#pragma once

#include "history/event.h"

namespace retrylab {

/// What somebody can do to a run, so that it goes otherwise than by itself.
enum class FaultKind {
    Kill,     ///< A process dies: a worker, the relay or the service outside.
    Clients,  ///< A second client sends the same request at the same time.
    Turns,    ///< Another worker goes next than the one that has waited longest.
    Messages, ///< A message comes late, twice or never.
    Clock,    ///< A wait ends sooner, or the lab's clock jumps.
    Deletion, ///< Somebody deletes the records.
};

/// What it takes to choose this where the run would go on otherwise; nothing for a message that arrives: it may.
std::optional<FaultKind> faultKindOf(Choice::Kind kind);

/// "kill", "clients", …: the word of files, the same in every language.
QString faultKindId(FaultKind means);
std::optional<FaultKind> faultKindFromId(QStringView id);
/// What it is, for people: "kill a process".
QString faultKindText(FaultKind means);
/// "kill, clock, clock" and back. Nothing if a word is none.
QString faultKindIds(const QList<FaultKind> &acts);
std::optional<QList<FaultKind>> faultKindsFromIds(const QString &ids);
/// "kill a process, 2 × end a wait"
QString faultsText(const QList<FaultKind> &acts);

/// What was done to this run, one entry for each act, where given is the experiment as it was handed over.
QList<FaultKind> faultsOf(const Recording &run, const Experiment &given);
/// Whether one is the other with nothing but such acts done to it: the same server with the same file settings.
bool isOfSameServer(const Experiment &one, const Experiment &given);

} // namespace retrylab
