#include "views/timeline/comparison.h"

#include "model/events/eventkinds.h"
#include "views/timeline/sequencefit.h"
#include "views/timeline/timelinescene.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

Comparison::Comparison(const TraceAlignment &alignment, int columns) : m_sentence(alignment.sentenceIn(columns))
{
    const int divergence = alignment.divergence().value_or(columns);
    for (const int run : {0, 1}) {
        const auto side = std::size_t(run);
        m_runs[side] = alignment.runIn(run, columns);
        m_models[side] = TimelineModel(&m_runs[side]);
        m_models[side].update();
        m_columns[side] = alignment.columns(run);
        if (divergence < columns)
            m_divergence[side] = int(alignment.eventsIn(run, divergence));
    }
}

void Comparison::layOut(const SceneFont &font, SceneOptions options)
{
    const qreal stripHeight = font.em() * 1.8, width = options.size.width();
    if (options.hasHeight())
        options.size.setHeight(std::max(1.0, (options.size.height() - stripHeight) / 2));
    options.position = SceneState::end;
    qreal lineX = -1;
    const auto isSequence = [](const TimelineModel &model) { return model.eventCount() > 0 && !model.hasManyRequests(); };
    if (std::ranges::all_of(m_models, isSequence) && width >= font.em()) {
        const auto layouts = fitSequences({{&m_models[0], -1, m_divergence[0]}, {&m_models[1], -1, m_divergence[1]}}, font,
                                          options);
        m_scenes = {layouts.value(0).scene, layouts.value(1).scene};
        if (std::ranges::all_of(layouts, [](const SequenceLayout &layout) { return layout.bandCount == 1; }))
            lineX = layouts.value(0).divergenceX * m_scenes[0].scale;
    } else {
        m_scenes = {layOutTimeline(m_models[0], font, options), layOutTimeline(m_models[1], font, options)};
    }
    const qreal upperHeight = m_scenes[0].pixelSize().height();
    m_strip = QRectF(0, options.hasHeight() ? options.size.height() : upperHeight, width, stripHeight);

    m_stripScene = {};
    if (lineX >= 0) {
        m_stripScene.shapes << SceneShape{.kind = SceneShape::Kind::Line,
                                          .tone = Tone::Warn,
                                          .line = QLineF(lineX, upperHeight, lineX, m_strip.bottom()),
                                          .lineWidth = 2.4 * m_scenes[0].scale};
    }
    const QString text = sentenceWidth(font) <= width ? m_sentence : font.elided(m_sentence, width - font.em());
    const qreal boxWidth = font.boxWidth(text);
    const qreal left = std::max(1.0, std::min((lineX < 0 ? width / 2 : lineX) - boxWidth / 2, width - 1 - boxWidth));
    const QRectF box(left, m_strip.center().y() - font.em() * 0.7, boxWidth, font.em() * 1.4);
    const bool differs = m_divergence[0] >= 0;
    m_stripScene.shapes << SceneShape{differs ? SceneShape::Kind::Box : SceneShape::Kind::Text, differs ? Tone::Warn : Tone::Dim,
                                      box, text};
}

void Comparison::paint(QPainter &painter, const SceneFont &font, const Colors &colors,
                       const std::array<SceneState, 2> &states) const
{
    paintScene(painter, m_stripScene, font, colors);
    painter.save();
    for (const int side : {0, 1}) {
        SceneState state = states[std::size_t(side)];
        state.showsPointer = state.showsPointer && !run(side).latest().hasEnded();
        paintScene(painter, scene(side), font, colors, state);
        painter.translate(0, m_strip.bottom());
    }
    painter.restore();
}

ShapeSource Comparison::sourceAt(const QPointF &point) const
{
    const SceneShape *shape = scene(runAt(point)).shapeAt(point - QPointF(0, runAt(point) * m_strip.bottom()));
    return shape ? shape->source : ShapeSource();
}

int Comparison::columnAt(const QPointF &point) const
{
    const int side = runAt(point);
    const int event = scene(side).eventNear(point - QPointF(0, side * m_strip.bottom()));
    const QList<Event> &events = run(side).events();
    const auto visible = std::count_if(events.begin(), events.begin() + event + 1,
                                       [](const Event &one) { return isShownInDiagram(one.kind); });
    return m_columns[std::size_t(side)].value(visible - 1, -1);
}

} // namespace retrylab
