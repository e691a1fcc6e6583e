#pragma once

#include <QFile>
#include <QList>
#include <QTemporaryDir>

#include <minizip/zip.h>

#include <utility>

namespace retrylab {

using ZipMembers = QList<std::pair<QByteArray, QByteArray>>; ///< Names and contents.

/// The bytes of a zip file with these members; empty on failure.
inline QByteArray zipOf(const ZipMembers &members)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("archive.zip")));
    zipFile zip = zipOpen(QFile::encodeName(file.fileName()).constData(), APPEND_STATUS_CREATE);
    bool ok = true;
    for (const auto &[name, content] : members) {
        ok = ok &&
             zipOpenNewFileInZip(zip, name.constData(), nullptr, nullptr, 0, nullptr, 0, nullptr,
                                 content.isEmpty() ? 0 : Z_DEFLATED, Z_BEST_SPEED) == ZIP_OK &&
             zipWriteInFileInZip(zip, content.constData(), unsigned(content.size())) == ZIP_OK &&
             zipCloseFileInZip(zip) == ZIP_OK;
    }
    return zipClose(zip, nullptr) == ZIP_OK && ok && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace retrylab
