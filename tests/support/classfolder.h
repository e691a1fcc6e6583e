#pragma once

#include "support/zipwriter.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

namespace retrylab {

/// Empty if the file cannot be read.
inline QByteArray bytesOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline QByteArray programTemplate(const QString &name)
{
    return bytesOfFile(QStringLiteral(RETRYLAB_SOURCE_DIR "/resources/program-template/") + name);
}

/// The content of the first file with this name below a folder, such as one that a program has written in its own $TMPDIR.
inline QByteArray bytesOfFileBelow(const QString &folder, const QString &name)
{
    QDirIterator files(folder, {name}, QDir::Files, QDirIterator::Subdirectories);
    return files.hasNext() ? bytesOfFile(files.next()) : QByteArray();
}

/// A Python statement that writes the process ID to a file, whose path may start with $TMPDIR. The file appears atomically.
inline QByteArray markerStatement(const QString &path)
{
    return "import os; m = os.path.expandvars('" + path.toUtf8() +
           "'); f = open(m + '~', 'w'); f.write(str(os.getpid())); f.close(); os.rename(m + '~', m)\n";
}

/// Writes the members as files. A name that ends in "/" is an empty folder.
inline void writeClassFolder(const QString &folder, const ZipMembers &members)
{
    for (const auto &[name, content] : members) {
        QFile file(folder + u'/' + QString::fromUtf8(name));
        QDir().mkpath(QFileInfo(file).absolutePath());
        if (!name.endsWith('/') && (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size()))
            qFatal("cannot write %s", qPrintable(file.fileName()));
    }
}

} // namespace retrylab
