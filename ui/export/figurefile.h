#pragma once

#include "export/figure.h"
#include "support/base/error.h"

#include <QImage>

namespace retrylab {

/// So many pixels of the picture for each of 1/96 inch.
inline constexpr int kLeastScale = 1, kMostScale = 4;

QImage figureImage(const Figure &figure, int scale);
/// "png", "pdf", "svg".
QStringList figureFormats();
/// The whole file. PDF has its fonts in it, SVG has letters as outlines, and neither has a date: the same figure gives
/// the same bytes. Fails as checkCharacters() does.
Result<QByteArray> figureData(const Figure &figure, QStringView format, int scale);
/// figureData() for PNG, compressed in parallel. All the images are in memory at once.
QList<Result<QByteArray>> pngFiles(const QList<Figure> &figures, int scale);

/// Fails with the code points and places of any characters that no installed font can draw.
Result<> checkCharacters(const Figure &figure);

/// Pages of one size, in pixels of 1/96 inch.
struct Document
{
    QString title;
    QSizeF pageSize;
    QList<std::function<void(QPainter &)>> pages = {};
    QList<PlacedText> userTexts = {}; ///< For reporting where a character that cannot be drawn comes from.
};
/// A PDF, with the same guarantees as figureData().
Result<QByteArray> pdfData(const Document &document);

} // namespace retrylab
