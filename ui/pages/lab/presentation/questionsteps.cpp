#include "pages/lab/presentation/questionsteps.h"

#include "views/steps/stepdiagram.h"
#include "widgets/card.h"
#include "widgets/textwidgets.h"

#include <QEvent>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr qreal kLeastQuestionStepScale = 0.8, kMostQuestionStepScale = 1.8;
}

QuestionSteps::QuestionSteps()
    : m_steps(new StepDiagram(kLeastQuestionStepScale, kMostQuestionStepScale)), m_service(new SectionTitle)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_steps->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_service->setObjectName(u"emailService"_s);
    m_service->hide();
    m_service->setAlignment(Qt::AlignCenter);
    m_service->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    QVBoxLayout *column = makeColumnLayout(*this);
    column->addWidget(m_steps, 1);
    column->addWidget(m_service);
}

void QuestionSteps::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    m_steps->setExperiment(experiment);
    m_service->setVisible(m_namesService && experiment.design.hasOutbox());
    m_service->setText(experiment.receiverRecognises ? tr("The email service deduplicates by message ID.")
                                                     : tr("The email service does not deduplicate."));
}

void QuestionSteps::setNamesService(bool names)
{
    m_namesService = names;
    m_service->setVisible(names && m_experiment.design.hasOutbox());
}

void QuestionSteps::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        setExperiment(m_experiment);
    QWidget::changeEvent(event);
}

} // namespace retrylab
