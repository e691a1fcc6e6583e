#include "export/textprobe.h"

#include "widgets/glyphs.h"

#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>
#include <QTextLayout>
#include <QTransform>

#include <algorithm>

namespace retrylab {

namespace {

/// False for an empty text too: part of a character can be an item of its own.
bool isPlainAscii(const QString &text)
{
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c >= u' ' && c <= u'~'; });
}

} // namespace

class TextProbe::Engine : public QPaintEngine
{
public:
    Engine() : QPaintEngine(AllFeatures) {}

    Type type() const override { return User; }
    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override { m_hasDrawnImage = true; }

    void updateState(const QPaintEngineState &now) override
    {
        if (now.state() & DirtyTransform)
            m_transform = now.transform();
        if (now.state() & (DirtyClipPath | DirtyClipRegion)) {
            const QRectF box = m_transform.mapRect(now.state() & DirtyClipPath ? now.clipPath().boundingRect()
                                                                               : QRectF(now.clipRegion().boundingRect()));
            m_isClipEnabled = true;
            m_clip = now.clipOperation() == Qt::NoClip      ? QRectF()
                : now.clipOperation() == Qt::IntersectClip && m_clip.isValid() ? m_clip & box
                                                                               : box;
        }
        if (now.state() & DirtyClipEnabled)
            m_isClipEnabled = now.isClipEnabled();
    }

    void drawTextItem(const QPointF &at, const QTextItem &item) override
    {
        // As high as letters are: lines of a fallback font claim more than that.
        const qreal size = item.font().pixelSize() > 0 ? item.font().pixelSize() : item.ascent();
        const QRectF box(at.x(), at.y() - size * 0.8, item.width(), size);
        if (!item.text().trimmed().isEmpty())
            words.append({item.text(), m_transform.mapRect(box), item.font(), m_isClipEnabled ? m_clip : QRectF()});
        if (isPlainAscii(item.text()))
            return;
        m_hasDrawnImage = false;
        QPaintEngine::drawTextItem(at, item); // Draws a colour font as images, and any other as paths.
        hasColourText = hasColourText || m_hasDrawnImage;
    }

    QList<Word> words;
    bool hasColourText = false;

private:
    bool m_hasDrawnImage = false;
    QTransform m_transform;
    QRectF m_clip;
    bool m_isClipEnabled = true;
};

TextProbe::TextProbe(QSizeF size) : FigureDevice(size), m_engine(std::make_unique<Engine>()) {}

TextProbe::~TextProbe() = default;

std::unique_ptr<TextProbe> TextProbe::of(QSizeF size, const std::function<void(QPainter &)> &paint)
{
    auto probe = std::make_unique<TextProbe>(size);
    QPainter painter(probe.get());
    paint(painter);
    return probe;
}

const QList<TextProbe::Word> &TextProbe::words() const
{
    return m_engine->words;
}

QStringList TextProbe::missingCharacters() const
{
    QStringList missing;
    for (const Word &word : words()) {
        if (isPlainAscii(word.text))
            continue;
        QTextLayout layout(word.text, word.font);
        layout.setCacheEnabled(true);
        layout.beginLayout();
        while (layout.createLine().isValid()) {}
        layout.endLayout();
        for (const CharacterWithoutOutline &character : charactersWithoutOutline(word.text, layout)) {
            if (character.image.isNull())
                missing << character.text;
        }
    }
    missing.removeDuplicates();
    return missing;
}

bool TextProbe::hasColourText() const
{
    return m_engine->hasColourText;
}

QPaintEngine *TextProbe::paintEngine() const
{
    return m_engine.get();
}

} // namespace retrylab
