#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

#include <optional>

namespace retrylab {

class JsonFields;

/// In UTF-16 code units.
inline constexpr qsizetype kMaxHandlerLength = 100'000;

/// A tested version of the student's Python file, and the coding stages that this exact code passed.
struct SavedHandler
{
    QString code;
    QStringList stages; ///< IDs, in course order.
    QDateTime tested;   ///< In UTC, to the second.

    QJsonObject toJson() const;
    /// Reads the field "handler" of a progress file or hand-in. Nothing if it is absent.
    static std::optional<SavedHandler> fromFieldOf(JsonFields &parent);
    bool operator==(const SavedHandler &) const = default;
};

/// Keeps the version that passed more stages, or else the later one. Breaking the file therefore loses no stage, and testing
/// the kept code again confirms every stage that is claimed.
void keepBestHandler(std::optional<SavedHandler> &kept, const std::optional<SavedHandler> &added);

} // namespace retrylab
