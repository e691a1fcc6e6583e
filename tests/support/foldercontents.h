#pragma once

#include "support/storedfiles.h"

#include <QDirIterator>
#include <QMap>

namespace retrylab {

using FolderContents = QMap<QString, QByteArray>;

/// Every entry below the folder by its relative path, including hidden files and empty folders.
inline FolderContents contentsOf(const QString &folder)
{
    FolderContents contents;
    QDirIterator entries(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
    while (entries.hasNext()) {
        const QFileInfo entry = entries.nextFileInfo();
        contents.insert(QDir(folder).relativeFilePath(entry.filePath()),
                        entry.isDir() ? "folder" : stored::read(entry.filePath()));
    }
    return contents;
}

} // namespace retrylab
