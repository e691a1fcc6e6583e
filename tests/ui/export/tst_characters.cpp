// Every character of an export is either drawn or reported with its place.
#include "course/lessons/lessonreader.h"
#include "export/lecturepages.h"
#include "pages/course/lessonreport.h"
#include "support/labtest.h"
#include "support/storedfiles.h"
#include "support/terminal.h"

#include <QFontDatabase>

using namespace retrylab;

class TestCharacters : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;
    Recording m_run;

    /// The inputs are otherwise grey, so these pixels belong to emoji.
    static int colouredPixels(const QImage &image)
    {
        int count = 0;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x)
                count += image.pixelColor(x, y).saturation() > 100 && image.pixelColor(x, y).value() > 100 ? 1 : 0;
        }
        return count;
    }
    QImage firstPageOf(const QByteArray &pdf) const
    {
        const QString path = stored::write(m_folder.filePath("a.pdf"), pdf);
        QFile::remove(path + ".png");
        runProgram("pdftoppm", {"-r", "60", "-png", "-singlefile", path, path});
        return QImage(path + ".png");
    }
    static QString errorOf(const Result<QByteArray> &data) { return data ? QString() : data.error().subject; }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(QFontDatabase::hasFamily("Noto Color Emoji"), "install fonts-noto-color-emoji");
        const Timeline ran = LabTest().run(LabTest::experiment());
        m_run = {ran.experiment(), {}, ran.events()};
    }

    void colourEmojiAreDrawn_data()
    {
        QTest::addColumn<QString>("caption");
        QTest::addColumn<QString>("payload");
        QTest::addColumn<bool>("hasEmoji");
        QTest::newRow("none") << "Safe? 한글 e\u0301 a\u200db \u2800"
                              << "x" << false;
        QTest::newRow("single") << "Safe? ✅"
                                << "x" << true;
        QTest::newRow("sequences in Korean") << "한👩‍💻글 🇰🇷 👍🏽"
                                             << "x" << true;
        QTest::newRow("in a table") << "Safe?"
                                    << "💥💥" << true;
    }
    void colourEmojiAreDrawn()
    {
        QFETCH(QString, caption);
        QFETCH(QString, payload);
        QFETCH(bool, hasEmoji);
        Experiment experiment = LabTest::experiment();
        experiment.request.payload = payload;
        const Timeline ran = LabTest().run(experiment);
        const Figure figure = lectureFigure({{ran.experiment(), {}, ran.events()}, caption}, 1, Scheme::Print);
        const auto pdf = figureData(figure, u"pdf", 1), svg = figureData(figure, u"svg", 1), png = figureData(figure, u"png", 1);
        QVERIFY2(pdf && svg && png, qPrintable(errorOf(pdf)));
        QVERIFY(!firstPageOf(*pdf).isNull());
        QCOMPARE(colouredPixels(firstPageOf(*pdf)) > 0, hasEmoji);
        QCOMPARE(colouredPixels(QImage::fromData(*png)) > 0, hasEmoji);
        const QString embedded = QString::fromUtf8(*svg).section("base64,", 1, 1).section('"', 0, 0);
        QCOMPARE(colouredPixels(QImage::fromData(QByteArray::fromBase64(embedded.toLatin1()))) > 500, hasEmoji);
    }

    void slidesShowEmoji()
    {
        const auto pdf = pdfData(lectureSlides({{m_run, "Safe? ✅"}}, Scheme::Print));
        QVERIFY(pdf && colouredPixels(firstPageOf(*pdf)) > 0);
    }

    void missingCharactersAreReportedWithTheirPlaces()
    {
        const QList<SavedRun> runs{{m_run, "fine ✅"}, {m_run, "a \U000F0456", "b \U000F0123"}, {m_run, "c \x01"}};
        QCOMPARE(errorOf(pdfData(lectureSlides(runs, Scheme::Light))),
                 "run 2, caption: U+F0456; run 2, conclusion: U+F0123; run 3, caption: U+0001");
        QCOMPARE(errorOf(pdfData(lectureAnswerKey(runs))), "run 2, conclusion: U+F0123");

        Experiment experiment = LabTest::experiment();
        experiment.request.payload = "\U000F0456";
        const Timeline ran = LabTest().run(experiment);
        SavedRun run{{ran.experiment(), {}, ran.events()}};
        for (const QString &format : figureFormats())
            QCOMPARE(errorOf(figureData(lectureFigure(run, 7, Scheme::Light), format, 1)), "run 7, payload: U+F0456");
        run.recording.experiment.request.payload = "x"; // Now only a row has the character.
        QCOMPARE(errorOf(pdfData(lectureSlides({run}, Scheme::Light))), "page 2: U+F0456");
    }

    SLOW void handInKeepsItsCodeAndItsSectionsWhole()
    {
        const Lesson lesson = *readLesson(":/lesson-template");
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        const QString code = "rows[0]={'a':f(1,2)}";
        Progress progress;
        progress.note(lesson.id, "why", {"MyAnswer", {}, false, 0, at});
        QSet<qsizetype> pageCounts;
        for (int lines = 5; lines < 70; lines += 4) {
            progress.handlers["handler"] = SavedHandler{"# 과제 " + (code + '\n').repeated(lines), {"replay"}, at};
            QVERIFY(!firstPageOf(reportFile({lesson}, handInOf({lesson}, progress, "Ada", at), ReportFormat::Pdf)).isNull());
            const QString text = runProgram("pdftotext", {m_folder.filePath("a.pdf"), "-"}).out;
            QCOMPARE(text.count(code), lines);
            QVERIFY2(text.split('\f').filter("MyAnswer").value(0).contains(lesson.proseIn("en").title), qPrintable(text));
            pageCounts << text.count('\f');
        }
        QVERIFY(pageCounts.contains(1) && pageCounts.contains(2)); // The lesson has crossed a page break.
    }

    void handInKeepsEveryCharacter_data()
    {
        QTest::addColumn<QString>("answer");
        QTest::addColumn<QString>("printed");
        QTest::addColumn<bool>("hasEmoji");
        QTest::newRow("plain") << "just 한글"
                               << "just" << false;
        QTest::newRow("emoji") << "it 💥 broke 👩‍💻"
                               << "broke" << true;
        QTest::newRow("no font") << "it\U000F0456broke"
                                 << "it[U+F0456]broke" << false;
    }
    void handInKeepsEveryCharacter()
    {
        QFETCH(QString, answer);
        QFETCH(QString, printed);
        QFETCH(bool, hasEmoji);
        const auto lesson = readLesson(":/lesson-template");
        QVERIFY(lesson);
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        Progress progress;
        progress.note(lesson->id, "why", {answer, {}, false, 0, at});
        const HandIn handIn = handInOf({*lesson}, progress, "Ada", at);
        QString notice;
        const QByteArray pdf = reportFile({*lesson}, handIn, ReportFormat::Pdf, &notice);
        const auto collected = readHandIn(pdf, "a.pdf");
        QVERIFY(collected && *collected == handIn);
        QCOMPARE(colouredPixels(firstPageOf(pdf)) > 0, hasEmoji);
        const QString text = runProgram("pdftotext", {m_folder.filePath("a.pdf"), "-"}).out;
        QVERIFY2(text.contains(printed), qPrintable(text));
        QVERIFY2(printed.contains("U+") ? notice.contains("question 3: U+F0456") : notice.isEmpty(), qPrintable(notice));
    }
};

RETRYLAB_TEST(TestCharacters)
#include "tst_characters.moc"
