#include "views/durability/outcomecards.h"

#include "narration/committext.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QKeyEvent>
#include <QPainter>
#include <QtMath>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

// In line heights.
constexpr qreal kCardPadding = 0.5, kCardGap = 0.5, kLeastCardWidth = 13, kCardTitleRow = 1.15;

QFont cardTitleFont(QFont font)
{
    font.setBold(true);
    return font;
}

} // namespace

OutcomeCards::OutcomeCards()
{
    setObjectName(u"commitOutcomes"_s);
    setCursor(Qt::PointingHandCursor);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    refresh();
}

void OutcomeCards::setCommit(const ShownCommit &shown)
{
    if (std::exchange(m_shown, shown) != shown)
        refresh();
}

void OutcomeCards::setBrief(bool isBrief)
{
    if (std::exchange(m_isBrief, isBrief) != isBrief)
        refresh();
}

void OutcomeCards::refresh()
{
    setFocusPolicy(itemCount() > 0 ? Qt::TabFocus
                                   : Qt::NoFocus); // After a click, the presenter's keys must still reach the window.
    setAccessibleName(tr("Outcomes of the power cut"));
    setToolTip(tr("Click an outcome to see a disk state that leads to it"));
    updateGeometry();
    update();
}

int OutcomeCards::itemCount() const
{
    const bool isShown = m_shown.analysis && m_shown.outcomes != ShownCommit::Outcomes::Hidden;
    return isShown ? int(m_shown.analysis->cuts[m_shown.cut].outcomes.size()) : 0;
}

QString OutcomeCards::explanationOf(int outcome) const
{
    return commitOutcomeText(*m_shown.analysis, m_shown.cut, outcome);
}

QString OutcomeCards::title() const
{
    return commitOutcomesTitle(m_shown.analysis->cuts[m_shown.cut]);
}

QString OutcomeCards::itemText(int outcome) const
{
    return outcome >= 0 && outcome < itemCount() ? verdictWord(verdictOf(outcome)) + u": "_s + explanationOf(outcome) : QString();
}

qreal OutcomeCards::titleHeight(int width) const
{
    return QFontMetrics(cardTitleFont(font())).boundingRect(0, 0, width, 0, Qt::TextWordWrap, title()).height();
}

/// The cards of a row share its width, so that the worst outcome, which has the longest text, is in the shortest row.
QList<QRectF> OutcomeCards::cardRects(int width) const
{
    const int count = itemCount();
    const qreal em = fontMetrics().height(), gap = em * kCardGap, padding = em * kCardPadding;
    const int columns = std::max(1, m_isBrief ? count - 1 : int((width + gap) / (em * kLeastCardWidth + gap)));
    QList<QRectF> cards;
    while (cards.size() < count) {
        const int first = int(cards.size()), inRow = 1 + (count - first - 1) % columns;
        const qreal top = (first == 0 ? titleHeight(width) : cards.constLast().bottom()) + gap;
        const qreal cardWidth = (width - 2 - gap * (inRow - 1)) / inRow;
        int textHeight = 0;
        for (int outcome = first; outcome < first + inRow; ++outcome) {
            const QRect text = fontMetrics().boundingRect(0, 0, int(cardWidth - 2 * padding), 0, Qt::TextWordWrap,
                                                          cardText(outcome));
            textHeight = std::max(textHeight, text.isEmpty() ? 0 : text.height());
        }
        for (int column = 0; column < inRow; ++column)
            cards.append({1 + column * (cardWidth + gap), top, cardWidth, em * kCardTitleRow + textHeight + 1.5 * padding});
    }
    return cards;
}

int OutcomeCards::heightForWidth(int width) const
{
    return itemCount() == 0 ? 0 : qCeil(cardRects(width).constLast().bottom()) + 2;
}

void OutcomeCards::paintEvent(QPaintEvent *)
{
    if (itemCount() == 0)
        return;
    const Colors &colors = colorsOf(palette());
    const qreal em = fontMetrics().height(), padding = em * kCardPadding;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(cardTitleFont(font()));
    painter.setPen(colors.text);
    painter.drawText(rect(), Qt::TextWordWrap, title());
    const QList<QRectF> cards = cardRects(width());
    for (int outcome = 0; outcome < cards.size(); ++outcome) {
        const auto [ink, paper] = verdictColors(verdictOf(outcome), colors);
        const bool hasCursor = hasFocus() && outcome == std::max(0, m_shown.outcome);
        painter.setPen(outcome == m_shown.outcome ? QPen(ink, 2) : QPen(Qt::NoPen));
        if (hasCursor)
            painter.setPen(
                QPen(palette().color(QPalette::Highlight), 2, outcome == m_shown.outcome ? Qt::SolidLine : Qt::DotLine));
        painter.setBrush(paper);
        painter.drawRoundedRect(cards[outcome], 5, 5);
        const QRectF inside = cards[outcome].adjusted(padding, padding * 0.75, -padding, 0);
        painter.setFont(cardTitleFont(font()));
        painter.setPen(ink);
        painter.drawText(inside, 0, verdictLabel(verdictOf(outcome)));
        painter.setFont(font());
        painter.setPen(colors.text);
        painter.drawText(inside.adjusted(0, em * kCardTitleRow, 0, 0), Qt::TextWordWrap | Qt::TextDontClip, cardText(outcome));
    }
}

void OutcomeCards::mousePressEvent(QMouseEvent *event)
{
    const QList<QRectF> cards = cardRects(width());
    const auto card = std::ranges::find_if(cards, [event](const QRectF &one) { return one.contains(event->position()); });
    if (event->button() != Qt::LeftButton || card == cards.end())
        return QWidget::mousePressEvent(event);
    const int outcome = int(card - cards.begin());
    Q_EMIT picked(outcome == m_shown.outcome ? -1 : outcome);
}

void OutcomeCards::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Left: Q_EMIT picked(std::max(-1, m_shown.outcome - 1)); break;
    case Qt::Key_Down:
    case Qt::Key_Right: Q_EMIT picked(std::min(itemCount() - 1, m_shown.outcome + 1)); break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space: Q_EMIT picked(m_shown.outcome < 0 && itemCount() > 0 ? 0 : -1); break;
    default: return QWidget::keyPressEvent(event);
    }
    announceCurrentItem();
}

void OutcomeCards::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    QWidget::changeEvent(event);
}

} // namespace retrylab
