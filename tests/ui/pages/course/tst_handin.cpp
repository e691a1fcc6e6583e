#include "course/lessons/course.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/markdown.h"
#include "pages/course/lessonreport.h"
#include "support/files/textfile.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "support/randomprogress.h"
#include "support/stagesolution.h"
#include "support/terminal.h"
#include "handlers/assignments/assignments.h"

#include <QRegularExpression>
#include <QStringEncoder>
#include <QTextBlock>
#include <QTextDocument>

#include <array>

using namespace retrylab;

namespace {

const QString kPath = QStringLiteral("Ada.pdf");
constexpr std::array kFormats{ReportFormat::Pdf, ReportFormat::Html, ReportFormat::Markdown};

const Lesson &lessonWithText()
{
    static const Lesson lesson = [] {
        for (const Lesson &one : readLessons(builtInLessons()).lessons) {
            if (one.id == u"21-commit-then-cleared")
                return one;
        }
        return Lesson();
    }();
    return lesson;
}

HandIn handInBy(const QString &name, const QString &answer)
{
    const QDateTime at = QDateTime::fromString("2026-01-31T12:00:00Z", Qt::ISODate);
    Progress progress;
    progress.note(lessonWithText().id, "retry", {"2", "1", false, 1, at});
    progress.note(lessonWithText().id, "late", {{}, "2", false, 0, at.addSecs(1)});
    progress.note(lessonWithText().id, "why", {answer, {}, false, 0, at.addSecs(2)});
    return handInOf({lessonWithText()}, progress, name, at.addSecs(60));
}

QString errorOf(const QByteArray &file)
{
    const auto read = readHandIn(file, kPath);
    return read ? QString() : read.error().text();
}

} // namespace

/// A program reads back what people hand in, from each format.
class TestHandIn : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readBack_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("none") << QString();
        QTest::newRow("Korean") << QString::fromUtf8("김하늘");
        QTest::newRow("end of a script") << "</script><script>alert(1)</script><!--";
        QTest::newRow("end of a comment") << "--> --!> <b> | `a` \\";
        QTest::newRow("data like ours") << "<!-- {\"format\":\"retrylab-hand-in\",\"version\":1} -->";
        QTest::newRow("places to fill in") << "%1 %5 {main.end.jobs} %%";
        std::u32string planes;
        for (char32_t plane = 0; plane <= 16; ++plane)
            planes += {plane * 0x10000 + 0xe9, plane * 0x10000 + 0xfffd};
        QTest::newRow("every plane") << QString::fromStdU32String(planes) + u'\u0001' + u'\u007f' + u'\u2028';
    }
    void readBack()
    {
        QFETCH(QString, text);
        const HandIn handIn = handInBy(text, text + "\n2");
        for (const ReportFormat format : kFormats) {
            const QByteArray file = reportFile({lessonWithText()}, handIn, format);
            const auto read = readHandIn(file, kPath);
            QVERIFY2(read, qPrintable(read ? QString() : read.error().text()));
            QCOMPARE(*read, handIn);
            if (format == ReportFormat::Html) {
                QCOMPARE(file.count("<script"), 1);
                QCOMPARE(file.count("</script"), 1);
                QTextDocument page;
                page.setHtml(QString::fromUtf8(file));
                QVERIFY(!page.toPlainText().contains("\"lessons\""));
            } else if (format == ReportFormat::Markdown) {
                const QByteArray comment = file.mid(file.lastIndexOf("<!-- "));
                QCOMPARE(comment.count('>'), 1);
                QVERIFY(comment.endsWith("} -->\n"));
            }
        }
    }

    void pdfHasEveryHeadingAndAnswer_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("hasPractice");
        for (const char *language : {"en", "ko"}) {
            QTest::addRow("%s, core path", language) << language << false;
            QTest::addRow("%s, every lesson", language) << language << true;
        }
    }
    /// The expected texts come from the lessons, not from the report.
    SLOW void pdfHasEveryHeadingAndAnswer()
    {
        QFETCH(const QString, language);
        QFETCH(const bool, hasPractice);
        Language::use(language);
        const auto restore = qScopeGuard([] { Language::use("en"); });
        const QDateTime at = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();
        const QList<Lesson> lessons = inCourseOrder(readLessons(builtInLessons()).lessons);
        const QStringList done = builtInCourse().order().mid(0, hasPractice ? -1 : builtInCourse().coreItems().size());
        Progress progress;
        QStringList code, written, predicted;
        for (const CourseStage &stage : builtInCourse().stages) {
            SavedHandler &handler = progress.handlers[stage.assignment];
            handler = {solutionOf(assignmentWithId(stage.assignment).stages().constLast()) + "# end of " + stage.assignment,
                       handler.stages << stage.id, at};
        }
        for (const QString &assignment : builtInCourse().assignments()) {
            for (const CourseStage &stage : builtInCourse().stagesOf(assignment))
                code << builtInCourse().stageTitle(stage);
            code << "# end of " + assignment;
        }
        int number = 7000;
        for (const Lesson &lesson : lessons) {
            QStringList texts, predictions;
            for (const Question &question : done.contains(lesson.id) ? lesson.questions : QList<Question>()) {
                const bool isText = question.kind == Question::Kind::Explain;
                const QString answer = isText ? QString("완료 기록 answer %1").arg(++number) : question.isTask() ? "kill" : "1";
                progress.note(lesson.id, question.id, {answer, isText ? "" : "1", !isText, 0, at});
                if (isText)
                    texts << answer;
                else
                    predictions << toPlainText(lesson.proseIn(language).questions.value(question.id).text);
            }
            const QStringList title{lesson.proseIn(language).title};
            written += texts.isEmpty() ? texts : title + texts;
            predicted += predictions.isEmpty() ? predictions : title + predictions;
        }
        const QTemporaryDir folder;
        const QString pictures = qEnvironmentVariable("RETRYLAB_PICTURES", folder.path());
        const QString path = QString("%1/hand-in-%2-%3.pdf").arg(pictures, language).arg(int(hasPractice));
        const HandIn handIn = handInOf(lessons, progress, "Ada", at);
        QVERIFY(saveReport(path, ReportFormat::Pdf, reportFile(lessons, handIn, ReportFormat::Pdf)));
        // The Korean font has one glyph for both of these quotation marks.
        const auto compact = [](QString text) {
            return text.remove(QRegularExpression("[\\s\\p{Z}\\p{Cf}‘ʻ]")).normalized(QString::NormalizationForm_KC);
        };
        const QString text = compact(runProgram("pdftotext", {"-raw", path, "-"}).out.remove(QRegularExpression("\\d+\\n?\\f")));
        QVERIFY(written.size() >= 6 && predicted.size() >= 30);
        qsizetype position = 0;
        for (const QString &expected : code + written + predicted) {
            position = text.indexOf(compact(expected), position);
            QVERIFY2(position >= 0, qPrintable(expected));
        }
        QTextDocument page;
        page.setHtml(QString::fromUtf8(reportFile(lessons, handIn, ReportFormat::Html)));
        position = 0;
        for (QTextBlock block = page.begin(); block.isValid(); block = block.next()) { // Each cell of each table, too.
            if (block.blockFormat().headingLevel() > 0)
                position = text.indexOf(compact(block.text()), position);
            QVERIFY2(position >= 0 && text.indexOf(compact(block.text()), position) >= 0, qPrintable(block.text()));
        }
    }

    void everyFieldRoundTrips()
    {
        for (quint32 seed = 0; seed < 100; ++seed) {
            RandomProgress random(seed);
            HandIn handIn{random.text(), random.time(), random.text(), random.text(), random.progress(), {}, true};
            for (const QString &lesson : handIn.progress.lessons.keys())
                handIn.sums.insert(lesson, random.text());
            const auto read = readHandIn(reportFile({}, handIn, kFormats[seed % kFormats.size()]), kPath);
            QVERIFY2(read && *read == handIn, qPrintable(QString::number(seed)));
        }
    }

    void typedMarkupStaysText()
    {
        const QString markup = "<img src=x> **b** [a](b) `c` | &amp; %1 {main.end.jobs}";
        HandIn handIn = handInBy("name " + markup, "first " + markup);
        handIn.progress.written[lessonWithText().id]["why"] = {"last " + markup, 0, handIn.at};
        QTextDocument html, markdown;
        html.setHtml(QString::fromUtf8(reportFile({lessonWithText()}, handIn, ReportFormat::Html)));
        markdown.setMarkdown(QString::fromUtf8(reportFile({lessonWithText()}, handIn, ReportFormat::Markdown)));
        for (const QString &shown : {html.toPlainText(), markdown.toPlainText()}) {
            for (const char *prefix : {"name ", "first ", "last "})
                QVERIFY2(shown.contains(prefix + markup), qPrintable(shown));
        }
    }

    void uncollectableFileIsNotWritten()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath("a.html");
        const auto file = [](const QString &name) { return reportFile({}, handInBy(name, "x"), ReportFormat::Html); };
        QVERIFY(!saveReport(path, ReportFormat::Html, file("Ada").leftJustified(20'000'001)));
        QVERIFY(!saveReport(path, ReportFormat::Html, file(QString(201, u'x'))));
        QVERIFY(!QFile::exists(path));
        QVERIFY(saveReport(path, ReportFormat::Html, file("Ada")));
    }

    /// As other programs save what they have opened.
    void savedAgain()
    {
        const HandIn handIn = handInBy(QString::fromUtf8("하늘"), "x");
        for (const ReportFormat format : {ReportFormat::Html, ReportFormat::Markdown}) {
            const QString text = QString::fromUtf8(reportFile({lessonWithText()}, handIn, format)).replace("\n", "\r\n");
            QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
            QCOMPARE(*readHandIn(utf16(text), kPath), handIn);
            QCOMPARE(*readHandIn("\xef\xbb\xbf" + text.toUtf8(), kPath), handIn);
            QCOMPARE(*readHandIn(QString(text).replace(u'✓', u'ü').toLatin1(), kPath), handIn);
        }
    }

    void changedDamagedOrWithout()
    {
        const HandIn handIn = handInBy("Ada", "x");
        const QByteArray html = reportFile({lessonWithText()}, handIn, ReportFormat::Html);
        QVERIFY(!readHandIn(QByteArray(html).replace("\"right\":false", "\"right\":true"), kPath)->isAsWritten);
        QVERIFY(errorOf(QByteArray(html).replace("\"version\":8", "\"version\":9")).contains("newer"));
        QVERIFY(errorOf(html.left(html.indexOf("\"sqlite\""))).contains(kPath));
        QVERIFY(errorOf("<html>Ada</html>").contains("contains no answers"));
        QVERIFY(errorOf({}).contains("empty"));
        const QByteArray pdf = reportFile({lessonWithText()}, handIn, ReportFormat::Pdf);
        QCOMPARE(errorOf(QByteArray(pdf).replace(kHandInAttachment, "another")), QString());
        QVERIFY(errorOf(pdf.left(pdf.indexOf("endstream"))).contains("contains no answers"));
        for (qsizetype length = pdf.size() - 1; length > 5; length -= 1 + length / 50) { // However much of it has arrived.
            const auto read = readHandIn(pdf.left(length), kPath);
            QVERIFY(!read || *read == handIn);
        }
    }
};

RETRYLAB_TEST(TestHandIn)
#include "tst_handin.moc"
