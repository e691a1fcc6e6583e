#include "views/timeline/scene.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace retrylab {

namespace {

constexpr qsizetype kMaxCachedWidths = 2000;

/// Without hinting, text has the same proportions at every scale.
QFont scalableFont(QFont font, bool isBold)
{
    font.setHintingPreference(QFont::PreferNoHinting);
    font.setBold(isBold);
    return font;
}

} // namespace

const SceneShape *Scene::shapeAt(const QPointF &pixel) const
{
    for (auto shape = shapes.crbegin(); shape != shapes.crend(); ++shape) {
        const bool responds = shape->source.row >= 0 || shape->kind == SceneShape::Kind::Link || !shape->toolTip.isEmpty();
        if (responds && shape->rect.contains(pixel / scale))
            return &*shape;
    }
    return nullptr;
}

QStringList Scene::texts() const
{
    QStringList all;
    for (const SceneShape &shape : shapes) {
        if (!shape.text.isEmpty())
            all << shape.text;
    }
    return all;
}

SceneFont::SceneFont(const QFont &font)
    : m_regular(scalableFont(font, false)), m_bold(scalableFont(font, true)), m_regularMetrics(m_regular), m_boldMetrics(m_bold),
      m_em(std::ceil(m_regularMetrics.height()))
{
}

qreal SceneFont::width(const QString &text, Tone tone) const
{
    QHash<QString, qreal> &cache = tone == Tone::Bad ? m_boldWidths : m_regularWidths;
    if (const auto cached = cache.constFind(text); cached != cache.constEnd())
        return *cached;
    qreal widest = 0;
    for (const QString &line : text.split(u'\n'))
        widest = std::max(widest, (tone == Tone::Bad ? m_boldMetrics : m_regularMetrics).horizontalAdvance(line));
    if (cache.size() >= kMaxCachedWidths)
        cache.clear();
    cache.insert(text, widest);
    return widest;
}

QString SceneFont::fitted(const QString &text, Tone tone, qreal maxWidth) const
{
    if (width(text, tone) <= maxWidth)
        return text;
    return (tone == Tone::Bad ? m_boldMetrics : m_regularMetrics).elidedText(text, Qt::ElideRight, maxWidth);
}

QString SceneFont::firstFitting(const QStringList &texts, Tone tone, qreal maxWidth) const
{
    const auto fits = [&](const QString &text) { return width(text, tone) <= maxWidth; };
    return fitted(*std::find_if(texts.begin(), texts.end() - 1, fits), tone, maxWidth);
}

QStringList SceneFont::wrapped(const QString &text, qreal maxWidth) const
{
    QStringList lines;
    for (const QString &word : text.split(u' ')) {
        if (lines.isEmpty() || width(lines.constLast() + u' ' + word) > maxWidth)
            lines << word;
        else
            lines.last() += u' ' + word;
    }
    return lines;
}

SceneShape SceneFont::label(const QString &text, Tone tone, qreal left, qreal y, const ShapeSource &source) const
{
    const qreal height = m_em * qreal(text.count(u'\n') + 1);
    return {SceneShape::Kind::Text, tone, QRectF(left, y - height / 2, width(text, tone), height), text, source};
}

} // namespace retrylab
