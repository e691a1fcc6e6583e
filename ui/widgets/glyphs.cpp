#include "widgets/glyphs.h"

#include <QCoreApplication>
#include <QGlyphRun>
#include <QHash>
#include <QPainter>
#include <QRawFont>
#include <QSet>
#include <QTextBoundaryFinder>
#include <QTextLayout>

#include <cmath>
#include <optional>

namespace retrylab {

namespace {

struct GlyphsText
{
    Q_DECLARE_TR_FUNCTIONS(Glyphs)
};

/// Nothing if the character has an outline or is invisible by design, and a null image if it cannot be drawn.
std::optional<QImage> substituteFor(const QString &character, const QList<QGlyphRun> &runs)
{
    bool isColoured = false;
    QRectF area;
    for (const QGlyphRun &run : runs) {
        for (const quint32 glyph : run.glyphIndexes()) {
            if (glyph == 0)
                return QImage();
            // Not pathForGlyph(): with FreeType, asking a bitmap font for an outline breaks the font.
            isColoured = isColoured || run.rawFont().alphaMapForGlyph(glyph, QRawFont::PixelAntialiasing).depth() == 32;
        }
        area |= run.boundingRect();
    }
    constexpr char32_t blankBraille = 0x2800;
    const char32_t first = character.toUcs4().constFirst();
    const bool isSymbol = QChar::category(first) == QChar::Symbol_Other && first != blankBraille;
    if (!isColoured && !isSymbol)
        return std::nullopt;
    const QImage image = imageOfText(area, [&runs](QPainter &painter) {
        for (const QGlyphRun &run : runs)
            painter.drawGlyphRun({}, run);
    });
    // A colour font in a format that Qt cannot render has glyphs, but they are blank.
    return isColoured || image.isNull() ? std::optional(image) : std::nullopt;
}

QString describeCharacter(const QString &character)
{
    const bool isPrintable = QChar::isPrint(character.toUcs4().constFirst());
    return isPrintable ? QStringLiteral("%1 (%2)").arg(character, codePointsOf(character)) : codePointsOf(character);
}

} // namespace

QList<CharacterWithoutOutline> charactersWithoutOutline(const QString &text, const QTextLayout &layout)
{
    QList<CharacterWithoutOutline> found;
    QHash<QString, std::optional<QImage>> substitutes;
    QTextBoundaryFinder boundaries(QTextBoundaryFinder::Grapheme, text);
    for (int from = 0; boundaries.toNextBoundary() > 0; from = int(boundaries.position())) {
        const QString character = text.sliced(from, boundaries.position() - from);
        if (character.trimmed().isEmpty() || (character.size() == 1 && character[0] > u' ' && character[0] <= u'~'))
            continue;
        const QList<QGlyphRun> runs = layout.glyphRuns(from, int(character.size()));
        const QString key = character + runs.value(0).rawFont().familyName(); // The font depends on the surrounding text.
        if (!substitutes.contains(key))
            substitutes.insert(key, substituteFor(character, runs));
        if (const std::optional<QImage> image = substitutes.value(key))
            found.append({from, character, *image});
    }
    return found;
}

QImage imageOfText(const QRectF &area, const std::function<void(QPainter &)> &paint)
{
    if (area.isEmpty())
        return {};
    constexpr qreal pixelsPerLine = 128; // About the size of an emoji font's bitmaps.
    const qreal scale = pixelsPerLine / area.height();
    QImage blank(int(std::ceil(area.width() * scale)), int(pixelsPerLine), QImage::Format_ARGB32_Premultiplied);
    blank.fill(Qt::transparent);
    QImage image = blank;
    QPainter painter(&image);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.scale(scale, scale);
    painter.translate(-area.topLeft());
    paint(painter);
    painter.end();
    if (image == blank)
        return {};
    image.setDevicePixelRatio(scale);
    return image;
}

QString codePointsOf(const QString &character)
{
    QStringList names;
    for (const uint code : character.toUcs4())
        names << QStringLiteral("U+") + QString::number(code, 16).toUpper().rightJustified(4, u'0');
    return names.join(u' ');
}

QStringList placesOfCharacters(const QStringList &characters, const QList<PlacedText> &texts, const QList<PlacedText> &fallbacks)
{
    constexpr qsizetype maxCharacters = 8;
    QStringList entries, wanted = characters;
    wanted.removeDuplicates();
    for (const QList<PlacedText> &list : {texts, fallbacks}) {
        QSet<QString> placed;
        for (const PlacedText &text : list) {
            QStringList names;
            for (const QString &character : std::as_const(wanted)) {
                if (text.text.contains(character)) {
                    names << describeCharacter(character);
                    placed << character;
                }
            }
            if (!names.isEmpty())
                entries << QStringLiteral("%1: %2").arg(text.place, abridgedList(names, maxCharacters, u", "));
        }
        wanted.removeIf([&placed](const QString &character) { return placed.contains(character); });
    }
    return entries;
}

QString abridgedList(const QStringList &entries, qsizetype maxEntries, QStringView separator)
{
    if (entries.size() <= maxEntries)
        return entries.join(separator);
    return GlyphsText::tr("%1 and %2 more")
        .arg(entries.first(maxEntries).join(separator), QString::number(entries.size() - maxEntries));
}

} // namespace retrylab
