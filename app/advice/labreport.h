#pragma once

#include "advice/suggestion.h"
#include "narration/prediction.h"
#include "simulation/search/levelgrid.h"

namespace retrylab {

class Scenario;

/// Everything on which the words of the Lab depend.
struct LabState
{
    const Experiment &settings; ///< In the controls.
    const Timeline &run;        ///< The one on the page, without its unrevealed events.
    qsizetype position = run.events().size();
    int selectedRequest = -1;
    bool isSaved = false;
    bool hasUnrevealed = false; ///< A lecture has yet to show the end of the saved run.
    bool isPaused = false;
    bool isCatchingUp = false;   ///< See LabSession::isCatchingUp().
    bool hasOnlyStepped = false; ///< The live run began paused, and has not run by itself since.
    bool differsFromRun = false; ///< The settings do.
    bool hasUntriedEdit = false; ///< They differ because the user has changed them.
    bool isPresenting = false;
    bool isInLecture = false;
    const Scenario *example = nullptr; ///< The settings are based on it.

    std::optional<CrashQuestion> question = {}; ///< The one to show.
    std::optional<Prediction> prediction = {};
    bool hidesAnswers = false; ///< A question is open, or kill points await their predictions.

    // Results of background runs.
    const LevelGrid *grid = nullptr; ///< Set while it replaces the run.
    std::optional<Fix> fix = {};     ///< Found among fixesToTry().
    GuaranteeTable guarantees = {};  ///< It has no row if they are switched off.
};

/// What the Lab says about a run.
struct LabReport
{
    /// A remark about the page rather than the run. It takes the place of an empty sentence.
    enum class Notice { None, Rewound, BeforeRestart, CatchingUp, SettingsPending, Paused, AwaitsStep, AwaitsPageDown };

    std::optional<CrashQuestion> question = {}; ///< It replaces the headline.
    Headline headline = {};
    Notice notice = Notice::None;
    bool namesLevel = false;                   ///< The answer depends on it, and its controls are hidden.
    std::optional<Prediction> prediction = {}; ///< To be compared with the result.
    std::optional<Suggestion> suggestion = {};
    QString lesson = {}; ///< The ID of a built-in lesson.
    bool offersCourse = false;
    bool showsResult = false;     ///< The headline is the result, of the run or of traffic so far, for the present settings.
    bool showsGuarantees = false; ///< They may be shown, if the user has not switched them off.
    bool showsExample = false;    ///< Its caption, which its conclusion ends by becoming the headline's sentence.
};

LabReport reportOf(const LabState &state);
/// What a FixSearch should try in this state.
QList<Fix> fixesToTry(const LabState &state);

/// A notice beside the sentence, or whether the prediction was right, in the current language. May be empty.
QString asideText(const LabReport &report, const Moment &end);
/// "Lesson: The outbox". Empty if there is no link.
QString lessonLinkText(const LabReport &report);

} // namespace retrylab
