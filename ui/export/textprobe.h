#pragma once

#include "export/figuredevice.h"

#include <QFont>
#include <QList>
#include <QRectF>
#include <QStringList>

#include <functional>
#include <memory>

class QPainter;

namespace retrylab {

/// Paints nothing and notes the words: what they are and where, in pixels. So a figure can be asked whether its letters
/// exist in any font here, and whether its words lie over one another.
class TextProbe : public FigureDevice
{
public:
    struct Word
    {
        QString text;
        QRectF box;
        QFont font;
        QRectF clip; ///< What is seen of that place; invalid: all.
    };

    explicit TextProbe(QSizeF size);
    ~TextProbe() override;
    /// A probe on which `paint` has painted.
    static std::unique_ptr<TextProbe> of(QSizeF size, const std::function<void(QPainter &)> &paint);

    const QList<Word> &words() const;
    /// The characters that no installed font can draw.
    QStringList missingCharacters() const;
    /// Whether any text is in a colour font, as emoji are.
    bool hasColourText() const;

    QPaintEngine *paintEngine() const override;

private:
    class Engine;
    std::unique_ptr<Engine> m_engine;
};

} // namespace retrylab
