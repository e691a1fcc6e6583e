#pragma once

#include "classroom/results/nameencoding.h"
#include "classroom/results/submitter.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QStringList>

#include <functional>
#include <stop_token>

namespace retrylab {

/// One file of a class's download.
struct ClassFile
{
    QString path;    ///< Relative to the download. A zip file appears as a folder: "Ada/week1.zip/retry-lab.pdf".
    QByteArray data; ///< What the ClassFileFilter returned.
    QString problem; ///< Why the file was skipped; empty if it has data.
    Submitter submitter = {};
    QByteArray checksum = {}; ///< Of a skipped file, to show when it is replaced. It is the same inside and outside a zip file.
    qsizetype position = 0;   ///< Identifies the file in its download, whatever the encoding of its name.
};

struct ClassDownload
{
    QList<ClassFile> files;   ///< Sorted by path.
    QStringList folders = {}; ///< Includes empty ones. Leaves out those in nested zip files.
    UndecodedNames undecodedNames = {};
};

/// Returns the part of a file's content that is to be kept, or the reason why the file is skipped.
using ClassFileFilter = std::function<Result<QByteArray>(const QByteArray &content)>;

/// Whether the path is a folder or, judging by its content, a zip file. Waits for the disk.
bool isFolderOrZip(const QString &path);

/// The files in a folder or zip file and in the folders and zip files inside it, or else the file itself. Waits for the disk.
/// Leaves out system files, and receipts that the filter rejects.
/// Fails if the download as a whole exceeds a limit. A single file that does is returned with its problem.
Result<ClassDownload> readClassFiles(const QString &path, const ClassFileFilter &filter, const std::stop_token &stop,
                                     NameEncoding encoding = NameEncoding::Cp437);

} // namespace retrylab
