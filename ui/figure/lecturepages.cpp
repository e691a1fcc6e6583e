#include "figure/lecturepages.h"

#include "i18n/contexts.h"
#include "lecture/slide.h"
#include "narration/prediction.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct LecturePagesText
{
    Q_DECLARE_TR_FUNCTIONS(LecturePages)
};

constexpr QSizeF kSlideSize(1280, 720), kPaperSize(794, 1123);
constexpr qreal kSlideMargin = 48, kPaperMargin = 56, kMmPerPixel = 25.4 / 96;
constexpr qsizetype kLongestPrintedText = 1000;

/// Collects things to draw, from the top of a column downwards.
class PageColumn
{
public:
    PageColumn(Scheme scheme, qreal width) : m_look(scheme), m_scheme(scheme), m_width(width) {}

    qreal height() const { return m_height; }
    void addSpace(qreal height) { m_height += height; }

    /// Uses a smaller font if the text would take more than maxLines lines of the given size.
    void addText(QString text, int pixels, int maxLines, QFont::Weight weight = QFont::Normal)
    {
        if (text.size() > kLongestPrintedText)
            text = text.left(kLongestPrintedText - (text[kLongestPrintedText - 1].isHighSurrogate() ? 1 : 0)) + u'…';
        text = text.trimmed().replace(u'\n', u' ');
        QFont font = m_look.font;
        font.setWeight(weight);
        font.setPixelSize(pixels);
        int flags = Qt::TextWordWrap;
        const auto bounds = [&] { return QFontMetricsF(font).boundingRect(QRectF(0, 0, m_width, 1e6), flags, text); };
        if (bounds().width() > m_width)
            flags = Qt::TextWrapAnywhere;
        const qreal maxHeight = QFontMetricsF(font).lineSpacing() * (maxLines + 0.6);
        while (bounds().height() > maxHeight && font.pixelSize() > 8)
            font.setPixelSize(font.pixelSize() - 1);
        const QRectF area(0, 0, m_width, text.isEmpty() ? 0 : bounds().height());
        add(area.height() + pixels * 0.3, [text, font, flags, area, ink = m_look.colors().text](QPainter &painter) {
            painter.setFont(font);
            painter.setPen(ink);
            painter.drawText(area, flags | Qt::TextDontClip, text);
        });
    }

    /// With a height, the figure is scaled to fit it.
    void addFigure(const SavedRun &run, const QList<FigurePart> &parts, qsizetype position, qreal height = 0)
    {
        FigureContent content;
        content.run = run.recording;
        content.position = position;
        FigureOptions options;
        options.parts = parts;
        options.widthMm = m_width * kMmPerPixel;
        options.isSlide = height > 0;
        options.slideAspect = height / m_width;
        options.scheme = m_scheme;
        const auto figure = std::make_shared<Figure>(content, options);
        add(figure->size().height(), [figure](QPainter &painter) { figure->paint(painter); });
    }

    void addWritingLine()
    {
        add(26, [width = m_width, ink = m_look.colors().line](QPainter &painter) {
            painter.setPen(ink);
            painter.drawLine(QLineF(0, 20, width, 20));
        });
    }

    void addColumn(const PageColumn &other)
    {
        add(other.height(), [other](QPainter &painter) { other.paint(painter); });
    }

    std::function<void(QPainter &)> asPage(QSizeF size, QPointF origin) const
    {
        return [*this, size, origin](QPainter &painter) {
            painter.fillRect(QRectF(QPointF(), size), m_look.colors().base);
            painter.translate(origin);
            paint(painter);
        };
    }

private:
    void add(qreal height, const std::function<void(QPainter &)> &draw)
    {
        m_items.append({m_height, draw});
        m_height += height;
    }
    void paint(QPainter &painter) const
    {
        for (const auto &[top, draw] : m_items) {
            painter.save();
            painter.translate(0, top);
            draw(painter);
            painter.restore();
        }
    }

    FigureLook m_look;
    Scheme m_scheme;
    qreal m_width, m_height = 0;
    QList<std::pair<qreal, std::function<void(QPainter &)>>> m_items;
};

QString lectureTitle()
{
    return LecturePagesText::tr("When is it safe to retry?");
}

QString questionText(const Slide &slide)
{
    if (!slide.prediction)
        return LecturePagesText::tr("What will happen?");
    const auto [question, detail] = wordsOf(*slide.prediction);
    return question + u' ' + detail;
}

QString choicesText(const Slide &slide)
{
    QStringList choices;
    for (int place = 0; slide.prediction && place < 3; ++place)
        choices << u"○ "_s + Prediction::choice(place);
    return choices.join(u"      "_s);
}

QString answerText(const Slide &slide, const SavedRun &run)
{
    const Moment end = endOf(run.recording);
    if (!slide.prediction || end.verdict() == Verdict::Corrupt)
        return {};
    return LecturePagesText::tr("%1 Answer: %2.").arg(wordsOf(*slide.prediction).first).arg(answerTo(*slide.prediction, end));
}

QList<FigurePart> evidenceOf(const SavedRun &run)
{
    return {FigurePart::Timeline, run.recording.experiment.fault.cutsPower() ? FigurePart::Layers : FigurePart::Tables};
}

QString runPlace(qsizetype number)
{
    return LecturePagesText::tr("run %1").arg(number);
}

QList<PlacedText> userTextsOfRun(const SavedRun &run, qsizetype number)
{
    QList<PlacedText> texts{{FigureText::tr("caption"), run.words}, {FigureText::tr("conclusion"), run.conclusion}};
    texts += userTextsOf(run.recording.experiment);
    for (PlacedText &text : texts)
        text.place = u"%1, %2"_s.arg(runPlace(number), text.place);
    return texts;
}

/// Starts a new page before each item that would not fit.
Document paginate(const QString &title, const QString &subtitle, const QList<SavedRun> &runs,
                  const std::function<void(PageColumn &, const Slide &, const SavedRun &)> &fill)
{
    const PageColumn empty(Scheme::Print, kPaperSize.width() - 2 * kPaperMargin);
    Document document{title, kPaperSize};
    PageColumn page = empty;
    page.addText(title, 22, 1, QFont::Bold);
    page.addText(subtitle, 13, 1);
    page.addSpace(14);
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const Slide slide = printedSlideOf(runs[i]);
        document.userTexts += userTextsOfRun(runs[i], i + 1);
        PageColumn item = empty;
        item.addText(u"%1. %2"_s.arg(i + 1).arg(slide.title), 15, 2, QFont::Bold);
        fill(item, slide, runs[i]);
        if (page.height() + item.height() > kPaperSize.height() - 2 * kPaperMargin)
            document.pages << std::exchange(page, empty).asPage(kPaperSize, {kPaperMargin, kPaperMargin});
        page.addColumn(item);
        page.addSpace(18);
    }
    document.pages << page.asPage(kPaperSize, {kPaperMargin, kPaperMargin});
    return document;
}

} // namespace

Document lectureSlides(const QList<SavedRun> &runs, Scheme scheme)
{
    const PageColumn empty(scheme, kSlideSize.width() - 2 * kSlideMargin);
    const qreal top = 28, bottom = kSlideSize.height() - top - 12;
    Document document{lectureTitle(), kSlideSize};
    for (qsizetype i = 0; i < runs.size(); ++i) {
        const SavedRun &run = runs[i];
        const Slide slide = printedSlideOf(run);
        const QString number = LecturePagesText::tr("%1 of %2").arg(i + 1).arg(runs.size());
        document.userTexts += userTextsOfRun(run, i + 1);

        PageColumn question = empty, poll = empty;
        question.addText(number, 18, 1);
        question.addText(slide.title, 44, 1, QFont::Bold);
        question.addText(slide.caption, 28, 3);
        poll.addText(questionText(slide), 30, 2, QFont::Bold);
        poll.addText(choicesText(slide), 30, 1);
        question.addFigure(run, {FigurePart::Rail}, 1, bottom - 20 - question.height() - poll.height());
        question.addColumn(poll);

        PageColumn answer = empty;
        answer.addText(u"%1 · %2"_s.arg(number, slide.prediction ? answerText(slide, run) : slide.title), 18, 1);
        answer.addText(slide.conclusion, 28, 2, QFont::Bold);
        answer.addFigure(run, evidenceOf(run), kNoPosition, bottom - answer.height());
        document.pages << question.asPage(kSlideSize, {kSlideMargin, top}) << answer.asPage(kSlideSize, {kSlideMargin, top});
    }
    return document;
}

Document lectureWorksheet(const QList<SavedRun> &runs)
{
    return paginate(lectureTitle(), LecturePagesText::tr("Name:"), runs,
                    [](PageColumn &item, const Slide &slide, const SavedRun &run) {
                        item.addText(slide.caption, 13, 6);
                        item.addFigure(run, {FigurePart::Rail}, 1);
                        item.addText(questionText(slide), 13, 2);
                        item.addText(choicesText(slide), 13, 1);
                        item.addText(LecturePagesText::tr("Explain why."), 13, 1);
                        item.addWritingLine();
                        item.addWritingLine();
                    });
}

Document lectureAnswerKey(const QList<SavedRun> &runs)
{
    return paginate(lectureTitle(), LecturePagesText::tr("Answer key"), runs,
                    [](PageColumn &item, const Slide &slide, const SavedRun &run) {
                        item.addText(answerText(slide, run), 13, 2);
                        item.addText(slide.conclusion, 13, 6);
                        item.addFigure(run, {FigurePart::Tables}, kNoPosition);
                    });
}

Figure lectureFigure(const SavedRun &run, qsizetype number, Scheme scheme)
{
    const Slide slide = printedSlideOf(run);
    FigureContent content;
    content.run = run.recording;
    FigureOptions options;
    options.title = slide.title;
    options.caption = (slide.caption + u'\n' + slide.conclusion).trimmed();
    options.scheme = scheme;
    Figure figure(content, options);
    figure.setOrigin(runPlace(number), userTextsOfRun(run, number));
    return figure;
}

} // namespace retrylab
