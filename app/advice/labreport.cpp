#include "advice/labreport.h"

#include "advice/levelgridheadline.h"
#include "course/lessons/lessonreader.h"
#include "export/lecture/interventions.h"
#include "export/lecture/scenario.h"
#include "export/lecture/settingstext.h"
#include "narration/headlineparts.h"
#include "narration/killpointresults.h"
#include "support/i18n/language.h"

namespace retrylab {

namespace {

struct LabText
{
    Q_DECLARE_TR_FUNCTIONS(LabReport)
};

using Notice = LabReport::Notice;

/// False if the timeline only records that a file was opened or reset.
bool isOfRun(const LabState &state)
{
    return state.run.experiment().clients > 0 && !state.run.experiment().design.steps.isEmpty();
}

bool isAtEnd(const LabState &state)
{
    return state.position >= state.run.events().size();
}

/// A lecture names the changed settings above the headline, so even a result so far would seem to be theirs.
bool isOutdated(const LabState &state)
{
    return (state.differsFromRun && state.run.latest().hasEnded()) || (state.isInLecture && state.hasUntriedEdit);
}

bool hasResult(const LabState &state)
{
    const Moment &now = state.run.latest();
    const bool isUnderLoad = now.experiment().isTraffic() && now.assessment().requestCount() > 0;
    return isOfRun(state) && !state.hasUnrevealed && (now.hasEnded() || isUnderLoad);
}

bool showsResult(const LabState &state)
{
    return hasResult(state) && !state.grid && !state.differsFromRun && !state.question;
}

/// A presenter has a plan, and a suggestion would tell what the hidden outcomes are.
bool maySuggest(const LabState &state)
{
    return showsResult(state) && !state.isPresenting && !state.hidesAnswers;
}

bool followsMessageFault(const Timeline &run)
{
    const Event last = run.events().value(run.events().size() - 1);
    return last.lost || last.kind == EventKind::RequestLost || last.kind == EventKind::MessageDoubled ||
           last.kind == EventKind::MessageHeld;
}

/// The tables still have their rows then, although the headline may call them lost.
bool isRewoundToPowerOff(const LabState &state)
{
    if (!state.run.latest().cut())
        return false;
    const Moment shown = state.run.at(state.position);
    return shown.hasLostPower() && !shown.cut();
}

Headline headlineOfGrid(const LabState &state)
{
    Experiment settings = state.settings;
    if (const QString problem = settings.problem(); !problem.isEmpty())
        return {Headline::Kind::Ask, LabText::tr("These settings cannot be run."), problem};
    const Experiment &run = state.run.experiment();
    settings.messages = settings.messages || (run.messages && run.design == settings.design); // Switched on during the run.
    Headline headline = headlineOf(*state.grid, settings.fault.cutsPower());
    const QString ofTables = state.differsFromRun ? LabText::tr("The tables show the last run, which had other settings.")
                                                  : QString();
    headline.detail = joinedSentences({reductionCaveat(settings), headline.detail, ofTables});
    return headline;
}

Headline headlineOfRun(const LabState &state)
{
    if (isOutdated(state)) {
        const Recording run{state.run.experiment(), {}, state.run.events()};
        return {Headline::Kind::Ask, LabText::tr("The settings have changed. Run again."),
                LabText::tr("What is shown below is the last run. %1").arg(settingsLine(runSettings(run)))};
    }
    Headline headline = headlineOf(state.run.latest(), state.selectedRequest);
    if (headline.kind == Headline::Kind::Verdict && state.hasUnrevealed)
        return interimHeadline(headline);
    if (headline.kind != Headline::Kind::Ask || !isOfRun(state))
        return headline;
    if (state.isSaved || state.isPresenting) // The usual opening assumes that a reply will be lost.
        headline.text = LabText::tr("What will happen?");
    if (state.isSaved || state.isPaused)
        headline.detail.clear(); // It tells the user to press Run.
    return headline;
}

Notice noticeOf(const LabState &state, const Headline &headline)
{
    using enum Headline::Kind;
    if (state.grid || isOutdated(state))
        return Notice::None;
    if (state.differsFromRun && !state.isCatchingUp)
        return Notice::SettingsPending;
    if (!isAtEnd(state) && (isOfRun(state) || state.run.events().size() > 2)) // Opening a file takes two events.
        return isRewoundToPowerOff(state) ? Notice::BeforeRestart : Notice::Rewound;
    if (state.isCatchingUp)
        return Notice::CatchingUp;
    const bool awaitsUser = headline.kind == Ask || (headline.kind == Progress && followsMessageFault(state.run));
    if (awaitsUser && state.isPresenting && (state.isPaused || (state.isSaved && headline.kind == Ask)))
        return Notice::AwaitsPageDown;
    if (!state.isPaused)
        return Notice::None;
    if (awaitsUser)
        return Notice::AwaitsStep;
    const bool isStepping = state.hasOnlyStepped && !state.isPresenting && !headline.verdict;
    return headline.kind == Traffic || isStepping ? Notice::Paused : Notice::None;
}

void addExample(LabReport &report, const LabState &state)
{
    const Moment &end = state.run.latest();
    const Scenario *example = state.example;
    if (state.isInLecture || !example || !example->isSetUpIn(state.settings) || !example->isSetUpIn(end.experiment()))
        return;
    const bool isConcluded = report.showsResult && end.hasEnded() && example->holdsFor(end);
    if (isConcluded)
        report.headline.detail = example->conclusion();
    report.showsExample = !(report.showsResult && end.hasEnded());
}

QString noticeText(Notice notice)
{
    switch (notice) {
    case Notice::Rewound: return LabText::tr("Viewing an earlier point in the run.");
    case Notice::BeforeRestart: return LabText::tr("Viewing an earlier point. The rows shown are from before the cut.");
    case Notice::CatchingUp: return LabText::tr("Repeating the run up to the chosen point…");
    case Notice::SettingsPending: return LabText::tr("The changed settings apply to the next run, not to this one.");
    case Notice::Paused: return LabText::tr("Paused.");
    case Notice::AwaitsStep: return LabText::tr("Paused. Click Step to advance one step, or Resume to continue.");
    case Notice::AwaitsPageDown: return LabText::tr("Press Page Down to continue.");
    case Notice::None: break;
    }
    return {};
}

/// Each lesson is parsed once. They are compiled into the program, so no file is read.
QString lessonTitle(const QString &id)
{
    static QHash<QString, Lesson> lessons;
    if (!lessons.contains(id))
        lessons[id] = *readLesson(builtInLessons() + u'/' + id);
    return lessons[id].proseIn(Language::current()).title;
}

} // namespace

QList<Fix> fixesToTry(const LabState &state)
{
    return maySuggest(state) ? possibleFixes(state.run) : QList<Fix>();
}

LabReport reportOf(const LabState &state)
{
    const Moment &now = state.run.latest();
    LabReport report;
    report.showsResult = showsResult(state);
    // Once another design is chosen, the list of steps shows that one, and the guarantees would seem to describe it.
    report.showsGuarantees = hasResult(state) && !state.hidesAnswers && now.experiment().design == state.settings.design &&
                             !problemOf(state.settings.design);
    report.headline = state.grid ? headlineOfGrid(state) : headlineOfRun(state);
    addExample(report, state);
    if (state.question && !(state.isInLecture && state.hasUntriedEdit)) {
        report.question = state.question;
        report.namesLevel = state.isPresenting && now.experiment().fault.cutsPower() && !state.question->isBeforeRun;
        report.notice = state.hasUntriedEdit ? Notice::SettingsPending : Notice::None;
        return report;
    }
    report.notice = noticeOf(state, report.headline);
    if (report.headline.detail.isEmpty())
        report.headline.detail = noticeText(report.notice);
    if (isAtEnd(state) && report.headline.kind == Headline::Kind::Verdict)
        report.prediction = state.prediction;
    if (maySuggest(state))
        report.suggestion = suggestionAfter(now, state.fix, state.guarantees);
    if (report.showsResult && !state.isPresenting && report.headline.verdict)
        report.lesson = lessonFor(report.headline.reason, now);
    report.offersCourse = !isOfRun(state) && !state.isSaved && !state.grid && !state.isPresenting;
    return report;
}

QString asideText(const LabReport &report, const Moment &end)
{
    if (report.prediction)
        return report.prediction->feedback(end);
    const FileSettings &file = end.experiment().file;
    const QString level = QStringLiteral("journal_mode=%1, synchronous=%2.")
                              .arg(journalWord(file.journal), synchronousWord(file.synchronous));
    const QString notice = noticeText(report.notice);
    return joinedSentences({report.namesLevel ? level : QString(), notice == report.headline.detail ? QString() : notice});
}

QString lessonLinkText(const LabReport &report)
{
    if (report.offersCourse)
        return LabText::tr("Start the course");
    return report.lesson.isEmpty() ? QString() : LabText::tr("Lesson: %1").arg(lessonTitle(report.lesson));
}

} // namespace retrylab
