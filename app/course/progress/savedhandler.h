#pragma once

#include "course/progress/programwarning.h"

#include <QDateTime>
#include <QMap>
#include <QStringList>

namespace retrylab {

/// In UTF-16 code units.
inline constexpr qsizetype kMaxHandlerLength = 100'000;

/// A tested version of the student's file for one assignment, and the coding stages that this exact code passed.
struct SavedHandler
{
    QString code;
    QStringList stages;          ///< IDs, in course order.
    QDateTime tested;            ///< In UTC, to the second.
    StageWarnings warnings = {}; ///< Only of `stages`.

    bool operator==(const SavedHandler &) const = default;
};

/// By the ID of the assignment.
using SavedHandlers = QMap<QString, SavedHandler>;

/// Keeps the version that passed more stages, or else the later one. Breaking a file therefore loses no stage, and testing
/// the kept code again confirms every stage that is claimed.
void keepBestHandlers(SavedHandlers &kept, const SavedHandlers &added);

} // namespace retrylab
