#include "handlers/tracing/workingdirectory.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

namespace retrylab {

QString createWorkingDirectory(const QString &path, const QStringList &sourceFolders)
{
    static const QRegularExpression database(QStringLiteral("\\.(db|sqlite)3?(-journal|-wal|-shm)?\\z"),
                                             QRegularExpression::CaseInsensitiveOption);
    constexpr int kMaxEntriesPerFolder = 1000;
    QDir().mkpath(path);
    for (const QString &folder : sourceFolders) {
        QDirIterator entries(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
        for (int count = 0; count < kMaxEntriesPerFolder && entries.hasNext(); ++count) {
            const QFileInfo entry = entries.nextFileInfo();
            if (entry.fileName().contains(database))
                continue;
                // Neither replaces an entry from an earlier folder.
#ifdef Q_OS_WIN
            constexpr qint64 kLargestCopy = 100'000;
            if (entry.isFile() && entry.size() <= kLargestCopy)
                QFile::copy(entry.absoluteFilePath(), path + u'/' + entry.fileName());
#else
            QFile::link(entry.absoluteFilePath(), path + u'/' + entry.fileName());
#endif
        }
    }
    return QDir(path).canonicalPath();
}

} // namespace retrylab
