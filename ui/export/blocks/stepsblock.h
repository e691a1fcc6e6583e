#pragma once

#include "export/blocks/figureblock.h"
#include "views/steps/stepcolumns.h"

namespace retrylab {

/// A step list, optionally between a heading and a sentence. Its sections stand side by side if they fit.
class StepsBlock : public FigureBlock
{
public:
    StepsBlock(const FigureLook &look, StepList list, const QString &heading = {}, const QString &sentence = {});

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void paint(QPainter &painter, const QRectF &area) override;

private:
    FigureLook m_look;
    StepList m_list;
    TextBlock m_heading, m_sentence;
    QList<StepColumns> m_rows; ///< All sections together, or one each.
};

} // namespace retrylab
