#pragma once

#include "views/timeline/scene.h"

#include <algorithm>

namespace retrylab {

inline bool lineCrosses(const QLineF &line, const QRectF &rect)
{
    const QList<QLineF> edges{{rect.topLeft(), rect.topRight()},
                              {rect.topRight(), rect.bottomRight()},
                              {rect.bottomLeft(), rect.bottomRight()},
                              {rect.topLeft(), rect.bottomLeft()}};
    return std::ranges::any_of(edges, [&](const QLineF &edge) { return line.intersects(edge) == QLineF::BoundedIntersection; });
}

/// The first geometric fault of a scene that was laid out for `room`, or an empty string.
inline QString faultOf(const Scene &scene, const SceneFont &font, QSizeF room)
{
    if (scene.pixelSize().width() > room.width() + 0.5 || (room.height() > 0 && scene.pixelSize().height() > room.height() + 0.5))
        return QStringLiteral("the scene is larger than its room");
    const QRectF canvas = QRectF(QPointF(), scene.size).adjusted(-0.5, -0.5, 0.5, 0.5);
    QList<const SceneShape *> labelled;
    for (const SceneShape &shape : scene.shapes) {
        if (!canvas.contains(shape.bounds().topLeft()) || !canvas.contains(shape.bounds().bottomRight()))
            return QStringLiteral("outside the canvas: %1 (kind %2)").arg(shape.text).arg(int(shape.kind));
        if (shape.text.isEmpty())
            continue;
        const bool isSign = shape.kind == SceneShape::Kind::Cell || shape.kind == SceneShape::Kind::Bar; // It has no descender.
        const qreal height = font.em() * (isSign ? 0.95 : qreal(shape.text.count(u'\n') + 1));
        if (font.width(shape.text, shape.weight()) * shape.textScale > shape.rect.width() + 0.5 ||
            height * shape.textScale > shape.rect.height() + 0.5)
            return QStringLiteral("larger than its box: ") + shape.text;
        const QRectF inner = shape.rect.adjusted(0.5, 0.5, -0.5, -0.5);
        for (const SceneShape *other : std::as_const(labelled)) {
            if (other->rect.intersects(inner))
                return shape.text + QStringLiteral(" overlaps ") + other->text;
        }
        labelled << &shape;
    }
    for (const SceneShape &shape : scene.shapes) {
        if (!shape.isLine() || shape.line.dy() == 0)
            continue;
        for (const SceneShape *label : std::as_const(labelled)) {
            const QRectF inner = label->rect.adjusted(0.5, 0.5, -0.5, -0.5);
            if (lineCrosses(shape.line, inner))
                return QStringLiteral("a line covers ") + label->text;
        }
    }
    return {};
}

/// The shapes whose text contains `part`, from first to last.
inline QList<SceneShape> shapesWith(const Scene &scene, const QString &part)
{
    QList<SceneShape> found = scene.shapes;
    found.removeIf([&](const SceneShape &shape) { return !shape.text.contains(part); });
    return found;
}

} // namespace retrylab
