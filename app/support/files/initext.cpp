#include "support/files/initext.h"

#include <QStringList>
#include <QStringTokenizer>

namespace retrylab {

namespace {

constexpr QStringView kIniEscapeLetters = u"abfnrtv0\"\\", kIniEscapedCharacters{u"\a\b\f\n\r\t\v\0\"\\", 10};
constexpr QStringView kIniBytes = u"@ByteArray(", kIniString = u"@String(", kIniEmptyList = u"@Invalid()";

bool isIniHexDigit(QChar c)
{
    return QStringView(u"0123456789abcdefABCDEF").contains(c);
}

/// Reads the escape sequence after a backslash and advances past it.
QChar takeIniEscape(QStringView text, qsizetype &at)
{
    const QChar letter = text[at++];
    if (letter != u'x') {
        const qsizetype known = kIniEscapeLetters.indexOf(letter);
        return known < 0 ? letter : kIniEscapedCharacters[known];
    }
    const qsizetype first = at;
    while (at < text.size() && isIniHexDigit(text[at]))
        ++at;
    return {text.sliced(first, at - first).toUShort(nullptr, 16)};
}

/// Splits at unquoted commas, and removes quotes, escapes, surrounding spaces and a trailing comment.
QStringList splitIniValue(QStringView text)
{
    QStringList items;
    QString item;
    qsizetype length = 0; // Without trailing spaces.
    bool quoted = false;
    for (qsizetype at = 0; at < text.size();) {
        const QChar c = text[at++];
        if (c == u'"') {
            quoted = !quoted;
        } else if (!quoted && c == u';') {
            break;
        } else if (!quoted && c == u',') {
            items << item.first(length);
            item.clear();
            length = 0;
        } else if (!quoted && (c == u' ' || c == u'\t')) {
            if (length > 0)
                item += c;
        } else {
            item += c == u'\\' && at < text.size() ? takeIniEscape(text, at) : c;
            length = item.size();
        }
    }
    return items << item.first(length);
}

QVariant decodeIniItem(const QString &item)
{
    if (item == kIniEmptyList)
        return {};
    if (item.startsWith(kIniBytes) && item.endsWith(u')'))
        return item.sliced(kIniBytes.size()).chopped(1).toLatin1();
    if (item.startsWith(kIniString) && item.endsWith(u')'))
        return item.sliced(kIniString.size()).chopped(1);
    return item.startsWith(u"@@") ? item.sliced(1) : item;
}

QVariant parseIniValue(QStringView text)
{
    QStringList items = splitIniValue(text);
    if (items.size() == 1)
        return decodeIniItem(items.constFirst());
    for (QString &item : items)
        item = decodeIniItem(item).toString();
    return items;
}

QString escapeIniItem(const QString &item, bool asciiOnly)
{
    QString text;
    bool afterNumber = false; // A digit here would be read as part of the previous escape.
    for (const QChar c : item) {
        if (const qsizetype known = kIniEscapedCharacters.indexOf(c); known >= 0) {
            text.append(u'\\').append(kIniEscapeLetters[known]);
            afterNumber = c.isNull();
        } else {
            afterNumber = c < u' ' || (asciiOnly && c > u'~') || c.isSurrogate() || c == QChar(QChar::ByteOrderMark) ||
                          (afterNumber && isIniHexDigit(c));
            text += afterNumber ? QStringLiteral("\\x%1").arg(int(c.unicode()), 0, 16) : QString(c);
        }
    }
    const bool needsQuotes = text.startsWith(u' ') || text.endsWith(u' ') || text.contains(u',') || text.contains(u';') ||
                             text.contains(u'=');
    return needsQuotes ? QStringLiteral("\"%1\"").arg(text) : text;
}

QString formatIniValue(const QVariant &value)
{
    if (value.typeId() == QMetaType::QByteArray)
        return escapeIniItem(kIniBytes.toString() + QString::fromLatin1(value.toByteArray()) + u')', true);
    QStringList items = value.typeId() == QMetaType::QStringList ? value.toStringList() : QStringList(value.toString());
    if (!value.isValid() || items.isEmpty())
        return kIniEmptyList.toString();
    for (QString &item : items) {
        if (item.startsWith(u'@'))
            item.prepend(u'@');
        item = escapeIniItem(item, false);
    }
    return items.join(u", ");
}

} // namespace

QVariantMap parseIni(const QString &text)
{
    constexpr qsizetype maxSectionLength = 64; // Every key stores a copy of the name.
    QVariantMap values;
    QString prefix;
    for (const QStringView line : qTokenize(text, u'\n')) {
        const QStringView trimmed = line.trimmed();
        if (trimmed.startsWith(u'[')) {
            const QStringView section = trimmed.left(trimmed.indexOf(u']')).sliced(1).trimmed().left(maxSectionLength);
            prefix = section.compare(u"General", Qt::CaseInsensitive) == 0 ? QString() : QStringLiteral("%1/").arg(section);
        } else if (trimmed.indexOf(u'=') > 0 && !trimmed.startsWith(u';')) {
            const qsizetype equals = line.indexOf(u'=');
            const QString key = line.first(equals).trimmed().toString().replace(u'\\', u'/');
            values.insert(prefix + key, parseIniValue(line.sliced(equals + 1)));
        }
    }
    return values;
}

QString formatIni(const QVariantMap &values)
{
    QMap<QString, QString> sections;
    for (auto entry = values.cbegin(); entry != values.cend(); ++entry) {
        const qsizetype slash = entry.key().indexOf(u'/');
        const QString key = entry.key().sliced(slash + 1).replace(u'/', u'\\');
        sections[slash < 0 ? QStringLiteral("General") : entry.key().first(slash)] += key + u'=' + formatIniValue(*entry) + u'\n';
    }
    QStringList parts;
    for (auto section = sections.cbegin(); section != sections.cend(); ++section)
        parts << QStringLiteral("[%1]\n%2").arg(section.key(), *section);
    return parts.join(u'\n');
}

} // namespace retrylab
