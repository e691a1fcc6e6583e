#include "views/questions/killpointpicker.h"

#include "model/experiment/experiment.h"
#include "views/steps/designsteps.h"

#include <QEvent>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kMostPickerWidth = 21; ///< In line heights.
}

KillPointPicker::KillPointPicker(Design design) : m_design(std::move(design))
{
    m_design.relay.clear();
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(this, &StepListView::pointPicked, this, [this](int point) {
        setAnswer(killPointId(m_design, point));
        Q_EMIT changed();
    });
    showList();
}

void KillPointPicker::setAnswer(const QString &answer)
{
    const auto point = killPointFromId(m_design, answer);
    m_answer = point ? killPointId(m_design, *point) : QString();
    showList();
}

void KillPointPicker::setFeedback(const QString &graded, const QStringList &correct)
{
    m_graded = graded;
    m_correct = correct;
    showList();
}

void KillPointPicker::setQuestion(const QString &question)
{
    m_question = question;
    showList();
}

StepList::Note KillPointPicker::noteAt(int point) const
{
    const auto isHere = [&](const QString &id) { return killPointFromId(m_design, id) == point; };
    if (std::ranges::any_of(m_correct, isHere))
        return {u"✓ "_s + tr("correct"), StepList::Note::Style::Good};
    return isHere(m_graded) ? StepList::Note{u"✗ "_s + tr("wrong"), StepList::Note::Style::Bad} : StepList::Note();
}

void KillPointPicker::showList()
{
    const auto picked = killPointFromId(m_design, m_answer);
    StepList list = stepListWithKillPoints(m_design, {.place = FaultPlace::beforeStep(picked)});
    for (StepList::CutPoint &point : list.sections.first().cutPoints) {
        point.note = noteAt(point.stepsBefore);
        point.description = (point.description + u' ' + point.note.text).trimmed();
    }
    setList(list, picked.value_or(-1));
    setMaximumWidth(kMostPickerWidth * fontMetrics().height());
    setAccessibleName((m_question + u' ' + tr("Steps and kill point")).trimmed());
    setAccessibleDescription(picked ? itemText(*picked) : tr("No kill point is selected."));
    setWhatsThis(tr("Click between two steps, or use the arrow keys, to choose where the crash happens."));
}

void KillPointPicker::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        showList();
    StepListView::changeEvent(event);
}

} // namespace retrylab
