#pragma once

#include <QList>
#include <QString>

namespace retrylab {

/// The named checks, in the order in which a student should fix them.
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
};

QList<ProgramCheck> programChecks();
/// The same, but the short checks that find the most common faults come first.
QList<ProgramCheck> programChecksInRunOrder();
QString programCheckId(ProgramCheck check); ///< Not translated: "kill", "race", …
QString programCheckTitle(ProgramCheck check);
/// The checks that must pass first. Without them, this check would only report their failures again.
QList<ProgramCheck> prerequisitesOf(ProgramCheck check);
bool needsShiftedClock(ProgramCheck check);
/// Whether it injects faults, for which a tracer must follow the program.
bool needsTracer(ProgramCheck check);

} // namespace retrylab
