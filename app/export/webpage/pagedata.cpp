#include "export/webpage/pagedata.h"

#include "export/lecture/interventions.h"
#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/webpage/jsonpool.h"
#include "export/webpage/pageguarantees.h"
#include "export/webpage/pagetraffic.h"
#include "guarantees/guaranteetext.h"
#include "model/experiment/tellinggap.h"
#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/timeline.h"
#include "narration/eventtext.h"
#include "narration/keymoments.h"
#include "narration/killpointresults.h"
#include "narration/prediction.h"
#include "narration/scoretext.h"
#include "narration/shortlabels.h"
#include "narration/storagelayers.h"
#include "narration/tracealignment.h"
#include "narration/why.h"
#include "support/i18n/contexts.h"

#include <QJsonArray>

#include <utility>

namespace retrylab {

namespace {

using Texts = JsonPool<QString>;

/// Most fields stay the same from one moment to the next. page.js restores the omitted ones.
QJsonArray withoutRepeatedTail(QJsonArray fields, const QJsonArray &previous)
{
    while (!fields.isEmpty() && fields.last() == previous.at(fields.size() - 1))
        fields.removeLast();
    return fields;
}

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
    return headline.verdict                       ? classOf(*headline.verdict)
           : headline.kind == Headline::Kind::Ask ? QStringLiteral("ask")
           : headline.isDeath()                   ? QStringLiteral("death")
                                                  : QString();
}

QJsonObject questionJson(qsizetype at, const CrashQuestion &question, const Moment &end, Texts &texts)
{
    const QStringList choices = choicesOf(question);
    QStringList said;
    for (int answer = 0; answer < choices.size(); ++answer) {
        Prediction prediction{question};
        prediction.said = answer;
        said << prediction.beside(end);
    }
    const auto [text, detail] = wordsOf(question);
    return {{QStringLiteral("at"), at},
            {QStringLiteral("text"), texts(text)},
            {QStringLiteral("detail"), texts(detail)},
            {QStringLiteral("choices"), texts(choices)},
            {QStringLiteral("said"), texts(said)}};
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
QJsonArray storageHistory(const Timeline &timeline, Texts &texts)
{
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

QJsonArray requestTextsJson(const Moment &end, Texts &texts)
{
    QJsonArray requests;
    for (int request = 0; request < end.assessment().requestCount(); ++request) {
        const Why why = explainTraffic(end, request);
        requests.append(QJsonObject{{QStringLiteral("name"), texts(inOneLine(end.assessment().at(request).request.rid))},
                                    {QStringLiteral("whyTitle"), texts(why.title)},
                                    {QStringLiteral("why"), texts(why.lines())}});
    }
    return requests;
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
    const int title = texts(markedTitle(slide.title, slide.options));
    QJsonObject step{{QStringLiteral("name"), title},
                     {QStringLiteral("title"), title},
                     {QStringLiteral("caption"), texts(withBullets(slide.caption))},
                     {QStringLiteral("moments"), QJsonArray()}};
    if (saved.guarantees)
        step[u"guarantees"] = guaranteesJson(*saved.guarantees, texts);
    return step;
}

/// `now` is the state after the event.
QString diagramLabel(const Event &event, const Moment &now)
{
    const Experiment &experiment = now.experiment();
    QString label = shortLabels(event, experiment).value(0);
    if (!now.kill() || now.kill()->op < 0)
        return label;
    const QList<Step> &steps = event.relay ? experiment.design.relay : experiment.designOfTry(event.tryNo).steps;
    if (event.kind == EventKind::Killed && event.step >= 0 && event.step < steps.size())
        return WebPageText::tr("%1 inside %2").arg(label, stepLine(steps[event.step]));
    const int pages = restoredPages(event, experiment);
    return pages > 0 ? recoveryLabel(pages) : label;
}

/// In a sweep, the reader picks a kill point and is asked after the crash, as in the app.
QJsonObject textsOfRun(const SavedRun &saved, bool isSweep, Texts &texts)
{
    const Recording &run = saved.recording;
    const Slide slide = slideOf(saved);
    const QString title = markedTitle(slide.title, slide.options);
    const Design &design = run.experiment.design, &retry = run.experiment.designOfTry(2);
    QJsonObject words{
        {QStringLiteral("name"), texts(title)},
        {QStringLiteral("title"), texts(saved.scenario.isEmpty() && saved.name.isEmpty() ? design.title() : title)},
        {QStringLiteral("settings"),
         texts(isSweep ? QString() : (decidingSettings(run.experiment) + slide.interventions).join(QStringLiteral(" · ")))},
        {QStringLiteral("panels"), QJsonArray{slide.options.showsTimeline, slide.options.showsTables}},
        {QStringLiteral("caption"), texts(slide.caption)},
        {QStringLiteral("answerTitle"), texts(slide.answerTitle)},
        {QStringLiteral("conclusion"), texts(slide.conclusion)},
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
    Timeline timeline;
    timeline.start(run.experiment);
    for (const Event &event : run.events)
        timeline.append(event);
    const Moment &end = timeline.latest();
    if (slide.prediction && !isSweep)
        words[u"ask"] = questionJson(slide.askedAt > 1 ? slide.askedAt : 0, *slide.prediction, end, texts);
    if (slide.options.showsStorage)
        words[u"storage"] = storageHistory(timeline, texts);
    Moment now(run.experiment);
    QJsonArray moments, marks, previous;
    for (qsizetype count = 0; count <= run.events.size(); ++count) {
        const Event *last = count > 0 ? &run.events[count - 1] : nullptr;
        if (last) {
            now.apply(*last);
            const QString label = diagramLabel(*last, now), counts = countLabels(*last).value(0);
            marks.append(QJsonArray{texts(label), texts(counts)});
        }
        Headline headline = headlineAt(timeline, count, now);
        Why why = explain(now, run.events);
        if (headline.kind == Headline::Kind::Ask && !isSweep)
            headline.text = WebPageText::tr("What will happen?");
        if (headline.kind == Headline::Kind::Verdict && count < run.events.size())
            headline = interimHeadline(headline);
        if (!last) { // The app's texts for this moment ask the user to start a run.
            headline.detail = WebPageText::tr("Press ▶ to start.");
            why = {WebPageText::tr("A recording of a real run"),
                   {WebPageText::tr(
                       "Real processes handled these requests on a real SQLite file. Everything shown here was recorded during "
                       "that run.")},
                   {}};
        }
        const QJsonArray fields{texts(last ? describe(*last, run.experiment) : QString()),
                                texts(headline.said()),
                                texts(headline.detail),
                                texts(why.lines()),
                                texts(why.title),
                                toneOf(headline)};
        moments.append(withoutRepeatedTail(fields, previous));
        previous = fields;
        if (last && isSweep && !words.contains(u"ask")) {
            if (const auto question = questionNow(now, *last))
                words[u"ask"] = questionJson(count, *question, end, texts);
        }
    }
    words[u"moments"] = moments;
    words[u"marks"] = marks;
    if (run.experiment.isTraffic() || slide.options.request >= 0) {
        words[u"requests"] = requestTextsJson(end, texts);
        words[u"request"] = slide.options.request;
    }
    if (const FaultPlace &place = run.experiment.fault.place; run.experiment.isTraffic()) { // It has crashes at other places too.
        words[u"traffic"] = pageTraffic(run, texts);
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
    if (const FaultTarget target = run.experiment.target(); target != FaultTarget())
        words[u"target"] = texts(targetText(target));
    const Judgement judgement = judgementOf(end);
    words[u"end"] = QJsonObject{{QStringLiteral("id"), verdictId(judgement.verdict)},
                                {QStringLiteral("tone"), classOf(judgement)},
                                {QStringLiteral("sign"), verdictSign(judgement)},
                                {QStringLiteral("word"), texts(verdictWord(judgement))}};
    return words;
}

QJsonObject textsOfComparison(const Recording &first, const Recording &second, Texts &texts)
{
    const TraceAlignment alignment(first, second);
    QJsonArray clock;
    int columns = 0;
    for (qsizetype count = 0; count <= second.events.size(); ++count) {
        while (columns < alignment.columnCount() && (alignment.eventsIn(1, columns) < count || count == second.events.size()))
            ++columns;
        clock.append(QJsonArray{alignment.eventsIn(0, columns), texts(alignment.sentenceIn(columns))});
    }
    const auto heading = [](int side, const Recording &run) -> QString {
        return TraceAlignment::nameOf(side) + QStringLiteral(": ") + slideTitle({.recording = run});
    };
    QJsonObject words = textsOfRun({.recording = first}, false, texts);
    words[u"clock"] = clock;
    words[u"headings"] = texts(QStringList{heading(0, first), heading(1, second)});
    return words;
}

/// The summary, if the runs are one design killed at each of its kill points.
std::optional<Headline> summaryOf(const QList<SavedRun> &runs)
{
    const auto alive = [](Experiment experiment) {
        experiment.fault.place = {};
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
    return results.isWhole() ? std::optional(headlineOf({results})) : std::nullopt;
}

} // namespace

QJsonObject pageData(const QList<SavedRun> &runs)
{
    Texts texts;
    const std::optional<Headline> sum = runs.constFirst().isText() ? std::nullopt : summaryOf(runs);
    QJsonArray runTexts;
    for (const SavedRun &run : runs) {
        QJsonObject step = run.isText() ? textsOfTextSlide(run, texts) : textsOfRun(run, sum.has_value(), texts);
        if (run.comparedRun)
            step[u"compared"] = textsOfComparison(*run.comparedRun, run.recording, texts);
        runTexts.append(step);
    }
    const QJsonObject page{
        {QStringLiteral("language"), WebPageText::tr("English", "the name of this language")},
        {QStringLiteral("every"), WebPageText::tr("Try every kill point")},
        {QStringLiteral("back"), WebPageText::tr("Back")},
        {QStringLiteral("next"), WebPageText::tr("Next")},
        {QStringLiteral("play"), WebPageText::tr("Play")},
        {QStringLiteral("pause"), WebPageText::tr("Pause")},
        {QStringLiteral("moment"), WebPageText::tr("Position in the run")},
        {QStringLiteral("of"), WebPageText::tr("%1 of %2")},
        {QStringLiteral("run"), WebPageText::tr("Run")},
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
        {QStringLiteral("client"), WebPageText::tr("client %1")},
        {QStringLiteral("server"), WebPageText::tr("worker %1")},
        {QStringLiteral("outside"), WebPageText::tr("services")},
        {QStringLiteral("file"), WebPageText::tr("file")},
        {QStringLiteral("happened"), WebPageText::tr("What happened")},
        {QStringLiteral("why"), WebPageText::tr("Why")},
        {QStringLiteral("goOn"), WebPageText::tr("Skip")},
        {QStringLiteral("sent"), WebPageText::tr("sent")},
        {QStringLiteral("noRows"), WebPageText::tr("no rows")},
        {QStringLiteral("isNew"), WebPageText::tr("new")},
        {QStringLiteral("uncommitted"), WebPageText::tr("not committed")},
        {QStringLiteral("times"), WebPageText::tr("%1 times")},
        {QStringLiteral("worker"), WebPageText::tr("worker")},
        {QStringLiteral("try"), WebPageText::tr("attempt")},
        {QStringLiteral("noReply"), WebPageText::tr("no reply")},
        {QStringLiteral("dark"), WebPageText::tr("Dark")},
        {QStringLiteral("light"), WebPageText::tr("Light")},
        {QStringLiteral("selectRequest"), TimelineText::tr("Select a request to see its steps")},
        {QStringLiteral("selectLaterRequest"), TimelineText::tr("Select a request under “After” to see its steps")},
        {QStringLiteral("allRequests"), TimelineText::tr("‹ All requests")},
        {QStringLiteral("counts"), TimelineText::tr("jobs %1 · records %2")},
        {QStringLiteral("change"), TimelineText::tr("%1; now %2")},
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
