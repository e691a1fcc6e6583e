#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

namespace retrylab {

enum class FileAccess {
    Usual,
    Private, ///< Only this user can read the file.
};

struct OutputFile
{
    QString path;
    QByteArray data;
};

/// The files of one export.
struct FileSet
{
    QList<OutputFile> files = {};
    QStringList obsolete = {};   ///< Files to remove afterwards.
    bool createsFolders = false; ///< Otherwise a missing folder is an error.
};

/// Writes a file atomically and durably: writes a temporary file, syncs it, renames it over the target and syncs the directory.
/// Blocks on the disk.
/// Never replaces a database, and replaces a design or run file only with another of its kind (ErrorCode::BadArgument).
Result<> writeWhole(const QString &path, const QByteArray &data, FileAccess access = FileAccess::Usual);
/// The checks that writeWhole() makes before it writes.
Result<> checkReplaceable(const QString &path, const QByteArray &data);

/// Like writeWhole(), but renames the files only once all are written, so that a full disk changes none of them. A kill or a
/// failed rename can leave some old and some new. Returns all errors: none means success.
[[nodiscard]] QList<Error> writeFiles(const FileSet &set);
/// Each file stays open until it is renamed, so writeFiles() works in batches of this size.
inline constexpr qsizetype maxOpenOutputFiles = 200;
/// The checks that writeFiles() makes before it writes.
QList<Error> refusalsOf(const FileSet &set);

/// Calls fsync on the parent directory, without which a new directory entry may not survive a power cut.
void syncFolderOf(const QString &path);
/// Like createFolder(), but the new folders survive a power cut. Use it for a folder that holds the user's work.
Result<> createDurableFolder(const QString &path);

} // namespace retrylab
