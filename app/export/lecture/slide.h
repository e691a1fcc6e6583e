#pragma once

#include "export/runfile/runfile.h"
#include "narration/headline.h"

namespace retrylab {

class Scenario;

/// A screen or a slide shows only the start of a longer text.
inline constexpr qsizetype maxSlideTextLength = 1000;

/// What a class is shown for one step of a lecture, in the current language. The author's own texts and options replace those of
/// its scenario.
struct Slide
{
    QString title;      ///< Never reveals the result.
    QString caption;    ///< Shown from the start. May be empty.
    QString conclusion; ///< Shown only at the end. May be empty.
    SlideOptions options = {};
    std::optional<CrashQuestion> prediction = {};
    qsizetype askedAt = 1;           ///< The number of events before the question. It is 1 or a stop of the slide.
    QStringList interventions = {};  ///< Shown with the settings.
    QString answerTitle = {};        ///< The lesson, which replaces the title at the end. May be empty.
    QString conditions = {};         ///< Of the power cut that the conclusion is about. Empty if there is none.
    QString uncoveredTitle = {};     ///< What the cover hid. It replaces the title between the vote and the end. May be empty.
    bool captionHasSettings = false; ///< With the steps, the caption states all that decides the result, so no list repeats it.

    /// The conclusion as a class is shown it.
    QString fullConclusion() const { return conditions.isEmpty() ? conclusion : conditions + u' ' + conclusion; }
};

Slide slideOf(const SavedRun &run);
/// A slide for paper, where nobody can step: the conclusion defaults to the final headline.
Slide printedSlideOf(const SavedRun &run);
/// The same as slideOf(run).title and slideOf(run).options, but faster.
QString slideTitle(const SavedRun &run);
SlideOptions slideOptions(const SavedRun &run);
/// Beside the timeline, the tables give way to the storage layers, which show their rows, and to the cells of traffic, which
/// count them.
bool showsTables(const SlideOptions &options, const Experiment &experiment);
/// decidingSettings(), and for a run with a crash, when the request is sent again.
QStringList slideSettings(const Experiment &experiment);
/// slideSettings() and interventionsIn(), with the names of both runs if the step is a comparison.
QStringList stepSettings(const SavedRun &run);
/// Run A of a comparison as a slide of its own, without a question. A presentation shows it before it asks about run B.
SavedRun firstRunOf(const SavedRun &comparison);
/// The title above run B of a comparison, while it is shown alone.
QString secondRunTitle(const SavedRun &comparison);
/// The title with a note if the step is optional, for the lecturer's lists.
QString markedTitle(const QString &title, const SlideOptions &options);
/// Whether it is only a recording, without the texts or options of a slide.
bool isPlainRun(const SavedRun &run);
/// Traffic can only be compared with other traffic.
bool canCompare(const SavedRun &one, const SavedRun &other);
/// The slide with the recording of `run`. It keeps the author's texts, the options that still apply, and its other run.
SavedRun withRunOf(SavedRun slide, const SavedRun &run);
bool hasTitleSlide(const QList<SavedRun> &runs);
/// The name of the opening text slide, or else a default.
QString lectureTitle(const QList<SavedRun> &runs);
/// Null unless the step names a scenario and has its settings.
const Scenario *scenarioOf(const SavedRun &run);

/// Whether such a question makes sense for the experiment.
bool canAsk(SlideOptions::Question question, const Experiment &experiment);
/// The same for a finished run. A vote on a retry needs a client that has timed out.
bool canAsk(SlideOptions::Question question, const Recording &run);
SlideOptions::Question usualQuestion(const Experiment &experiment);
/// If the question does not make sense, the usual one for the experiment is returned. Nothing for Question::None.
std::optional<CrashQuestion> questionAbout(const Experiment &experiment, SlideOptions::Question question);
/// Whether the settings alone reproduce the run, because it started with empty tables and nobody intervened.
bool canRunLive(const Recording &run);

/// Cuts the text to maxSlideTextLength, with an ellipsis.
QString shortenedForSlide(const QString &text);
bool hasOverlongText(const SavedRun &run);
/// Replaces the "- " at the start of a line with a bullet.
QString withBullets(QString text);

} // namespace retrylab
