#include "export/webpage/pagedata.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/webpage/jsonpool.h"
#include "export/webpage/pagecommit.h"
#include "export/webpage/pageguarantees.h"
#include "export/webpage/pagequestion.h"
#include "export/webpage/pagetrace.h"
#include "export/webpage/pagetraffic.h"
#include "guarantees/guaranteetext.h"
#include "model/experiment/tellinggap.h"
#include "model/history/designrisks.h"
#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/timeline.h"
#include "narration/keymoments.h"
#include "narration/killpointresults.h"
#include "narration/scoretext.h"
#include "narration/storagelayers.h"
#include "trace/runalignment.h"
#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"
#include "trace/tracescope.h"

#include <QJsonArray>

#include <utility>

namespace retrylab {

namespace {

using Texts = JsonPool<QString>;

QStringList labelsOf(const Design &design, const QList<Step> &steps)
{
    QStringList labels;
    for (const Step step : steps)
        labels << stepLine(design, step);
    return labels;
}

/// For each group: its first and last step, and the steps in it that a rollback does not undo.
QJsonArray groupsJson(const QList<CommitGroup> &groups, const QList<Step> &steps)
{
    QJsonArray json;
    for (const CommitGroup &group : groups) {
        QJsonArray outside;
        for (int at = group.first; at <= group.last; ++at) {
            if (!usesFile(steps.value(at)))
                outside.append(at);
        }
        json.append(QJsonArray{group.first, group.last, outside});
    }
    return json;
}

QStringList killPointLabels(const Design &design, int count, QString (*label)(const Design &, int, KillPointBy))
{
    QStringList labels;
    for (int gap = 0; gap < count; ++gap)
        labels << label(design, gap, KillPointBy::NextStep);
    return labels;
}

/// The CSS class of a verdict.
QString classOf(const Judgement &judgement)
{
    switch (verdictTone(judgement)) {
    case VerdictTone::Neutral: return verdictId(Verdict::Nothing);
    case VerdictTone::Good: return verdictId(Verdict::Once);
    case VerdictTone::Warning: return verdictId(Verdict::Half);
    case VerdictTone::Bad: break;
    }
    return verdictId(judgement.verdict);
}

QString toneOf(const Headline &headline)
{
    return headline.verdict ? classOf(*headline.verdict) : QString();
}

QJsonArray storageJson(const StorageLayers &picture, Texts &texts)
{
    QJsonArray layers;
    for (const StorageLayers::Layer &layer : picture.layers) {
        QJsonArray items;
        for (const StorageLayers::Item &item : layer.items)
            items.append(QJsonArray{texts(item.text), int(item.state)});
        layers.append(QJsonArray{texts(layer.name), texts(layer.subtitle), layer.isWiped, items});
    }
    return {texts(picture.title), texts(picture.syncText), texts(picture.note), layers};
}

/// [number of events, picture] for each change.
QJsonArray storageHistory(const Recording &run, Texts &texts)
{
    Timeline timeline;
    timeline.start(run.experiment);
    for (const Event &event : run.events)
        timeline.append(event);
    QJsonArray history;
    StorageLayers previous;
    Moment now(timeline.experiment());
    for (qsizetype count = 0; count <= timeline.events().size(); ++count) {
        if (count > 0)
            now.apply(timeline.events()[count - 1]);
        if (const StorageLayers picture = storageLayersAt(timeline, count, now, FinalLayers::AtEnd);
            std::exchange(previous, picture) != picture)
            history.append(QJsonArray{count, storageJson(picture, texts)});
    }
    return history;
}

QJsonObject resultJson(const Headline &headline, Texts &texts)
{
    return {{QStringLiteral("headline"), QJsonArray{texts(headline.text), texts(headline.detail), toneOf(headline)}}};
}

struct EvidenceOptions
{
    int request = -1;       ///< The one that the author selected.
    qsizetype askedAt = -1; ///< The position of the question, if there is one.
    int differingEvent = -1;
    bool hasCells = false;
    bool showsStorage = false;
    bool isCovered = false;
};

/// With cells, there is a trace for each request that has been sent. Otherwise there is one.
QJsonObject tracesJson(const RunReader &reader, const EvidenceOptions &options, Texts &texts)
{
    const Moment &now = reader.now();
    QJsonArray traces;
    for (int index = 0; index < (options.hasCells ? now.assessment().requestCount() : 1); ++index)
        traces.append(traceJson(reader.trace(options.hasCells ? index : options.request), options.differingEvent, texts));
    const int selected = !options.hasCells                                      ? -1
                         : options.request >= 0 || now.experiment().isTraffic() ? options.request
                                                                                : defaultRequest(now);
    return {{QStringLiteral("all"), traces}, {QStringLiteral("selected"), selected}};
}

/// What is shown of a run, whether it stands alone or is one of a pair.
QJsonObject evidenceJson(const Recording &run, const EvidenceOptions &options, Texts &texts)
{
    QJsonObject json;
    RunReader reader(run);
    if (options.isCovered) {
        const QJsonObject known = traceJson(coveredTrace(run, options.askedAt), -1, texts);
        json[u"tracesAtQuestion"] = QJsonObject{{QStringLiteral("all"), QJsonArray{known}}};
    } else if (options.askedAt >= 0) {
        reader.advanceTo(options.askedAt);
        json[u"tracesAtQuestion"] = tracesJson(reader, options, texts);
    }
    reader.advanceTo();
    json[u"traces"] = tracesJson(reader, options, texts);
    const Moment &end = reader.now();
    const Headline headline = headlineOf(end, options.request);
    json[u"result"] = resultJson(headline, texts);
    if (options.showsStorage)
        json[u"storage"] = storageHistory(run, texts);
    if (!options.hasCells)
        return json;
    QJsonArray requests;
    for (int index = 0; index < end.assessment().requestCount(); ++index) {
        QJsonObject request = resultJson(run.experiment.isTraffic() ? headline : headlineOf(end, index), texts);
        const RequestAssessment &own = end.assessment().requests()[index];
        const bool needsClient = !run.experiment.isTraffic() && !run.experiment.sharedRequest && run.experiment.clients > 1;
        request[u"name"] = texts(inOneLine(own.request.rid) +
                                 (needsClient ? QStringLiteral(" · ") + clientName(run.experiment, own.client) : QString()));
        requests.append(request);
    }
    json[u"requests"] = requests;
    json[u"grids"] = pageTraffic(run, options.askedAt, texts);
    return json;
}

/// The first question that the app would ask during the run, and its position.
std::pair<std::optional<CrashQuestion>, qsizetype> firstQuestionOf(const Recording &run)
{
    Moment now(run.experiment);
    for (qsizetype index = 0; index < run.events.size(); ++index) {
        now.apply(run.events[index]);
        if (const auto question = questionNow(now, run.events[index]))
            return {question, index + 1};
    }
    return {std::nullopt, -1};
}

/// The run of a step and the one that it is compared with. Their positions, also `askedAt`, become columns of their alignment.
QJsonObject comparisonJson(const SavedRun &saved, EvidenceOptions options, qsizetype &askedAt, Texts &texts)
{
    const RunAlignment alignment(*saved.comparedRun, saved.recording);
    QJsonArray clock;
    int askedColumn = 0;
    for (int column = 0; column <= alignment.columnCount(); ++column) {
        clock.append(
            QJsonArray{alignment.eventsIn(0, column), alignment.eventsIn(1, column), texts(alignment.sentenceIn(column))});
        askedColumn += int(alignment.eventsIn(1, column) < askedAt);
    }
    const auto titles = pairTitles(alignment.run(0).latest(), alignment.run(1).latest());
    const auto sideJson = [&](int side, const Recording &run) {
        options.askedAt = askedAt < 0 ? -1 : alignment.eventsIn(side, askedColumn);
        options.differingEvent = alignment.firstDifferingEvent(side, alignment.columnCount());
        QJsonObject json = evidenceJson(run, options, texts);
        const QString name = RunAlignment::nameOf(side) + QStringLiteral(": ");
        json[u"headings"] = texts(QStringList{name + slideTitle({.recording = run}), name + titles[std::size_t(side)]});
        return json;
    };
    QJsonObject json = sideJson(1, saved.recording);
    options.request = -1;
    json[u"compared"] = sideJson(0, *saved.comparedRun);
    json[u"clock"] = clock;
    askedAt = askedAt < 0 ? -1 : askedColumn;
    return json;
}

QJsonObject guaranteesJson(const GuaranteeTable &table, Texts &texts)
{
    QJsonArray rows;
    for (const QList<PageCell> &row : pageCellsOf(table)) {
        QJsonArray cells;
        for (const PageCell &cell : row)
            cells.append(QJsonArray{texts(cell.text), cell.cssClass});
        rows.append(cells);
    }
    return {{QStringLiteral("rows"), rows}, {QStringLiteral("legend"), texts(guaranteeLegend(table))}};
}

QJsonObject textsOfTextSlide(const SavedRun &saved, Texts &texts)
{
    const Slide slide = slideOf(saved);
    const int title = texts(slide.title);
    QJsonObject step{{QStringLiteral("name"), title},
                     {QStringLiteral("title"), title},
                     {QStringLiteral("caption"), texts(withBullets(slide.caption))}};
    if (saved.guarantees)
        step[u"guarantees"] = guaranteesJson(*saved.guarantees, texts);
    if (saved.commit && saved.commitCut)
        step[u"frames"] = commitFrameElements(*saved.commit, *saved.commitCut);
    return step;
}

bool asksForRows(const Slide &slide)
{
    using enum CrashQuestion::Topic;
    return slide.prediction && (slide.prediction->topic == Count || slide.prediction->topic == RowsAfterCrash);
}

/// In a sweep, the reader picks a kill point and is asked after the crash, as in the app.
QJsonObject textsOfRun(const SavedRun &saved, bool isSweep, Texts &texts)
{
    const Recording &run = saved.recording;
    const Slide slide = slideOf(saved);
    const QString &title = slide.title;
    const Design &design = run.experiment.design, &retry = run.experiment.designOfTry(2);
    QJsonObject words{
        {QStringLiteral("name"), texts(title)},
        {QStringLiteral("title"), texts(saved.scenario.isEmpty() && saved.name.isEmpty() ? design.title() : title)},
        {QStringLiteral("settings"), texts(slide.options.isCovered() ? QString() : stepSettings(saved).join(u" · "))},
        {QStringLiteral("panels"), QJsonArray{slide.options.showsTimeline, slide.options.showsTables || asksForRows(slide)}},
        {QStringLiteral("caption"), texts(slide.caption)},
        {QStringLiteral("answerTitle"), texts(slide.answerTitle)},
        {QStringLiteral("conclusion"), texts(slide.conclusion)}, // The headline below it has the conditions.
        {QStringLiteral("steps"), texts(labelsOf(design, design.steps))},
        {QStringLiteral("retrySteps"), texts(labelsOf(retry, retry.steps))},
        {QStringLiteral("relay"), texts(labelsOf(design, design.relay))},
        {QStringLiteral("tellingGap"), tellingGap(design)},
        {QStringLiteral("groups"), groupsJson(design.commitGroups(), design.steps)},
        {QStringLiteral("retryGroups"), groupsJson(retry.commitGroups(), retry.steps)},
        {QStringLiteral("relayGroups"), groupsJson(design.relayGroups(), design.relay)},
        {QStringLiteral("gaps"), texts(killPointLabels(design, design.killPointCount(), killPointLabel))},
        {QStringLiteral("relayGaps"), texts(killPointLabels(design, design.relayKillPointCount(), relayKillPointLabel))}};
    if (retry != design)
        words[u"retryTitle"] = texts(retry.title());
    const Moment end = endOf(run);
    words[u"opening"] = texts(isSweep ? headlineOf(Moment(run.experiment)).text : WebPageText::tr("What will happen?"));
    auto [question, askedAt] = isSweep            ? firstQuestionOf(run)
                               : slide.prediction ? std::pair(slide.prediction, slide.askedAt > 1 ? slide.askedAt : 0)
                                                  : std::pair(slide.prediction, qsizetype(-1));
    const EvidenceOptions options{.request = slide.options.request,
                                  .askedAt = askedAt,
                                  .hasCells = !saved.comparedRun && !slide.options.isCovered() && hasSeveralOperations(end),
                                  .showsStorage = slide.options.showsStorage,
                                  .isCovered = slide.options.isCovered()};
    words[u"evidence"] = saved.comparedRun ? comparisonJson(saved, options, askedAt, texts) : evidenceJson(run, options, texts);
    if (question)
        words[u"ask"] = questionJson(saved, askedAt, *question, end, texts);
    if (const FaultPlace &place = run.experiment.fault.place; run.experiment.isTraffic()) { // It has crashes at other places too.
        QJsonArray stops;
        for (const qsizetype position : keyMomentsOf(run.experiment, run.events))
            stops.append(position);
        words[u"stops"] = stops;
        if (place.step() || place.relayStep())
            words[u"kill"] = place.step() ? QJsonObject{{QStringLiteral("gap"), *place.step()}}
                                          : QJsonObject{{QStringLiteral("relay"), *place.relayStep()}};
    } else if (const auto &kill = end.kill(); kill && kill->op < 0) {
        words[u"kill"] = QJsonObject{{kill->relay ? QStringLiteral("relay") : QStringLiteral("gap"), kill->step}};
    }
    if (run.experiment.target() != FaultTarget())
        words[u"target"] = texts(targetText(run.experiment));
    const Judgement judgement = judgementOf(end);
    words[u"end"] = QJsonObject{{QStringLiteral("id"), verdictId(judgement.verdict)},
                                {QStringLiteral("tone"), classOf(judgement)},
                                {QStringLiteral("sign"), verdictSign(judgement)},
                                {QStringLiteral("word"), texts(verdictWord(judgement))}};
    return words;
}

/// The summary, if the runs are one design killed at each of its kill points.
std::optional<Headline> summaryOf(const QList<SavedRun> &runs)
{
    const auto alive = [](Experiment experiment) {
        experiment.fault.place = {};
        experiment.fault.killLosesReply = false;
        return experiment;
    };
    const Experiment base = alive(runs.constFirst().recording.experiment);
    KillPointResults results{killPointCases(base)};
    for (const SavedRun &run : runs) {
        if (run.isText() || run.options || run.comparedRun || !run.name.isEmpty())
            return std::nullopt;
        const Moment end = endOf(run.recording);
        const auto &kill = end.kill();
        if (!kill || kill->op >= 0 || base.isTraffic() || alive(run.recording.experiment) != base)
            return std::nullopt;
        results.outcomes[kill->relay ? base.design.killPointCount() + kill->step : kill->step] = outcomeOf(end);
    }
    if (!results.isWhole())
        return std::nullopt;
    // The file has no run without a kill, which would show whether another fault does the same harm.
    if (!results.fatal().isEmpty() &&
        (base.fault.losesReply || !otherFaults(base).isEmpty() || isAlwaysIncomplete(base.design))) {
        return Headline{Headline::Kind::KillPointResults,
                        WebPageText::tr("Harm in %1 of %2 runs.").arg(results.fatal().size()).arg(results.cases.size()),
                        raceCaveat(base), results.outcomes[results.fatal().constFirst()].judgement()};
    }
    return headlineOf({results});
}

} // namespace

QJsonObject pageData(const QList<SavedRun> &runs)
{
    Texts texts;
    const std::optional<Headline> sum = runs.constFirst().isText() ? std::nullopt : summaryOf(runs);
    QJsonArray runTexts;
    for (const SavedRun &run : runs)
        runTexts.append(run.isText() ? textsOfTextSlide(run, texts) : textsOfRun(run, sum.has_value(), texts));
    const QJsonObject page{
        {QStringLiteral("language"), WebPageText::tr("English", "the name of this language")},
        {QStringLiteral("every"), WebPageText::tr("Try every kill point")},
        {QStringLiteral("back"), WebPageText::tr("Back")},
        {QStringLiteral("next"), WebPageText::tr("Next")},
        {QStringLiteral("play"), WebPageText::tr("Play")},
        {QStringLiteral("pause"), WebPageText::tr("Pause")},
        {QStringLiteral("moment"), WebPageText::tr("Position in the run")},
        {QStringLiteral("of"), WebPageText::tr("%1 of %2")},
        {QStringLiteral("step"), WebPageText::tr("Step")},
        {QStringLiteral("correct"), WebPageText::tr("correct")},
        {QStringLiteral("wrong"), WebPageText::tr("your prediction, which was wrong")},
        {QStringLiteral("rail"), WebPageText::tr("Step diagram. Select a marker between two steps to see the result of a kill "
                                                 "at that point.")},
        {QStringLiteral("killHere"), WebPageText::tr("Killed: %1")},
        {QStringLiteral("flag"), WebPageText::tr("✕ kill here")},
        {QStringLiteral("cutHere"), WebPageText::tr("Simulated power cut: %1")},
        {QStringLiteral("cutFlag"), WebPageText::tr("✕ power cut")},
        {QStringLiteral("unseen"), WebPageText::tr("not viewed yet")},
        {QStringLiteral("alone"), WebPageText::tr("autocommit")},
        {QStringLiteral("together"), WebPageText::tr("one COMMIT")},
        {QStringLiteral("relay"), WebPageText::tr("relay")},
        {QStringLiteral("handledBy"), WebPageText::tr("This attempt uses: %1")},
        {QStringLiteral("start"), WebPageText::tr("Press ▶ to start.")},
        {QStringLiteral("recording"), WebPageText::tr("A recording of a real run")},
        {QStringLiteral("aboutRecording"),
         WebPageText::tr("Real processes handled these requests on a real SQLite file. Everything shown here was recorded during "
                         "that run.")},
        {QStringLiteral("rowsAbove"), WebPageText::tr("Rows above: %1")},
        {QStringLiteral("rowsBelow"), WebPageText::tr("Rows below: %1")},
        {QStringLiteral("firstDifference"), WebPageText::tr("first difference")},
        {QStringLiteral("trace"), WebPageText::tr("Trace")},
        {QStringLiteral("goOn"), WebPageText::tr("Skip")},
        {QStringLiteral("covered"), WebPageText::tr("The server is covered until you vote.")},
        {QStringLiteral("askAgain"), WebPageText::tr("Ask again")},
        {QStringLiteral("sent"), WebPageText::tr("sent")},
        {QStringLiteral("noRows"), WebPageText::tr("no rows")},
        {QStringLiteral("isNew"), WebPageText::tr("new")},
        {QStringLiteral("uncommitted"), WebPageText::tr("not committed")},
        {QStringLiteral("times"), WebPageText::tr("%1 times")},
        {QStringLiteral("worker"), WebPageText::tr("worker")},
        {QStringLiteral("try"), WebPageText::tr("attempt")},
        {QStringLiteral("dark"), WebPageText::tr("Dark")},
        {QStringLiteral("light"), WebPageText::tr("Light")},
        {QStringLiteral("selectRequest"), TimelineText::tr("Select a request to see its trace")},
        {QStringLiteral("selectLaterRequest"), TimelineText::tr("Select a request under “After” to see its trace")},
        {QStringLiteral("allRequests"), TimelineText::tr("‹ All requests")},
        {QStringLiteral("firstAttempts"), TimelineText::tr("first attempts: %1")},
        {QStringLiteral("retries"), TimelineText::tr("retries: %1")},
        {QStringLiteral("overTime"), TimelineText::tr("attempts sent over time")},
        {QStringLiteral("teachers"), WebPageText::tr("For teachers")},
        {QStringLiteral("embed"), WebPageText::tr("Embed this page")},
        {QStringLiteral("again"), WebPageText::tr("Drop this file onto the Retry Lab window to open the run.")},
    };
    QJsonObject words{{QStringLiteral("page"), page}, {QStringLiteral("runs"), runTexts}};
    if (sum)
        words[u"every"] = QJsonObject{{QStringLiteral("text"), texts(sum->whole())}, {QStringLiteral("tone"), toneOf(*sum)}};
    words[u"texts"] = texts.all();
    return words;
}

} // namespace retrylab
