#include "pages/lab/presentation/questiondiagram.h"

#include "views/steps/railrow.h"
#include "widgets/card.h"

#include <QEvent>
#include <QLabel>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

QuestionDiagram::QuestionDiagram() : m_content(new QWidget), m_steps(new RailRow), m_service(new QLabel)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    QFont bold;
    bold.setBold(true);
    m_service->setFont(bold);
    m_service->setObjectName(u"emailService"_s);
    m_service->setAlignment(Qt::AlignCenter);
    m_service->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_steps->setStacked(true);

    QVBoxLayout *column = makeColumnLayout(*m_content);
    column->addWidget(m_steps);
    column->addWidget(m_service);
    column->addStretch();
    makeColumnLayout(*this)->addWidget(m_content);
}

void QuestionDiagram::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    refresh();
}

void QuestionDiagram::refresh()
{
    // In line heights.
    constexpr qreal stepWidth = 5.5, margins = 3, leastWidth = 36, railHeight = 8.5, serviceHeight = 2;
    constexpr qreal leastScale = 2.0 / 3, mostScale = 1.5;
    const Design &design = m_experiment.design;
    m_steps->setDesign(design);
    m_steps->setKill(m_experiment);
    m_service->setVisible(design.hasOutbox() && design.sendsMail());
    m_service->setText(m_experiment.receiverRecognises ? tr("The email service deduplicates by message ID.")
                                                       : tr("The email service does not deduplicate."));

    const QSizeF needed = QSizeF(std::max(leastWidth, qreal(design.steps.size()) * stepWidth + margins),
                                 design.relay.isEmpty() ? railHeight : 2 * railHeight + serviceHeight) *
                          fontMetrics().height();
    const qreal scale = std::clamp(std::min(width() / needed.width(), height() / needed.height()), leastScale, mostScale);
    QFont sized;
    sized.setPixelSize(qRound(fontInfo().pixelSize() * scale));
    m_content->setFont(sized);
}

bool QuestionDiagram::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange || event->type() == QEvent::LanguageChange)
        refresh();
    return QWidget::event(event);
}

} // namespace retrylab
