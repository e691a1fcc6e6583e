#include "export/lecturepages.h"

#include "export/lecture/settingstext.h"
#include "export/lecture/slide.h"
#include "export/pagecolumn.h"
#include "export/slidepicture.h"
#include "narration/prediction.h"
#include "support/i18n/contexts.h"

#include <QCoreApplication>
#include <QPainter>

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
constexpr qreal kSlideWidth = kSlideSize.width() - 2 * kSlideMargin, kPaperWidth = kPaperSize.width() - 2 * kPaperMargin;
constexpr QSizeF kHalfSlideSize(565, 475); ///< A column of Pandoc's PowerPoint template.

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

/// The options with the right one marked, after `lead`.
void addMarkedOptions(PageColumn &page, const QString &lead, const SlideAnswer &answer, int pixels)
{
    QStringList parts = answer.options;
    if (!answer.choice.isEmpty())
        parts << answer.choice;
    if (!lead.isEmpty())
        parts.prepend(lead);
    page.addLine(parts, answer.rightOption + (lead.isEmpty() ? 0 : 1), pixels);
}

QString settingsText(const SavedRun &run)
{
    const QStringList settings = stepSettings(run);
    if (!run.comparedRun)
        return settingsLine(settings);
    return settings.constFirst() + u'\n' + settingsLine(settings.sliced(1)); // Each run starts a line.
}

/// The timeline and the tables, as far as the step shows them.
QList<FigurePart> panelsOf(const SlideOptions &options, const Recording &run)
{
    QList<FigurePart> parts;
    if (options.showsTimeline)
        parts << FigurePart::Timeline;
    if (showsTables(options, run.experiment))
        parts << FigurePart::Tables;
    return parts;
}

/// One for each page.
QList<Figure> figuresOfPicture(SlidePicture picture, qreal width, Scheme scheme)
{
    QList<Figure> figures;
    for (int page = 0; page < picture.pageCount(); ++page) {
        picture.setPage(page);
        figures.emplace_back(std::make_unique<SlidePicture>(picture), width, scheme);
    }
    return figures;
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
                            {FigureText::tr("title of the answer"), run.answerTitle},
                            {FigureText::tr("conclusion"), run.conclusion}};
    texts += userTextsOf(run.recording.experiment);
    if (run.comparedRun)
        texts += userTextsOf(run.comparedRun->experiment);
    for (PlacedText &text : texts)
        text.place = u"%1, %2"_s.arg(runPlace(number), text.place);
    return texts;
}

/// Starts a new page before each item that would not fit.
Document paginate(const PageColumn &heading, const QList<SavedRun> &runs,
                  const std::function<void(PageColumn &, const Slide &, const SavedRun &)> &fill)
{
    const PageColumn empty(Scheme::Print, kPaperWidth);
    Document document{lectureTitle(runs), kPaperSize};
    QList<PageColumn> pages{empty};
    pages.last().addText(document.title, {22, 1, QFont::Bold});
    pages.last().addColumn(heading);
    pages.last().addSpace(14);
    for (qsizetype i = 0; i < runs.size(); ++i) {
        document.userTexts += userTextsOfRun(runs[i], i + 1);
        if (runs[i].isText() || slideOptions(runs[i]).isCovered()) // A vote has no answer to work out.
            continue;
        const Slide slide = printedSlideOf(runs[i]);
        PageColumn item = empty;
        item.addText(u"%1. %2"_s.arg(i + 1).arg(slide.title), {15, 2, QFont::Bold});
        fill(item, slide, runs[i]);
        const qreal room = kPaperSize.height() - 2 * kPaperMargin;
        for (const PageColumn &part : item.split(room)) {
            if (pages.last().height() + part.height() > room)
                pages << empty;
            pages.last().addColumn(part);
        }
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
        page.addText(slide.title, {44, 1, QFont::Bold});
        page.addSpace(16);
    }
    page.addBody(slide.caption, 34, kSlideBottom - kSlideTop - page.height(), isOpening ? Qt::AlignHCenter : Qt::AlignLeft);
    return page;
}

Figure textSlideFigure(const SavedRun &run, Scheme scheme, QSizeF size)
{
    FigureOptions options;
    options.scheme = scheme;
    options.isSlide = true;
    options.widthMm = size.width() * 25.4 / 96;
    options.slideAspect = size.height() / size.width();
    return {figureContentOf(run), options};
}

PageColumn picturePage(Scheme scheme, const Slide &slide, const SavedRun &run, const QString &number)
{
    PageColumn page(scheme, kSlideWidth);
    page.addText(number, {18, 1});
    page.addText(slide.title, {44, 1, QFont::Bold});
    page.addText(slide.caption, {22, run.commit ? 2 : 1});
    page.addFigure(textSlideFigure(run, scheme, {kSlideWidth, kSlideBottom - 12 - page.height()}));
    return page;
}

QList<PageColumn> questionPages(Scheme scheme, const Slide &slide, const SavedRun &run, const QString &number)
{
    PageColumn page(scheme, kSlideWidth), poll = page;
    page.addText(number, {18, 1});
    page.addText(slide.title, {44, 1, QFont::Bold});
    page.addText(slide.caption, {26, 3});
    if (!slide.captionHasSettings)
        page.addText(settingsText(run), {24, 4});
    poll.addText(questionText(slide), {28, 2, QFont::Bold});
    poll.addText(choicesText(slide), {28, 1});
    const QSizeF room(kSlideWidth, kSlideBottom - 28 - page.height() - poll.height());
    QList<PageColumn> pages;
    for (const Figure &figure : figuresOfPicture(SlidePicture::ofQuestion(run, scheme, room), kSlideWidth, scheme)) {
        pages.emplace_back(page).addFigure(figure);
        pages.last().addSpace(16);
        pages.last().addColumn(poll);
    }
    return pages;
}

QList<PageColumn> answerPages(Scheme scheme, const Slide &slide, const SavedRun &run, const QString &number)
{
    const SlideAnswer answer = slideAnswerOf(run);
    PageColumn page(scheme, kSlideWidth);
    constexpr qsizetype maxQuestionBesideOptions = 60;
    const QString lead = u"%1 · %2"_s.arg(number, answer.options.isEmpty() ? slide.title : answer.question);
    const bool isOneLine = !answer.options.isEmpty() && answer.question.size() <= maxQuestionBesideOptions;
    if (!isOneLine)
        page.addText(lead, {18, 1});
    if (!answer.options.isEmpty())
        addMarkedOptions(page, isOneLine ? lead : QString(), answer, 20);
    page.addText(answer.title, {38, 1, QFont::Bold});
    page.addText(answer.explanation, {22, 2});
    page.addSpace(8);
    const QSizeF room(kSlideWidth, kSlideBottom - page.height());
    QList<PageColumn> pages;
    for (const Figure &figure : figuresOfPicture(SlidePicture::ofAnswer(run, answer, scheme, room), kSlideWidth, scheme))
        pages.emplace_back(page).addFigure(figure);
    return pages;
}

/// In the top margin, because the picture reaches down to the edge.
PageColumn::Painting withPageNumber(const PageColumn::Painting &page, qsizetype number, qsizetype count, Scheme scheme)
{
    const QString text = LecturePagesText::tr("Page %1 of %2").arg(number).arg(count);
    return [page, text, look = FigureLook(scheme, 16)](QPainter &painter) {
        painter.save();
        page(painter);
        painter.restore();
        painter.setFont(look.font);
        painter.setPen(look.colors().text);
        painter.drawText(QRectF(kSlideMargin, 0, kSlideWidth, kSlideTop), Qt::AlignRight | Qt::AlignBottom, text);
    };
}

FigureOptions optionsFor(const QList<FigurePart> &parts, Scheme scheme, FigurePreset preset)
{
    FigureOptions options;
    options.parts = parts;
    options.scheme = scheme;
    options.widthMm = figurePresetWidthMm(preset);
    options.isSlide = preset == FigurePreset::Slide;
    options.listsCutOutcomes = options.namesSettings = false;
    return options;
}

Figure withOrigin(Figure figure, const SavedRun &run, qsizetype number)
{
    figure.setOrigin(runPlace(number), userTextsOfRun(run, number));
    return figure;
}

QList<Figure> handoutFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, FigurePreset preset,
                             double widthMm)
{
    const FigurePart part = which == NotesFigure::Steps      ? FigurePart::Rail
                            : which == NotesFigure::Timeline ? FigurePart::Timeline
                                                             : FigurePart::Layers;
    FigureOptions options = optionsFor({part}, scheme, preset);
    options.widthMm = widthMm;
    return withOrigin({figureContentOf(run), options}, run, number).pages();
}

Figure paperFigure(const SavedRun &run, FigurePart part, qsizetype position)
{
    FigureContent content = figureContentOf(run);
    content.position = position;
    FigureOptions options = optionsFor({part}, Scheme::Print, FigurePreset::Page);
    options.widthMm = kPaperWidth * 25.4 / 96;
    return {content, options};
}

} // namespace

QList<SlidePreview::Painting> slidePages(const SlideSide &side, Scheme scheme)
{
    const SavedRun &run = side.slide;
    const Slide slide = printedSlideOf(run);
    const QString number = LecturePagesText::tr("%1 of %2").arg(side.row + 1).arg(side.count);
    QList<PageColumn> pages;
    if (pictureOfTextSlide(run))
        pages << picturePage(scheme, slide, run, number);
    else if (run.isText())
        pages << textPage({scheme, kSlideWidth}, slide, number, side.row == 0 && !run.commitCut);
    else
        pages = side.isAnswer ? answerPages(scheme, slide, run, number) : questionPages(scheme, slide, run, number);
    QList<SlidePreview::Painting> paintings;
    for (const PageColumn &page : std::as_const(pages))
        paintings << page.asPage(kSlideSize, {kSlideMargin, kSlideTop});
    for (qsizetype i = 0; paintings.size() > 1 && i < paintings.size(); ++i)
        paintings[i] = withPageNumber(paintings[i], i + 1, paintings.size(), scheme);
    return paintings;
}

Document lectureSlides(const QList<SavedRun> &runs, Scheme scheme)
{
    Document document{lectureTitle(runs), kSlideSize};
    const int count = int(runs.size());
    for (int row = 0; row < count; ++row) {
        document.userTexts += userTextsOfRun(runs[row], row + 1);
        document.pages += slidePages({runs[row], row, count, false}, scheme);
        if (!runs[row].isText())
            document.pages += slidePages({runs[row], row, count, true}, scheme);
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
        item.addFigure(paperFigure(run, FigurePart::Rail, 1));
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
        const SlideAnswer answer = slideAnswerOf(run);
        if (slide.prediction) {
            item.addText(questionText(slide), {13, 4});
            addMarkedOptions(item, {}, answer, 13);
        }
        if (!slide.answerTitle.isEmpty())
            item.addText(slide.answerTitle, {13, 2, QFont::Bold});
        item.addText(slide.fullConclusion(), {13, 10});
        const bool isTraffic = run.recording.experiment.isTraffic(); // Its tables would fill a page.
        if (run.comparedRun) {
            for (const Figure &page : paperFigure(run, FigurePart::Timeline, kNoPosition).pages())
                item.addFigure(page);
        }
        if (!answer.momentName.isEmpty())
            item.addText(LecturePagesText::tr("The tables %1:").arg(answer.momentName), {11, 1});
        for (const Figure &page :
             paperFigure(run, isTraffic ? FigurePart::Timeline : FigurePart::Tables, answer.position).pages())
            item.addFigure(page);
    });
}

Figure lectureFigure(const SavedRun &run, qsizetype number, Scheme scheme, FigurePreset preset)
{
    const Slide slide = printedSlideOf(run);
    const FigureContent content = figureContentOf(run);
    FigureOptions options = optionsFor(panelsOf(slide.options, run.recording), scheme, preset);
    options.namesSettings = true;
    if (!slide.options.showsTimeline || isUsualPart(FigurePart::Rail, content))
        options.parts << FigurePart::Rail;
    if (slide.options.showsStorage)
        options.parts << FigurePart::Layers;
    if (run.commit)
        options.parts = {FigurePart::Commit};
    options.title = slide.title;
    options.caption = (slide.caption + u'\n' + slide.fullConclusion()).trimmed();
    return withOrigin({content, options}, run, number);
}

QList<Figure> slideFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, QSizeF size)
{
    if (run.isText())
        return {withOrigin(textSlideFigure(run, scheme, size), run, number)};
    QStringList settings;
    if (!slideOf(run).captionHasSettings)
        settings = size.width() > kHalfSlideSize.width() ? QStringList{settingsText(run)} : stepSettings(run);
    SlidePicture picture = which == NotesFigure::Question ? SlidePicture::ofQuestion(run, scheme, size, settings)
                                                          : SlidePicture::ofAnswer(run, slideAnswerOf(run), scheme, size);
    QList<Figure> figures = figuresOfPicture(std::move(picture), size.width(), scheme);
    for (Figure &figure : figures)
        figure = withOrigin(figure, run, number);
    return figures;
}

QList<Figure> notesFigures(const SavedRun &run, qsizetype number, NotesFigure which, Scheme scheme, FigurePreset preset)
{
    if (run.isText())
        return slideFigures(run, number, which, scheme, {kSlideWidth, kHalfSlideSize.height()});
    if (which == NotesFigure::Question || which == NotesFigure::Answer)
        return slideFigures(run, number, which, scheme, kHalfSlideSize);
    return handoutFigures(run, number, which, scheme, preset, figurePresetWidthMm(preset));
}

QList<Figure> wordFigures(const SavedRun &run, qsizetype number, NotesFigure which)
{
    constexpr double widthMm = 180; // Of the handout's text.
    if (run.isText())
        return slideFigures(run, number, which, Scheme::Light, {kSlideWidth, kSlideSize.height()});
    return handoutFigures(run, number, which, Scheme::Light, FigurePreset::Page, widthMm);
}

} // namespace retrylab
