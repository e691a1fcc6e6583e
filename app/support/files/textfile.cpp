#include "support/files/textfile.h"

#include "support/files/jsonsize.h"
#include "support/files/jsonsyntax.h"
#include "support/platform/codepage.h"

#include <QCoreApplication>
#include <QStringConverter>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

struct TextFileText
{
    Q_DECLARE_TR_FUNCTIONS(TextFile)
};

QStringConverter::Encoding encodingOf(const QByteArray &bytes)
{
    // Without a byte-order mark, the zero bytes around the first character identify UTF-16 and UTF-32.
    const auto letter = std::find_if(bytes.begin(), bytes.end(), [](char c) { return c != 0; });
    const char16_t first = letter == bytes.end() ? u'\0' : char16_t(uchar(*letter));
    return QStringConverter::encodingForData(bytes, first).value_or(QStringConverter::Utf8);
}

/// Text in other code pages often decodes as CP949 too, giving nonsense. So require that nearly all non-ASCII letters are Hangul,
/// and that nearly all have the high bit set in both bytes, as in EUC-KR, the standard that CP949 extends.
bool isKorean(const QByteArray &bytes, const QString &text)
{
    const auto letters = std::count_if(text.begin(), text.end(), [](QChar c) { return c.unicode() > 0x7f && c.isLetter(); });
    const auto korean = std::count_if(text.begin(), text.end(), [](QChar c) { return c.script() == QChar::Script_Hangul; });
    const auto others = std::count_if(text.begin(), text.end(), [](QChar c) { return c.unicode() > 0x7f; });
    const auto high = std::count_if(bytes.begin(), bytes.end(), [](char c) { return uchar(c) > 0x7f; });
    return korean > 0 && !text.contains(QChar::ReplacementCharacter) && korean * 10 >= letters * 9 && high * 10 >= others * 19;
}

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

} // namespace

Result<QString> decodedText(const QByteArray &bytes)
{
    QStringDecoder decoder(encodingOf(bytes), QStringConverter::Flag::Stateless);
    QString text = decoder(bytes);
    if (decoder.hasError()) {
        text = fromKoreanCodePage(bytes);
        if (text.isEmpty() || !isKorean(bytes, text))
            return Error{
                ErrorCode::BadArgument, TextFileText::tr("The file is not valid UTF-8. Save it again with UTF-8 encoding."), {}};
    }
    return text;
}

Result<QString> textOf(const QByteArray &bytes)
{
    auto text = decodedText(bytes);
    if (!text)
        return text;
    return withLineFeeds(std::move(*text));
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
    if (error.error == QJsonParseError::NoError)
        return;
    const qsizetype offset = QString::fromUtf8(utf8.left(error.offset)).size();
    const auto found = findJsonSyntaxError(*text).value_or(JsonSyntaxError{offset, error.errorString()});
    const QStringView before = QStringView(*text).left(found.offset);
    trouble = Trouble{before.count(u'\n') + 1, before.size() - before.lastIndexOf(u'\n'), found.cause};
}

} // namespace retrylab
