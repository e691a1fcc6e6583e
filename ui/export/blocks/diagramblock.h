#pragma once

#include "diagram/systemdiagram.h"
#include "export/blocks/figureblock.h"
#include "views/timeline/scene.h"

namespace retrylab {

struct FigureContent;

/// The clients, the workers and the file at one moment.
class DiagramBlock : public FigureBlock
{
public:
    DiagramBlock(const FigureLook &look, SystemDiagram diagram);
    /// `run` is the run of `content`, which may have been masked.
    static std::unique_ptr<DiagramBlock> of(const FigureLook &look, const Recording &run, const FigureContent &content);

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    FigureLook m_look;
    SceneFont m_font;
    SystemDiagram m_diagram;
    Scene m_scene;
};

} // namespace retrylab
