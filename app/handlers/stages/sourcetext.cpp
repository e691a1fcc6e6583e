#include "handlers/stages/sourcetext.h"

#include "support/files/textfile.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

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

Result<QString> decodeSource(const QByteArray &bytes)
{
    static const QRegularExpression declaration(QStringLiteral(R"(\A(?:[ \t]*(?:#.*)?\n)??[ \t]*#.*?coding[:=][ \t]*([-\w.]+))"));
    auto text = textOf(bytes);
    if (!text)
        return text;
    if (text->contains(QChar::Null))
        return Error{ErrorCode::BadArgument, SourceFileText::tr("The file is not a text file."), {}};
    const auto found = declaration.match(*text);
    if (found.hasMatch() && !found.captured(1).remove(u'-').startsWith(u"utf8", Qt::CaseInsensitive))
        text->replace(found.capturedStart(1), found.capturedLength(1), QStringLiteral("utf-8"));
    return text;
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
