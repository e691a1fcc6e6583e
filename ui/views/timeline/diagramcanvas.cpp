#include "views/timeline/diagramcanvas.h"

#include "support/i18n/contexts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kCardLine = 1.08, kCardPadding = 0.4, kButtonHeight = 1.05, kChipGap = 0.2, kPadlockWidth = 0.9;
constexpr qreal kSmallText = 0.9, kLeastText = 0.8, kLargeStatus = 1.35;
constexpr int kMaxChips = 4;

QRectF takeTop(QRectF &area, qreal height)
{
    const QRectF top(area.topLeft(), QSizeF(area.width(), height));
    area.setTop(top.bottom());
    return top;
}

Tone statusTone(Tone card)
{
    return card == Tone::Transaction ? Tone::Plain : card;
}

} // namespace

int DiagramScene::targetAt(const QPointF &pixel) const
{
    int index = int(targets.size()) - 1;
    while (index >= 0 && !targets[index].rect.contains(pixel / scene.scale))
        --index;
    return index;
}

DiagramCanvas::DiagramCanvas(const SceneFont &font, QSizeF pixels, qreal scale)
    : m_font(font), m_em(font.em()), m_result{{.shapes = {}, .size = pixels / scale, .scale = scale}, {}}
{
}

void DiagramCanvas::addText(const DiagramText &text, const QRectF &area, Qt::Alignment alignment)
{
    if (text.text.isEmpty() || area.width() < m_em)
        return;
    SceneShape shape{.kind = SceneShape::Kind::Text, .tone = text.tone, .isBold = text.isBold};
    const Tone weight = shape.weight();
    const qreal fitting = area.width() / m_font.width(text.text, weight);
    shape.textScale = std::min({text.scale, area.height() / m_em, std::max(fitting, kLeastText)});
    shape.text = m_font.fitted(text.text, weight, area.width() / shape.textScale + 0.1);
    shape.rect.setSize(QSizeF(m_font.width(shape.text, weight), m_em) * shape.textScale);
    shape.rect.moveCenter(area.center());
    if (alignment == Qt::AlignLeft)
        shape.rect.moveLeft(area.left());
    add(shape);
}

void DiagramCanvas::addWrappedText(const DiagramText &text, const QRectF &area, Qt::Alignment alignment)
{
    const qreal pitch = m_em * text.scale;
    const qsizetype room = std::max<qsizetype>(1, qsizetype(area.height() / pitch + 0.01));
    QStringList lines = m_font.wrapped(text.text, area.width() / text.scale);
    if (lines.size() > room)
        lines = lines.first(room - 1) << lines.sliced(room - 1).join(u' ');
    QRectF rest = area;
    for (const QString &line : std::as_const(lines))
        addText({line, text.tone, text.isBold, text.scale}, takeTop(rest, pitch), alignment);
}

void DiagramCanvas::addButton(const DiagramAction &action, QRectF &line)
{
    QRectF rect(0, 0, m_font.boxWidth(action.text) * kSmallText, m_em * kButtonHeight);
    rect.moveCenter({line.right() - rect.width() / 2, line.center().y()});
    line.setRight(rect.left() - m_em * kChipGap);
    const bool isPrimary = action.is(Choice::Kind::Step);
    add({.kind = isPrimary ? SceneShape::Kind::Pill : SceneShape::Kind::Button,
         .tone = Tone::Transaction,
         .rect = rect,
         .text = action.text,
         .textScale = kSmallText});
    addTarget({.rect = rect, .name = action.text, .actions = {action}, .clickedAction = 0, .isButton = true});
}

SceneShape DiagramCanvas::chip(DiagramRow row, const QPointF &centre) const
{
    const QString name = rowName(row);
    QRectF rect(0, 0, m_font.boxWidth(name, Tone::Bad) * kSmallText, m_em);
    rect.moveCenter(centre);
    return {.tone = Tone::Transaction, .rect = rect, .text = name, .isDashed = true, .textScale = kSmallText};
}

void DiagramCanvas::addChips(const DiagramCard &card, QRectF line)
{
    qreal width = -m_em * kChipGap;
    for (const DiagramRow row : card.rows)
        width += chip(row, {}).rect.width() + m_em * kChipGap;
    if (width > line.width())
        return addBlankChips(card, line);
    for (const DiagramRow row : card.rows) {
        SceneShape &shape = add(chip(row, line.center()));
        shape.rect.moveLeft(line.left());
        shape.tone = card.areRowsStruck ? Tone::Bad : Tone::Transaction;
        shape.isStruck = card.areRowsStruck;
        line.setLeft(shape.rect.right() + m_em * kChipGap);
    }
}

/// Where there is no room for their names. They take their room from the right end of `line`.
void DiagramCanvas::addBlankChips(const DiagramCard &card, QRectF &line)
{
    const qreal side = m_em * 0.7;
    for (int chip = 0; chip < std::min<qsizetype>(card.rows.size(), kMaxChips); ++chip) {
        add({.tone = card.areRowsStruck ? Tone::Bad : Tone::Transaction,
             .rect = QRectF(line.right() - side, line.center().y() - side / 2, side, side),
             .isDashed = !card.areRowsStruck,
             .isStruck = card.areRowsStruck});
        line.setRight(line.right() - side - m_em * kChipGap);
    }
}

void DiagramCanvas::addCard(const DiagramCard &card)
{
    add({.tone = card.tone, .rect = card.rect, .isOutlined = card.isSelected});
    const int lines = int((card.rect.height() - m_em * 0.1) / (m_em * kCardLine));
    const qreal spare = card.rect.height() - lines * m_em * kCardLine;
    const qreal margin = lines > 4 ? m_em * kCardPadding : std::min(spare / 2, m_em * kCardPadding);
    QRectF area = card.rect.adjusted(m_em * kCardPadding, margin, -m_em * kChipGap, -margin);
    QRectF heading = lines < 2 ? QRectF(area.left(), card.rect.top(), area.width(), card.rect.height())
                               : takeTop(area, card.titles.isEmpty() ? 0 : m_em * kCardLine);
    for (auto button = card.buttons.crbegin(); button != card.buttons.crend(); ++button)
        addButton(*button, heading);
    if (card.hasPadlock) {
        add({.kind = SceneShape::Kind::Padlock,
             .tone = Tone::Transaction,
             .rect = QRectF(heading.left(), heading.center().y() - m_em * 0.35, m_em * 0.7, m_em * 0.7)});
        heading.setLeft(heading.left() + m_em * kPadlockWidth);
    }
    if (lines >= 2) {
        if (!card.titles.isEmpty()) {
            const QString title = m_font.firstFitting(card.titles, Tone::Plain, heading.width() / kLeastText);
            addText({title, card.isLink ? Tone::Transaction : Tone::Dim, false, kSmallText}, heading);
        }
        return addCardBody(card, area, lines);
    }
    addBlankChips(card, heading);
    QStringList texts;
    for (const QString &title : card.titles)
        texts << TimelineText::tr("%1: %2").arg(title, card.status);
    addText({m_font.firstFitting(texts << card.status, card.tone, heading.width() / kLeastText), statusTone(card.tone)}, heading);
}

/// The status, and below it the note and the rows as far as they fit.
void DiagramCanvas::addCardBody(const DiagramCard &card, QRectF area, int lines)
{
    const qreal scale = lines > 4 ? kLargeStatus : 1;
    QRectF status = takeTop(area, m_em * kCardLine * scale);
    if (lines == 2)
        addBlankChips(card, status);
    const QString both = card.status + u", "_s + card.note;
    const bool addsNote = lines == 2 && !card.note.isEmpty() && m_font.width(both, Tone::Bad) * kLeastText <= status.width();
    addText({addsNote ? both : card.status, statusTone(card.tone), true, scale}, status);
    if (lines == 2)
        return;
    if (!card.rows.isEmpty()) {
        area.setBottom(area.bottom() - m_em * kCardLine);
        addChips(card, QRectF(area.bottomLeft(), QSizeF(area.width(), m_em * kCardLine)));
    }
    if (lines > 5 && !card.rows.isEmpty()) {
        area.setBottom(area.bottom() - m_em);
        const QString state = card.areRowsStruck ? TimelineText::tr("rolled back") : TimelineText::tr("not committed");
        addText({state, card.areRowsStruck ? Tone::Bad : Tone::Transaction, false, kSmallText},
                QRectF(area.bottomLeft(), QSizeF(area.width(), m_em)));
    }
    if (area.height() >= m_em * kSmallText)
        addWrappedText({card.note, Tone::Plain, false, kSmallText}, area);
}

} // namespace retrylab
