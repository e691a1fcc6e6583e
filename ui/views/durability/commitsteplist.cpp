#include "views/durability/commitsteplist.h"

#include "narration/committext.h"
#include "narration/powercuttext.h"

#include <QEvent>

using namespace Qt::StringLiterals;

namespace retrylab {

CommitStepList::CommitStepList(bool namesSettings) : m_namesSettings(namesSettings)
{
    setObjectName(u"commitSteps"_s);
    connect(this, &StepListView::pointPicked, this, [this](int point) { Q_EMIT cutPicked(m_cuts[point]); });
    showList();
}

void CommitStepList::setCommit(const ShownCommit &shown)
{
    if (std::exchange(m_shown, shown) != shown)
        showList();
}

void CommitStepList::addCut(StepList::Section &section, int cut)
{
    using enum ShownCommit::Outcomes;
    const bool isCurrent = cut == m_shown.cut && !m_shown.moment;
    StepList::CutPoint point{int(section.steps.size()), tr("Power cut %1.").arg(commitCutLabel(*m_shown.analysis, cut))};
    if ((m_shown.outcomes == OfEveryCut && !m_shown.moment) || (m_shown.outcomes == OfThisCut && isCurrent)) {
        const Verdict worst = m_shown.analysis->cuts[cut].worst();
        //: It stands between fsyncs, and must not read as their count.
        const QString word = worst == Verdict::Once ? tr("safe") : verdictWord(worst);
        point.note = {word, isBad(worst) ? StepList::Note::Style::Bad : StepList::Note::Style::Good};
        point.description += u' ' + tr("Worst outcome: %1.").arg(point.note.text);
    }
    point.mark = isCurrent ? StepList::CutPoint::Mark::Here : StepList::CutPoint::Mark::None;
    if (const int step = point.stepsBefore - 1; cut == m_shown.moment && step >= 0)
        section.boxes.append({step, step});
    section.cutPoints << point;
    m_cuts << cut;
}

void CommitStepList::addStep(StepList::Section &section, int step)
{
    using Emphasis = StepList::Step::Emphasis;
    const CommitStep &own = m_shown.analysis->steps[step];
    const QString text = commitStepText(own);
    if (own.neededLevel) {
        const QString why = tr("%1 omits this fsync.").arg(synchronousWord(m_shown.analysis->settings.synchronous));
        section.steps.append({text, why + u' ' + commitStepPurpose(own), {omittedSyncNote(own)}, Emphasis::StruckOut});
        if (!section.cutPoints.isEmpty()) // Screen readers get only the cut points.
            section.cutPoints.last().description += u' ' + tr("Omitted next: %1 (%2).").arg(text, omittedSyncNote(own));
        return;
    }
    const Emphasis emphasis = own.isSync() ? Emphasis::Strong : Emphasis::None;
    const QList<AnalysedCut> &cuts = m_shown.analysis->cuts;
    for (int cut = 0, op = 0; cut < cuts.size(); ++cut) {
        if (cuts[cut].step != step || (cuts[cut].operations > 0 && !m_shown.listsOperations))
            continue;
        if (m_shown.listsOperations && own.ops.size() > 1)
            section.steps.append({commitOperationText(own.ops[op]), fileOpLabel(own.ops[op]), {}, emphasis});
        else
            section.steps.append({text, commitStepPurpose(own), {}, emphasis});
        addCut(section, cut);
        ++op;
    }
}

void CommitStepList::showList()
{
    setAccessibleName(tr("Steps of the commit"));
    setWhatsThis(tr("Click between two steps, or use the arrow keys, to choose where the power is cut."));
    m_cuts.clear();
    StepList list{{StepList::Section()}, true};
    if (const auto &commit = m_shown.analysis) {
        if (m_namesSettings)
            list.sections.first().title = cutConditions(commit->settings, 1, true, false);
        addCut(list.sections.first(), 0);
        for (int step = 0; step < commit->steps.size(); ++step) {
            if (commit->steps[step].isInCheckpoint() && list.sections.size() == 1)
                list.sections.append({checkpointTitle()});
            addStep(list.sections.last(), step);
        }
    }
    setList(list, int(m_cuts.indexOf(m_shown.moment.value_or(m_shown.cut))));
}

void CommitStepList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        showList();
    StepListView::changeEvent(event);
}

} // namespace retrylab
