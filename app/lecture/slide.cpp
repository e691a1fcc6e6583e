#include "lecture/slide.h"

#include "lecture/scenario.h"

#include <QCoreApplication>

namespace retrylab {

namespace {
struct SlideText
{
    Q_DECLARE_TR_FUNCTIONS(Slide)
};
} // namespace

Slide slideOf(const SavedRun &run)
{
    const Scenario *scenario = findScenario(run.scenario);
    if (const Experiment &experiment = run.recording.experiment; !scenario || !scenario->isSetUpIn(experiment)) {
        const QString settings = QStringLiteral(" (%1, %2)")
                                     .arg(journalWord(experiment.file.journal), synchronousWord(experiment.file.synchronous));
        return {nameOf(run.recording) + (experiment.fault.cutsPower() ? settings : QString()), run.words, run.conclusion};
    }
    Slide slide{scenario->title(), run.words, run.conclusion, scenario->prediction()};
    if (slide.caption.isEmpty())
        slide.caption = scenario->caption();
    if (slide.conclusion.isEmpty() && scenario->holdsFor(endOf(run.recording)))
        slide.conclusion = scenario->conclusion();
    return slide;
}

Slide printedSlideOf(const SavedRun &run)
{
    Slide slide = slideOf(run);
    Timeline timeline;
    timeline.start(run.recording.experiment);
    for (const Event &event : run.recording.events) {
        timeline.append(event);
        if (!slide.prediction)
            slide.prediction = questionNow(timeline.latest(), event);
    }
    if (const Experiment &experiment = run.recording.experiment; run.scenario.isEmpty()) { // The window shows these itself.
        const QString settings = SlideText::tr("Clients: %1. Journal: %2. Synchronous: %3.")
                                     .arg(experiment.clients)
                                     .arg(journalWord(experiment.file.journal), synchronousWord(experiment.file.synchronous));
        slide.caption = (settings + u'\n' + slide.caption).trimmed();
    }
    if (slide.conclusion.isEmpty())
        slide.conclusion = headlineAt(timeline, timeline.events().size(), timeline.latest()).whole();
    return slide;
}

} // namespace retrylab
