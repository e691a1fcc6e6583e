#include "pages/lab/presentation/answerrow.h"

#include "widgets/theme.h"

#include <QPainter>

using namespace Qt::StringLiterals;

namespace retrylab {

AnswerRow::AnswerRow()
{
    setObjectName(u"slideAnswer"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void AnswerRow::setContent(const Content &content)
{
    if (std::exchange(m_content, content) == content)
        return;
    setAccessibleName(QStringList{content.lead, content.options.value(content.right), content.remark}.join(u' ').trimmed());
    update();
}

int AnswerRow::layOut(int pixels, QPainter *painter) const
{
    const Colors &colors = colorsOf(palette());
    int x = 0;
    const auto add = [&](const QString &text, bool isOption, bool isRight) {
        QFont own = font();
        own.setPixelSize(pixels);
        own.setBold(isRight);
        const int padding = isOption ? pixels : 0;
        const QRectF box(x + 1, 1, QFontMetrics(own).horizontalAdvance(text) + padding + 2, height() - 2);
        x = int(box.right()) + pixels / 3;
        if (!painter)
            return;
        if (isOption) {
            painter->setPen(QPen(isRight ? colors.good : colors.line, isRight ? 2 : 1));
            painter->setBrush(isRight ? colors.goodFill : colors.base);
            painter->drawRoundedRect(box, 4, 4);
        }
        painter->setFont(own);
        painter->setPen(isRight ? colors.good : isOption ? colors.dim : colors.text);
        painter->drawText(box, Qt::AlignCenter, text);
    };
    add(m_content.lead, false, false);
    for (int index = 0; index < m_content.options.size(); ++index)
        add((index == m_content.right ? u"✓ "_s : QString()) + m_content.options[index], true, index == m_content.right);
    add(u' ' + m_content.remark, false, false);
    return x;
}

void AnswerRow::paintEvent(QPaintEvent *)
{
    constexpr int smallest = 9;
    int pixels = std::max(smallest, height() * 2 / 3);
    while (pixels > smallest && layOut(pixels, nullptr) > width())
        --pixels;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    layOut(pixels, &painter);
}

} // namespace retrylab
