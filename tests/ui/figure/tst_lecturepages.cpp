#include "figure/lecturepages.h"
#include "figure/textprobe.h"
#include "i18n/language.h"
#include "lecture/chapterlecture.h"
#include "lecture/slide.h"
#include "narration/prediction.h"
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
            }
            QCOMPARE(slides.pages.size(), page);
        }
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
