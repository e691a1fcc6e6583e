#include "pages/lab/settings/killpointlist.h"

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
    StepList list{{sectionOf(m_design.steps, m_design.commitGroups(), 0)}};
    if (!m_design.relay.isEmpty()) {
        list.sections << sectionOf(m_design.relay, m_design.relayGroups(), m_design.killPointCount());
        list.sections.last().title = tr("Relay");
    }
    setList(list, selectedPoint());
    setAccessibleName(tr("Steps and kill point"));
    setAccessibleDescription(selectionText());
    setWhatsThis(tr("Click between two steps, or use the arrow keys, to choose where the crash happens.") + u'\n' +
                 tr("The steps in one box commit atomically: all of their changes are stored, or none."));
}

StepList::Section KillPointList::sectionOf(const QList<Step> &steps, const QList<CommitGroup> &commits, int firstPoint) const
{
    StepList::Section section;
    for (const Step &step : steps) {
        const QString line = stepLine(m_design, step);
        section.steps << StepList::Step{line, line + u": "_s + stepDescription(step)};
    }
    for (const CommitGroup &commit : commits)
        section.boxes << StepList::Box{commit.first, commit.last};
    for (int before = 0; before <= steps.size(); ++before) {
        const int point = firstPoint + before;
        section.cutPoints << StepList::CutPoint{before, descriptionAt(point), noteAt(point), markAt(point)};
    }
    return section;
}

StepList::CutPoint::Mark KillPointList::markAt(int point) const
{
    using enum StepList::CutPoint::Mark;
    const FaultPlace &place = m_fault.place;
    if (point == place.step())
        return place.fileOp() ? InsideNextStep : Here;
    if (point == selectedPoint())
        return Here;
    return place.isAnywhere() ? Possible : None;
}

StepList::Note KillPointList::noteAt(int point) const
{
    using NoteStyle = StepList::Note::Style;
    const Result result = m_results.value(point);
    if (!result.outcome && result.awaitsPrediction)
        return {tr("predict…"), NoteStyle::Link};
    if (!result.outcome)
        return {result.isRunning ? u"…"_s : QString()};
    const QString word = result.outcome->qualifier == Qualifier::Unanswered ? tr("no result") : verdictWord(*result.outcome);
    switch (verdictTone(*result.outcome)) {
    case VerdictTone::Neutral: break;
    // With a record or without, the effect happened once. The tooltip says which.
    case VerdictTone::Good: return {verdictWord(Verdict::Once), NoteStyle::Good};
    case VerdictTone::Warning: return {word, NoteStyle::Warning};
    case VerdictTone::Bad: return {word, NoteStyle::Bad};
    }
    return {word};
}

QString KillPointList::descriptionAt(int point) const
{
    const int own = m_design.killPointCount();
    const QString label = point < own ? killPointLabel(m_design, point) : relayKillPointLabel(m_design, point - own);
    const QString place = (m_fault.cutsPower() ? tr("Power cut %1") : tr("Kill %1")).arg(label);
    const Result result = m_results.value(point);
    if (result.awaitsPrediction)
        return tr("%1. Press Enter to predict its outcome.").arg(place);
    if (!result.outcome)
        return place + u'.';
    QString text = (m_fault.cutsPower() ? tr("%1. Worst outcome: %2.") : tr("%1. Outcome: %2."))
                       .arg(place, verdictWord(*result.outcome));
    if (result.outcome->qualifier == Qualifier::OtherFault)
        text += u' ' + tr("The run did harm, and so did a run without any kill point.");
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
