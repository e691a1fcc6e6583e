#include "handlers/tracing/workingdirectory.h"

#include "support/files/writeerror.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

namespace retrylab {

Result<QString> createWorkingDirectory(const QString &path, const QStringList &sourceFolders)
{
    static const QRegularExpression database(QStringLiteral("\\.(db|sqlite)3?(-journal|-wal|-shm)?\\z"),
                                             QRegularExpression::CaseInsensitiveOption);
    constexpr int kMaxEntriesPerFolder = 1000;
    if (const auto created = createFolder(path); !created)
        return created.error();
    for (const QString &folder : sourceFolders) {
        QDirIterator entries(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
        for (int count = 0; count < kMaxEntriesPerFolder && entries.hasNext(); ++count) {
            const QFileInfo entry = entries.nextFileInfo();
            if (entry.fileName().contains(database))
                continue;
            QFile source(entry.absoluteFilePath());
            const QString target = path + u'/' + entry.fileName();
            // Neither replaces an entry from an earlier folder.
#ifdef Q_OS_WIN
            constexpr qint64 kLargestCopy = 100'000;
            const bool hasFailed = entry.isFile() && entry.size() <= kLargestCopy && !source.copy(target);
#else
            const bool hasFailed = !source.link(target);
#endif
            if (hasFailed && blamesMachine(source.errorString()))
                return writeError(target, source.errorString());
        }
    }
    return QDir(path).canonicalPath();
}

} // namespace retrylab
