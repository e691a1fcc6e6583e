#include "pages/lecture/editor/slidechoices.h"

#include "export/lecture/slide.h"
#include "model/history/trafficscore.h"
#include "export/lecture/settingstext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct SlideChoiceText
{
    Q_DECLARE_TR_FUNCTIONS(SlideChoice)
};

struct SlidePanels
{
    QString name;
    bool hasTrace, hasTables, hasStorage;
};

bool isComparedWith(const SavedRun &slide, const Recording &run)
{
    if (slide.comparedRun) {
        return slide.comparedRun->experiment == run.experiment &&
               std::ranges::equal(slide.comparedRun->events, run.events, {}, &Event::kind, &Event::kind);
    }
    return slide.recording.baseline && slide.recording.baseline->experiment == run.experiment;
}

} // namespace

SlideOptions &ownOptions(SavedRun &slide)
{
    const SlideOptions options = slideOptions(slide);
    return slide.options.emplace(options);
}

QList<SlideChoice> questionChoices(const SavedRun &slide)
{
    using Asked = SlideOptions::Question;
    const std::pair<Asked, QString> questions[]{{Asked::None, SlideChoiceText::tr("No question")},
                                                {Asked::Jobs, SlideChoiceText::tr("The number of jobs")},
                                                {Asked::Emails, SlideChoiceText::tr("The number of emails")},
                                                {Asked::Charges, SlideChoiceText::tr("The number of charges")},
                                                {Asked::RowsAfterCrash, SlideChoiceText::tr("The rows after the crash")},
                                                {Asked::LastReply, SlideChoiceText::tr("The last reply")},
                                                {Asked::Outcome, SlideChoiceText::tr("The outcome of the requests")},
                                                {Asked::Retry, SlideChoiceText::tr("Whether to retry, with the server covered")}};
    const Experiment &experiment = slide.recording.experiment;
    Asked asked = slideOptions(slide).question;
    if (!canAsk(asked, experiment))
        asked = usualQuestion(experiment);
    QList<SlideChoice> choices;
    for (const auto &[question, text] : questions) {
        if (canAsk(question, slide.recording) && !(question == Asked::Retry && slide.comparedRun))
            choices.append(
                {text, question == asked, [chosen = question](SavedRun &edited) { ownOptions(edited).question = chosen; }});
    }
    return choices;
}

QList<SlideChoice> momentChoices(const SavedRun &slide)
{
    using AskedAt = SlideOptions::AskedAt;
    const std::pair<AskedAt, QString> moments[]{{AskedAt::Start, SlideChoiceText::tr("Before the run")},
                                                {AskedAt::BeforeCrash, SlideChoiceText::tr("Just before the crash")},
                                                {AskedAt::AfterCrash, SlideChoiceText::tr("Just after the crash")}};
    QList<SlideChoice> choices;
    for (const auto &[moment, text] : moments) {
        choices.append({text, moment == slideOptions(slide).askedAt,
                        [chosen = moment](SavedRun &edited) { ownOptions(edited).askedAt = chosen; }});
    }
    return choices;
}

QList<SlideChoice> pictureChoices(const SavedRun &slide)
{
    const SlidePanels all[]{{SlideChoiceText::tr("Trace and tables"), true, true, false},
                            {SlideChoiceText::tr("Trace and storage layers"), true, false, true},
                            {SlideChoiceText::tr("Trace"), true, false, false},
                            {SlideChoiceText::tr("Tables"), false, true, false},
                            {SlideChoiceText::tr("Storage layers"), false, false, true},
                            {SlideChoiceText::tr("Tables and storage layers"), false, true, true}};
    const Experiment &experiment = slide.recording.experiment;
    const SlideOptions current = slideOptions(slide);
    QList<SlideChoice> choices;
    for (const SlidePanels &panels : all) {
        SlideOptions options = current;
        options.showsTimeline = panels.hasTrace;
        options.showsStorage = panels.hasStorage;
        // The tables return if the presenter closes the layers beside the trace.
        options.showsTables = panels.hasTables || (panels.hasTrace && panels.hasStorage);
        if (showsTables(options, experiment) != panels.hasTables)
            continue;
        const bool isCurrent = current.showsTimeline == panels.hasTrace && current.showsStorage == panels.hasStorage &&
                               showsTables(current, experiment) == panels.hasTables;
        choices.append({panels.name, isCurrent, [options](SavedRun &edited) { edited.options = options; }});
    }
    return choices;
}

QList<SlideChoice> comparisonChoices(const QList<SavedRun> &slides, int row, const std::function<QString(int)> &titleAt)
{
    const SavedRun &slide = slides[row];
    const bool isCompared = slide.comparedRun || slide.recording.baseline;
    QList<SlideChoice> choices{{SlideChoiceText::tr("No other run"), !isCompared, [](SavedRun &edited) {
                                    edited.comparedRun.reset();
                                    edited.recording.baseline.reset();
                                }}};
    bool isListed = !isCompared;
    for (int other = 0; other < slides.size(); ++other) {
        if (other == row || !canCompare(slide, slides[other]))
            continue;
        const Recording &run = slides[other].recording;
        const bool isCurrent = !isListed && isComparedWith(slide, run);
        isListed = isListed || isCurrent;
        choices.append({QStringLiteral("%1. %2").arg(other + 1).arg(titleAt(other)), isCurrent, [run](SavedRun &edited) {
                            if (run.experiment.isTraffic())
                                edited.recording.baseline = asBaseline(run);
                            else
                                edited.comparedRun = run;
                        }});
    }
    if (!isListed) {
        const QString name = slide.comparedRun ? nameOf(*slide.comparedRun) + durabilitySuffix(*slide.comparedRun)
                                               : slide.recording.baseline->experiment.design.title();
        choices.insert(1, {name, true, [](SavedRun &) {}});
    }
    return choices;
}

} // namespace retrylab
