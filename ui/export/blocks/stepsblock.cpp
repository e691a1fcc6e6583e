#include "export/blocks/stepsblock.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace retrylab {

namespace {

constexpr qreal kMaxStepsBlockLines = 34, kStepsBlockGap = 4;

StepColumns columnsForFigure(const StepList &list, const FigureLook &look)
{
    return {list, look.font, kMaxStepsBlockLines * look.em()};
}

QList<StepColumns> columnsOfEachSection(const StepList &list, const FigureLook &look)
{
    QList<StepColumns> rows;
    StepList one = list;
    for (const StepList::Section &section : list.sections) {
        one.sections = {section};
        rows << columnsForFigure(one, look);
    }
    return rows;
}

} // namespace

StepsBlock::StepsBlock(const FigureLook &look, StepList list, const QString &heading, const QString &sentence)
    : m_look(look), m_list(std::move(list)), m_heading(look, heading, TextBlock::Rank::Heading),
      m_sentence(look, sentence, TextBlock::Rank::Plain)
{
}

qreal StepsBlock::wantedWidth() const
{
    qreal widest = 0;
    for (const StepColumns &section : columnsOfEachSection(m_list, m_look))
        widest = std::max(widest, section.size().width());
    return widest;
}

qreal StepsBlock::heightFor(qreal width)
{
    m_rows = {columnsForFigure(m_list, m_look)};
    if (m_rows.constFirst().size().width() > width)
        m_rows = columnsOfEachSection(m_list, m_look);
    qreal height = m_heading.heightFor(width) + kStepsBlockGap + m_sentence.heightFor(width);
    for (const StepColumns &row : std::as_const(m_rows))
        height += row.size().height() + kStepsBlockGap;
    return std::ceil(height);
}

void StepsBlock::paint(QPainter &painter, const QRectF &area)
{
    m_heading.paint(painter, area);
    QRectF rest = area.adjusted(0, m_heading.heightFor(area.width()) + kStepsBlockGap, 0, 0);
    for (const StepColumns &row : std::as_const(m_rows)) {
        row.paint(painter, rest.topLeft(), m_look.colors());
        rest.setTop(rest.top() + row.size().height() + kStepsBlockGap);
    }
    m_sentence.paint(painter, rest);
}

} // namespace retrylab
