#include "app/trace/tracedruns.h"
#include "app/trace/traceoracle.h"
#include "export/lecture/slide.h"
#include "export/lecturepages.h"
#include "export/textprobe.h"
#include "trace/runtracebuilder.h"
#include "trace/tracescope.h"
#include "views/trace/traceview.h"

#include <QPainter>
#include <QScrollBar>

using namespace retrylab;

namespace {

/// Reads traces back from the text that was painted on one page. Spaces do not count, because lines may break at them.
class PaintedTracePage
{
public:
    PaintedTracePage(QSizeF size, const std::function<void(QPainter &)> &paint)
        : m_size(size), m_words(TextProbe::of(size, paint)->words())
    {
        for (int word = 0; word < m_words.size(); ++word) {
            m_text += squeezed(m_words[word].text);
            m_wordOfCharacter.resize(m_text.size(), word);
        }
    }

    /// Finds the titles of the lanes or columns, and reads rows from `first` on. Returns the index after the last, or -1 without
    /// titles.
    int read(const RunTrace &trace, int first)
    {
        QStringList titles, shortTitles;
        for (const TraceLane &lane : trace.lanes) {
            titles << lane.title;
            shortTitles << lane.shortTitle();
        }
        if (!trace.columns.isEmpty()) { // The third column may not fit.
            titles = trace.columns;
            shortTitles = trace.columns.first(2);
        }
        const QString legend = squeezed(shortTitles.join(u' ')), header = squeezed(titles.join(u' '));
        const qsizetype atLegend = m_text.indexOf(legend, m_at), atHeader = m_text.indexOf(header, m_at);
        if (atLegend < 0 && atHeader < 0)
            return -1;
        const bool isLegend = atHeader < 0 || (atLegend >= 0 && atLegend < atHeader);
        const qsizetype start = isLegend ? atLegend : atHeader;
        m_otherText += m_text.sliced(m_at, start - m_at);
        m_at = start + (isLegend ? legend : header).size();
        for (const TraceLane &lane :
             isLegend &&trace.columns.isEmpty() ? trace.lanes : QList<TraceLane>()) { // The key to the short titles.
            const QString entry = squeezed(lane.shortTitle() + u'=' + lane.title).remove(QRegularExpression(R"(\d)"));
            m_at += m_text.sliced(m_at).startsWith(entry) ? entry.size() : 0;
        }
        int row = first;
        for (; row < trace.rows.size(); ++row) {
            const qsizetype top = m_at;
            if (!readRow(trace.rows[row]))
                break;
            if (wordAt(top).box.top() <= wordAt(top - 1).box.top())
                m_faults << "not below the row before it: " + trace.rows[row].caption;
        }
        checkPlaces(m_wordOfCharacter[start], m_wordOfCharacter[m_at - 1] + 1);
        return row;
    }

    /// What has not been read as part of a trace.
    QString otherText() const { return m_otherText + unreadText(); }
    QString unreadText() const { return m_text.sliced(m_at); }
    const QStringList &faults() const { return m_faults; }
    qreal smallestPoints() const { return m_smallestPixels * 72 / 96; }
    bool isAllInside() const
    {
        return std::ranges::all_of(m_words, [this](const TextProbe::Word &word) { return isInside(word); });
    }

    static QString squeezed(const QString &text) { return text.simplified().remove(u' '); }

private:
    const TextProbe::Word &wordAt(qsizetype character) const { return m_words[m_wordOfCharacter[character]]; }
    static QRectF inkOf(const TextProbe::Word &word) { return word.box.adjusted(0.3, 0.3, -0.3, -0.3); }
    bool isInside(const TextProbe::Word &word) const
    {
        return QRectF({}, m_size).contains(inkOf(word)) && (!word.clip.isValid() || word.clip.contains(inkOf(word)));
    }

    /// Thin lanes and rows across columns need the actor's name, and a change that is too wide for a box follows an arrow.
    bool readRow(const TraceRow &row)
    {
        for (const QString &actor : {row.actor, QString()}) {
            for (const QString &arrow : {QStringLiteral("→"), QString()}) {
                const QString text = squeezed(actor + row.caption + row.detail + row.proof + arrow + row.change);
                if (QStringView(m_text).sliced(m_at).startsWith(text)) {
                    m_at += text.size();
                    return true;
                }
            }
        }
        return false;
    }

    void checkPlaces(int first, int end)
    {
        QRectF area;
        for (int i = first; i < end; ++i) {
            const TextProbe::Word &word = m_words[i];
            area |= inkOf(word);
            m_smallestPixels = std::min(m_smallestPixels, word.box.height());
            if (!isInside(word))
                m_faults << "outside the picture: " + word.text;
            for (int other = first; other < i; ++other) {
                if (inkOf(word).intersects(inkOf(m_words[other])))
                    m_faults << "overlap: " + word.text + " and " + m_words[other].text;
            }
        }
        for (int i = 0; i < m_words.size(); ++i) {
            if ((i < first || i >= end) && area.intersects(inkOf(m_words[i])))
                m_faults << "other text in the trace: " + m_words[i].text;
        }
    }

    QSizeF m_size;
    QList<TextProbe::Word> m_words;
    QString m_text, m_otherText;
    QList<int> m_wordOfCharacter;
    qsizetype m_at = 0;
    qreal m_smallestPixels = 1000;
    QStringList m_faults;
};

} // namespace

class TestDrawnTrace : public QObject
{
    Q_OBJECT

    static constexpr qreal pageHeight = FigureOptions::pageHeightMm * 96 / 25.4;

    TracedRuns m_runs;
    QStringList m_faults;

    void require(bool holds, const QString &output, const QString &rule)
    {
        if (!holds)
            m_faults << output + ": " + rule;
    }

    static QList<PaintedTracePage> pagesOf(const QList<Figure> &figures)
    {
        QList<PaintedTracePage> pages;
        for (const Figure &figure : figures)
            pages.emplace_back(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        return pages;
    }

    /// The pages must have every row of each trace once, one trace after the other. Returns the rest of their text.
    QString checkPages(const QString &output, QList<PaintedTracePage> pages, const QList<RunTrace> &traces, qreal minPoints = 0)
    {
        qsizetype trace = 0;
        int row = 0;
        QString otherText, stop;
        for (PaintedTracePage &page : pages) {
            while (trace < traces.size()) {
                const int end = page.read(traces[trace], row);
                stop = end < 0 ? stop : page.unreadText().left(80);
                row = std::max(row, end);
                if (end < traces[trace].rows.size())
                    break;
                ++trace;
                row = 0;
            }
            otherText += page.otherText();
            require(page.read(traces.constLast(), 0) < 0, output, "a trace is painted again");
            require(page.faults().isEmpty(), output, page.faults().value(0));
            require(page.smallestPoints() >= minPoints, output, QStringLiteral("%1 pt").arg(page.smallestPoints()));
        }
        require(trace == traces.size(), output,
                QStringLiteral("trace %1 stops before row %2, “%3”, at “%4”")
                    .arg(trace)
                    .arg(row)
                    .arg(traces.value(trace).rows.value(row).text(RunTrace::end), stop));
        return otherText;
    }

    static bool staysInItsColumns(const TraceLayout &layout)
    {
        for (int index = 0; index < layout.trace().rows.size(); ++index) {
            const int column = layout.trace().columnOf(layout.trace().rows[index]);
            if (column < 0 || column >= layout.columnCount())
                continue;
            const TraceLayout::Row row = layout.row(index);
            QRectF used = row.change;
            for (const TraceLayout::Text &text : row.texts)
                used |= text.rect;
            if (used.left() < layout.columnLeft(column) || used.right() > layout.columnLeft(column + 1))
                return false;
        }
        return true;
    }

    void checkView(const RunTrace &trace, qsizetype eventCount, QSize size, int fontPixels, bool isPresented)
    {
        const QString output = QStringLiteral("%1 view of %2x%3, %4 px")
                                   .arg(isPresented ? "presented" : "plain")
                                   .arg(size.width())
                                   .arg(size.height())
                                   .arg(fontPixels);
        QWidget window;
        window.setAttribute(Qt::WA_DontShowOnScreen);
        window.resize(1280, 720);
        TraceView view(&window);
        QFont font = view.font();
        font.setPixelSize(fontPixels);
        view.setFont(font);
        view.resize(size);
        window.show();
        view.setPresented(isPresented ? std::optional(trace) : std::nullopt);
        view.setTrace(trace, eventCount, true);
        require(staysInItsColumns(view.traceLayout()), output, "text crosses another column");
        if (const int highlighted = trace.firstHighlightedRow(); highlighted >= 0 && !isPresented)
            require(view.visibleRows().first <= highlighted && highlighted < view.visibleRows().second, output,
                    "opens at the harm");
        for (int seen = 0; seen < trace.rows.size();) {
            view.verticalScrollBar()->setValue(seen);
            const int above = view.verticalScrollBar()->value();
            PaintedTracePage page(view.viewport()->size(), [&view](QPainter &painter) { view.viewport()->render(&painter); });
            const int end = page.read(trace, above), below = int(trace.rows.size()) - end;
            if (end <= seen)
                return require(false, output,
                               QStringLiteral("row %1 is missing in “%2”").arg(seen).arg(page.unreadText().left(80)));
            require(page.faults().isEmpty(), output, page.faults().value(0));
            require(page.isAllInside(), output, "text is cut off");
            const auto count = [](int rows, const char *where) {
                return rows == 0 ? QString() : QStringLiteral("%1%2%3").arg(rows).arg(rows == 1 ? "row" : "rows", where);
            };
            QString expected = count(above, "above") + (above > 0 && below > 0 ? "·" : "") + count(below, "below");
            QString painted = page.otherText();
            static const QRegularExpression words("[^\\d·]");
            if (Language::current() != u"en") {
                expected.remove(words);
                painted.remove(words);
            }
            require(painted == expected, output, "counts " + painted + " instead of " + expected);
            seen = end;
        }
    }

    void checkFigures(const SavedRun &step, const RunTrace &trace)
    {
        const bool isAlone = !hasSeveralOperations(endOf(step.recording));
        for (const FigurePreset preset : {FigurePreset::Page, FigurePreset::Column, FigurePreset::Slide}) {
            FigureOptions options;
            options.parts = {FigurePart::Timeline};
            options.widthMm = figurePresetWidthMm(preset);
            options.isSlide = preset == FigurePreset::Slide;
            options.namesSettings = false;
            const QString output = figurePresetId(preset) + " figure";
            const QList<Figure> pages = Figure(figureContentOf(step), options).pages();
            const QString rest = checkPages(output, pagesOf(pages), {trace}, options.isSlide ? 0 : 7);
            require(rest.isEmpty() || !isAlone, output, "has other text: " + rest.left(80));
            for (const Figure &page : pages)
                require(page.size().height() <= pageHeight + 1, output, "is higher than a page");
        }
        checkPages("lecture figure", pagesOf(lectureFigure(step, 1, Scheme::Print).pages()), {trace});
        checkPages("Word", pagesOf(wordFigures(step, 1, NotesFigure::Timeline)), {trace}, 7);
        checkPages("PowerPoint", pagesOf(slideFigures(step, 1, NotesFigure::Answer, Scheme::Light, {1184, 475})), {trace});
        checkPages("half a slide", pagesOf(notesFigures(step, 1, NotesFigure::Answer, Scheme::Light, FigurePreset::Page)),
                   {trace});
    }

    void checkSlides(const SavedRun &step, const QList<RunTrace> &traces)
    {
        const Document slides = lectureSlides({step}, Scheme::Light);
        QList<PaintedTracePage> pages;
        for (const auto &paint : slides.pages)
            pages.emplace_back(slides.pageSize, paint);
        checkPages(step.comparedRun ? "slides of a pair" : "slides", pages, traces);
    }

    void checkPair(const Recording &first, const Recording &second, FigurePreset preset)
    {
        SavedRun step{second};
        step.comparedRun = first;
        const QList<RunTrace> traces{buildTrace(first), buildTrace(second)};
        checkPages("pair in a " + figurePresetId(preset),
                   pagesOf(notesFigures(step, 1, NotesFigure::Timeline, Scheme::Print, preset)), traces, 7);
        checkSlides(step, traces);
    }

    static SavedRun stepOf(const Recording &run, int request)
    {
        SavedRun step{run};
        step.options = SlideOptions{.request = request};
        return step;
    }

private Q_SLOTS:
    void cleanup()
    {
        Language::use("en");
        m_faults.clear();
    }

    SAMPLED void everyOutputPaintsEveryRowOnce_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(7);
        for (int seed = 0; seed < seedCount(56); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SAMPLED void everyOutputPaintsEveryRowOnce()
    {
        QFETCH(int, seed);
        QRandomGenerator random{quint32(seed)};
        Language::use(seed % 3 == 2 ? "ko" : "en");
        const RunHistory history(m_runs.playRandom(seed));
        const Recording &run = history.run();
        const int request = random.bounded(history.end().assessment().requestCount());
        const RunTrace trace = buildTrace(run, {.request = request});
        m_faults = TraceOracle::faultsOf(history, trace, request).keys();

        checkView(trace, run.events.size(), {random.bounded(220, 320), random.bounded(500, 700)}, random.bounded(11, 17), false);
        checkView(trace, run.events.size(), {random.bounded(320, 1280), random.bounded(400, 700)}, random.bounded(11, 25), false);
        checkView(trace, run.events.size(), {random.bounded(400, 1280), random.bounded(400, 700)}, 13, true);
        SavedRun step = stepOf(run, request);
        checkFigures(step, trace);
        QList<RunTrace> onSlides{trace};
        if (!hasSeveralOperations(history.end())) {
            step.options = {.question = SlideOptions::Question::Jobs, .askedAt = SlideOptions::AskedAt::AfterCrash};
            if (const qsizetype askedAt = slideOf(step).askedAt; askedAt > 1)
                onSlides.prepend(buildTrace({run.experiment, run.file, run.events.first(askedAt)}));
            const Recording other = m_runs.play(LabTest::experiment(u"effect-first", "before-insert-record"));
            checkPair(other, run, pickOne<FigurePreset>(random, {FigurePreset::Page, FigurePreset::Column}));
        }
        checkSlides(step, onSlides);
        m_faults.removeDuplicates();
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n').prepend(u'\n')));
    }

    void aLongTraceContinuesOnFurtherPages()
    {
        Experiment experiment = LabTest::experiment(u"lookup-outside-no-key", "before-commit");
        setClients(experiment, 40, ClientMode::SameRequest);
        const SavedRun step = stepOf(m_runs.play(experiment), 0);
        const RunTrace trace = buildTrace(step.recording);
        QVERIFY(wordFigures(step, 1, NotesFigure::Timeline).size() > 1);
        QVERIFY(lectureSlides({step}, Scheme::Light).pages.size() > 2);
        checkFigures(step, trace);
        checkSlides(step, {trace});
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void aThirdColumnAppearsOnlyIfItFits()
    {
        Experiment experiment = LabTest::experiment(u"lookup-outside-no-key");
        setClients(experiment, 3, ClientMode::SameRequest);
        const Recording run = m_runs.play(experiment);
        const RunTrace trace = buildTrace(run);
        QFont font;
        font.setPixelSize(14);
        for (const auto &[width, columns] : {std::pair(700, 3), {400, 2}}) {
            QCOMPARE(TraceLayout(trace, TraceFont(font), width).columnCount(), columns);
            checkView(trace, run.events.size(), {width, 700}, font.pixelSize(), false);
        }
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }

    void aNarrowViewWrapsLongTitlesAndChanges()
    {
        const Recording run = m_runs.play(LabTest::experiment(u"in-progress-key"));
        const RunTrace trace = buildTrace(run, {.fileName = "the file of the third lecture-after-cut.sqlite"});
        checkView(trace, run.events.size(), {220, 700}, 18, false);
        QVERIFY2(m_faults.isEmpty(), qPrintable(m_faults.join(u'\n')));
    }
};

RETRYLAB_TEST(TestDrawnTrace)
#include "tst_drawntrace.moc"
