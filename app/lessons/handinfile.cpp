#include "files/textfile.h"
#include "i18n/contexts.h"
#include "lessons/handin.h"
#include "lessons/pdfattachment.h"

namespace retrylab {

namespace {

/// Letters in front of it belong to the data's first field: QJsonObject sorts them. Nowhere else can it stand like that:
/// in HTML and in the data itself, the quotation marks of what people typed are escaped.
const QString kMark = QStringLiteral("\"format\":\"retrylab-hand-in\"");

/// The last one: in Markdown, what people typed comes before it.
QByteArray dataIn(const QString &text)
{
    const qsizetype mark = text.lastIndexOf(kMark);
    const qsizetype begin = mark < 0 ? -1 : text.lastIndexOf(u'{', mark);
    if (begin < 0)
        return {};
    qsizetype end = mark;
    while (end < text.size() && text[end] != u'<' && text[end] != u'>')
        ++end;
    return text.mid(begin, text.lastIndexOf(u'}', end - 1) + 1 - begin).toUtf8();
}

} // namespace

Result<HandIn> readHandIn(const QByteArray &file, const QString &path)
{
    const QByteArray content = file.startsWith("%PDF-") ? pdfAttachment(file, kHandInAttachment) : file;
    const auto text = textOf(content);
    const QByteArray json = dataIn(text ? *text : QString::fromLatin1(content)); // In any code page, the data reads the same.
    if (json.isEmpty()) {
        return Error{
            ErrorCode::BadArgument,
            LessonText::tr("%1 has no answers in it that a program can read: it was handed in from an older Retry Lab, or "
                           "saved again by another program.")
                .arg(path),
            {}};
    }
    return HandIn::fromJson(json, path);
}

} // namespace retrylab
