#include "export/lecture/slideanswer.h"

#include "export/lecture/trafficcaption.h"
#include "model/history/masked.h"
#include "narration/prediction.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct SlideAnswerText
{
    Q_DECLARE_TR_FUNCTIONS(SlideAnswer)
};

QString countedEffects(Counted what, qint64 count)
{
    switch (what) {
    case Counted::Mails: return count == 1 ? SlideAnswerText::tr("1 email") : SlideAnswerText::tr("%1 emails").arg(count);
    case Counted::Charges: return count == 1 ? SlideAnswerText::tr("1 charge") : SlideAnswerText::tr("%1 charges").arg(count);
    case Counted::Jobs: break;
    }
    return count == 1 ? SlideAnswerText::tr("1 job") : SlideAnswerText::tr("%1 jobs").arg(count);
}

std::optional<Counts> rowsAfterCrashAt(const Moment &moment)
{
    const auto &kill = moment.kill();
    return kill ? kill->counts : std::nullopt;
}

QString rowsSentence(const Moment &end)
{
    const std::optional<Counts> rows = rowsAfterCrashAt(end);
    if (!rows)
        return SlideAnswerText::tr("The run does not crash.");
    const QString records = rows->records == 1 ? SlideAnswerText::tr("1 record")
                                               : SlideAnswerText::tr("%1 records").arg(rows->records);
    return SlideAnswerText::tr("The crash leaves %1 and %2.").arg(countedEffects(Counted::Jobs, rows->jobs), records);
}

QString answerSentence(const CrashQuestion &question, const Moment &end, const Headline &headline)
{
    const QString result = resultText(question, end);
    if (result == verdictWord(Verdict::Corrupt))
        return SlideAnswerText::tr("The database is corrupt.");
    switch (question.topic) {
    case CrashQuestion::Topic::RowsAfterCrash: return rowsSentence(end);
    case CrashQuestion::Topic::LastReply:
        return end.clients().value(0).reply ? SlideAnswerText::tr("The last reply is %1.").arg(result)
                                            : SlideAnswerText::tr("The client gets no reply.");
    case CrashQuestion::Topic::Outcome:
        return result == verdictWord(Verdict::Once)        ? SlideAnswerText::tr("Each request took effect once.")
               : result == verdictWord(Verdict::Duplicate) ? SlideAnswerText::tr("At least one request was duplicated.")
               : result == verdictWord(Verdict::Lost)      ? SlideAnswerText::tr("At least one request was lost.")
                                                           : headline.text;
    case CrashQuestion::Topic::Retry: return headline.text;
    case CrashQuestion::Topic::Count: break;
    }
    const QString count = countedEffects(question.of, answerTo(question, end));
    if (question.client >= 0)
        return SlideAnswerText::tr("The first request of client %1 ends with %2.").arg(question.client + 1).arg(count);
    return (question.powerCut ? SlideAnswerText::tr("The worst case leaves %1.") : SlideAnswerText::tr("The run ends with %1."))
        .arg(count);
}

/// For a step that states no lesson.
QString generatedTitle(const SavedRun &run, const Slide &slide, const Moment &end, const Headline &headline)
{
    const bool isAboutOutcome = !slide.prediction || slide.prediction->topic == CrashQuestion::Topic::Outcome;
    if (run.recording.baseline && isAboutOutcome) {
        const QList<TrafficCaption> pair = trafficCaptions(withBaseline(run.recording.baseline, summarizeTraffic(end)));
        return SlideAnswerText::tr("Before: %1. After: %2.").arg(pair.constFirst().result, pair.constLast().result);
    }
    const QString sentence = slide.prediction ? answerSentence(*slide.prediction, end, headline) : headline.text;
    return run.comparedRun          ? SlideAnswerText::tr("Run B: %1").arg(sentence)
           : run.recording.baseline ? SlideAnswerText::tr("After: %1").arg(sentence)
                                    : sentence;
}

/// The position at which the file was first read after the last crash, or 0.
qsizetype positionAfterCrash(const Timeline &timeline)
{
    qsizetype found = 0;
    Moment now(timeline.experiment());
    for (qsizetype i = 0; i < timeline.events().size(); ++i) {
        now.apply(timeline.events()[i]);
        if (!rowsAfterCrashAt(now))
            found = 0;
        else if (found == 0)
            found = i + 1;
    }
    return found;
}

} // namespace

SlideAnswer slideAnswerOf(const SavedRun &run)
{
    const Slide slide = slideOf(run);
    const Timeline timeline = maskedTimelineOf(run.recording);
    const Moment &end = timeline.latest();
    const Headline headline = headlineOf(end);
    SlideAnswer answer{slide.answerTitle, slide.fullConclusion(), {}, timeline.events().size(), end, {}};
    if (answer.title.isEmpty())
        answer.title = generatedTitle(run, slide, end, headline);
    if (answer.explanation.isEmpty()) {
        answer.explanation = answer.title.endsWith(headline.text) ? headline.detail : headline.whole();
        if (run.comparedRun && !slide.answerTitle.isEmpty()) // A generated title already names the run.
            answer.explanation = SlideAnswerText::tr("Run B: %1").arg(answer.explanation);
    }
    if (slide.prediction && slide.prediction->hasAnswer()) {
        const QStringList options = choicesOf(*slide.prediction);
        const QString result = resultText(*slide.prediction, end);
        answer.question = wordsOf(*slide.prediction).first;
        answer.rightOption = correctChoice(*slide.prediction, end);
        for (int i = 0; i < options.size(); ++i)
            answer.options << (i == answer.rightOption ? u"● "_s : u"○ "_s) + options[i];
        if (run.comparedRun)
            answer.choice = SlideAnswerText::tr("Answer for run B: %1").arg(result);
        else if (run.recording.baseline)
            answer.choice = SlideAnswerText::tr("Answer after the change: %1").arg(result);
        else if (result != options.value(answer.rightOption))
            answer.choice = SlideAnswerText::tr("Answer: %1").arg(result);
    }
    const bool isAboutCrash = slide.prediction && slide.prediction->topic == CrashQuestion::Topic::RowsAfterCrash;
    if (const qsizetype crash = isAboutCrash ? positionAfterCrash(timeline) : 0; crash > 0) {
        answer.position = crash;
        answer.moment = timeline.at(crash);
        answer.momentName = SlideAnswerText::tr("right after the crash");
    }
    return answer;
}

QString crashRowsSentence(const Moment &now)
{
    return rowsSentence(now);
}

Timeline maskedTimelineOf(const Recording &run)
{
    Timeline timeline;
    timeline.start(run.experiment);
    for (const Event &event : masked(run).events)
        timeline.append(event);
    return timeline;
}

} // namespace retrylab
