#pragma once

#include "classroom/results/classfiles.h"

#include <QDateTime>
#include <QStringList>

#include <optional>

namespace retrylab {

/// What a course hand-in says about the code in it.
struct HandInClaim
{
    QString name;       ///< As typed; may be empty.
    QStringList stages; ///< The IDs of the stages that the student's app recorded as passed.
    QString file = {};  ///< The name of the hand-in.
    QDateTime saved = {};
};

/// Reduces the content of a hand-in to its name and one assignment's code, for unpackHandIn(). Nothing if it is not a hand-in,
/// and an error with the reason if it is one without readable code.
std::optional<Result<QByteArray>> packedHandIn(const QByteArray &content, const QString &assignment);

/// If the file holds a packedHandIn(), turns it into a Python file of the same name, and returns what it claims.
std::optional<HandInClaim> unpackHandIn(ClassFile &file);

} // namespace retrylab
