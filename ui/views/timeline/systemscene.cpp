#include "views/timeline/systemscene.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <array>

namespace retrylab {

Scene layOutSystem(const SceneFont &font, SceneOptions options)
{
    if (!options.hasHeight())
        options.size.setHeight(12 * font.em());
    const std::array parts{
        std::pair(TimelineText::tr("client"), TimelineText::tr("Sends a request, and retries it if no reply arrives.")),
        std::pair(TimelineText::tr("worker"), TimelineText::tr("A real server process. It can be killed at any step.")),
        std::pair(TimelineText::tr("database"), TimelineText::tr("A real SQLite file. Committed rows outlive the worker."))};
    const std::array arrows{std::pair(TimelineText::tr("request"), TimelineText::tr("reply")),
                            std::pair(TimelineText::tr("write"), TimelineText::tr("read"))};
    Scene scene;
    const qreal em = font.em();
    scene.scale = std::min(std::clamp(options.size.width() / (32 * em), 1.0, 1.6), options.size.height() / (10 * em));
    scene.size = options.size / scene.scale;
    const qreal step = std::min(6 * em, (scene.size.height() - 3 * em) / 2),
                left = std::max(0.0, scene.size.width() / 2 - 16 * em);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const QRectF box(left + em, scene.size.height() / 2 + (qreal(i) - 1) * step - 0.9 * em, 6 * em, 1.8 * em);
        scene.shapes << SceneShape{SceneShape::Kind::Box, Tone::Transaction, box, parts[i].first};
        const QStringList lines = font.wrapped(parts[i].second, scene.size.width() - box.right() - em);
        for (int line = 0; line < lines.size(); ++line)
            scene.shapes << font.label(lines[line], Tone::Plain, box.right() + 0.8 * em,
                                       box.center().y() + (line - qreal(lines.size() - 1) / 2) * em);
        if (i == arrows.size())
            break;
        const QRectF gap(box.center().x() - em / 2, box.bottom(), em, step - box.height());
        for (const QLineF &line : {QLineF(gap.topLeft(), gap.bottomLeft()), QLineF(gap.bottomRight(), gap.topRight())})
            scene.shapes << SceneShape{.kind = SceneShape::Kind::Arrow, .tone = Tone::Dim, .line = line};
        scene.shapes << font.label(arrows[i].first, Tone::Dim, gap.left() - 0.3 * em - font.width(arrows[i].first),
                                   gap.center().y());
        scene.shapes << font.label(arrows[i].second, Tone::Dim, gap.right() + 0.3 * em, gap.center().y());
    }
    return scene;
}

} // namespace retrylab
