#include "course/progress/handinfile.h"

#include "course/progress/handin.h"
#include "course/progress/pdfattachment.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"

#include <QByteArrayMatcher>
#include <QStringConverter>

#include <algorithm>

namespace retrylab {

namespace {

/// Keys are sorted, so only the timestamp lies between the opening brace and this field.
constexpr char kHandInMarker[] = R"("format":"retrylab-hand-in")";

/// The data is ASCII without angle brackets, so it reads the same in every 8-bit encoding and ends before the next tag.
/// The last marker counts: in Markdown, the learner's own text comes first and could imitate it.
QByteArray embeddedHandIn(const QByteArray &text)
{
    static const QByteArrayMatcher matcher{QByteArray(kHandInMarker)};
    qsizetype marker = -1;
    for (qsizetype at = matcher.indexIn(text); at >= 0; at = matcher.indexIn(text, at + 1))
        marker = at;
    const qsizetype begin = marker < 0 ? -1 : text.lastIndexOf('{', marker);
    if (begin < 0)
        return {};
    qsizetype end = text.size();
    for (const char bracket : {'<', '>'}) {
        if (const qsizetype at = text.indexOf(bracket, marker); at >= 0)
            end = std::min(end, at);
    }
    const qsizetype brace = text.lastIndexOf('}', end - 1);
    return text.mid(begin, (brace > marker ? brace + 1 : end) - begin);
}

/// An archive can hold many uncompressed hand-ins. Reading it as one would hide all but the last.
bool isUnsupportedArchive(const QByteArray &file)
{
    for (const char *signature : {"7z\xbc\xaf", "Rar!", "\x1f\x8b", "EGGA", "ALZ\1"}) {
        if (file.startsWith(signature))
            return true;
    }
    return file.mid(256, 6) == QByteArray("\0ustar", 6);
}

QByteArray fromQuotedPrintable(QByteArray text)
{
    text.replace("=\r\n", "").replace("=\n", "");
    return QByteArray::fromPercentEncoding(text, '=');
}

} // namespace

Result<QByteArray> handInData(const QByteArray &file)
{
    const auto refuse = [](const QString &reason) { return Error{ErrorCode::BadArgument, reason, {}}; };
    if (file.isEmpty())
        return refuse(LessonText::tr("The file is empty. Ask the learner to submit it again."));
    if (isUnsupportedArchive(file))
        return refuse(LessonText::tr("This archive is not a zip file. Extract it first."));
    QByteArray json;
    const QByteArray head = file.left(4096).toLower();
    if (file.startsWith("%PDF-")) {
        const auto attachments = pdfJsonAttachments(file, kHandInSizeLimit);
        if (!attachments)
            return refuse(
                LessonText::tr("The data attached to this PDF exceeds the limit of %1 MB.").arg(kHandInSizeLimit / 1'000'000));
        // An edited PDF appends new versions of its objects.
        for (auto it = attachments->crbegin(); it != attachments->crend() && json.isEmpty(); ++it)
            json = embeddedHandIn(*it);
    } else if (!head.startsWith('<') && !head.startsWith('#') && head.contains("mime-version:") &&
               head.contains("quoted-printable")) {
        json = embeddedHandIn(fromQuotedPrintable(file));
    } else if (json = embeddedHandIn(file); json.isEmpty() && QStringConverter::encodingForData(file)) {
        if (const auto text = textOf(file))
            json = embeddedHandIn(text->toUtf8());
    }
    if (!json.isEmpty())
        return json;
    return refuse(noHandInDataText());
}

QString noHandInDataText()
{
    return LessonText::tr("The file contains no answers that Retry Lab can read. If it is a hand-in, ask for the "
                          "original file, saved by the current version.");
}

Result<HandIn> readHandIn(const QByteArray &file, const QString &path)
{
    const auto json = handInData(file);
    if (!json)
        return Error{ErrorCode::BadArgument, QStringLiteral("%1: %2").arg(path, json.error().text()), {}};
    return HandIn::fromJson(*json, path);
}

} // namespace retrylab
