#include "export/lecture/slide.h"

#include "export/lecture/interventions.h"
#include "export/lecture/manualactions.h"
#include "export/lecture/scenario.h"
#include "export/lecture/settingstext.h"
#include "export/lecture/slideanswer.h"
#include "model/history/runfacts.h"
#include "model/history/timeline.h"
#include "narration/headlineparts.h"
#include "narration/keymoments.h"
#include "narration/powercuttext.h"
#include "narration/prediction.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct SlideText
{
    Q_DECLARE_TR_FUNCTIONS(Slide)
};

using Question = SlideOptions::Question;

bool hasOneRequest(const Experiment &experiment)
{
    return !experiment.isTraffic() && experiment.requestsEach == 1 && (experiment.clients == 1 || experiment.sharedRequest);
}

/// Whether the class could read the answer from the trace and the tables at this moment.
bool showsAnswer(const CrashQuestion &question, const Moment &now, const Moment &end)
{
    switch (question.topic) {
    case CrashQuestion::Topic::RowsAfterCrash: return now.kill() || !question.powerCut; // A kill keeps the committed rows.
    case CrashQuestion::Topic::LastReply: {
        const Moment::Client &client = now.clients().value(0);
        return client.reply && client.tryNo == end.clients().value(0).tryNo &&
               resultText(question, now) == resultText(question, end);
    }
    case CrashQuestion::Topic::Outcome: return now.verdict() == Verdict::Duplicate && end.verdict() == Verdict::Duplicate;
    case CrashQuestion::Topic::Retry: return false;
    case CrashQuestion::Topic::Count: break;
    }
    return answerTo(question, now) >= 2 && (!question.powerCut || now.cut());
}

/// The position at which a client first waits to retry after a timeout, or 0.
qsizetype positionOfTimeout(const Recording &run)
{
    const auto timeout = std::ranges::find(run.events, EventKind::ClientTimedOut, &Event::kind);
    const auto backoff = std::ranges::find(timeout, run.events.end(), EventKind::ClientBacksOff, &Event::kind);
    return backoff == run.events.end() ? 0 : backoff - run.events.begin() + 1;
}

/// Empty if the reply is only late.
QString causeOfTimeout(const Recording &run)
{
    for (const Event &event : run.events.first(positionOfTimeout(run))) {
        if (event.kind == EventKind::RequestLost)
            return HeadlineText::tr("The network lost the request.");
        if (event.kind == EventKind::Killed && !event.relay) // The client does not wait for a relay.
            return HeadlineText::tr("The server crashed.");
        if (event.kind == EventKind::Replied && event.lost)
            return HeadlineText::tr("The network lost the reply.");
    }
    return {};
}

/// The key moment that the options choose, or the last one before it that does not show the answer.
qsizetype positionOfQuestion(const Recording &run, const SlideOptions &options, const CrashQuestion &question)
{
    if (options.isCovered())
        return positionOfTimeout(run);
    const auto crash = std::ranges::find(run.events, EventKind::Killed, &Event::kind);
    if (options.askedAt == SlideOptions::AskedAt::Start || crash == run.events.end())
        return 1;
    QList<qsizetype> moments = keyMomentsOf(run.experiment, run.events);
    moments.removeOne(run.events.size()); // The end shows the answer.
    const qsizetype beforeCrash = std::ranges::upper_bound(moments, crash - run.events.begin()) - moments.begin();
    moments = moments.mid(0, beforeCrash + (options.askedAt == SlideOptions::AskedAt::AfterCrash ? 1 : 0));
    const Timeline timeline = maskedTimelineOf(run);
    while (!moments.isEmpty() && showsAnswer(question, timeline.at(moments.constLast()), timeline.latest()))
        moments.removeLast();
    return moments.value(moments.size() - 1, 1);
}

void useUsualPanels(SlideOptions &options, const Recording &run)
{
    options.showsTimeline = true;
    options.showsTables = !run.baseline; // A pair needs the whole width.
    options.showsStorage = run.experiment.fault.cutsPower() && !run.experiment.isTraffic();
}

QString nameWithDurability(const Recording &run)
{
    return nameOf(run) + durabilitySuffix(run);
}

std::array<QString, 2> namesOfComparedRuns(const SavedRun &comparison)
{
    const Recording &first = *comparison.comparedRun, &second = comparison.recording;
    return settingDifference(first.experiment, second.experiment)
        .value_or(std::array{nameWithDurability(first), nameWithDurability(second)});
}

/// The name of one run would stand above the result of the other.
QString titleOfComparison(const SavedRun &comparison)
{
    const Experiment &first = comparison.comparedRun->experiment, &second = comparison.recording.experiment;
    const QStringList changes = changedSettings(first, second);
    return changes.size() == 1 && settingDifference(first, second) ? changes[0] : SlideText::tr("Two runs side by side");
}

} // namespace

Question usualQuestion(const Experiment &experiment)
{
    const Design &design = experiment.design;
    return !hasOneRequest(experiment) ? Question::Outcome
           : design.sendsMail()       ? Question::Emails
           : design.charges()         ? Question::Charges
           : design.itemCount() > 1   ? Question::Outcome
                                      : Question::Jobs;
}

const Scenario *scenarioOf(const SavedRun &run)
{
    const Scenario *scenario = findScenario(run.scenario);
    const bool fits = scenario && scenario->isText() == run.isText() &&
                      (run.isText() || scenario->isSetUpIn(run.recording.experiment));
    return fits ? scenario : nullptr;
}

bool canAsk(Question question, const Experiment &experiment)
{
    switch (question) {
    case Question::None:
    case Question::Outcome: return true;
    case Question::Jobs: return !experiment.isTraffic();
    case Question::Emails: return !experiment.isTraffic() && experiment.design.sendsMail();
    case Question::Charges: return !experiment.isTraffic() && experiment.design.charges();
    case Question::RowsAfterCrash: return experiment.plannedRequests() == 1 && !experiment.isTraffic() && experiment.fault.place;
    case Question::LastReply: return experiment.clients == 1 && !experiment.isTraffic() && !experiment.design.isQueue();
    case Question::Retry: return experiment.plannedRequests() == 1 && !experiment.isTraffic() && !experiment.design.isQueue();
    }
    return false;
}

bool canAsk(Question question, const Recording &run)
{
    return canAsk(question, run.experiment) && (question != Question::Retry || positionOfTimeout(run) > 0);
}

std::optional<CrashQuestion> questionAbout(const Experiment &experiment, Question question)
{
    if (question == Question::None)
        return std::nullopt;
    if (!canAsk(question, experiment))
        question = usualQuestion(experiment);
    if (question == Question::Retry) // It must not hint at a power cut.
        return CrashQuestion{.request = experiment.requestOf(0), .isBeforeRun = true, .topic = CrashQuestion::Topic::Retry};
    using Topic = CrashQuestion::Topic;
    const Topic topic = question == Question::RowsAfterCrash ? Topic::RowsAfterCrash
                        : question == Question::LastReply    ? Topic::LastReply
                        : question == Question::Outcome      ? Topic::Outcome
                                                             : Topic::Count;
    return CrashQuestion{.of = question == Question::Emails    ? Counted::Mails
                               : question == Question::Charges ? Counted::Charges
                                                               : Counted::Jobs,
                         .request = experiment.requestOf(0),
                         .powerCut = (experiment.fault.cutsPower() || experiment.cutAfterRequests > 0) &&
                                     experiment.cutOutcome == 0,
                         .client = topic == Topic::Count && !hasOneRequest(experiment) ? 0 : -1,
                         .isBeforeRun = true,
                         .topic = topic,
                         .mayCorrupt = offersCorruption(experiment)};
}

bool canRunLive(const Recording &run)
{
    const bool isScheduled = !run.experiment.schedule.isEmpty();
    const auto isIntervention = [&](const Event &event) {
        const bool isManualDeletion = event.kind == EventKind::RecordsDeleted && run.experiment.isTraffic();
        return event.byHand || isManualDeletion || (event.instead && !isScheduled) || event.kind == EventKind::FileChanged;
    };
    return experimentToRepeat(run).emptyFirst && std::ranges::none_of(run.events, isIntervention) &&
           std::ranges::count(run.events, EventKind::RunEnded, &Event::kind) == 1 &&
           run.events.constLast().kind == EventKind::RunEnded;
}

SlideOptions slideOptions(const SavedRun &run)
{
    const Scenario *scenario = run.options ? nullptr : scenarioOf(run);
    SlideOptions options = scenario ? scenario->options() : run.options.value_or(SlideOptions());
    if (options.isCovered() && (run.comparedRun || !canAsk(Question::Retry, run.recording)))
        options.question = usualQuestion(run.recording.experiment);
    if (!run.options && !scenario && !run.isText()) {
        const Experiment &experiment = run.recording.experiment;
        // Nobody can predict which outcome of a power cut the teacher chose.
        options.question = experiment.clients > 0 && experiment.cutOutcome == 0 ? usualQuestion(experiment) : Question::None;
        useUsualPanels(options, run.recording);
    }
    return options;
}

bool showsTables(const SlideOptions &options, const Experiment &experiment)
{
    return options.showsTables &&
           !(options.showsTimeline && (options.showsStorage || (experiment.isTraffic() && options.request < 0)));
}

QString slideTitle(const SavedRun &run)
{
    if (!run.name.trimmed().isEmpty())
        return run.name.simplified();
    if (const Scenario *scenario = scenarioOf(run))
        return scenario->title();
    if (const auto &cut = run.commitCut)
        return SlideText::tr("A commit in %1 mode at %2").arg(journalWord(cut->journal), synchronousWord(cut->synchronous));
    if (run.isText())
        return SlideText::tr("Untitled slide");
    if (run.comparedRun)
        return titleOfComparison(run);
    return slideOptions(run).isCovered() ? HeadlineText::tr("What does the client know?") : nameWithDurability(run.recording);
}

Slide slideOf(const SavedRun &run)
{
    const Scenario *scenario = scenarioOf(run);
    Slide slide{slideTitle(run), run.words, run.conclusion, slideOptions(run)};
    if (scenario && slide.caption.isEmpty())
        slide.caption = scenario->caption();
    if (run.isText())
        return slide;
    if (run.comparedRun) // Its answer is always the two traces, so the editor offers no choice.
        useUsualPanels(slide.options, run.recording);
    slide.interventions = interventionsIn(run.recording);
    slide.captionHasSettings = scenario && scenario->isInChapter() && slide.caption == scenario->caption() &&
                               slide.interventions.isEmpty() && !run.comparedRun;
    if (slide.options.isCovered()) {
        slide.captionHasSettings = true; // A list would give the fault away.
        slide.uncoveredTitle = causeOfTimeout(run.recording);
    }
    const Moment end = endOf(run.recording);
    slide.answerTitle = run.answerTitle.simplified();
    if (scenario && scenario->holdsFor(end)) {
        if (slide.conclusion.isEmpty())
            slide.conclusion = scenario->conclusion();
        if (slide.answerTitle.isEmpty())
            slide.answerTitle = scenario->answerTitle();
    }
    if (!slide.conclusion.isEmpty())
        slide.conditions = cutConditionsSentence(end);
    if (auto question = end.hasEnded() ? questionAbout(run.recording.experiment, slide.options.question) : std::nullopt) {
        question->wording = run.question.simplified();
        if (question->hasAnswer()) {
            // Only the first outcome of a power cut is the worst.
            question->powerCut = question->powerCut || (end.hasLostPower() && run.recording.experiment.cutOutcome == 0);
            question->mayCorrupt = question->mayCorrupt || end.hasLostPower() || end.verdict() == Verdict::Corrupt;
        }
        slide.prediction = question;
        slide.askedAt = positionOfQuestion(run.recording, slide.options, *question);
    }
    return slide;
}

Slide printedSlideOf(const SavedRun &run)
{
    Slide slide = slideOf(run);
    if (run.isText() || !slide.conclusion.isEmpty())
        return slide;
    Timeline timeline;
    timeline.start(run.recording.experiment);
    for (const Event &event : run.recording.events)
        timeline.append(event);
    slide.conclusion = headlineOf(timeline.latest()).whole();
    if (run.comparedRun)
        slide.conclusion = SlideText::tr("Run B: %1").arg(slide.conclusion);
    return slide;
}

QStringList slideSettings(const Experiment &experiment)
{
    QStringList lines = decidingSettings(experiment) + detailedSettings(experiment);
    if (experiment.fault.isSet() && experiment.policy.tries > 1)
        lines << (experiment.design.isQueue() ? SlideText::tr("Redelivery: only if there is no ack")
                                              : SlideText::tr("Automatic retry: only if no result arrives"));
    return lines;
}

QStringList stepSettings(const SavedRun &run)
{
    QStringList lines;
    if (run.comparedRun)
        lines << firstRunOf(run).name << SlideText::tr("The question is about run B, which follows");
    return lines + slideSettings(settingsAsRun(run.recording)) + interventionsIn(run.recording);
}

SavedRun firstRunOf(const SavedRun &comparison)
{
    const Recording &run = *comparison.comparedRun;
    SlideOptions options;
    useUsualPanels(options, run);
    return {.recording = run, .name = SlideText::tr("Run A: %1").arg(namesOfComparedRuns(comparison)[0]), .options = options};
}

QString secondRunTitle(const SavedRun &comparison)
{
    const bool hasTitle = !comparison.name.trimmed().isEmpty() || scenarioOf(comparison);
    return SlideText::tr("Run B: %1").arg(hasTitle ? slideTitle(comparison) : namesOfComparedRuns(comparison)[1]);
}

QString markedTitle(const QString &title, const SlideOptions &options)
{
    return options.isOptional ? SlideText::tr("%1 (optional)").arg(title) : title;
}

bool isPlainRun(const SavedRun &run)
{
    return !run.isText() && !run.options && !run.comparedRun &&
           (run.scenario + run.name + run.words + run.question + run.answerTitle + run.conclusion).isEmpty();
}

bool canCompare(const SavedRun &one, const SavedRun &other)
{
    return !one.isText() && !other.isText() && one.recording.experiment.isTraffic() == other.recording.experiment.isTraffic();
}

SavedRun withRunOf(SavedRun slide, const SavedRun &run)
{
    const SlideOptions fresh = slideOptions(run),
                       usual = slideOptions({.recording = slide.recording, .scenario = slide.scenario});
    SlideOptions options = slideOptions(slide);
    const auto panelsOf = [](auto &of) { return std::tie(of.showsTimeline, of.showsTables, of.showsStorage); };
    if (panelsOf(std::as_const(options)) == panelsOf(usual) || fresh.request >= 0)
        panelsOf(options) = panelsOf(fresh);
    const bool hasOwnQuestion = options.question != usual.question || !slide.question.isEmpty();
    if (!hasOwnQuestion || !canAsk(options.question, run.recording)) {
        options.question = fresh.question;
        slide.question.clear();
    }
    options.request = fresh.request;
    options.runsLive = options.runsLive && fresh.request < 0 && (scenarioOf(run) || canRunLive(run.recording));
    if (run.comparedRun || !canCompare(slide, run))
        slide.comparedRun = run.comparedRun;
    slide.recording = run.recording;
    slide.scenario = run.scenario;
    slide.options = options;
    return slide;
}

bool hasTitleSlide(const QList<SavedRun> &runs)
{
    return !runs.isEmpty() && runs.constFirst().isText() && !runs.constFirst().commitCut && !runs.constFirst().guarantees;
}

QString lectureTitle(const QList<SavedRun> &runs)
{
    return hasTitleSlide(runs) ? slideTitle(runs.constFirst()) : SlideText::tr("When is it safe to retry?");
}

QString shortenedForSlide(const QString &text)
{
    if (text.size() <= maxSlideTextLength)
        return text;
    return text.left(maxSlideTextLength - (text[maxSlideTextLength - 1].isHighSurrogate() ? 1 : 0)) + u'…';
}

bool hasOverlongText(const SavedRun &run)
{
    return std::max({run.name.size(), run.words.size(), run.question.size(), run.conclusion.size(), run.answerTitle.size()}) >
           maxSlideTextLength;
}

QString withBullets(QString text)
{
    static const QRegularExpression marker(u"^[-*] +"_s, QRegularExpression::MultilineOption);
    return text.replace(marker, u"• "_s);
}

} // namespace retrylab
