#include "pages/designs/coveragelist.h"

#include "widgets/screenreader.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QVBoxLayout>

namespace retrylab {

CoverageList::CoverageList(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("coverage"));
    auto *rows = new QVBoxLayout(this);
    rows->setSpacing(3);
    indentLabels();
}

void CoverageList::setLines(const QList<CoverageLine> &lines, bool isFinal)
{
    m_lines = lines;
    while (m_labels.size() > lines.size())
        delete m_labels.takeLast();
    while (m_labels.size() < lines.size()) {
        auto *label = new QLabel;
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        layout()->addWidget(label);
        m_labels << label;
    }
    QStringList sentences;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        m_labels[i]->setText(lines[i].text);
        sentences << lines[i].text + u'.';
    }
    speak(*this, isFinal ? sentences.join(u' ') : QString());
    update();
}

void CoverageList::indentLabels()
{
    layout()->setContentsMargins(fontMetrics().height() * 5 / 4, 0, 0, 0);
}

void CoverageList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        indentLabels();
    QWidget::changeEvent(event);
}

void CoverageList::paintEvent(QPaintEvent *)
{
    const Colors &colors = colorsOf(palette());
    const qreal em = fontMetrics().height(), radius = em * 0.3;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (qsizetype i = 0; i < m_lines.size(); ++i) {
        const QPointF centre(em / 2, m_labels[i]->y() + em / 2);
        const QRectF circle(centre - QPointF(radius, radius), centre + QPointF(radius, radius));
        painter.setBrush(Qt::NoBrush);
        switch (m_lines[i].state) {
        case CoverageLine::State::NotRun:
            painter.setPen(roundPen(colors.dim, em / 12));
            painter.drawEllipse(circle);
            break;
        case CoverageLine::State::Running:
            painter.setPen(roundPen(colors.transaction, em / 8));
            painter.drawArc(circle, 90 * 16, -270 * 16);
            break;
        case CoverageLine::State::Passed:
            painter.setPen(roundPen(colors.good, em / 8));
            paintTick(painter, centre, em * 0.6);
            break;
        case CoverageLine::State::Failed:
            painter.setPen(roundPen(colors.bad, em / 8));
            paintCross(painter, centre, em * 0.25);
            break;
        case CoverageLine::State::Incomplete:
            painter.setPen(roundPen(colors.warn, em / 12));
            painter.drawEllipse(circle);
            painter.setBrush(colors.warn);
            painter.drawPie(circle, 90 * 16, 180 * 16);
            break;
        }
    }
}

} // namespace retrylab
