#include "export/lecturepages.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/pagecolumn.h"
#include "narration/prediction.h"
#include "support/i18n/contexts.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct LecturePagesText
{
    Q_DECLARE_TR_FUNCTIONS(LecturePages)
};

constexpr QSizeF kSlideSize(1280, 720), kPaperSize(794, 1123);
constexpr qreal kSlideMargin = 48, kSlideTop = 28, kSlideBottom = kSlideSize.height() - kSlideTop - 12, kPaperMargin = 56;
constexpr double kEnlargedWidthMm = 200; ///< A page of a timeline is laid out at this width, then enlarged to fill a slide.

QString questionText(const Slide &slide)
{
    if (!slide.prediction)
        return LecturePagesText::tr("What will happen?");
    const auto [question, detail] = wordsOf(*slide.prediction);
    return question + u' ' + detail;
}

QString choicesText(const Slide &slide)
{
    return slide.prediction ? u"○ "_s + choicesOf(*slide.prediction).join(u"      ○ "_s) : QString();
}

QString answerText(const Slide &slide, const SavedRun &run)
{
    return LecturePagesText::tr("Answer: %1").arg(resultText(*slide.prediction, endOf(run.recording)));
}

QString settingsText(const SavedRun &run)
{
    return settingsLine(decidingSettings(run.recording.experiment));
}

/// The timeline and the tables, as far as the step shows them.
QList<FigurePart> panelsOf(const SlideOptions &options, const Recording &run)
{
    QList<FigurePart> parts;
    if (options.showsTimeline)
        parts << FigurePart::Timeline;
    // The storage layers show the same rows, and the scoreboard of traffic counts them.
    if (options.showsTables && !(options.showsTimeline && (options.showsStorage || run.experiment.isTraffic())))
        parts << FigurePart::Tables;
    return parts;
}

void addEvidence(PageColumn &page, const Recording &run, const SlideOptions &options, qsizetype position, qreal height)
{
    const QList<FigurePart> parts = panelsOf(options, run);
    if (options.showsStorage && !parts.isEmpty())
        page.addFigures(run, parts, FigurePart::Layers, position, height);
    else
        page.addFigure(run, parts.isEmpty() ? QList{FigurePart::Layers} : parts, position, height);
}

QString runPlace(qsizetype number)
{
    return LecturePagesText::tr("run %1").arg(number);
}

QList<PlacedText> userTextsOfRun(const SavedRun &run, qsizetype number)
{
    QList<PlacedText> texts{{FigureText::tr("title"), run.name},
                            {FigureText::tr("caption"), run.words},
                            {FigureText::tr("question"), run.question},
                            {FigureText::tr("conclusion"), run.conclusion}};
    texts += userTextsOf(run.recording.experiment);
    for (PlacedText &text : texts)
        text.place = u"%1, %2"_s.arg(runPlace(number), text.place);
    return texts;
}

/// Starts a new page before each item that would not fit.
Document paginate(const PageColumn &heading, const QList<SavedRun> &runs,
                  const std::function<void(PageColumn &, const Slide &, const SavedRun &)> &fill)
{
    const PageColumn empty(Scheme::Print, kPaperSize.width() - 2 * kPaperMargin);
    Document document{lectureTitle(runs), kPaperSize};
    QList<PageColumn> pages{empty};
    pages.last().addText(document.title, {22, 1, QFont::Bold});
    pages.last().addColumn(heading);
    pages.last().addSpace(14);
    for (qsizetype i = 0; i < runs.size(); ++i) {
        document.userTexts += userTextsOfRun(runs[i], i + 1);
        if (runs[i].isText())
            continue;
        const Slide slide = printedSlideOf(runs[i]);
        PageColumn item = empty;
        item.addText(u"%1. %2"_s.arg(i + 1).arg(markedTitle(slide.title, slide.options)), {15, 2, QFont::Bold});
        fill(item, slide, runs[i]);
        if (pages.last().height() + item.height() > kPaperSize.height() - 2 * kPaperMargin)
            pages << empty;
        pages.last().addColumn(item);
        pages.last().addSpace(18);
    }
    for (qsizetype i = 0; i < pages.size(); ++i)
        document.pages << pages[i].asPage(kPaperSize, {kPaperMargin, kPaperMargin},
                                          LecturePagesText::tr("Page %1 of %2").arg(i + 1).arg(pages.size()));
    return document;
}

PageColumn textPage(const PageColumn &empty, const Slide &slide, const QString &number, bool isOpening)
{
    PageColumn page = empty;
    if (isOpening) {
        page.addSpace(200);
        page.addText(slide.title, {64, 2, QFont::Bold, Qt::AlignHCenter});
    } else {
        page.addText(number, {18, 1});
        page.addText(markedTitle(slide.title, slide.options), {44, 1, QFont::Bold});
        page.addSpace(16);
    }
    page.addBody(slide.caption, 34, kSlideBottom - kSlideTop - page.height(), isOpening ? Qt::AlignHCenter : Qt::AlignLeft);
    return page;
}

PageColumn questionPage(const PageColumn &empty, const Slide &slide, const SavedRun &run, const QString &number)
{
    PageColumn page = empty, poll = empty;
    page.addText(number, {18, 1});
    page.addText(markedTitle(slide.title, slide.options), {44, 1, QFont::Bold});
    page.addText(slide.caption, {26, 3});
    page.addText(settingsText(run), {19, 2});
    poll.addText(questionText(slide), {28, 2, QFont::Bold});
    poll.addText(choicesText(slide), {28, 1});
    const qreal room = kSlideBottom - 12 - page.height() - poll.height();
    if (slide.askedAt > 1) {
        Recording soFar = run.recording; // Later events would take room, and their lanes would hint at the answer.
        soFar.events = soFar.events.mid(0, slide.askedAt);
        addEvidence(page, soFar, slide.options, slide.askedAt, room);
    } else {
        page.addFigure(run.recording, {FigurePart::Rail}, 1, room);
    }
    page.addColumn(poll);
    return page;
}

PageColumn answerPage(const PageColumn &empty, const Slide &slide, const SavedRun &run, const QString &number)
{
    PageColumn page = empty;
    page.addText(u"%1 · %2"_s.arg(number, slide.prediction ? wordsOf(*slide.prediction).first : slide.title), {20, 1});
    if (slide.prediction)
        page.addText(answerText(slide, run), {48, 1, QFont::Bold});
    page.addText(slide.conclusion, slide.prediction ? PageColumn::TextStyle{26, 2} : PageColumn::TextStyle{34, 3, QFont::Bold});
    addEvidence(page, run.recording, slide.options, kNoPosition, kSlideBottom - page.height());
    return page;
}

FigureOptions optionsFor(const QList<FigurePart> &parts, Scheme scheme, FigurePreset preset)
{
    FigureOptions options;
    options.parts = parts;
    options.scheme = scheme;
    options.widthMm = figurePresetWidthMm(preset);
    options.isSlide = preset == FigurePreset::Slide;
    options.listsCutOutcomes = false;
    return options;
}

Figure figureOfRun(const SavedRun &run, qsizetype number, const FigureOptions &options)
{
    FigureContent content;
    content.run = run.recording;
    Figure figure(content, options);
    figure.setOrigin(runPlace(number), userTextsOfRun(run, number));
    return figure;
}

/// The pages of a timeline that would be illegible on one slide. Empty for any other.
std::vector<Figure> timelinePages(const SavedRun &run, qsizetype number, Scheme scheme, double widthMm)
{
    FigureOptions options = optionsFor({FigurePart::Timeline}, scheme, FigurePreset::Page);
    options.widthMm = widthMm;
    std::vector<Figure> pages;
    for (int page = 0; page == 0 || page < pages.front().timelinePageCount(); ++page) {
        options.timelinePage = page;
        pages.push_back(figureOfRun(run, number, options));
    }
    if (pages.size() == 1)
        pages.clear();
    return pages;
}

/// The answer, and then a long timeline on pages of its own.
QList<PageColumn> answerPages(const PageColumn &empty, Slide slide, const SavedRun &run, const QString &number,
                              std::vector<Figure> timeline)
{
    if (!timeline.empty()) {
        slide.options.showsTimeline = false;
        slide.options.showsTables = slide.options.showsTables || !slide.options.showsStorage;
    }
    QList<PageColumn> pages{answerPage(empty, slide, run, number)};
    for (Figure &figure : timeline) {
        PageColumn page = empty;
        page.addText(u"%1 · %2"_s.arg(number, timelineHeading(pages.size() - 1, qsizetype(timeline.size()))), {20, 1});
        page.addEnlarged(std::move(figure), kSlideBottom - kSlideTop - page.height());
        pages << page;
    }
    return pages;
}

} // namespace

Document lectureSlides(const QList<SavedRun> &runs, Scheme scheme)
{
    const PageColumn empty(scheme, kSlideSize.width() - 2 * kSlideMargin);
    Document document{lectureTitle(runs), kSlideSize};
    const auto addPage = [&document](const PageColumn &page) {
        document.pages << page.asPage(kSlideSize, {kSlideMargin, kSlideTop});
    };
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const SavedRun &run = runs[i];
        const Slide slide = printedSlideOf(run);
        const QString number = LecturePagesText::tr("%1 of %2").arg(i + 1).arg(runs.size());
        document.userTexts += userTextsOfRun(run, i + 1);
        if (run.isText()) {
            addPage(textPage(empty, slide, number, i == 0));
        } else {
            addPage(questionPage(empty, slide, run, number));
            auto timeline = slide.options.showsTimeline ? timelinePages(run, i + 1, scheme, kEnlargedWidthMm)
                                                        : std::vector<Figure>();
            for (const PageColumn &page : answerPages(empty, slide, run, number, std::move(timeline)))
                addPage(page);
        }
    }
    return document;
}

Document lectureWorksheet(const QList<SavedRun> &runs)
{
    PageColumn heading(Scheme::Print, kPaperSize.width() / 2);
    heading.addWritingLine(LecturePagesText::tr("Name:"));
    return paginate(heading, runs, [](PageColumn &item, const Slide &slide, const SavedRun &run) {
        item.addText(slide.caption, {13, 10});
        item.addText(settingsText(run), {11, 4});
        item.addFigure(run.recording, {FigurePart::Rail}, 1);
        item.addText(questionText(slide), {13, 4});
        item.addText(choicesText(slide), {13, 1});
        item.addWritingLine(LecturePagesText::tr("Explain why."));
        item.addWritingLine();
    });
}

Document lectureAnswerKey(const QList<SavedRun> &runs)
{
    PageColumn heading(Scheme::Print, kPaperSize.width() / 2);
    heading.addText(LecturePagesText::tr("Answer key"), {13, 1});
    return paginate(heading, runs, [](PageColumn &item, const Slide &slide, const SavedRun &run) {
        if (slide.prediction) {
            item.addText(questionText(slide), {13, 4});
            item.addText(answerText(slide, run), {13, 1, QFont::Bold});
        }
        item.addText(slide.conclusion, {13, 10});
        const bool isTraffic = run.recording.experiment.isTraffic(); // Its tables would fill a page.
        item.addFigure(run.recording, {isTraffic ? FigurePart::Timeline : FigurePart::Tables}, kNoPosition);
    });
}

Figure lectureFigure(const SavedRun &run, qsizetype number, Scheme scheme, FigurePreset preset)
{
    const Slide slide = printedSlideOf(run);
    FigureOptions options = optionsFor(QList{FigurePart::Rail} + panelsOf(slide.options, run.recording), scheme, preset);
    if (slide.options.showsStorage)
        options.parts << FigurePart::Layers;
    options.title = slide.title;
    options.caption = (slide.caption + u'\n' + slide.conclusion).trimmed();
    return figureOfRun(run, number, options);
}

std::vector<Figure> notesFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, FigurePreset preset)
{
    std::vector<Figure> figures;
    if (which == NotesFigure::Timeline && preset != FigurePreset::Column)
        figures = timelinePages(run, number, scheme, figurePresetWidthMm(FigurePreset::Page));
    if (figures.empty()) {
        const FigurePart part = which == NotesFigure::Steps      ? FigurePart::Rail
                                : which == NotesFigure::Timeline ? FigurePart::Timeline
                                                                 : FigurePart::Layers;
        figures.push_back(figureOfRun(run, number, optionsFor({part}, scheme, preset)));
    }
    return figures;
}

} // namespace retrylab
