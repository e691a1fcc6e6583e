#include "export/lecture/lecturenotes.h"

#include "export/lecture/pandoctext.h"
#include "export/lecture/slideanswer.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct NotesText
{
    Q_DECLARE_TR_FUNCTIONS(LectureNotes)
};

/// A text box of Pandoc's PowerPoint template, which does not shrink text, down to the edge of the slide.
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

constexpr SlideTextBox kWholeSlideBox{58, 9}, kHalfSlideBox{32, 11};

/// The paragraphs of a text. One that is too long for a slide is divided between words.
QStringList slideParagraphs(const QString &text)
{
    QStringList paragraphs;
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        paragraphs << QString();
        for (const QString &word : line.split(u' ')) {
            if (!paragraphs.constLast().isEmpty() && !kWholeSlideBox.holds(paragraphs.constLast() + word))
                paragraphs << QString();
            paragraphs.last() += word + u' ';
        }
        paragraphs.last().chop(1);
    }
    return paragraphs;
}

/// A long text is divided evenly among several slides.
QString textSlides(qsizetype index, const QString &title, const QString &text)
{
    const qsizetype lines = kWholeSlideBox.linesOf(text), count = 1 + std::max<qsizetype>(0, lines - 1) / kWholeSlideBox.lines;
    QString markdown = stepHeading(index, title), page;
    for (const QString &paragraph : slideParagraphs(text)) {
        if (!page.isEmpty() && (kWholeSlideBox.linesOf(page) * count >= lines || !kWholeSlideBox.holds(page + paragraph))) {
            markdown += paragraphsOf(page) + stepHeading(index, NotesText::tr("%1 (continued)").arg(title));
            page.clear();
        }
        page += paragraph + u'\n';
    }
    return markdown + paragraphsOf(page);
}

QString textBesidePicture(const QString &text, const QString &picture, bool needsRoom = false)
{
    if (needsRoom || text.isEmpty() || !kHalfSlideBox.holds(QString(text).remove(u'*').remove(u'\\')))
        return text + picture; // Pandoc then chooses a layout with smaller text and a larger picture.
    return u":::: columns\n::: {.column width=40%}\n\n"_s + text + u":::\n::: {.column width=58%}\n\n"_s + picture +
           u":::\n::::\n\n"_s;
}

} // namespace

QString lectureNotes(const QList<SavedRun> &runs, const NotesFigureSource &figureFile)
{
    QString markdown = titleBlock(runs);
    for (qsizetype i = hasTitleSlide(runs) ? 1 : 0; i < runs.size(); ++i) {
        const Slide slide = slideOf(runs[i]);
        const QString title = markedTitle(slide.title, slide.options);
        const auto picture = [&](NotesFigure which) { // The title becomes PowerPoint's alternative text.
            return u"![](%1 \"%2\")\n\n"_s.arg(figureFile(i, which), plainLine(alternativeTextOf(runs[i], which)));
        };
        if (runs[i].isText()) { // A table of this size would not fit on a slide of Pandoc's template.
            markdown += runs[i].guarantees ? stepHeading(i, title) + picture(NotesFigure::Guarantees)
                                           : textSlides(i, title, slide.caption);
            continue;
        }
        const QString question = paragraphsOf(slide.caption) + (slide.prediction ? pollOf(*slide.prediction) : QString());
        markdown += stepHeading(i, title) + textBesidePicture(question, picture(NotesFigure::Question));
        const SlideAnswer answer = slideAnswerOf(runs[i]);
        markdown += stepHeading(i, answer.title) + textBesidePicture(paragraphsOf(answer.explanation),
                                                                     picture(NotesFigure::Answer),
                                                                     runs[i].comparedRun.has_value());
    }
    return markdown;
}

} // namespace retrylab
