#pragma once

#include <QList>
#include <QString>

namespace retrylab {

/// The named checks of all assignments. Those of one assignment are in the order in which a student should fix them.
enum class ProgramCheck {
    NewRequest,
    Replay,
    OtherId,
    OtherScope,
    SimilarKeys,
    SpecialText,
    OtherPayload,
    SimilarPayloads,
    LateRetry,
    Kill,
    WriteError,
    KillSequences,
    Race,
    RaceOtherPayload,
    RaceOtherKey,
    LockTimeout,
    SlowWorker,
    Random,
    PowerCut,

    EmailFirst,
    EmailCrash,
    EmailReplies,
    EmailPerRequest,
    EmailRace,
    SubmitOutage,
    RelayCrash,
    RelayTimeout,
    RelayOutage,
    RelayRejection,
    RelayRequest,
    RelayRace,
    RelayLock,

    ChargeFirst,
    ChargeCrash,
    ChargeReplies,
    ChargePerRequest,
    ChargeTimeout,
    ChargeSequences,
    ChargeConflict,
    ChargeRace,

    OrderFirst,
    OrderTimeout,
    OrderKeys,
    OrderRejection,
    OrderOutage,
    OrderDeadline,
    OrderBackoff,
};

QString programCheckId(ProgramCheck check); ///< Not translated, and unique within an assignment: "kill", "race", …
QString programCheckTitle(ProgramCheck check);
/// The checks that must pass first. Without them, this check would only report their failures again.
QList<ProgramCheck> prerequisitesOf(ProgramCheck check);
bool needsShiftedClock(ProgramCheck check);
/// Whether it injects faults, for which a tracer must follow the program.
bool needsTracer(ProgramCheck check);

} // namespace retrylab
