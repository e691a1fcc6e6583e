#include "export/webpage/staticpage.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/lecture/trafficcaption.h"
#include "export/webpage/pagecommit.h"
#include "export/webpage/pageguarantees.h"
#include "export/webpage/pagetrace.h"
#include "export/webpage/pagetraffic.h"
#include "guarantees/guaranteetext.h"
#include "narration/prediction.h"
#include "narration/requeststatetext.h"
#include "trace/runalignment.h"
#include "support/i18n/contexts.h"

#include <QSet>

namespace retrylab {

namespace {

/// Empty if the text is empty.
QByteArray textElement(const char *tag, const QString &text)
{
    if (text.isEmpty())
        return {};
    return QByteArrayLiteral("<") + tag + '>' + text.toHtmlEscaped().toUtf8() + "</" + tag + ">\n";
}

/// The square stands in for a cell without a sign where the host blocks styles too.
QByteArray staticCell(const RequestCell &cell)
{
    const QByteArray sign = cellSign(cell).toUtf8();
    return "<span class=\"" + cssClassOf(cell).toLatin1() + "\">" + (sign.isEmpty() ? QByteArray("<i>□</i>") : sign) + "</span> ";
}

QByteArray staticGrids(const QList<TrafficSummary> &runs)
{
    const QList<TrafficCaption> captions = trafficCaptions(runs);
    QByteArray html = "<div class=\"grids\">";
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const TrafficCaption &caption = captions[i];
        html += "<div><div>" + textElement("h3", caption.title) + textElement("p", caption.settings) +
                "</div><p class=\"score\">" + textElement("b", caption.result) + textElement("span", caption.totals) +
                R"(</p><div class="cells" aria-hidden="true">)";
        for (const RequestCell &cell : runs[i].cells)
            html += staticCell(cell);
        html += "</div></div>";
    }
    html += "</div><p class=\"legend\">";
    for (const RequestCell &cell : legendCells(runs))
        html += "<span>" + staticCell(cell) + textElement("span", legendName(cell.state)) + "</span>";
    return html + textElement("span", trafficGridNote()) + "</p>\n";
}

QByteArray staticTrace(const RunTrace &trace)
{
    QByteArray html = "<ol>\n";
    for (const TraceRow &row : trace.rows)
        html += textElement("li", row.text(RunTrace::end));
    return html + "</ol>\n";
}

/// Traffic has its grid, and the trace of the selected request. Any other run has the traces of all its requests.
QByteArray staticEvidence(const Recording &run, int request)
{
    RunReader reader(run);
    reader.advanceTo();
    const Moment &end = reader.now();
    QByteArray html = textElement("p", headlineOf(end, request).whole());
    if (run.experiment.isTraffic()) {
        html += staticGrids(withBaseline(run.baseline, summarizeTraffic(end)));
        if (request >= 0)
            html += staticTrace(reader.trace(request));
    } else {
        QSet<int> listed;
        for (int index = 0; index < end.assessment().requestCount(); ++index) {
            if (listed.contains(index))
                continue;
            const RunTrace trace = reader.trace(index);
            listed += QSet(trace.requests.cbegin(), trace.requests.cend());
            html += staticTrace(trace);
        }
    }
    return html;
}

QByteArray staticGuarantees(const GuaranteeTable &table)
{
    QByteArray html = "<div class=\"table guarantees\"><table>\n";
    for (const QList<PageCell> &row : pageCellsOf(table)) {
        html += "<tr>";
        for (const PageCell &cell : row) {
            html += cell.cssClass.isEmpty()
                        ? textElement("th", cell.text)
                        : "<td class=\"" + cell.cssClass.toLatin1() + "\">" + cell.text.toHtmlEscaped().toUtf8() + "</td>";
        }
        html += "</tr>\n";
    }
    return html + "</table></div>\n" + textElement("p", guaranteeLegend(table));
}

QByteArray staticStep(const SavedRun &run, const QString &number)
{
    const Slide slide = slideOf(run);
    QByteArray html = textElement("h2", number + slide.title);
    if (run.commit && run.commitCut) {
        return html + textElement("p", withBullets(slide.caption)) +
               htmlOfElements(commitFrameElements(*run.commit, *run.commitCut).last().toArray()) + '\n';
    }
    if (run.isText())
        return html + textElement("p", withBullets(slide.caption)) + (run.guarantees ? staticGuarantees(*run.guarantees) : "");
    const QByteArray settings = textElement("p", stepSettings(run).join(u" · "));
    const bool isCovered = slide.options.isCovered();
    html += textElement("p", slide.caption) + (isCovered ? staticTrace(coveredTrace(run.recording, slide.askedAt)) : settings);
    QByteArray answer = textElement("h3", slide.answerTitle) + textElement("p", slide.fullConclusion());
    if (run.comparedRun) {
        const auto titles = pairTitles(endOf(*run.comparedRun), endOf(run.recording));
        const auto heading = [&titles](int side) {
            return textElement("h3", RunAlignment::nameOf(side) + QStringLiteral(": ") + titles[std::size_t(side)]);
        };
        answer += heading(0) + staticEvidence(*run.comparedRun, -1) + heading(1);
    }
    answer += staticEvidence(run.recording, slide.options.request);
    if (!slide.prediction)
        return html + answer;
    const auto [question, detail] = wordsOf(*slide.prediction);
    const QString result = isCovered
                               ? slide.uncoveredTitle
                               : answerLabel(*slide.prediction) + u' ' + resultText(*slide.prediction, endOf(run.recording));
    return html + textElement("h3", question) + textElement("p", detail) +
           textElement("p", choicesOf(*slide.prediction).join(u" / ")) + "<details>" +
           textElement("summary", WebPageText::tr("Show the answer")) + textElement("p", result) + answer + "</details>\n";
}

} // namespace

QByteArray staticPage(const QList<SavedRun> &runs)
{
    const QString note = WebPageText::tr(
        "Scripts are blocked here. To step through the runs, download the file and open it in a browser.");
    QByteArray html = textElement("h1", lectureTitle(runs)) + "<p role=\"note\">" + textElement("strong", note) + "</p>\n";
    for (qsizetype i = 0; i < runs.size(); ++i)
        html += staticStep(runs[i], runs.size() > 1 ? QStringLiteral("%1. ").arg(i + 1) : QString());
    return html;
}

} // namespace retrylab
