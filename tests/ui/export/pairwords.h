#pragma once

#include "export/figure.h"
#include "export/textprobe.h"

#include <array>

namespace retrylab {

/// The texts of a figure with two runs, by the heading that a reader would assign them to: the nearest one above them that does
/// not start to their right.
struct PairWords
{
    std::array<QRectF, 2> headings;
    std::array<QStringList, 2> below;

    explicit PairWords(const Figure &figure)
    {
        const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        for (const TextProbe::Word &word : probe->words()) {
            QRectF &heading = headings[word.text.startsWith(u'A') ? 0 : 1]; // Later ones belong to the tables.
            if (heading.isNull() && word.font.bold() && (word.text.startsWith(u"A: ") || word.text.startsWith(u"B: ")))
                heading = word.box;
        }
        for (const TextProbe::Word &word : probe->words()) {
            const auto isBelow = [&word](const QRectF &heading) {
                return heading.isValid() && heading.bottom() < word.box.center().y() && heading.left() < word.box.center().x();
            };
            if (isBelow(headings[0]) || isBelow(headings[1]))
                below[isBelow(headings[1]) ? 1 : 0] << word.text;
        }
    }

    bool isSideBySide() const { return headings[1].left() > headings[0].right(); }
    /// How often the text is below each heading.
    QList<qsizetype> counts(const QString &text) const { return {below[0].count(text), below[1].count(text)}; }
};

} // namespace retrylab
