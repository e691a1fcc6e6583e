#include "export/lecture/lecturenotes.h"

#include "export/lecture/pandoctext.h"
#include "export/lecture/slideanswer.h"
#include "support/i18n/language.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct NotesText
{
    Q_DECLARE_TR_FUNCTIONS(LectureNotes)
};

/// A text box on a slide. PowerPoint shrinks its text only once that is edited.
struct SlideTextBox
{
    qsizetype columns; ///< A Korean syllable takes two.
    qsizetype lines;

    /// An estimate.
    qsizetype linesOf(const QString &text) const
    {
        qsizetype count = 0;
        for (const QString &paragraph : text.split(u'\n', Qt::SkipEmptyParts)) {
            const auto wide = std::ranges::count_if(paragraph,
                                                    [](QChar letter) { return letter.script() == QChar::Script_Hangul; });
            count += (paragraph.size() + wide + columns - 1) / columns;
        }
        return count;
    }
    bool holds(const QString &text) const { return linesOf(text) <= lines; }
};

constexpr SlideTextBox kWholeSlideBox{58, 9}, kHalfSlideBox{32, 11}; ///< Of Pandoc's own template.
constexpr SlideTextBox kDeckBodyBox{72, 10}, kDeckCaptionBox{96, 4};

/// The paragraphs of a text. One that is too long for a slide is divided between words.
QStringList slideParagraphs(const QString &text, const SlideTextBox &box)
{
    QStringList paragraphs;
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        paragraphs << QString();
        for (const QString &word : line.split(u' ')) {
            if (!paragraphs.constLast().isEmpty() && !box.holds(paragraphs.constLast() + word))
                paragraphs << QString();
            paragraphs.last() += word + u' ';
        }
        paragraphs.last().chop(1);
    }
    return paragraphs;
}

/// A long text is divided evenly among several slides.
QString textSlides(qsizetype index, const QString &title, const QString &text, const SlideTextBox &box)
{
    const qsizetype lines = box.linesOf(text), count = 1 + std::max<qsizetype>(0, lines - 1) / box.lines;
    QString markdown = stepHeading(index, title), page;
    for (const QString &paragraph : slideParagraphs(text, box)) {
        if (!page.isEmpty() && (box.linesOf(page) * count >= lines || !box.holds(page + paragraph))) {
            markdown += paragraphsOf(page) + stepHeading(index, NotesText::tr("%1 (continued)").arg(title));
            page.clear();
        }
        page += paragraph + u'\n';
    }
    return markdown + paragraphsOf(page);
}

QString withoutMarkup(QString markdown)
{
    return markdown.remove(u'*').remove(u'\\');
}

QString textBesidePicture(const QString &text, const QString &picture, bool needsRoom = false)
{
    if (needsRoom || text.isEmpty() || !kHalfSlideBox.holds(withoutMarkup(text)))
        return text + picture; // Pandoc then chooses a layout with smaller text and a larger picture.
    return u":::: columns\n::: {.column width=40%}\n\n"_s + text + u":::\n::: {.column width=58%}\n\n"_s + picture +
           u":::\n::::\n\n"_s;
}

/// Returns the Markdown of each page of a picture of the step.
using StepPicture = std::function<QStringList(NotesFigure)>;

/// A slide for each page but the first.
QString continuedSlides(qsizetype index, const QString &title, const QStringList &pages)
{
    QString markdown;
    for (const QString &page : pages.sliced(1))
        markdown += stepHeading(index, NotesText::tr("%1 (continued)").arg(title)) + page;
    return markdown;
}

QString slidesWithColumns(qsizetype index, const SavedRun &run, const Slide &slide, const StepPicture &picture)
{
    const QString poll = slide.prediction ? questionOf(*slide.prediction) + choiceLinesOf(*slide.prediction, true) : QString();
    const SlideAnswer answer = slideAnswerOf(run);
    QString markdown = stepHeading(index, slide.title);
    const QStringList question = picture(NotesFigure::Question), evidence = picture(NotesFigure::Answer);
    markdown += textBesidePicture(paragraphsOf(slide.caption) + poll, question.constFirst()) +
                continuedSlides(index, slide.title, question);
    return markdown + stepHeading(index, answer.title) +
           textBesidePicture(markedOptionsOf(answer) + paragraphsOf(answer.explanation), evidence.constFirst(),
                             run.comparedRun.has_value()) +
           continuedSlides(index, answer.title, evidence);
}

/// A caption that does not fit above its picture gets slides before it, and such a conclusion gets slides after it.
QString wideSlides(qsizetype index, const SavedRun &run, const Slide &slide, const StepPicture &picture)
{
    const auto fitsWith = [](const QString &text, const QString &markdown) {
        return kDeckCaptionBox.holds(withoutMarkup(markdown) + text);
    };
    const QString &title = slide.title;
    const QString poll = slide.prediction ? questionOf(*slide.prediction) + choiceLinesOf(*slide.prediction, false) : QString();
    QString markdown = fitsWith(slide.caption, poll) ? stepHeading(index, title) + paragraphsOf(slide.caption)
                       : slide.caption.isEmpty()
                           ? stepHeading(index, title)
                           : textSlides(index, title, slide.caption, kDeckBodyBox) + stepHeading(index, title);
    const QStringList question = picture(NotesFigure::Question), pages = picture(NotesFigure::Answer);
    markdown += poll + question.constFirst() + continuedSlides(index, title, question);

    const SlideAnswer answer = slideAnswerOf(run);
    const QString evidence = pages.constFirst() + continuedSlides(index, answer.title, pages);
    markdown += stepHeading(index, answer.title) + markedOptionsOf(answer);
    if (fitsWith(answer.explanation, markedOptionsOf(answer)))
        return markdown + paragraphsOf(answer.explanation) + evidence;
    return markdown + evidence + textSlides(index, answer.title, answer.explanation, kDeckBodyBox);
}

/// The picture needs the whole width, so a text that does not fit above it gets slides before it.
QString commitSlides(qsizetype index, const QString &title, const QString &text, const QString &picture, bool isWide)
{
    if (text.isEmpty() || (isWide && kDeckCaptionBox.holds(text)))
        return stepHeading(index, title) + paragraphsOf(text) + picture;
    return textSlides(index, title, text, isWide ? kDeckBodyBox : kWholeSlideBox) + stepHeading(index, title) + picture;
}

QString slidesOf(const QList<SavedRun> &runs, const NotesFigureSource &figureFile, bool isWide)
{
    QString markdown = hasTitleSlide(runs) ? titleBlock(runs) : u"---\nlang: %1\n---\n\n"_s.arg(Language::current());
    for (qsizetype i = hasTitleSlide(runs) ? 1 : 0; i < runs.size(); ++i) {
        const Slide slide = slideOf(runs[i]);
        const QString &title = slide.title;
        const StepPicture picture = [&](NotesFigure which) { // The title becomes PowerPoint's alternative text.
            QStringList pages;
            for (const QString &file : figureFile(i, which))
                pages << u"![](%1 \"%2\")\n\n"_s.arg(file, plainLine(alternativeTextOf(runs[i], which)));
            return pages;
        };
        if (runs[i].guarantees) // As text, a table of this size would not fit on a slide.
            markdown += stepHeading(i, title) + picture(NotesFigure::Guarantees).constFirst();
        else if (runs[i].commit)
            markdown += commitSlides(i, title, slide.caption, picture(NotesFigure::Commit).constFirst(), isWide);
        else if (runs[i].isText())
            markdown += textSlides(i, title, slide.caption, isWide ? kDeckBodyBox : kWholeSlideBox);
        else
            markdown += (isWide ? wideSlides : slidesWithColumns)(i, runs[i], slide, picture);
    }
    return markdown;
}

} // namespace

QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFile)
{
    return slidesOf(runs, figureFile, false);
}

QString lectureDeck(const QList<SavedRun> &runs, const NotesFigureSource &figureFile)
{
    return slidesOf(runs, figureFile, true);
}

} // namespace retrylab
