#include "views/steps/designsteps.h"

#include "model/experiment/experiment.h"
#include "narration/killpointresults.h"
#include "narration/scoretext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct DesignStepsText
{
    Q_DECLARE_TR_FUNCTIONS(DesignSteps)
};

StepList::Section sectionOfSteps(const Design &design, const QList<Step> &steps, const QList<CommitGroup> &commits)
{
    StepList::Section section;
    for (const Step step : steps) {
        const QString line = stepLine(design, step);
        section.steps << StepList::Step{line, line + u": "_s + stepDescription(step)};
    }
    for (const CommitGroup &commit : commits) {
        section.boxes << StepList::Box{commit.first, commit.last};
        for (int inside = commit.first; inside <= commit.last; ++inside) {
            if (hasExternalEffect(steps[inside]))
                section.steps[inside].emphasis = StepList::Step::Emphasis::OutsideBox;
        }
    }
    return section;
}

StepList::CutPoint::Mark markOfFault(const Fault &fault, bool isRelay, int stepsBefore)
{
    using enum StepList::CutPoint::Mark;
    if (fault.place.isAnywhere())
        return Possible;
    if (fault.stepFor(isRelay) != stepsBefore)
        return None;
    return !isRelay && fault.place.fileOp() ? InsideNextStep : Here;
}

QString withTarget(QStringList words, const FaultTarget &target)
{
    if (target.kind == FaultTarget::Kind::OneRequest)
        words << DesignStepsText::tr("request %1").arg(target.request);
    if (target.kind == FaultTarget::Kind::Share)
        words << shareText(target.perMillion);
    return words.join(u", ");
}

QString labelOfCrash(const Experiment &experiment)
{
    const Fault &fault = experiment.fault;
    QStringList words{fault.cutsPower() ? DesignStepsText::tr("power cut") : DesignStepsText::tr("kill")};
    if (fault.place.isAnywhere())
        words << DesignStepsText::tr("at any point");
    if (fault.place.fileOp())
        words << DesignStepsText::tr("inside the next step");
    if (fault.killLosesReply && fault.place.step())
        words << lostReplyLabel(experiment.design);
    return withTarget(words, experiment.target());
}

void markLostReply(StepList &list, const Design &design, const FaultTarget &target)
{
    const qsizetype reply = design.steps.indexOf(Step::Reply);
    if (reply < 0)
        return;
    StepList::Step &step = list.sections.first().steps[reply];
    step.emphasis = StepList::Step::Emphasis::Lost;
    step.note = {withTarget({DesignStepsText::tr("is lost", "follows the step “reply”")}, target), StepList::Note::Style::Bad};
}

/// A picture has no tooltips, so its title explains the boxes.
StepList pictureOfKillPoints(const Design &design, const Fault &fault)
{
    StepList list = stepListWithKillPoints(design, fault);
    list.hasFinalNotes = true;
    list.sections.first().title = design.isQueue() ? DesignStepsText::tr("Consumer (a box is one commit)")
                                                   : DesignStepsText::tr("Worker (a box is one commit)");
    return list;
}

} // namespace

StepList stepListOf(const Design &design)
{
    StepList list{{sectionOfSteps(design, design.steps, design.commitGroups())}};
    if (!design.relay.isEmpty()) {
        list.sections << sectionOfSteps(design, design.relay, design.relayGroups());
        list.sections.last().title = DesignStepsText::tr("Relay");
    }
    return list;
}

StepList stepListWithKillPoints(const Design &design, const Fault &fault)
{
    StepList list = stepListOf(design);
    for (int index = 0; index < list.sections.size(); ++index) {
        StepList::Section &section = list.sections[index];
        const bool isRelay = index > 0;
        for (int before = 0; before <= section.steps.size(); ++before) {
            const QString label = isRelay ? relayKillPointLabel(design, before) : killPointLabel(design, before);
            const QString action = fault.cutsPower() ? DesignStepsText::tr("Power cut %1") : DesignStepsText::tr("Kill %1");
            section.cutPoints << StepList::CutPoint{before, action.arg(label), {}, markOfFault(fault, isRelay, before)};
        }
    }
    return list;
}

StepList stepListWithLostReply(const Design &design)
{
    StepList list = stepListOf(design);
    markLostReply(list, design, {});
    return list;
}

StepList stepListWithFault(const Experiment &experiment)
{
    using Mark = StepList::CutPoint::Mark;
    StepList list = pictureOfKillPoints(experiment.design, experiment.fault);
    for (StepList::Section &section : list.sections) {
        section.cutPoints.removeIf([](const StepList::CutPoint &point) { return point.mark == Mark::None; });
        const bool isNamedAbove = experiment.fault.place.isAnywhere() && &section != &list.sections.constFirst();
        if (!section.cutPoints.isEmpty() && !isNamedAbove)
            section.cutPoints.first().note = {labelOfCrash(experiment), StepList::Note::Style::Bad};
    }
    if (experiment.fault.losesReply)
        markLostReply(list, experiment.design, experiment.fault.place ? FaultTarget() : experiment.target());
    return list;
}

StepList stepListWithOutcomes(const KillPointResults &results)
{
    StepList list = pictureOfKillPoints(results.design(), {});
    for (int index = 0; index < list.sections.size(); ++index) {
        const QHash<int, Judgement> outcomes = index == 0 ? results.ofSteps() : results.ofRelay();
        for (StepList::CutPoint &point : list.sections[index].cutPoints) {
            if (outcomes.contains(point.stepsBefore))
                point.note = outcomeNote(outcomes.value(point.stepsBefore));
        }
    }
    return list;
}

StepList::Note outcomeNote(const Judgement &outcome)
{
    using NoteStyle = StepList::Note::Style;
    const QString word = outcome.qualifier == Qualifier::Unanswered ? DesignStepsText::tr("no result") : verdictWord(outcome);
    switch (verdictTone(outcome)) {
    case VerdictTone::Neutral: break;
    case VerdictTone::Good: return {verdictWord(Verdict::Once), NoteStyle::Good}; // With a record or without.
    case VerdictTone::Warning: return {word, NoteStyle::Warning};
    case VerdictTone::Bad: return {word, NoteStyle::Bad};
    }
    return {word};
}

} // namespace retrylab
