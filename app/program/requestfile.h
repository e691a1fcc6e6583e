#pragma once

#include "base/error.h"
#include "labfile/rows.h"
#include "labfile/settings.h"

namespace retrylab {

/// The SQLite file that a program of the user's own works on: the tables jobs and requests, as the textbook makes them,
/// and nothing more. All of this blocks, and nobody else may use the file meanwhile.
namespace requestfile {

/// In the folder that it is given.
inline const QString name = QStringLiteral("lab.sqlite");
inline const QString journalName = name + QStringLiteral("-journal");
inline const QString walName = name + QStringLiteral("-wal");

Result<> create(const QString &path, Journal journal);

/// What is in it after SQLite has brought it in order, as anybody's next look does.
struct Contents
{
    bool intact = false;
    Counts counts; ///< Zeros where it is not.
    bool operator==(const Contents &) const = default;
};
Contents look(const QString &path);

Result<> deleteRecords(const QString &path);

} // namespace requestfile

} // namespace retrylab
