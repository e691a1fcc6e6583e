#include "export/blocks/timelineblock.h"

#include "session/exportable.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/timelinescene.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {
constexpr qreal kMinTimelineWidth = 28; ///< In lines of text.
} // namespace

TimelineBlock::TimelineBlock(const FigureLook &look, const Recording &recording, const FigureContent &content)
    : m_look(look), m_font(look.font), m_timeline(false), m_model(&m_timeline),
      m_position(content.position == kNoPosition || content.position >= recording.events.size() ? SceneState::end
                                                                                                : content.position),
      m_request(content.request), m_fileName(content.fileName), m_traffic{recording.baseline, content.showsHistogram}
{
    m_timeline.start(recording.experiment);
    for (const Event &event : recording.events)
        m_timeline.append(event);
    m_model.update();
}

qreal TimelineBlock::wantedWidth() const
{
    return m_font.em() * kMinTimelineWidth;
}

qreal TimelineBlock::heightFor(qreal width)
{
    m_scene = layOutTimeline(m_model, m_font,
                             {.size = QSizeF(width, 0),
                              .position = m_position,
                              .fileName = m_fileName,
                              .showsProcessIds = true,
                              .minScale = m_minTextScale,
                              .traffic = m_traffic,
                              .keepsTransactionsWhole = true},
                             m_request);
    return std::max(0.0, std::ceil(m_scene.pixelSize().height()));
}

void TimelineBlock::paint(QPainter &painter, const QRectF &area)
{
    painter.save();
    painter.translate(area.topLeft());
    paintScene(painter, m_scene, m_font, m_look.colors(), {m_position});
    painter.restore();
}

ComparisonBlock::ComparisonBlock(const FigureLook &look, const TraceAlignment &alignment, int columns, QString fileName)
    : m_look(look), m_font(look.font), m_comparison(alignment, columns), m_fileName(std::move(fileName))
{
}

qreal ComparisonBlock::wantedWidth() const
{
    return std::max(m_font.em() * kMinTimelineWidth, m_comparison.sentenceWidth(m_font));
}

qreal ComparisonBlock::heightFor(qreal width)
{
    m_comparison.layOut(m_font, {.size = QSizeF(width, 0), .fileName = m_fileName, .showsProcessIds = true});
    return std::ceil(m_comparison.height());
}

void ComparisonBlock::paint(QPainter &painter, const QRectF &area)
{
    painter.save();
    painter.translate(area.topLeft());
    m_comparison.paint(painter, m_font, m_look.colors());
    painter.restore();
}

} // namespace retrylab
