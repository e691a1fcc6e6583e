#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <optional>

#include "course/progress/programwarning.h"

namespace retrylab {

class JsonFields;

/// In UTF-16 code units.
inline constexpr qsizetype kMaxHandlerLength = 100'000;

/// A tested version of the student's file for one assignment, and the coding stages that this exact code passed.
struct SavedHandler
{
    QString code;
    QStringList stages;          ///< IDs, in course order.
    QDateTime tested;            ///< In UTC, to the second.
    StageWarnings warnings = {}; ///< Only of `stages`.

    QJsonObject toJson() const;
    /// Reads an assignment's field of a progress file or hand-in. Nothing if it is absent.
    static std::optional<SavedHandler> fromFieldOf(JsonFields &parent, const QString &assignment);
    bool operator==(const SavedHandler &) const = default;
};

/// By the ID of the assignment.
using SavedHandlers = QMap<QString, SavedHandler>;

/// "handler", or else "handler-outbox" and so on. Each has a field of its own, so that damage to one spares the others.
QString handlerFieldName(const QString &assignment);
SavedHandlers readHandlers(JsonFields &parent);
void writeHandlers(const SavedHandlers &handlers, QJsonObject &parent);
/// Whether there is code that version 1.0 cannot read.
bool hasLaterAssignment(const SavedHandlers &handlers);
/// Version 1.1 cannot read warnings.
bool hasWarnings(const SavedHandlers &handlers);
bool hasWarning(const SavedHandlers &handlers, ProgramWarning warning);

/// Keeps the version that passed more stages, or else the later one. Breaking a file therefore loses no stage, and testing
/// the kept code again confirms every stage that is claimed.
void keepBestHandlers(SavedHandlers &kept, const SavedHandlers &added);

} // namespace retrylab
