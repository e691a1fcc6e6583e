#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QList>

#include <stop_token>

namespace retrylab {

/// One file of a class's download.
struct ClassFile
{
    QString path;    ///< Relative to the download. A zip file appears as a folder: "Ada/week1.zip/retry-lab.pdf".
    QByteArray data; ///< The hand-in's JSON.
    QString problem; ///< Why the file was skipped; empty if it has data.
};

/// Whether the path is a folder or, judging by its content, a zip file. Waits for the disk.
bool isFolderOrZip(const QString &path);

/// Every file in a folder or zip file and in the folders and zip files inside it, sorted by path. Waits for the disk.
/// Fails if the download as a whole exceeds a limit. A single file that does is returned with its problem.
Result<QList<ClassFile>> readClassFiles(const QString &path, const std::stop_token &stop);

} // namespace retrylab
