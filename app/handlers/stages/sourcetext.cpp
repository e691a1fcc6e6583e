#include "handlers/stages/sourcetext.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace retrylab {

namespace {

struct SourceFileText
{
    Q_DECLARE_TR_FUNCTIONS(SourceFile)
};

constexpr qint64 kMaxSourceBytes = 1 << 20;

} // namespace

Result<QByteArray> readSourceBytes(const QString &path)
{
    const auto failure = [&path](const QString &cause) {
        return Error{
            ErrorCode::BadArgument, SourceFileText::tr("Cannot read %1: %2").arg(QDir::toNativeSeparators(path), cause), {}};
    };
    QFile file(path);
    if (!QFileInfo(path).isFile() || file.size() > kMaxSourceBytes)
        return failure(SourceFileText::tr("expected a text file of at most 1 MiB"));
    if (!file.open(QIODevice::ReadOnly))
        return failure(file.errorString());
    QByteArray bytes = file.readAll();
    if (file.error() != QFile::NoError)
        return failure(file.errorString());
    return bytes;
}

QByteArray encodeSource(const QString &text, const QByteArray &previous)
{
    const QByteArray mark("\xef\xbb\xbf");
    QByteArray bytes = text.toUtf8();
    if (previous.count('\r') * 2 > previous.count('\n'))
        bytes.replace("\n", "\r\n");
    return previous.startsWith(mark) ? mark + bytes : bytes;
}

} // namespace retrylab
