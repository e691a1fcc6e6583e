#include "files/filekind.h"

#include "files/textfile.h"
#include "files/sqliteheader.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonValue>

namespace retrylab {

namespace {

constexpr qsizetype kBytesToRecognise = 100'000; ///< More than the largest design file.
constexpr QByteArrayView kSqliteMark{"SQLite format 3"};

bool isDatabaseFile(const QString &path)
{
    const QFileInfo file(path);
    return file.isFile() && headerOf(file.canonicalFilePath()).startsWith(kSqliteMark);
}

} // namespace

FileKind kindOfContent(const QByteArray &bytes)
{
    if (bytes.startsWith(kSqliteMark))
        return FileKind::Database;
    if (bytes.startsWith(runFileMark))
        return FileKind::Runs;
    if (bytes.size() < kBytesToRecognise && JsonText(bytes).document[u"format"].toString() == designFormatName)
        return FileKind::Design;
    return bytes.contains(pageRunsMark) ? FileKind::Page : FileKind::Other;
}

FileKind kindOfFile(const QString &path)
{
    const QFileInfo info(path);
    const QString target = info.exists() ? info.canonicalFilePath() : info.isSymLink() ? info.symLinkTarget() : path;
    for (const QStringView suffix : {u"-journal", u"-wal", u"-shm", u""}) {
        if (target.endsWith(suffix) && isDatabaseFile(target.chopped(suffix.size())))
            return FileKind::Database;
    }
    QFile file(path);
    if (!info.isFile() || !file.open(QIODevice::ReadOnly))
        return FileKind::Other;
    const bool isHtml = file.peek(4096).toLower().contains("<html"); // A page has its runs near the end.
    return kindOfContent(file.read(isHtml ? maxOpenedPageBytes : kBytesToRecognise));
}

} // namespace retrylab
