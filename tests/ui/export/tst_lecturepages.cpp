#include "export/lecture/chapterlecture.h"
#include "export/lecture/slide.h"
#include "export/lecturepages.h"
#include "export/textprobe.h"
#include "narration/prediction.h"
#include "support/i18n/language.h"
#include "support/samplelecture.h"

#include <QDir>
#include <QPainter>
#include <QProcess>

using namespace retrylab;

class TestLecturePages : public QObject
{
    Q_OBJECT

    QList<SavedRun> m_chapter, m_own;
    QTemporaryDir m_folder;

    /// The page's text without spaces. Fails the test if any of it is outside the page.
    static QString textOf(const Document &document, qsizetype page)
    {
        TextProbe probe(document.pageSize);
        QPainter painter(&probe);
        document.pages[page](painter);
        painter.end();
        QString text;
        for (const TextProbe::Word &word : probe.words()) {
            QTest::qVerify(QRectF(QPointF(), document.pageSize).contains(word.box), "inside the page", qPrintable(word.text),
                           __FILE__, __LINE__);
            text += word.text;
        }
        return squeezed(text);
    }
    static QString textOf(const Document &document)
    {
        QString text;
        for (qsizetype page = 0; page < document.pages.size(); ++page)
            text += textOf(document, page);
        return text;
    }
    static qreal heightOf(const TextProbe::Word &word) { return word.box.height(); }
    static QString squeezed(const QString &text) { return text.simplified().remove(' '); }

    int lecture(const QStringList &arguments) const
    {
        QProcess process;
        process.setWorkingDirectory(m_folder.path());
        process.start(QCoreApplication::applicationDirPath() + "/retrylab", QStringList{"lecture"} + arguments);
        return process.waitForFinished(-1) && process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
    }
    QByteArray read(const QString &name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void initTestCase()
    {
        LabTest lab;
        lab.pool().forkWorkers();
        const auto executor = recordChapterLecture(
            lab.folder(), lab.pool(), [this](const Result<QList<SavedRun>> &runs) { m_chapter = runs ? *runs : m_chapter; });
        QTRY_VERIFY_WITH_TIMEOUT(!m_chapter.isEmpty(), 120'000);
        m_own = sampleLecture();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            QVERIFY(saveRuns(m_own, folder + "/own-lecture.retrylab"));
    }
    void cleanup() { Language::use("en"); }

    void questionsDoNotRevealTheirAnswers()
    {
        const QList<SavedRun> steps = m_chapter + m_own;
        for (const QString &language : Language::all()) {
            Language::use(language);
            const Document slides = lectureSlides(steps, Scheme::Light);
            QCOMPARE(slides.pageSize.width() / slides.pageSize.height(), 16.0 / 9);
            const QString worksheet = textOf(lectureWorksheet(steps)), key = textOf(lectureAnswerKey(steps));
            qsizetype page = 0;
            for (const SavedRun &step : steps) {
                const Slide slide = printedSlideOf(step);
                const QString caption = squeezed(withBullets(slide.caption)), conclusion = squeezed(slide.conclusion);
                const QString opening = textOf(slides, page++);
                QVERIFY2(opening.contains(squeezed(slide.title)) && opening.contains(caption), qPrintable(slide.title));
                if (step.isText())
                    continue;
                for (const QString &question : {opening, worksheet})
                    QVERIFY2(question.contains(caption) && !question.contains(conclusion), qPrintable(slide.title));
                QVERIFY2(textOf(slides, page).contains(conclusion) && key.contains(conclusion), qPrintable(slide.title));

                const auto probe = TextProbe::of(slides.pageSize, slides.pages[page++]);
                const qreal largest = heightOf(std::ranges::max(probe->words(), {}, heightOf));
                QString answer;
                for (const TextProbe::Word &word : probe->words())
                    answer += heightOf(word) > largest - 1 ? word.text : QString();
                QVERIFY2(squeezed(answer).endsWith(':' + squeezed(resultText(*slide.prediction, endOf(step.recording)))),
                         qPrintable(answer));
                for (int part = 1; page < slides.pages.size(); ++part, ++page) {
                    const auto isHeading = [&, text = textOf(slides, page)](int count) {
                        return text.contains(squeezed(timelineHeading(part - 1, count)));
                    };
                    if (!isHeading(2) && !isHeading(3))
                        break;
                }
            }
            QCOMPARE(slides.pages.size(), page);
        }
    }

    void aLongTimelineGetsLegiblePagesOfItsOwn()
    {
        const SavedRun race = longRaceStep();
        const Document slides = lectureSlides({race}, Scheme::Light);
        QVERIFY(slides.pages.size() >= 4);
        QVERIFY(textOf(slides, 2).contains(QString("Timeline,part1of%1").arg(slides.pages.size() - 2)));
        QCOMPARE(textOf(slides).count("attempt2"), 3);
        QCOMPARE(textOf(slides).count("SELECT"), 7); // One for each attempt, and one in the question's diagram.
        for (const auto &page : slides.pages)
            QVERIFY(heightOf(std::ranges::min(TextProbe::of(slides.pageSize, page)->words(), {}, heightOf)) >= 14);

        const std::vector<Figure> figures = notesFigures(race, 1, NotesFigure::Timeline, Scheme::Light, FigurePreset::Page);
        QVERIFY(figures.size() > 1);
        for (const Figure &figure : figures) {
            const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
            QVERIFY(heightOf(std::ranges::min(probe->words(), {}, heightOf)) * 72 / 96 >= 7);
            QVERIFY(figure.size().height() < figure.size().width() * 9 / 16);
        }
        QVERIFY(saveRuns({race}, m_folder.filePath("race.retrylab")));
        QCOMPARE(lecture({"race.retrylab", "--as", "notes", "-o", "race"}), 0);
        QVERIFY(read("race/notes.md").contains("](run-01-timeline-2.png)") && !read("race/run-01-timeline-2.png").isEmpty());
    }

    void theAnswerKeySummarisesTraffic()
    {
        const auto isTraffic = [](const SavedRun &step) { return step.recording.experiment.isTraffic(); };
        const auto traffic = std::ranges::find_if(m_chapter, isTraffic);
        QVERIFY(traffic != m_chapter.end());
        const Document key = lectureAnswerKey({*traffic});
        QCOMPARE(key.pages.size(), 1);
        QVERIFY2(textOf(key).contains("3duplicated") && !textOf(key).contains("payload"), qPrintable(textOf(key)));
    }

    void theAnswersOfTheChapterVary()
    {
        QStringList answers;
        for (const SavedRun &step : m_chapter) {
            if (const auto question = slideOf(step).prediction)
                answers << resultText(*question, endOf(step.recording));
        }
        QCOMPARE(answers.first(5), (QStringList{"REPLAY", "PAYLOAD_CONFLICT", "(0, 0)", "(1, 1)", "(1, 0)"}));
        QVERIFY(answers.count("1") < answers.size() / 2);
    }

    void worksheetsHaveANameLineAndPageNumbers()
    {
        const Document worksheet = lectureWorksheet(m_chapter);
        QVERIFY(textOf(worksheet, 0).contains("Name:"));
        QVERIFY(textOf(worksheet, 1).contains(QString("Page2of%1").arg(worksheet.pages.size())));
        QVERIFY(!textOf(lectureAnswerKey(m_own)).contains("diskstates"));
    }

    void columnFiguresHaveTextOfSevenPoints()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const SavedRun &step : m_chapter + m_own) {
                if (step.isText())
                    continue;
                const Figure figure = lectureFigure(step, 1, Scheme::Print, FigurePreset::Column);
                QCOMPARE(qRound(figure.size().width() * 25.4 / 96), 85);
                const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
                const TextProbe::Word smallest = std::ranges::min(probe->words(), {}, heightOf);
                const qreal points = heightOf(smallest) * 72 / 96;
                QVERIFY2(points >= 7, qPrintable(QString("%1, %2: %3 pt").arg(figure.title(), smallest.text).arg(points)));
            }
        }
    }

    void aLongCaptionStaysTextAndOnThePage()
    {
        const SavedRun run{m_chapter[2].recording, "<b>%1</b> " + QString(5000, 'W'), QString("long words ").repeated(500)};
        for (const Document &document : {lectureSlides({run}, Scheme::Dark), lectureWorksheet({run})})
            QVERIFY(textOf(document).contains("<b>%1</b>"));
        QVERIFY(textOf(lectureWorksheet({run})).contains("synchronous:FULL"));
        QVERIFY(textOf(lectureAnswerKey({run})).contains("longwords"));
    }

    void copiedTextKeepsItsLettersAndPunctuation()
    {
        const QString text = "작업은 몇 개일까요? 답: (1, 0), effect.";
        QVERIFY(saveRuns({{.recording = {}, .words = text, .name = "제목"}}, m_folder.filePath("text.retrylab")));
        QCOMPARE(lecture({"text.retrylab", "--lang", "ko", "-o", "text.pdf"}), 0);
        QProcess reader;
        reader.start("pdftotext", {m_folder.filePath("text.pdf"), "-"});
        QVERIFY(reader.waitForFinished(-1));
        const QString copied = QString::fromUtf8(reader.readAllStandardOutput());
        QVERIFY2(squeezed(copied).contains(squeezed(text)), qPrintable(copied));
    }

    void theSuppliedLectureGivesTheSameBytes()
    {
        for (const char *name : {"a.pdf", "b.pdf", "a.retrylab", "b.retrylab"})
            QCOMPARE(lecture({"-o", name}), 0);
        QVERIFY(read("a.pdf").startsWith("%PDF") && read("a.pdf") == read("b.pdf"));
        QVERIFY(!read("a.retrylab").isEmpty() && read("a.retrylab") == read("b.retrylab"));
    }

    void everyKindIsWritten()
    {
        QVERIFY(saveRuns(m_chapter.sliced(2, 2), m_folder.filePath("two.retrylab")));
        QCOMPARE(lecture({"two.retrylab", "--as", "worksheet", "-o", "sheet.pdf"}), 0);
        QVERIFY(read("sheet.pdf").startsWith("%PDF") && read("sheet-answers.pdf").startsWith("%PDF"));
        QCOMPARE(lecture({"two.retrylab", "-o", "figures", "--format", "svg"}), 0);
        QCOMPARE(QDir(m_folder.filePath("figures")).entryList(QDir::Files), (QStringList{"run-01.svg", "run-02.svg"}));
        QCOMPARE(lecture({"two.retrylab", "--as", "notes", "-o", "notes"}), 0);
        const QStringList noteFiles = QDir(m_folder.filePath("notes")).entryList({"*.png"});
        QCOMPARE(noteFiles.size(), 4);
        for (const QString &name : noteFiles)
            QVERIFY(read("notes/notes.md").contains("](" + name.toUtf8()));
        QVERIFY(read("sheet.pdf").contains("/Lang (en)"));
        QCOMPARE(lecture({"two.retrylab", "-o", "two.html"}), 0);
        QVERIFY(read("two.html").contains(slideOf(m_chapter[3]).conclusion.toUtf8()));

        const QByteArray input = read("two.retrylab");
        for (const char *mistake : {"two.retrylab -o two.retrylab", "two.html -o two.retrylab --as slides", "-o x.doc",
                                    "--as figures -o -", "missing.retrylab -o x.pdf", "two.retrylab -o sheet.pdf --as page"})
            QVERIFY2(lecture(QString(mistake).split(' ')) == 2, mistake);
        QCOMPARE(read("two.retrylab"), input);
    }
};

RETRYLAB_TEST(TestLecturePages)
#include "tst_lecturepages.moc"
