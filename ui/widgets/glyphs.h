#pragma once

#include <QImage>
#include <QList>
#include <QStringList>

#include <functional>

class QPainter;
class QTextLayout;

// Qt's PDF writer embeds only outlines. It leaves colour emoji blank, and draws a box for a character that no font has.
namespace retrylab {

/// One user-perceived character, which may have several code points.
struct CharacterWithoutOutline
{
    int position = 0;
    QString text;
    QImage image; ///< As imageOfText() draws it. Null if no installed font can draw the character.
};
/// `layout` must be the finished layout of `text`. That of a QTextBlock does not know its own text.
QList<CharacterWithoutOutline> charactersWithoutOutline(const QString &text, const QTextLayout &layout);

/// What `paint` draws within one line of text, at print resolution on a transparent background. The image's device-independent
/// size is that of the area. Null if nothing was drawn.
QImage imageOfText(const QRectF &area, const std::function<void(QPainter &)> &paint);

/// "U+1F44D U+1F3FD"
QString codePointsOf(const QString &character);

/// A text, and where the user can find it: "run 4, caption".
struct PlacedText
{
    QString place, text;
};
/// One entry for each text that has any of the characters, such as "run 4, caption: 💥 (U+1F4A5)". Characters that are in none
/// of `texts` are looked up in `fallbacks`.
QStringList placesOfCharacters(const QStringList &characters, const QList<PlacedText> &texts, const QList<PlacedText> &fallbacks);

/// The first entries of a list, followed by the number of the others.
QString abridgedList(const QStringList &entries, qsizetype maxEntries, QStringView separator);

} // namespace retrylab
