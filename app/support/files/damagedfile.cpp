#include "support/files/damagedfile.h"

#include "support/files/textfile.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStringConverter>

#include <algorithm>

namespace retrylab {

namespace {

QString labelledPath(const QString &path, const QString &label)
{
    const QFileInfo info(path);
    return info.dir().filePath(QStringLiteral("%1-%2.%3").arg(info.completeBaseName(), label, info.suffix()));
}

qsizetype asciiLettersIn(const QString &text)
{
    return std::count_if(text.begin(), text.end(), [](QChar c) { return c >= u'a' && c <= u'z'; });
}

} // namespace

QString backupPathOf(const QString &path)
{
    return labelledPath(path, QStringLiteral("backup"));
}

QString unusedPathBeside(const QString &path, QStringView label)
{
    QString unused;
    for (int number = 1; unused.isEmpty() || QFileInfo::exists(unused); ++number)
        unused = labelledPath(path, label.toString() + u'-' + QString::number(number));
    return unused;
}

Result<QString> keepOriginal(const QString &path, QStringView label)
{
    const QString kept = unusedPathBeside(path, label);
    QFile file(path);
    if (QFileInfo(path).isFile() ? file.copy(kept) : file.rename(kept))
        return kept;
    const QString cause = causeOfWriteFailure(kept, std::min<qint64>(file.size(), 1 << 20));
    return Error{ErrorCode::CannotCreate, kept, cause.isEmpty() ? file.errorString() : cause};
}

QString textOfDamagedFile(const QByteArray &bytes)
{
    QStringDecoder decoder(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8),
                           QStringConverter::Flag::Stateless);
    QString lenient = decoder(bytes);
    // textOf() can mistake damaged UTF-8 for CP949, or for UTF-16 if it starts with zeros, which leaves almost no ASCII letters.
    const qsizetype errors = lenient.count(QChar::ReplacementCharacter);
    const qsizetype nonAscii = std::count_if(lenient.cbegin(), lenient.cend(), [](QChar c) { return c.unicode() > 0x7f; });
    const bool isMostlyValid = errors > 0 && 2 * errors <= nonAscii;
    if (const auto text = textOf(bytes);
        text && (!decoder.hasError() || !isMostlyValid) && 2 * asciiLettersIn(*text) >= asciiLettersIn(lenient))
        return *text;
    return lenient.replace(QChar::ReplacementCharacter, QChar::Null).remove(u'\r');
}

} // namespace retrylab
