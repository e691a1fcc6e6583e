#include "export/lecture/scenario.h"
#include "export/lecture/slideanswer.h"
#include "export/lecturepages.h"
#include "export/zip/zippacking.h"
#include "support/i18n/language.h"
#include "support/samplelecture.h"
#include "support/terminal.h"
#include "support/tools.h"

#include <QDir>
#include <QRegularExpression>
#include <QXmlStreamReader>

using namespace retrylab;

/// PowerPoint and Word files, made by the installed Pandoc.
class TestOffice : public QObject
{
    Q_OBJECT

    QList<SavedRun> m_steps;
    QTemporaryDir m_folder;

    QString path(const QString &name) const { return m_folder.filePath(name); }
    QByteArray read(const QString &name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void write(const QString &name, const QByteArray &data) const
    {
        QFile file(path(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(data) == data.size());
        QVERIFY(file.setPermissions(file.permissions() | QFile::ExeOwner));
    }
    Ended exportTo(const QString &name) const
    {
        return retrylabRun({"lecture", path("steps.retrylab"), "-o", path(name), "--lang", Language::current(), "--force"});
    }

    /// Fails the test if the XML is not well formed.
    static QString textOf(const QByteArray &xml)
    {
        QString text;
        QXmlStreamReader reader(xml);
        while (!reader.atEnd()) {
            if (reader.readNext() == QXmlStreamReader::StartElement && reader.name() == u"t")
                text += reader.readElementText();
        }
        QTest::qVerify(!reader.hasError(), "well formed", qPrintable(reader.errorString()), __FILE__, __LINE__);
        return text;
    }
    static QString captured(const QString &xml, const QString &pattern)
    {
        return QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption).match(xml).captured(1);
    }

    /// As Word decides it: by the paragraph's style, or by the nearest base style that has a value.
    static bool keepsWithNext(const QString &styles, const QString &id)
    {
        const QString style = captured(styles, QString("(<w:style [^>]*w:styleId=\"%1\".*?</w:style>)").arg(id));
        if (const QString keep = captured(style, "(<w:keepNext[^>]*>)"); !keep.isEmpty())
            return !keep.contains("\"0\"");
        const QString base = captured(style, "<w:basedOn w:val=\"(\\w+)\"");
        return !base.isEmpty() && keepsWithNext(styles, base);
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_steps = sampleLecture().first(2);
        m_steps[1].answerTitle = "It's <b>$x$</b> & more";
        for (const char *id : {"delete-full", "payment"}) {
            m_steps << recordedStep(findScenario(QString(id))->experiment(), {});
            m_steps.last().scenario = id;
        }
        QVERIFY(saveRuns(m_steps, path("steps.retrylab")));
    }
    void cleanup() { Language::use("en"); }

    SLOW void slidesHaveEditableTextAboveAWidePicture()
    {
        SKIP_WITHOUT("pandoc");
        Language::use("ko");
        QCOMPARE(exportTo("slides.pptx").err, "");
        const auto parts = unpackZip(read("slides.pptx"));
        QVERIFY(parts && !parts->contains("ppt/slides/slide8.xml"));
        const double slideWidth = captured(parts->value("ppt/presentation.xml"), "<p:sldSz cx=\"(\\d+)\"").toDouble();
        for (int number = 2; number <= 7; ++number) {
            const SavedRun &step = m_steps[number / 2];
            const QByteArray slide = parts->value(QString("ppt/slides/slide%1.xml").arg(number));
            const SlideAnswer answer = slideAnswerOf(step);
            const QString text = number % 2 == 0 ? slideTitle(step) + slideOf(step).caption
                                                 : answer.title + answer.question + answer.options.join("") + answer.choice +
                                                       answer.explanation;
            QVERIFY2(textOf(slide).simplified().remove(' ').contains(text.simplified().remove(' ')), qPrintable(textOf(slide)));
            QVERIFY(captured(slide, "<p:pic>.*?<a:ext cx=\"(\\d+)\"").toDouble() > 0.9 * slideWidth);

            const QString layoutName = captured(parts->value(QString("ppt/slides/_rels/slide%1.xml.rels").arg(number)),
                                                "(slideLayout\\d+.xml)");
            const QByteArray layout = parts->value("ppt/slideLayouts/" + layoutName);
            textOf(layout);
            const QByteArray title = captured(layout, "<p:ph type=\"title\"(.*?)</a:lstStyle>").toUtf8();
            const int twoLines = captured(title, " sz=\"(\\d+)").toInt() * 127 * 12 / 5; // In EMU, at a line height of 1.2.
            QCOMPARE_GE(captured(title, " y=\"(\\d+)").toInt() + captured(title, " cy=\"(\\d+)").toInt() - twoLines, 6 * 12700);
            const QString box = captured(layout, "<p:ph [^>]*type=\"body\".*?(<a:xfrm>.*?</a:xfrm>)");
            const int textBottom = captured(box, " y=\"(\\d+)").toInt() + captured(box, " cy=\"(\\d+)").toInt();
            QVERIFY(textBottom > 0 && textBottom <= captured(slide, "<p:pic>.*?<a:off [^>]*y=\"(\\d+)").toInt());
        }
        const QByteArray first = read("slides.pptx");
        QCOMPARE(exportTo("slides.pptx").code, 0);
        QVERIFY(read("slides.pptx") == first);
    }

    SLOW void aDeckWithoutATitleSlideHasTheSlidesOfThePdf()
    {
        SKIP_WITHOUT("pandoc");
        const QList<SavedRun> steps = m_steps.sliced(1, 1);
        QVERIFY(saveRuns(steps, path("untitled.retrylab")));
        QCOMPARE(retrylabRun({"lecture", path("untitled.retrylab"), "-o", path("untitled.pptx")}).err, "");
        const auto parts = unpackZip(read("untitled.pptx"));
        QVERIFY(parts && textOf(parts->value("ppt/slides/slide1.xml")).startsWith("1. Two commits"));
        QCOMPARE(parts->keys().filter("ppt/slides/slide").size(), lectureSlides(steps, Scheme::Light).pages.size());
    }

    SLOW void nothingOfPandocsTemplateOrTheMachineIsLeft()
    {
        SKIP_WITHOUT("pandoc");
        const QRegularExpression foreign(
            "Presentation Title|Microsoft (Macintosh|Word)|<TotalTime|dcterms:(created|modified)|run-\\d|" +
            QRegularExpression::escape(QDir::tempPath()));
        for (const char *name : {"clean.pptx", "clean.docx"}) {
            QCOMPARE(exportTo(name).err, "");
            const auto parts = unpackZip(read(name));
            QVERIFY(parts && parts->value("docProps/core.xml").contains("Retries in week 7"));
            for (const QString &part : parts->keys().filter(".xml")) {
                textOf(parts->value(part));
                QCOMPARE(foreign.match(QString(parts->value(part))).captured(), "");
            }
        }
    }

    void anAnswerStaysOnThePageOfItsEvidence()
    {
        SKIP_WITHOUT("pandoc");
        QCOMPARE(exportTo("handout.docx").err, "");
        const auto parts = unpackZip(read("handout.docx"));
        QVERIFY(parts);
        const QString styles = parts->value("word/styles.xml"), body = parts->value("word/document.xml");
        textOf(styles.toUtf8());
        QVERIFY(textOf(body.toUtf8()).contains("2. Two commits") && body.contains("w:w=\"11906\""));
        QStringList blocks{QString()}; // A page can end only between two of them.
        const QRegularExpression paragraph("<w:p ?/>|<w:p>.*?</w:p>", QRegularExpression::DotMatchesEverythingOption);
        for (const QRegularExpressionMatch &match : paragraph.globalMatch(body)) {
            blocks.last() += match.captured();
            if (!keepsWithNext(styles, captured(match.captured(), "<w:pStyle w:val=\"(\\w+)\"")))
                blocks << QString();
        }
        const QStringList answers = blocks.filter("\"Heading2\"");
        QCOMPARE(answers.size(), 3);
        QVERIFY(answers.constLast().contains(">4. "));
        for (const QString &answer : answers)
            QVERIFY(answer.contains("<pic:pic") && answer.contains("Rows in jobs") && !answer.contains("\"Heading1\""));
        QVERIFY(answers.constLast().contains("Rows in charges: 2") && answers.constLast().contains(">(attempt)<"));
        QCOMPARE(answers.constLast().count(">×2 duplicate<"), 2);
        QVERIFY(captured(body, "(<w:tc>.*?</w:tc>)").contains("<w:keepNext/>") &&
                !body.contains(QChar(0x200b))); // For LibreOffice.
    }

    /// Otherwise LibreOffice breaks a word such as COMMIT after any letter.
    SLOW void latinTextOfAKoreanHandoutIsEnglish()
    {
        SKIP_WITHOUT("pandoc");
        Language::use("ko");
        QCOMPARE(exportTo("korean.docx").err, "");
        const QString language = captured(unpackZip(read("korean.docx"))->value("word/styles.xml"), "(<w:lang [^>]*>)");
        QVERIFY2(language.contains("w:val=\"en") && language.contains("w:eastAsia=\"ko"), qPrintable(language));
    }

    SLOW void aMissingOrFailingPandocLeavesTheFile()
    {
        const QString pandoc = QStandardPaths::findExecutable("pandoc");
        SKIP_WITHOUT("pandoc");
        QVERIFY(QDir().mkpath(path("bin")));
        write("kept.docx", "my edits");
        const auto variables = withVariables({{"PATH", path("bin").toUtf8()}});
        const QByteArray start = "#!/bin/sh\ncase \"$*\" in --version|*--print-default-data-file*) exec '" + pandoc.toUtf8() +
                                 "' \"$@\";; esac\n";
        const QList<std::pair<QByteArray, QString>> failures{
            {{}, "pandoc.org/installing"},
            {start + "echo PK half >\"$2\"; echo no space >&2; exit 1", "no space"},
            {start + "echo PK half >\"$2\"; kill -9 $$", "Pandoc failed"},
            {start + "exit 0", "no document"},
            {"#!/bin/sh\n[ $# = 1 ] || echo PK >\"$2\"", "2.15 or later"},
            {"#!/bin/sh\necho pandoc 2.14.2", "Pandoc 2.14.2 is too old"},
            {"#!/bin/sh\necho pandoc.exe 2.9.2.1", "Pandoc 2.9.2.1 is too old"},
            {"#!/bin/sh\necho pandoc 2.15", "no document"},
            {"#!/bin/sh\necho pandoc 3.1", "no document"},
        };
        for (const auto &[script, message] : failures) {
            if (!script.isEmpty())
                write("bin/pandoc", script);
            const Ended ended = exportTo("kept.docx");
            QVERIFY2(ended.code == 3 && ended.err.contains(message), qPrintable(ended.err));
            QCOMPARE(read("kept.docx"), "my edits");
        }

        write("bin/pandoc",
              start + "echo PK half >\"$2\"; echo $$ >'" + path("pid").toUtf8() + "'; kill $PPID; exec /bin/sleep 600");
        QVERIFY(exportTo("kept.docx").code != 0);
        QCOMPARE(read("kept.docx"), "my edits");
        QFile state("/proc/" + read("pid").trimmed() + "/stat");
        QVERIFY(!read("pid").isEmpty());
        const auto isGone = [&state] {
            state.close();
            return !state.open(QIODevice::ReadOnly) || state.readAll().contains(") Z");
        };
        QTRY_VERIFY(isGone());
    }
};

RETRYLAB_TEST(TestOffice)
#include "tst_office.moc"
