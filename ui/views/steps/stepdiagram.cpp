#include "views/steps/stepdiagram.h"

#include "views/steps/designsteps.h"
#include "views/steps/stepcolumns.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QPainter>
#include <QtMath>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kLeastDiagramLines = 7, kMostDiagramLines = 22;
}

StepDiagram::StepDiagram(qreal leastScale, qreal mostScale) : m_leastScale(leastScale), m_mostScale(mostScale) {}

void StepDiagram::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    m_list = stepListWithFault(experiment);
    QStringList texts;
    for (const StepList::Step &step : m_list.steps())
        texts << step.text;
    for (const StepList::CutPoint &point : m_list.cutPoints())
        texts << point.description;
    setAccessibleName(tr("Steps and kill point"));
    setAccessibleDescription(texts.join(u". "_s));
    setToolTip(tr("The steps in one box commit atomically: all of their changes are stored, or none."));
    updateGeometry();
    update();
}

QSize StepDiagram::sizeHint() const
{
    const QSizeF natural = StepColumns(m_list, font(), kMostDiagramLines * fontMetrics().height()).size();
    return {qCeil(natural.width()), qCeil(natural.height())};
}

QSize StepDiagram::minimumSizeHint() const
{
    return {0, std::min(sizeHint().height(), kLeastDiagramLines * fontMetrics().height())};
}

void StepDiagram::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        setExperiment(m_experiment);
    QWidget::changeEvent(event);
}

void StepDiagram::paintEvent(QPaintEvent *)
{
    const int pixels = fontInfo().pixelSize();
    const StepColumns columns = StepColumns::fitted(m_list, font(), size(), qRound(pixels * m_leastScale),
                                                    qRound(pixels * m_mostScale));
    if (columns.size().isEmpty())
        return;
    // Only a design of dozens of steps is wider than the room in the smallest font.
    const qreal scale = std::min({1.0, width() / columns.size().width(), height() / columns.size().height()});
    const QSizeF spare = QSizeF(size()) / scale - columns.size();
    QPainter painter(this);
    painter.scale(scale, scale);
    columns.paint(painter, QPoint(int(spare.width() / 2), int(spare.height() / 2)), colorsOf(palette()));
}

} // namespace retrylab
