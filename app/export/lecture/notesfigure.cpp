#include "export/lecture/notesfigure.h"

#include "export/lecture/slideanswer.h"
#include "guarantees/guaranteetext.h"
#include "model/history/masked.h"
#include "narration/committext.h"
#include "narration/storagelayers.h"
#include "trace/runtracebuilder.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct NotesFigureText
{
    Q_DECLARE_TR_FUNCTIONS(LectureNotes)
};

QString stepsDescription(const Experiment &experiment)
{
    QStringList steps;
    for (const Step step : experiment.design.steps + experiment.design.relay)
        steps << stepLine(experiment.design, step);
    const QString text = NotesFigureText::tr("The steps in order: %1.").arg(steps.join(u", "_s));
    if (experiment.fault.place.isAnywhere())
        return text + u' ' + NotesFigureText::tr("A crash can happen at any kill point.");
    if (experiment.fault.place)
        return text + u' ' + NotesFigureText::tr("The crash is marked %1.").arg(killLabel(experiment));
    return experiment.fault.losesReply ? text + u' ' + NotesFigureText::tr("The reply is marked as lost.") : text;
}

QString timelineDescription(const SavedRun &run)
{
    constexpr qsizetype maxRows = 30;
    const Recording recording = masked(run.recording);
    const int request = slideOptions(run).request;
    const RunTrace trace = recording.experiment.isTraffic() && request < 0 ? RunTrace()
                                                                           : buildTrace(recording, {.request = request});
    QStringList sentences{NotesFigureText::tr("What happened in the run."),
                          trace.rows.size() > maxRows ? QString() : trace.text(), headlineOf(endOf(recording), request).whole()};
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString storageDescription(const Recording &run)
{
    const Timeline timeline = maskedTimelineOf(run);
    return storageLayersAt(timeline, timeline.events().size(), timeline.latest()).description().replace(u'\n', u"; "_s);
}

QString guaranteesDescription(const GuaranteeTable &table)
{
    QStringList sentences;
    for (const DesignGuarantees &row : table.rows) {
        sentences << guaranteeRowTitle(table, row).simplified() + u'.';
        for (const FaultClass fault : kFaultClasses)
            sentences << guaranteeSummary(row.under(fault), fault, table.settingsOf(row));
    }
    return sentences.join(u' ');
}

} // namespace

std::optional<NotesFigure> pictureOfTextSlide(const SavedRun &run)
{
    if (run.commit)
        return NotesFigure::Commit;
    return run.guarantees ? std::optional(NotesFigure::Guarantees) : std::nullopt;
}

QString notesFigureId(NotesFigure which)
{
    return QStringList{u"steps"_s, u"timeline"_s, u"storage"_s, u"question"_s, u"answer"_s, u"guarantees"_s, u"commit"_s}.at(
        int(which));
}

QString alternativeTextOf(const SavedRun &run, NotesFigure which)
{
    const Experiment &experiment = run.recording.experiment;
    if (run.commit && run.commitCut)
        return commitDescription(*run.commit, run.commit->indexOf(*run.commitCut));
    if (run.guarantees)
        return guaranteesDescription(*run.guarantees);
    if (which == NotesFigure::Steps)
        return stepsDescription(experiment);
    if (which == NotesFigure::Question && slideOptions(run).isCovered())
        return NotesFigureText::tr("The client has no reply. The server is covered.");
    if (which == NotesFigure::Question)
        return stepsDescription(experiment) + u' ' + stepSettings(run).join(u"; "_s);
    if (run.comparedRun && which != NotesFigure::Storage)
        return NotesFigureText::tr("Two traces. A: %1. B: %2.").arg(labelOf(*run.comparedRun), labelOf(run.recording));
    const bool isStorage = which == NotesFigure::Storage || (which == NotesFigure::Answer && slideOptions(run).showsStorage);
    return isStorage ? storageDescription(run.recording) : timelineDescription(run);
}

} // namespace retrylab
