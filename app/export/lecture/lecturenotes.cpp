#include "export/lecture/lecturenotes.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/lecture/trafficcaption.h"
#include "export/sheet/labsheets.h"
#include "model/history/masked.h"
#include "model/history/timeline.h"
#include "narration/keymoments.h"
#include "narration/prediction.h"
#include "narration/storagelayers.h"
#include "support/i18n/language.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct NotesText
{
    Q_DECLARE_TR_FUNCTIONS(LectureNotes)
};

/// One line that Pandoc too reads as plain text. It has more markup than CommonMark: maths, citations, attributes, dashes,
/// ellipses and lists that start with a letter.
QString plainLine(const QString &text)
{
    static const QRegularExpression inlineMarkup(uR"(([$^@{}#]|(?<=-)-|(?<=\.)\.))"_s);
    static const QRegularExpression blockMarkup(uR"(\A(?:(?=[-+>:=%(])|\w+\K(?=[.)](?: |\z))))"_s);
    QString line = markdownText(printableText(text).simplified()).replace(inlineMarkup, uR"(\\1)"_s);
    if (const auto match = blockMarkup.match(line); match.hasMatch())
        line.insert(match.capturedEnd(), u'\\');
    return line;
}

/// Each line becomes a paragraph, or an item if it starts with a hyphen.
QString paragraphsOf(const QString &text)
{
    QString markdown;
    bool isInList = false;
    for (const QString &line : withBullets(text).split(u'\n', Qt::SkipEmptyParts)) {
        const bool isItem = line.startsWith(u"• ");
        if (isItem && isInList)
            markdown.chop(1);
        markdown += (isItem ? u"- "_s + plainLine(line.sliced(2)) : plainLine(line)) + u"\n\n"_s;
        isInList = isItem;
    }
    return markdown;
}

QString headingOf(qsizetype index, const QString &text)
{
    return u"# %1. %2\n\n"_s.arg(QString::number(index + 1), plainLine(text));
}

/// Pandoc prints the alternative text as a caption, so it is short. The longer description becomes the image's title.
QString imageOf(const QString &alternativeText, const QString &file, const QString &description = {})
{
    const QString title = description.isEmpty() ? QString() : u" \"%1\""_s.arg(plainLine(description).replace(u'"', u"\\\""_s));
    return u"![%1](%2%3)\n\n"_s.arg(plainLine(alternativeText), file, title);
}

QString yamlString(const QString &text)
{
    return u'\'' + plainLine(text).replace(u'\'', u"''"_s) + u'\'';
}

QString pipeTable(const QStringList &titles, const QList<QStringList> &rows)
{
    const auto lineOf = [](QStringList cells) {
        std::ranges::transform(cells, cells.begin(), plainLine);
        return u"| "_s + cells.join(u" | "_s) + u" |\n"_s;
    };
    QString markdown = lineOf(titles) + u"|---"_s.repeated(titles.size()) + u"|\n"_s;
    for (const QStringList &row : rows)
        markdown += lineOf(row);
    return markdown + u'\n';
}

/// Only the SQL columns, and only the first rows of a long table.
QString tableOf(const Sheet &sheet)
{
    constexpr qsizetype maxRows = 12;
    QStringList titles;
    for (const Sheet::Column &column : sheet.columns) {
        if (column.key == u"committed" || column.key == u"worker")
            break;
        titles << column.title;
    }
    QList<QStringList> rows;
    for (const QVariantList &row : sheet.rows.mid(0, maxRows)) {
        QStringList &cells = rows.emplaceBack();
        for (qsizetype i = 0; i < titles.size(); ++i)
            cells << (titles[i] == u"sent_at" && row[i].isValid() ? NotesText::tr("sent") : row[i].toString());
    }
    if (sheet.rows.size() > maxRows)
        rows << QStringList(titles.size(), u"…"_s);
    return pipeTable(titles, rows);
}

QString scoreTable(const QList<TrafficSummary> &runs)
{
    QList<QStringList> rows;
    for (const TrafficCaption &caption : trafficCaptions(runs))
        rows.append({caption.title, caption.result, caption.totals});
    return pipeTable({NotesText::tr("Run"), NotesText::tr("Result"), NotesText::tr("Totals")}, rows);
}

QString stepsDescription(const Experiment &experiment)
{
    QStringList steps;
    for (const Step step : experiment.design.steps + experiment.design.relay)
        steps << stepLine(experiment.design, step);
    const QString text = NotesText::tr("The steps in order: %1.").arg(steps.join(u", "_s));
    if (experiment.fault.place.isAnywhere())
        return text + u' ' + NotesText::tr("A crash can happen at any kill point.");
    return experiment.fault.place ? text + u' ' + NotesText::tr("The crash is marked %1.").arg(killLabel(experiment)) : text;
}

QString timelineSections(const Timeline &timeline, qsizetype index, const QStringList &files)
{
    QStringList sentences;
    for (const qsizetype position : keyMomentsOf(timeline.experiment(), timeline.events()))
        sentences << headlineAt(timeline, position, timeline.at(position)).said();
    sentences.removeDuplicates();
    const QString result = headlineAt(timeline, timeline.events().size(), timeline.latest()).said();
    QString markdown;
    for (qsizetype page = 0; page < files.size(); ++page) {
        markdown += headingOf(index, timelineHeading(page, files.size()));
        QString text = page == 0 ? NotesText::tr("The timeline of the run.")
                                 : NotesText::tr("The timeline of the run, continued.");
        if (page + 1 == files.size())
            text += u' ' + result;
        markdown += imageOf(text, files[page], page == 0 ? sentences.join(u' ') : QString());
    }
    return markdown;
}

QString storageImage(const Timeline &timeline, const QString &file)
{
    const StorageLayers layers = storageLayersAt(timeline, timeline.events().size(), timeline.latest());
    return imageOf(layers.title + u". "_s + layers.note, file, layers.description().replace(u'\n', u"; "_s));
}

/// An estimate for Pandoc's PowerPoint template, which does not shrink text.
bool fitsOnSlide(const QString &markdown)
{
    constexpr qsizetype maxLines = 8, columns = 46;
    qsizetype lines = 0;
    for (const QString &paragraph : markdown.split(u'\n', Qt::SkipEmptyParts)) {
        const auto wide = std::ranges::count_if(paragraph, [](QChar letter) { return letter.script() == QChar::Script_Hangul; });
        lines += (paragraph.size() + wide + columns - 1) / columns;
    }
    return lines <= maxLines;
}

QString questionSection(const SavedRun &run, const Slide &slide, qsizetype index, const NotesFigureSource &figureFiles)
{
    const Experiment &experiment = run.recording.experiment;
    const QString heading = headingOf(index, markedTitle(slide.title, slide.options));
    const QString setUp = paragraphsOf(slide.caption) + plainLine(decidingSettings(experiment).join(u" · "_s)) + u"\n\n"_s;
    const QString steps = headingOf(index, NotesText::tr("Steps")) +
                          imageOf(stepsDescription(experiment), figureFiles(index, NotesFigure::Steps).constFirst());
    if (!slide.prediction)
        return heading + setUp + steps;
    const auto [question, detail] = wordsOf(*slide.prediction);
    const QString poll = (u"**%1** "_s.arg(plainLine(question)) + plainLine(detail)).trimmed() + u"\n\n"_s +
                         plainLine(u"○ "_s + choicesOf(*slide.prediction).join(u" ○ "_s)) + u"\n\n"_s;
    if (fitsOnSlide(setUp + poll))
        return heading + setUp + poll + steps;
    return heading + setUp + steps + headingOf(index, NotesText::tr("Question")) + poll;
}

QString answerSection(const SavedRun &run, const Slide &slide, qsizetype index, const NotesFigureSource &figureFiles)
{
    Timeline timeline;
    timeline.start(run.recording.experiment);
    for (const Event &event : masked(run.recording).events)
        timeline.append(event);
    const Moment &end = timeline.latest();
    const QString answer = slide.prediction ? NotesText::tr("Answer: %1").arg(resultText(*slide.prediction, end))
                                            : NotesText::tr("Result");
    QString markdown = headingOf(index, answer) + paragraphsOf(slide.conclusion);
    if (slide.options.showsTimeline)
        markdown += timelineSections(timeline, index, figureFiles(index, NotesFigure::Timeline));
    if (slide.options.showsStorage)
        markdown += headingOf(index, NotesText::tr("Storage layers")) +
                    storageImage(timeline, figureFiles(index, NotesFigure::Storage).constFirst());
    if (end.experiment().isTraffic())
        return markdown + headingOf(index, NotesText::tr("Scoreboard")) +
               scoreTable(withBaseline(run.recording.baseline, summarizeTraffic(end)));
    if (!slide.options.showsTables || end.verdict() == Verdict::Corrupt)
        return markdown;
    for (const Sheet &sheet : tableSheets(end)) {
        if (!sheet.rows.isEmpty())
            markdown += headingOf(index, NotesText::tr("Rows in %1: %2").arg(sheet.name).arg(sheet.rows.size())) + tableOf(sheet);
    }
    return markdown;
}

} // namespace

QString timelineHeading(qsizetype page, qsizetype pageCount)
{
    return pageCount > 1 ? NotesText::tr("Timeline, part %1 of %2").arg(page + 1).arg(pageCount) : NotesText::tr("Timeline");
}

QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFiles)
{
    const bool hasTitleSlide = !runs.isEmpty() && runs.constFirst().isText();
    QString markdown = u"---\ntitle: %1\n"_s.arg(yamlString(lectureTitle(runs)));
    if (const QString subtitle = hasTitleSlide ? slideOf(runs.constFirst()).caption : QString(); !subtitle.isEmpty())
        markdown += u"subtitle: %1\n"_s.arg(yamlString(subtitle.split(u'\n', Qt::SkipEmptyParts).join(u" · "_s)));
    markdown += u"lang: %1\n---\n\n"_s.arg(Language::current());
    for (qsizetype i = hasTitleSlide ? 1 : 0; i < runs.size(); ++i) {
        const Slide slide = printedSlideOf(runs[i]);
        if (runs[i].isText()) {
            markdown += headingOf(i, markedTitle(slide.title, slide.options)) + paragraphsOf(slide.caption);
        } else {
            markdown += questionSection(runs[i], slide, i, figureFiles);
            markdown += answerSection(runs[i], slide, i, figureFiles);
        }
    }
    return markdown;
}

} // namespace retrylab
