#pragma once

#include <QByteArray>
#include <QList>
#include <QStringList>

namespace retrylab {

enum class FileNameOrigin {
    Zip,   ///< One program wrote all names, so they share an encoding.
    Folder ///< Names are UTF-8, except for those that an extraction left as they were in the zip file.
};

/// Decodes paths whose encoding is not declared: UTF-8, CP949, CP437 or Latin-1. They are judged together, because a short
/// name is often valid in several encodings. Names that do not fit the others' encoding are judged separately.
QStringList decodeFileNames(const QList<QByteArray> &paths, FileNameOrigin origin);

/// Whether a path is, or is inside, something that an operating system or an office program creates by itself.
bool isSystemFile(const QString &path);

} // namespace retrylab
