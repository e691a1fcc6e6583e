#include "classroom/results/filenames.h"

#include "support/platform/codepage.h"

#include <QHash>
#include <QRegularExpression>
#include <QStringDecoder>

#include <algorithm>

namespace retrylab {

namespace {

/// One file or folder name, in each encoding in which it is valid.
struct NameReadings
{
    QString utf8;
    QString korean;
    bool hasCommonHangul = false; ///< In CP437, such a syllable starts with a box-drawing character, which no name has.
    bool isKoreanWord = false;    ///< Only Hangul, apart from ASCII letters. An accented letter is normally next to one.
    qsizetype syllables = 0;
};

bool isAsciiName(const QByteArray &name)
{
    return std::all_of(name.cbegin(), name.cend(), [](char c) { return uchar(c) < 0x80; });
}

QString nameFromCp949(const QByteArray &name)
{
    // Decoders drop a final lead byte, and replace invalid bytes with control, private-use or replacement characters.
    static const QRegularExpression invalid(QStringLiteral(R"([\x{1a}\x{80}-\x{9f}\x{e000}-\x{f8ff}\x{fffd}])"));
    const QString text = fromKoreanCodePage(name + '/');
    return text.endsWith(u'/') && !text.contains(invalid) ? text.chopped(1) : QString();
}

NameReadings readingsOfName(const QByteArray &name)
{
    static const QRegularExpression notAWord(QStringLiteral(R"([^\x00-\x7f\p{Hangul}]|[A-Za-z]\p{Hangul}|\p{Hangul}[A-Za-z])"));
    NameReadings readings;
    QStringDecoder utf8(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless | QStringDecoder::Flag::ConvertInitialBom);
    if (const QString text = utf8(name); !utf8.hasError())
        readings.utf8 = text;
    readings.korean = nameFromCp949(name);
    if (readings.korean.isEmpty())
        return readings;
    readings.isKoreanWord = !readings.korean.contains(notAWord);
    for (qsizetype i = 0; i + 1 < name.size(); ++i) {
        if (const auto lead = uchar(name[i]); lead >= 0x80) {
            const auto trail = uchar(name[++i]);
            readings.hasCommonHangul |= lead >= 0xb0 && lead <= 0xc8 && trail >= 0xa1;
            ++readings.syllables;
        }
    }
    return readings;
}

/// CP437 is the zip format's default, but some programs write Latin-1. The right one gives more letters.
QString nameFromWesternEncoding(const QByteArray &name)
{
    constexpr QStringView upperHalf = u"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
                                      u"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0";
    static_assert(upperHalf.size() == 128);
    QString cp437;
    for (const char c : name)
        cp437 += uchar(c) < 0x80 ? QChar::fromLatin1(c) : upperHalf[uchar(c) - 0x80];
    const QString latin1 = QString::fromLatin1(name);
    const auto letters = [](const QString &text) {
        return std::count_if(text.cbegin(), text.cend(),
                             [](QChar c) { return c.script() == QChar::Script_Latin && c.category() != QChar::Letter_Modifier; });
    };
    return letters(latin1) > letters(cp437) ? latin1 : cp437;
}

bool areKoreanNames(const QList<NameReadings> &names, FileNameOrigin origin)
{
    QList<NameReadings> legacy = names;
    legacy.removeIf([](const NameReadings &name) { return !name.utf8.isEmpty(); });
    const auto isWord = [](const NameReadings &name) { return name.isKoreanWord; };
    if (!legacy.isEmpty()) {
        return std::any_of(legacy.cbegin(), legacy.cend(), [](const NameReadings &name) { return name.hasCommonHangul; }) ||
               std::all_of(legacy.cbegin(), legacy.cend(), isWord);
    }
    // Some Korean names are also valid UTF-8, where they are words of nothing but accented letters: 홍창 is "ȫâ".
    return origin == FileNameOrigin::Zip && std::all_of(names.cbegin(), names.cend(), isWord) &&
           std::any_of(names.cbegin(), names.cend(), [](const NameReadings &name) { return name.syllables > 1; });
}

} // namespace

QStringList decodeFileNames(const QList<QByteArray> &paths, FileNameOrigin origin)
{
    QHash<QByteArray, NameReadings> names;
    for (const QByteArray &path : paths) {
        for (const QByteArray &name : path.split('/')) {
            if (!isAsciiName(name) && !names.contains(name))
                names.insert(name, readingsOfName(name));
        }
    }
    const bool isKorean = areKoreanNames(names.values(), origin);
    const bool isAllKorean = origin == FileNameOrigin::Zip &&
                             std::none_of(names.cbegin(), names.cend(), [](const auto &name) { return name.korean.isEmpty(); });
    const auto decode = [&](const QByteArray &name) {
        if (isAsciiName(name))
            return QString::fromLatin1(name);
        const NameReadings readings = names.value(name);
        if (isKorean && !readings.korean.isEmpty() && (isAllKorean || readings.utf8.isEmpty() || readings.isKoreanWord))
            return readings.korean;
        return readings.utf8.isEmpty() ? nameFromWesternEncoding(name) : readings.utf8;
    };
    QStringList decoded;
    for (const QByteArray &path : paths) {
        QStringList parts;
        for (const QByteArray &name : path.split('/'))
            parts << decode(name);
        decoded << parts.join(u'/');
    }
    return decoded;
}

bool isSystemFile(const QString &path)
{
    static const QRegularExpression pattern(
        QStringLiteral(R"((?:^|/)(?:)"
                       // macOS
                       R"(__MACOSX|\.DS_Store|\.AppleDouble|\.localized|\.LSOverride|\.apdisk|\.VolumeIcon\.icns|Icon\r|)"
                       R"(\.Spotlight-V100|\.fseventsd|\.Trashes|\.TemporaryItems|\.DocumentRevisions-V100|)"
                       // Windows, Linux and network drives
                       R"((?:eh)?thumbs(?:_vista)?\.db|desktop\.ini|\$RECYCLE\.BIN|System Volume Information|)"
                       R"(\.directory|\.Trash(?:-\d+)?|@eaDir)"
                       R"()(?:/|\z)|(?:^|/)(?:)"
                       // Resource forks, and the lock and temporary files of editors
                       R"(\._[^/]*|~\$[^/]*|~[^/]*\.tmp|\.~lock\.[^/]*#|\.[^/]+\.sw[op]|[^/]*:Zone\.Identifier)"
                       R"()\z)"),
        QRegularExpression::CaseInsensitiveOption);
    return path.contains(pattern);
}

} // namespace retrylab
