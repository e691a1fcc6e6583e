#include "pages/lab/settings/killpointlist.h"

#include "narration/killpointresults.h"
#include "views/steps/designsteps.h"
#include "widgets/screenreader.h"

#include <QKeyEvent>

using namespace Qt::StringLiterals;

namespace retrylab {

KillPointList::KillPointList()
{
    setObjectName(u"killPoints"_s);
    connect(this, &StepListView::pointPicked, this, &KillPointList::pick);
}

void KillPointList::setExperiment(const Experiment &experiment)
{
    m_design = experiment.design;
    m_fault = experiment.fault;
    showList();
}

void KillPointList::setResults(const QList<Result> &results)
{
    m_results = results;
    showList();
}

int KillPointList::selectedPoint() const
{
    const auto relayStep = m_fault.place.relayStep();
    return relayStep ? m_design.killPointCount() + *relayStep : m_fault.place.step().value_or(-1);
}

void KillPointList::showList()
{
    if (m_design.steps.isEmpty()) // There is no experiment yet.
        return;
    if (m_fault.losesReply && !m_fault.place) {
        setList(stepListWithLostReply(m_design), -1);
        setAccessibleName(tr("Steps"));
        setAccessibleDescription({});
        setWhatsThis({});
        return;
    }
    StepList list = stepListWithKillPoints(m_design, m_fault);
    int number = 0;
    for (StepList::Section &section : list.sections) {
        for (StepList::CutPoint &point : section.cutPoints) {
            const Result result = m_results.value(number++);
            point.description = descriptionOf(point.description, result);
            point.note = noteOf(result);
        }
    }
    setList(list, selectedPoint());
    setAccessibleName(tr("Steps and kill point"));
    setAccessibleDescription(selectionText());
    setWhatsThis(tr("Click between two steps, or use the arrow keys, to choose where the crash happens.") + u'\n' +
                 tr("The steps in one box commit atomically: all of their changes are stored, or none."));
}

StepList::Note KillPointList::noteOf(const Result &result)
{
    if (result.outcome)
        return outcomeNote(*result.outcome);
    if (result.awaitsPrediction)
        return {tr("predict…"), StepList::Note::Style::Link};
    return {result.isRunning ? u"…"_s : QString()};
}

QString KillPointList::descriptionOf(const QString &place, const Result &result) const
{
    if (result.awaitsPrediction)
        return tr("%1. Press Enter to predict its outcome.").arg(place);
    if (!result.outcome)
        return place + u'.';
    QString text = (m_fault.cutsPower() ? tr("%1. Worst outcome: %2.") : tr("%1. Outcome: %2."))
                       .arg(place, verdictWord(*result.outcome));
    if (const QString explanation = outcomeExplanation(*result.outcome); !explanation.isEmpty())
        text += u' ' + explanation;
    if (result.prediction)
        text += u' ' + tr("You predicted: %1.").arg(verdictWord(*result.prediction));
    return text;
}

QString KillPointList::selectionText() const
{
    if (m_fault.place.isAnywhere())
        return tr("Every kill point is selected.");
    if (currentItem() < 0)
        return tr("No kill point is selected.");
    if (const auto step = m_fault.place.step(); step && m_fault.place.fileOp())
        return tr("The kill point is inside %1.").arg(stepName(m_design, *step));
    return itemText(currentItem());
}

void KillPointList::pick(int point)
{
    const int own = m_design.killPointCount();
    if (point != currentItem() || m_fault.place.fileOp())
        Q_EMIT picked(point < own ? FaultPlace::beforeStep(point) : FaultPlace::beforeRelayStep(point - own));
}

void KillPointList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Delete && event->key() != Qt::Key_Backspace)
        return StepListView::keyPressEvent(event);
    Q_EMIT picked({});
    announce(*this, accessibleDescription());
}

void KillPointList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        showList();
    StepListView::changeEvent(event);
}

} // namespace retrylab
