#include "views/timeline/foldeddiagram.h"

#include "support/i18n/contexts.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr qreal kLeastWidthForCover = 30; ///< In lines of text.
}

DiagramScene layOutFoldedDiagram(const SystemDiagram &diagram, const SceneFont &font, const DiagramOptions &options)
{
    DiagramCanvas canvas(font, options.size, options.size.height() / (foldedDiagramHeight * font.em()));
    const qreal em = font.em(), arrow = 1.2 * em;
    QRectF line = QRectF(QPointF(), canvas.size()).adjusted(1, 1, -1, -1);
    QStringList stored = diagram.file.lines.mid(0, 2);
    if (!diagram.services.isEmpty() && !diagram.services.constLast().isDown)
        stored << diagram.services.constLast().status;
    const QStringList texts{diagram.clientSummary, diagram.serverSummary, stored.join(u", ")};
    const DiagramAction unfold{DiagramAction::Kind::Fold, TimelineText::tr("Unfold the diagram")};
    canvas.addTarget({line, unfold.text, texts.join(u"; "), {unfold}, 0});
    if (options.showsControls)
        canvas.addButton({unfold.kind, u"▾"_s}, line);
    if (options.showsControls && options.offers.canCover && line.width() >= kLeastWidthForCover * em)
        canvas.addButton({DiagramAction::Kind::Cover, TimelineText::tr("Cover")}, line);

    qreal wanted = 0;
    for (const QString &text : texts)
        wanted += font.boxWidth(text);
    const qreal stretch = (line.width() - 2 * arrow) / wanted;
    QRectF box = line;
    for (qsizetype i = 0; i < texts.size(); ++i) {
        box.setWidth(font.boxWidth(texts[i]) * stretch);
        canvas.add({.tone = Tone::Dim, .rect = box});
        canvas.addText({texts[i]}, box.adjusted(em / 5, 0, -em / 5, 0), Qt::AlignHCenter);
        if (i + 1 < texts.size()) {
            const QLineF link(box.right(), box.center().y(), box.right() + arrow, box.center().y());
            canvas.add({.kind = SceneShape::Kind::Arrow, .tone = Tone::Dim, .line = link});
        }
        box.moveLeft(box.right() + arrow);
    }
    return canvas.result();
}

} // namespace retrylab
