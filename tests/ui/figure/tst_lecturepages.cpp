#include "figure/lecturepages.h"
#include "figure/textprobe.h"
#include "i18n/language.h"
#include "lecture/chapterlecture.h"
#include "lecture/slide.h"
#include "support/labtest.h"

#include <QDir>
#include <QPainter>
#include <QProcess>

using namespace retrylab;

class TestLecturePages : public QObject
{
    Q_OBJECT

    QList<SavedRun> m_chapter;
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
    }
    void cleanup() { Language::use("en"); }

    void questionsDoNotRevealTheirAnswers()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            const Document slides = lectureSlides(m_chapter, Scheme::Light);
            QCOMPARE(slides.pageSize.width() / slides.pageSize.height(), 16.0 / 9);
            QCOMPARE(slides.pages.size(), 2 * m_chapter.size());
            const QString worksheet = textOf(lectureWorksheet(m_chapter)), key = textOf(lectureAnswerKey(m_chapter));
            for (qsizetype i = 0; i < m_chapter.size(); ++i) {
                const Slide slide = slideOf(m_chapter[i]);
                const QString caption = squeezed(slide.caption), conclusion = squeezed(slide.conclusion);
                for (const QString &question : {textOf(slides, 2 * i), worksheet})
                    QVERIFY2(question.contains(caption) && !question.contains(conclusion), qPrintable(slide.title));
                QVERIFY2(textOf(slides, 2 * i + 1).contains(conclusion) && key.contains(conclusion), qPrintable(slide.title));
            }
        }
    }

    void aLongCaptionStaysTextAndOnThePage()
    {
        const SavedRun run{m_chapter[2].recording, "<b>%1</b> " + QString(5000, 'W'), QString("long words ").repeated(500)};
        for (const Document &document : {lectureSlides({run}, Scheme::Dark), lectureWorksheet({run})})
            QVERIFY(textOf(document).contains("<b>%1</b>"));
        QVERIFY(textOf(lectureWorksheet({run})).contains("Synchronous:FULL"));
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
        QVERIFY(saveRuns(m_chapter.first(2), m_folder.filePath("two.retrylab")));
        QCOMPARE(lecture({"two.retrylab", "--as", "worksheet", "-o", "sheet.pdf"}), 0);
        QVERIFY(read("sheet.pdf").startsWith("%PDF") && read("sheet-answers.pdf").startsWith("%PDF"));
        QCOMPARE(lecture({"two.retrylab", "-o", "figures", "--format", "svg"}), 0);
        QCOMPARE(QDir(m_folder.filePath("figures")).entryList(QDir::Files), (QStringList{"run-01.svg", "run-02.svg"}));
        QCOMPARE(lecture({"two.retrylab", "-o", "two.html"}), 0);
        QVERIFY(read("two.html").contains(slideOf(m_chapter[1]).conclusion.toUtf8()));

        const QByteArray input = read("two.retrylab");
        for (const char *mistake : {"two.retrylab -o two.retrylab", "two.html -o two.retrylab --as slides", "-o x.doc",
                                    "--as figures -o -", "missing.retrylab -o x.pdf", "two.retrylab -o sheet.pdf --as page"})
            QVERIFY2(lecture(QString(mistake).split(' ')) == 2, mistake);
        QCOMPARE(read("two.retrylab"), input);
    }
};

RETRYLAB_TEST(TestLecturePages)
#include "tst_lecturepages.moc"
