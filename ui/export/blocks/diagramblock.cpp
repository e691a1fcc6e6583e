#include "export/blocks/diagramblock.h"

#include "session/exportable.h"
#include "views/timeline/diagramscene.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/runpicture.h"
#include "views/timeline/scenepainter.h"

#include <QPainter>

#include <cmath>

namespace retrylab {

namespace {
constexpr qreal kLeastPrintedDiagramWidth = 28; ///< In lines of text.
constexpr qreal kMostPrintedDiagramScale = 1.2;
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
    m_scene = layOutDiagram(m_diagram, m_font, {.size = {width, 0}, .maxScale = kMostPrintedDiagramScale}).scene;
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
