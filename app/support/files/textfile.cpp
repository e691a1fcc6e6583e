#include "support/files/textfile.h"

#include "support/files/jsonsize.h"

#include <QCoreApplication>
#include <QJsonParseError>
#include <QList>
#include <QSet>
#include <QStringConverter>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

struct TextFileText
{
    Q_DECLARE_TR_FUNCTIONS(TextFile)
};

/// In one pass: QString::replace() takes quadratic time when the text shrinks.
QString withLineFeeds(QString text)
{
    if (!text.contains(u'\r'))
        return text;
    QChar *out = text.data();
    bool afterReturn = false;
    for (const QChar c : std::as_const(text)) {
        const char16_t code = c.unicode();
        if (code != u'\n' || !afterReturn)
            *out++ = code == u'\r' ? u'\n' : code;
        afterReturn = code == u'\r';
    }
    text.truncate(out - text.constData());
    return text;
}

/// The line's text around `offset`, with control characters and unusual spaces made visible.
QString lineAround(const QString &text, qsizetype offset)
{
    constexpr qsizetype kReach = 60;
    QString line = text.left(offset).right(kReach).section(u'\n', -1) + text.mid(offset, kReach).section(u'\n', 0, 0);
    const auto isInvisible = [](QChar c) { return c != u' ' && c != u'\t' && (c.isSpace() || !c.isPrint()); };
    std::replace_if(line.begin(), line.end(), isInvisible, QChar(QChar::ReplacementCharacter));
    return line.simplified();
}

JsonText::Trouble troubleAt(const QString &text, qsizetype offset, const QString &why)
{
    const QStringView before = QStringView(text).left(offset);
    return {before.count(u'\n') + 1, before.size() - before.lastIndexOf(u'\n'), why};
}

JsonText::Trouble syntaxTrouble(const QString &text, const QJsonParseError &error)
{
    qsizetype offset = QString::fromUtf8(text.toUtf8().left(error.offset)).size();
    // Qt reports the other errors after the token and the white space that follows it.
    const bool isAtToken = error.error == QJsonParseError::IllegalNumber || error.error == QJsonParseError::GarbageAtEnd;
    while (!isAtToken && offset > 0 && text[offset - 1].isSpace())
        --offset;
    const QString why = TextFileText::tr("%1, in or just before “%2”. Check the commas, brackets and quotes; JSON allows neither "
                                         "comments nor curly quotes");
    return troubleAt(text, offset, why.arg(error.errorString(), lineAround(text, offset)));
}

/// Qt's parser silently drops all but the last of a repeated field, and the backslash of an unknown escape.
/// `json` has been accepted by that parser.
std::optional<JsonText::Trouble> droppedTextTrouble(const QString &json)
{
    constexpr QStringView kEscapes = u"\"'\\/bfnrtu";
    QList<QSet<QStringView>> openObjects;
    QStringView lastString;
    for (qsizetype at = 0; at < json.size(); ++at) {
        if (json[at] == u'"') {
            const qsizetype start = ++at;
            for (; json[at] != u'"'; ++at) {
                if (json[at] == u'\\' && !kEscapes.contains(json[++at]))
                    return troubleAt(json, at - 1, TextFileText::tr("double the backslash in “%1”").arg(lineAround(json, at)));
            }
            lastString = QStringView(json).sliced(start, at - start);
        } else if (json[at] == u'{') {
            openObjects.emplaceBack();
        } else if (json[at] == u'}') {
            openObjects.removeLast();
        } else if (json[at] == u':') {
            if (openObjects.last().contains(lastString))
                return troubleAt(json, at,
                                 TextFileText::tr("a field is repeated in “%1”; keep only one").arg(lineAround(json, at)));
            openObjects.last().insert(lastString);
        }
    }
    return std::nullopt;
}

} // namespace

Result<QString> decodedText(const QByteArray &bytes)
{
    QStringDecoder decoder(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8),
                           QStringConverter::Flag::Stateless);
    const QString text = decoder(bytes);
    if (decoder.hasError() || text.contains(QChar::Null)) // UTF-16 without a mark can be valid UTF-8, but has zero bytes.
        return Error{
            ErrorCode::BadArgument, TextFileText::tr("The file is not valid UTF-8. Save it again with UTF-8 encoding."), {}};
    return text;
}

Result<QString> textOf(const QByteArray &bytes)
{
    auto text = decodedText(bytes);
    if (!text)
        return text;
    return withLineFeeds(std::move(*text));
}

QString readableText(const QByteArray &bytes)
{
    if (const auto text = textOf(bytes))
        return *text;
    return bytes.contains('\0') ? QString() : withLineFeeds(QString::fromUtf8(bytes));
}

JsonText::JsonText(const QByteArray &bytes)
{
    const auto text = textOf(bytes);
    if (!text || text->trimmed().isEmpty()) {
        trouble = Trouble{0, 0, text ? TextFileText::tr("The file is empty.") : text.error().text()};
        return;
    }
    const QByteArray utf8 = text->toUtf8();
    if (JsonSize::of(utf8, maxValues).values > maxValues) {
        trouble = Trouble{0, 0, TextFileText::tr("The file is too large: the limit is %L1 JSON values.").arg(maxValues)};
        return;
    }
    QJsonParseError error;
    document = QJsonDocument::fromJson(utf8, &error);
    trouble = error.error == QJsonParseError::NoError ? droppedTextTrouble(*text) : syntaxTrouble(*text, error);
}

} // namespace retrylab
