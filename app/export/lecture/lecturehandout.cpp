#include "export/lecture/lecturehandout.h"

#include "export/lecture/pandoctext.h"
#include "export/lecture/slideanswer.h"
#include "export/lecture/trafficcaption.h"
#include "export/sheet/labsheets.h"
#include "export/sheet/rowstatus.h"
#include "narration/prediction.h"
#include "trace/runalignment.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct HandoutText
{
    Q_DECLARE_TR_FUNCTIONS(LectureNotes)
};

/// See resources/office/handout-styles.xml.
QString inWordStyle(const QString &style, const QString &markdown)
{
    return u"::: {custom-style=\"%1\"}\n%2:::\n\n"_s.arg(style, markdown);
}

/// The SQL columns, the attempt that wrote each row and a mark for duplicates. Only the first rows of a long table.
QString tableOf(const Sheet &sheet, const QList<RowStatus> &statuses)
{
    constexpr qsizetype maxRows = 12;
    QStringList titles;
    for (const Sheet::Column &column : sheet.columns) {
        if (column.key == u"committed" || column.key == u"worker")
            break;
        titles << column.title;
    }
    const auto isDuplicate = [](const RowStatus &status) { return status.mark > 1; };
    const bool hasDuplicates = std::ranges::any_of(statuses.mid(0, maxRows), isDuplicate);
    QList<QStringList> rows;
    for (const QVariantList &row : sheet.rows.mid(0, maxRows)) {
        QStringList &cells = rows.emplaceBack();
        for (qsizetype i = 0; i < titles.size(); ++i)
            cells << (titles[i] == u"sent_at" && row[i].isValid() ? HandoutText::tr("sent") : row[i].toString());
        cells << row.constLast().toString();
        if (const RowStatus status = statuses.value(rows.size() - 1); hasDuplicates)
            cells << (isDuplicate(status) ? verdictLabel({Verdict::Duplicate, Qualifier::None, status.mark}) : QString());
    }
    titles << u"(%1)"_s.arg(sheet.columns.constLast().title);
    if (hasDuplicates)
        titles << QString();
    if (sheet.rows.size() > maxRows)
        rows << QStringList(titles.size(), u"…"_s);
    return pipeTable(titles, rows);
}

QString scoreTable(const QList<TrafficSummary> &runs)
{
    QList<QStringList> rows;
    for (const TrafficCaption &caption : trafficCaptions(runs))
        rows.append({caption.title, caption.result, caption.totals});
    return pipeTable({HandoutText::tr("Run"), HandoutText::tr("Result"), HandoutText::tr("Totals")}, rows);
}

QString handoutTables(const SavedRun &run, const SlideOptions &options, const SlideAnswer &answer)
{
    const bool isTraffic = run.recording.experiment.isTraffic();
    QString markdown = isTraffic ? scoreTable(withBaseline(run.recording.baseline, summarizeTraffic(answer.moment))) : QString();
    if (!options.showsTables || answer.moment.verdict() == Verdict::Corrupt || (isTraffic && options.request < 0))
        return markdown;
    const QString scope = isTraffic ? HandoutText::tr("this request") : answer.momentName;
    const RowFilter filter{.request = isTraffic ? options.request : -1};
    for (const Sheet &sheet : tableSheets(answer.moment, filter)) {
        const QString name = scope.isEmpty() ? sheet.name : u"%1 (%2)"_s.arg(sheet.name, scope);
        const QString count = plainLine(HandoutText::tr("Rows in %1: %2").arg(name).arg(sheet.rows.size()));
        // With real captions, Pandoc would put an empty paragraph between two tables, at which Word may end the page.
        markdown += inWordStyle(u"Table Caption"_s, count + u'\n');
        markdown += sheet.rows.isEmpty() ? QString() : tableOf(sheet, rowStatuses(answer.moment, sheet.name, filter));
    }
    return markdown;
}

QString handoutRun(const SavedRun &run, qsizetype index, const Slide &slide, const std::function<QString(NotesFigure)> &image)
{
    QString markdown;
    if (slide.options.isCovered())
        markdown = paragraphsOf(alternativeTextOf(run, NotesFigure::Question));
    else
        markdown = inWordStyle(u"Settings"_s, paragraphsOf(stepSettings(run).join(u" · "_s))) + image(NotesFigure::Steps);
    if (slide.prediction)
        markdown += questionOf(*slide.prediction) + inWordStyle(u"Choices"_s, choiceLinesOf(*slide.prediction, false));
    const SlideAnswer answer = slideAnswerOf(run);
    markdown += u'#' + stepHeading(index, answer.title); // With the step's number, because it may start the next page.
    markdown += markedOptionsOf(answer) + paragraphsOf(answer.explanation);
    if (slide.options.showsTimeline || run.comparedRun)
        markdown += image(NotesFigure::Timeline);
    if (slide.options.showsStorage)
        markdown += image(NotesFigure::Storage);
    if (run.comparedRun && slide.options.showsTables) {
        const SavedRun first{.recording = *run.comparedRun, .options = slide.options};
        const auto label = [](int side, const Recording &of) {
            return u"### %1: %2\n\n"_s.arg(RunAlignment::nameOf(side), plainLine(nameOf(of)));
        };
        markdown += label(0, first.recording) + handoutTables(first, slide.options, slideAnswerOf(first)) +
                    label(1, run.recording);
    }
    return markdown + handoutTables(run, slide.options, answer);
}

} // namespace

QString lectureHandout(const QList<SavedRun> &runs, const NotesFigureSource &figureFile)
{
    QString markdown = titleBlock(runs);
    for (qsizetype i = hasTitleSlide(runs) ? 1 : 0; i < runs.size(); ++i) {
        const Slide slide = slideOf(runs[i]);
        const auto image = [&](NotesFigure which) { // Without the space, Pandoc would print the alternative text as a caption.
            QString pages;
            for (const QString &file : figureFile(i, which))
                pages += u"![%1](%2)&#8203;\n\n"_s.arg(plainLine(alternativeTextOf(runs[i], which)), file);
            return pages;
        };
        markdown += stepHeading(i, slide.title) + paragraphsOf(slide.caption);
        if (const auto picture = pictureOfTextSlide(runs[i]))
            markdown += image(*picture);
        else if (!runs[i].isText())
            markdown += handoutRun(runs[i], i, slide, image);
        markdown += inWordStyle(u"Step End"_s, u"&#8203;\n"_s);
    }
    return markdown;
}

} // namespace retrylab
