#include "export/webpage/staticpage.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/lecture/trafficcaption.h"
#include "export/sheet/story.h"
#include "export/webpage/pageguarantees.h"
#include "export/webpage/pagetraffic.h"
#include "guarantees/guaranteetext.h"
#include "model/history/masked.h"
#include "narration/prediction.h"
#include "narration/requeststatetext.h"
#include "narration/tracealignment.h"
#include "narration/why.h"
#include "support/i18n/contexts.h"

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
    return html + textElement("span", trafficGridNote(runs.constLast().experiment)) + "</p>\n";
}

QByteArray staticEvidence(const Recording &run, int request)
{
    const Recording recording = masked(run); // Worker numbers instead of PIDs, as in storyOf().
    const Moment end = endOf(recording);
    QByteArray html;
    if (run.experiment.isTraffic()) {
        html = staticGrids(withBaseline(run.baseline, summarizeTraffic(end)));
    } else {
        html = "<ol>\n";
        for (const QString &line : storyOf(recording))
            html += textElement("li", line);
        html += "</ol>\n" + textElement("p", endingOf(end));
    }
    const Why why = withEvents(request >= 0 ? explainTraffic(end, request) : explain(end), end, recording.events);
    html += textElement("h3", why.title);
    for (const QString &paragraph : why.lines())
        html += textElement("p", paragraph);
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

QByteArray staticStep(const SavedRun &run)
{
    const Slide slide = slideOf(run);
    QByteArray html = textElement("h2", markedTitle(slide.title, slide.options));
    if (run.isText())
        return html + textElement("p", withBullets(slide.caption)) + (run.guarantees ? staticGuarantees(*run.guarantees) : "");
    html += textElement("p", slide.caption) +
            textElement("p", (decidingSettings(run.recording.experiment) + slide.interventions).join(u" · "));
    QByteArray answer = textElement("h3", slide.answerTitle) + textElement("p", slide.conclusion);
    if (run.comparedRun) {
        const auto heading = [](int side, const Recording &one) {
            return textElement("h3", TraceAlignment::nameOf(side) + QStringLiteral(": ") + nameOf(one));
        };
        answer += heading(0, *run.comparedRun) + staticEvidence(*run.comparedRun, -1) + heading(1, run.recording);
    }
    answer += staticEvidence(run.recording, slide.options.request);
    if (!slide.prediction)
        return html + answer;
    const auto [question, detail] = wordsOf(*slide.prediction);
    return html + textElement("h3", question) + textElement("p", detail) +
           textElement("p", choicesOf(*slide.prediction).join(u" / ")) + "<details>" +
           textElement("summary", WebPageText::tr("Show the answer")) + answer + "</details>\n";
}

} // namespace

QByteArray staticPage(const QList<SavedRun> &runs)
{
    const QString note = WebPageText::tr(
        "Scripts are blocked here. To step through the runs, download the file and open it in a browser.");
    QByteArray html = textElement("h1", lectureTitle(runs)) + "<p role=\"note\">" + textElement("strong", note) + "</p>\n";
    for (const SavedRun &run : runs)
        html += staticStep(run);
    return html;
}

} // namespace retrylab
