#include "export/blocks/diagramblock.h"

#include "session/exportable.h"
#include "views/timeline/diagramscene.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/runpicture.h"
#include "views/timeline/scenepainter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {
constexpr qreal kLeastPrintedDiagramWidth = 28; ///< In lines of text.
// A diagram's smallest text has 3/4 of the usual size. At this width in font sizes, that is above 8 pt on a page.
constexpr qreal kPrintedDiagramWidth = 41;
constexpr qreal kMostPrintedDiagramScale = 1.36;
} // namespace

DiagramBlock::DiagramBlock(const FigureLook &look, SystemDiagram diagram)
    : m_look(look), m_font(look.font), m_diagram(std::move(diagram))
{
}

std::unique_ptr<DiagramBlock> DiagramBlock::of(const FigureLook &look, const Recording &run, const FigureContent &content)
{
    Timeline timeline(false);
    timeline.start(run.experiment);
    for (const Event &event : run.events.mid(0, content.position == kNoPosition ? -1 : std::max<qsizetype>(1, content.position)))
        timeline.append(event);
    TimelineModel model(&timeline);
    model.update();
    const RunPicture picture{.model = &model, .selectedRequest = content.request, .traceOptions = {.fileName = content.fileName}};
    return std::make_unique<DiagramBlock>(look, content.isCovered ? picture.diagram().covered() : picture.diagram());
}

qreal DiagramBlock::wantedWidth() const
{
    return kLeastPrintedDiagramWidth * m_font.em();
}

qreal DiagramBlock::heightFor(qreal width)
{
    const qreal scale = std::clamp(width / (kPrintedDiagramWidth * m_look.font.pixelSize()), 1.0, kMostPrintedDiagramScale);
    m_scene = layOutDiagram(m_diagram, m_font, {.size = {width, 0}, .minScale = scale, .maxScale = scale}).scene;
    return std::ceil(m_scene.pixelSize().height());
}

void DiagramBlock::paint(QPainter &painter, const QRectF &area)
{
    painter.save();
    painter.translate(area.topLeft());
    paintScene(painter, m_scene, m_font, m_look.colors());
    painter.restore();
}

} // namespace retrylab
