#include "support/files/filekind.h"

#include "support/files/sqliteheader.h"
#include "support/files/textfile.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonValue>

#include <algorithm>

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

bool mayBePage(const QByteArray &start)
{
    static constexpr QByteArrayView kSkipped{"\0 \t\r\n\xef\xbb\xbf\xfe\xff", 10};
    const auto first = std::find_if(start.begin(), start.end(), [](char c) { return !kSkipped.contains(c); });
    return first != start.end() && *first == '<';
}

FileKind kindOfContent(const QByteArray &bytes)
{
    if (bytes.startsWith(kSqliteMark))
        return FileKind::Database;
    if (bytes.startsWith(runFileMark))
        return FileKind::Runs;
    if (bytes.size() < kBytesToRecognise &&
        QJsonDocument::fromJson(readableText(bytes).toUtf8())[u"format"].toString() == designFormatName)
        return FileKind::Design;
    QByteArray narrow = bytes;
    if (bytes.left(8).contains('\0')) // An editor may have saved the page as UTF-16 or UTF-32.
        narrow.removeIf([](char c) { return c == '\0'; });
    return narrow.contains(pageRunsMark) ? FileKind::Page : FileKind::Other;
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
    const QByteArray start = file.peek(4096);
    const bool isHtml = mayBePage(start) || start.toLower().contains("<html"); // A page has its runs near the end.
    return kindOfContent(file.read(isHtml ? maxOpenedPageBytes : kBytesToRecognise));
}

} // namespace retrylab
