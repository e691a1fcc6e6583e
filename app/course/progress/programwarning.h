#pragma once

#include <QMap>
#include <QStringList>

#include <optional>

namespace retrylab {

/// A defect that the checker saw in a program, but that breaks no rule of its task. Progress files and hand-ins store these, so a
/// new one needs new versions of both.
enum class ProgramWarning {
    RefusesLongKey,
    RefusesEmptyKey,
    RefusesEmptyPayload,
    RefusesOptionLikeText,
    RaceConstraintError,
    RaceLockError,
    RaceShortTimeout, ///< A lock error in spite of BEGIN IMMEDIATE.
    CallHoldsWriteLock,
    CallHoldsReadLock,
    JoinedKey,
    ClockKey,
    ShortKey,
    RelayFallsBehind,
    NoJitter,
    WaitsShrink,
    WallClockDeadline,
    RaceWalSwitch,
};

/// By the ID of the coding stage. No list is empty.
using StageWarnings = QMap<QString, QList<ProgramWarning>>;

/// Not translated. It appears in JSON output, progress files and hand-ins.
QString warningId(ProgramWarning warning);
std::optional<ProgramWarning> warningWithId(QStringView id);
/// A few words, in the current language.
QString warningName(ProgramWarning warning);
/// What was seen, why it matters and what to do, in the current language.
QString warningText(ProgramWarning warning);
/// One line for each, beginning with "Warning:".
QStringList warningLines(const QList<ProgramWarning> &warnings);
/// "passed", or "passed, with 2 warnings".
QString passedText(qsizetype warnings);

} // namespace retrylab
