#include "classroom/results/nameencoding.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QStringDecoder>
#include <QStringList>

#include <algorithm>

#ifdef Q_OS_WIN
#include <windows.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Empty if the name is not valid in the encoding.
QString decodeFileName(const QByteArray &name, NameEncoding encoding)
{
    if (encoding == NameEncoding::Latin1)
        return QString::fromLatin1(name);
    const bool isKorean = encoding == NameEncoding::Cp949;
#ifdef Q_OS_WIN // QStringDecoder needs ICU for code pages, and the Windows package has none.
    QString text(name.size(), Qt::Uninitialized);
    text.resize(MultiByteToWideChar(isKorean ? 949 : 437, MB_ERR_INVALID_CHARS, name.constData(), int(name.size()),
                                    reinterpret_cast<wchar_t *>(text.data()), int(text.size())));
    return text;
#else
    QStringDecoder decoder(isKorean ? "windows-949" : "cp437");
    const QByteArray terminated = name + '/'; // The decoder would hold back an incomplete last character.
    const QString text = decoder.isValid() ? QString(decoder(terminated)) : QString();
    return decoder.hasError() || !text.endsWith(u'/') ? QString() : text.chopped(1);
#endif
}

} // namespace

QString nameEncodingId(NameEncoding encoding)
{
    switch (encoding) {
    case NameEncoding::Cp949: return u"cp949"_s;
    case NameEncoding::Cp437: return u"cp437"_s;
    case NameEncoding::Latin1: return u"latin1"_s;
    }
    return {};
}

QString nameEncodingTitle(NameEncoding encoding)
{
    switch (encoding) {
    case NameEncoding::Cp949: return LessonText::tr("Korean (CP949)");
    case NameEncoding::Cp437: return LessonText::tr("Western (CP437)");
    case NameEncoding::Latin1: return LessonText::tr("Western (Latin-1)");
    }
    return {};
}

QString decodePath(const QByteArray &path, NameEncoding encoding)
{
    QStringList names;
    for (const QByteArray &name : path.split('/')) {
        const QString text = decodeFileName(name, encoding);
        if (name.isValidUtf8() && (text.isEmpty() || encoding != NameEncoding::Cp949)) // Only Korean is valid UTF-8 by accident.
            names << QString::fromUtf8(name);
        else
            names << (text.isEmpty() ? QString::fromLatin1(name.toPercentEncoding(" ()")) : text);
    }
    return names.join(u'/');
}

void UndecodedNames::add(const QByteArray &path, bool isNested)
{
    constexpr qsizetype kSampleCount = 3;
    for (const QByteArray &part : QByteArray(path).replace('_', '/').split('/')) { // A platform's prefix would fill the line.
        if (std::ranges::all_of(part, [](char c) { return uchar(c) < 0x80; }))
            continue;
        needEncoding |= !isNested;
        if (samples.size() < kSampleCount && !samples.contains(part))
            samples << part;
    }
}

QString UndecodedNames::preview(NameEncoding encoding) const
{
    constexpr qsizetype kLongestSample = 40;
    QStringList lines;
    for (const QByteArray &sample : samples)
        lines << inOneLine(decodePath(sample, encoding), kLongestSample);
    return lines.join(u'\n');
}

} // namespace retrylab
