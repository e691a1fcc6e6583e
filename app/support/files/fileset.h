#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

namespace retrylab {

struct OutputFile
{
    QString path;
    QByteArray data;
};

/// Changes to several files that take effect together or not at all.
struct FileSet
{
    QList<OutputFile> files = {};
    QStringList obsolete = {};   ///< Files to remove.
    bool createsFolders = false; ///< Otherwise a missing folder is an error.
};

/// The checks that writeFiles() makes before it writes.
QList<Error> refusalsOf(const FileSet &set);

/// Stages and syncs every file, moves the old files aside, renames the new ones into place and deletes the old ones. A failure
/// undoes every step. Applies the rules of writeWhole(), and blocks on the disk. Returns all errors: none means success.
///
/// Only SIGKILL or a power cut during the renames can interrupt it. Old and new files are not mixed even then, and the old ones
/// remain as NAME.old-ID.
[[nodiscard]] QList<Error> writeFiles(const FileSet &set);

/// For a process that a signal is ending: waits until writeFiles() has finished or rolled back, and blocks later calls.
void stopWritingFiles();

} // namespace retrylab
