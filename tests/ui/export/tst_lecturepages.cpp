#include "export/lecture/chapterlecture.h"
#include "export/lecture/lecturehandout.h"
#include "export/lecture/lecturenotes.h"
#include "export/lecture/slide.h"
#include "export/lecture/slideanswer.h"
#include "export/lecturepages.h"
#include "export/office/referencedocument.h"
#include "export/textprobe.h"
#include "narration/prediction.h"
#include "support/i18n/language.h"
#include "support/samplelecture.h"
#include "support/terminal.h"
#include "support/tools.h"
#include "export/figurefile.h"
#include "ui/export/printedfigure.h"

#include <QDir>
#include <QPainter>
#include <QProcess>
#include <QXmlStreamReader>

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
        return process.waitForFinished(waitLimitMs()) && process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
    }
    QByteArray read(const QString &name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Converts the Markdown file with Pandoc, and unpacks the result into a folder named after the format.
    bool convert(const QString &name, const QString &format) const
    {
        const QFileInfo file(m_folder.filePath(name));
        const QString folder = file.dir().filePath(format), output = folder + '.' + format;
        return runProgram("pandoc", {"--fail-if-warnings", "--resource-path", file.path(), file.filePath(), "-o", output}).code ==
                   0 &&
               runProgram("python3", {"-m", "zipfile", "-e", output, folder}).code == 0;
    }

    /// An XML part of a PowerPoint or Word file.
    struct OfficePart
    {
        QString text;
        QHash<QString, int> counts; ///< By element name, and by paragraph style.
        QStringList descriptions;

        explicit OfficePart(const QByteArray &xml)
        {
            for (QXmlStreamReader reader(xml); !reader.atEnd();) {
                if (reader.readNext() != QXmlStreamReader::StartElement)
                    continue;
                const QXmlStreamAttributes attributes = reader.attributes();
                ++counts[(reader.name() == u"pStyle" ? attributes.value("w:val") : reader.name()).toString()];
                if (attributes.hasAttribute("descr"))
                    descriptions << attributes.value("descr").toString();
                if (reader.name() == u"t")
                    text += reader.readElementText();
            }
        }
    };

private Q_SLOTS:
    void initTestCase()
    {
        LabTest lab;
        const auto executor = recordChapterLecture(
            lab.folder(), lab.pool(), [this](const Result<QList<SavedRun>> &runs) { m_chapter = runs ? *runs : m_chapter; });
        QTRY_VERIFY(!m_chapter.isEmpty());
        m_own = sampleLecture();
    }
    void cleanup() { Language::use("en"); }

    SLOW void questionsDoNotRevealTheirAnswers()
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
                const bool isOnPaper = !slide.options.isCovered(); // A vote has no answer to work out.
                QVERIFY2(!opening.contains(conclusion) && !worksheet.contains(conclusion), qPrintable(slide.title));
                QVERIFY2(worksheet.contains(caption) == isOnPaper && key.contains(conclusion) == isOnPaper,
                         qPrintable(slide.title));
                QVERIFY2(textOf(slides, page).contains(conclusion), qPrintable(slide.title));

                const auto probe = TextProbe::of(slides.pageSize, slides.pages[page++]);
                const qreal largest = heightOf(std::ranges::max(probe->words(), {}, heightOf));
                QString answer;
                for (const TextProbe::Word &word : probe->words())
                    answer += heightOf(word) > largest - 1 ? word.text : QString();
                QCOMPARE(squeezed(answer), squeezed(slideAnswerOf(step).title));
            }
            QCOMPARE(slides.pages.size(), page);
        }
    }

    void everyFormNumbersAStepByItsPlaceInTheLecture()
    {
        const auto noPicture = [](qsizetype, NotesFigure) { return QStringList{"a.png"}; };
        const QStringList withSlides{lectureHandout(m_own, noPicture), lectureNotes(m_own, noPicture),
                                     lectureDeck(m_own, noPicture)};
        const QStringList onlyRuns{textOf(lectureWorksheet(m_own)), textOf(lectureAnswerKey(m_own))};
        const QString slides = textOf(lectureSlides(m_own, Scheme::Light));
        for (qsizetype i = 1; i < m_own.size(); ++i) {
            const QString heading = QString("%1. %2").arg(i + 1).arg(m_own[i].name);
            QVERIFY(slides.contains(squeezed(QString("%1 of 6").arg(i + 1) + m_own[i].name)));
            QCOMPARE(withSlides.filter("# " + heading).size(), 3);
            QCOMPARE(onlyRuns.filter(squeezed(heading)).size(), m_own[i].isText() ? 0 : 2);
        }
    }

    void onlyTheAnswerMarksAnOptionOrCountsTheRows()
    {
        const SavedRun step{.recording = m_own[1].recording,
                            .options = SlideOptions{SlideOptions::Question::RowsAfterCrash, SlideOptions::AskedAt::BeforeCrash}};
        const Document slides = lectureSlides({step}, Scheme::Light);
        for (const QString &question : {textOf(slides, 0), textOf(lectureWorksheet({step}))})
            QVERIFY2(!question.contains("●") && !question.contains("1job") && !question.contains("payload"),
                     qPrintable(question));
        const auto noPicture = [](qsizetype, NotesFigure) { return QStringList{"a.png"}; };
        for (const QString &answer : {textOf(slides, 1), textOf(lectureAnswerKey({step})), lectureDeck({step}, noPicture),
                                      lectureHandout({step}, noPicture)})
            QVERIFY2(answer.count("●") == 1 && squeezed(answer).contains("●(1,0)"), qPrintable(answer));
    }

    void slidesAreLegible()
    {
        QStringList small;
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const SavedRun &step : m_chapter + QList{longRaceStep()}) {
                const Document slides = lectureSlides({step}, Scheme::Light);
                QCOMPARE(slides.pages.size(), step.isText() ? 1 : 2);
                for (const auto &page : slides.pages) {
                    const auto probe = TextProbe::of(slides.pageSize, page);
                    const bool hasStorage = slideOptions(step).showsStorage && &page == &slides.pages.constLast();
                    for (const TextProbe::Word &word : probe->words()) {
                        const bool isStorage = hasStorage && word.box.left() > 700 && word.box.top() > 150;
                        if (heightOf(word) < (isStorage ? 18.6 : 14)) // 14 pt and 10.5 pt.
                            small << QString("%1: %2").arg(slideTitle(step)).arg(heightOf(word), 0, 'f', 1);
                    }
                }
            }
        }
        small.removeDuplicates();
        QVERIFY2(small.isEmpty(), qPrintable(small.join('\n')));
    }

    void questionsAreLargeAndStateTheirSettingsOnce()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            for (const SavedRun &step : m_chapter + QList{m_own[1]}) {
                if (step.isText())
                    continue;
                const Document slides = lectureSlides({step}, Scheme::Light);
                QCOMPARE(textOf(slides, 0).contains(squeezed(stepSettings(step).constFirst())), step.scenario.isEmpty());
                const auto probe = TextProbe::of(slides.pageSize, slides.pages[0]);
                for (const TextProbe::Word &word : probe->words()) {
                    const bool isSlideNumber = word.box.top() < 45;
                    QVERIFY2(isSlideNumber || heightOf(word) >= 24, qPrintable(slideTitle(step) + ": " + word.text));
                }
            }
        }
    }

    FULL_ONLY void theTableOfGuaranteesIsLegibleInPowerPointAndInAColumn()
    {
        const auto steps = withComputedSlides({*std::ranges::find_if(m_chapter, &SavedRun::isGuaranteeTable)});
        QVERIFY(steps);
        for (const QString &language : Language::all()) {
            Language::use(language);
            const Figure figure = slideFigures(steps->constFirst(), 1, NotesFigure::Guarantees, Scheme::Light,
                                               slideBodyArea.size())
                                      .constFirst();
            const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
            QCOMPARE_GE(heightOf(std::ranges::min(probe->words(), {}, heightOf)), 17); // Of 720.
            FigureOptions narrow;
            narrow.widthMm = figurePresetWidthMm(FigurePreset::Column);
            const Figure column(figureContentOf(steps->constFirst()), narrow);
            if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
                figureImage(column, 3).save(folder + "/designs-column-" + language + ".png");
            QCOMPARE_GE(PrintedFigure(column).smallestPoints, 7.0);
        }
    }

    void tablesShowTheMomentAskedAbout()
    {
        const SavedRun step = *std::ranges::find(m_chapter, QString("effect-only"), &SavedRun::scenario);
        for (const QString &text : {textOf(lectureSlides({step}, Scheme::Light), 1), textOf(lectureAnswerKey({step}))})
            QVERIFY2(text.contains("rightafterthecrash") && text.contains("resultnorows") && text.count("norows") == 1,
                     qPrintable(text));
    }

    void tablesShowAllRowsThatFit()
    {
        const QString text = textOf(lectureSlides({m_own[4]}, Scheme::Light), 1);
        QVERIFY2(text.contains("jobsidpayload") && !text.contains("morerow"), qPrintable(text));
    }

    SLOW void pandocKeepsEveryTextPictureAndTable()
    {
        SavedRun pair = m_own[2];
        pair.comparedRun = m_own[1].recording;
        pair.name = pair.words = R"(It's "quoted" -- <b>$x$</b>)";
        pair.conclusion = QString("A long conclusion. ").repeated(30).trimmed();
        const QList<SavedRun> steps = m_chapter + QList{pair};
        QVERIFY(saveRuns(steps, m_folder.filePath("all.retrylab")));
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            QVERIFY(saveRuns(m_own + QList{pair, longRaceStep()}, folder + "/own-lecture.retrylab"));
        QCOMPARE(lecture({"all.retrylab", "--as", "notes", "-o", "all"}), 0);
        QVERIFY(convert("all/notes.md", "pptx") && convert("all/handout.md", "docx"));

        QList<OfficePart> slides;
        for (int i = 1; QFile::exists(m_folder.filePath(QString("all/pptx/ppt/slides/slide%1.xml").arg(i))); ++i)
            slides << OfficePart(read(QString("all/pptx/ppt/slides/slide%1.xml").arg(i)));
        const auto hasOneSlide = [](const SavedRun &step) { return step.isText() && !step.commitCut; };
        QCOMPARE(slides.size(), 2 * steps.size() - std::ranges::count_if(steps, hasOneSlide));
        const OfficePart word(read("all/docx/word/document.xml"));
        for (qsizetype i = 1; i < steps.size(); ++i) {
            QList<OfficePart> own = slides;
            own.removeIf([i](const OfficePart &one) { return !one.text.startsWith(QString("%1. ").arg(i + 1)); });
            const Slide slide = slideOf(steps[i]);
            QVERIFY2(!own.isEmpty() && own[0].text.contains(slide.title) && word.text.contains(slide.title),
                     qPrintable(slide.title));
            if (steps[i].isGuaranteeTable())
                QVERIFY(own[0].descriptions.join(u' ').contains("record first, effect later. Kill: fails (lost). Race: holds."));
            if (steps[i].commitCut)
                QVERIFY(own.constLast().descriptions.join(u' ').contains("OS page cache, lab.sqlite"));
            if (steps[i].isText())
                continue;
            QCOMPARE(own.size(), 2);
            const SlideAnswer answer = slideAnswerOf(steps[i]);
            QVERIFY(own[0].text.contains(slide.caption) && own[0].text.contains(wordsOf(*slide.prediction).first));
            const QString told = squeezed(QString("%1. ").arg(i + 1) + answer.title + answer.question + answer.options.join("") +
                                          answer.choice + answer.explanation);
            QCOMPARE(squeezed(own[1].text), told);
            QVERIFY(squeezed(word.text).contains(told));
            for (const OfficePart &one : own) { // The title, one text box and one picture.
                QCOMPARE((QList{one.counts["sp"], one.counts["pic"], one.counts["tbl"]}), (QList{2, 1, 0}));
                QVERIFY2(one.descriptions.value(0).section("run-", 0, 0).size() > 40, qPrintable(slide.title));
            }
        }
        const QByteArray handout = read("all/handout.md");
        QCOMPARE(word.counts["Heading1"], steps.size() - 1);
        QCOMPARE(word.counts["pic"], handout.count("\n!["));
        QCOMPARE(word.counts["tbl"], handout.count("\n|---"));
        QVERIFY(word.counts["tbl"] > steps.size() && !read("all/notes.md").contains("|---"));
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

    void everyHandoutKeepsTheComparisonAndTheSelectedRequest()
    {
        SavedRun pair = m_own[2], traffic = *std::ranges::find(m_chapter, QString("traffic-duplicates"), &SavedRun::scenario);
        pair.comparedRun = m_own[1].recording;
        traffic.options = SlideOptions{.request = 12};
        QVERIFY(textOf(lectureWorksheet({pair})).contains("RunA:effectfirst"));
        QVERIFY(textOf(lectureSlides({pair}, Scheme::Light), 0).contains(squeezed(firstRunOf(pair).name) + "Thequestion"));
        for (const QString &text :
             {textOf(lectureSlides({pair, traffic}, Scheme::Light)), textOf(lectureAnswerKey({pair, traffic}))})
            QVERIFY2(text.contains("Firstdifference") && text.contains("order-13"), qPrintable(text));
        const QString handout = lectureHandout({pair, traffic}, [](qsizetype, NotesFigure) { return QStringList{"a.png"}; });
        for (const char *table : {"Rows in jobs: 2", "Rows in jobs: 1", "Rows in jobs (this request): 3"})
            QVERIFY2(handout.contains(table), table);
    }

    void theAnswersOfTheChapterVary()
    {
        QStringList answers;
        for (const SavedRun &step : m_chapter) {
            if (const auto question = slideOf(step).prediction; question && question->hasAnswer())
                answers << resultText(*question, endOf(step.recording));
        }
        QCOMPARE(answers.first(6), (QStringList{"1", "REPLAY", "PAYLOAD_CONFLICT", "(0, 0)", "(1, 1)", "(1, 0)"}));
        QVERIFY(answers.count("1") < answers.size() / 2);
    }

    void worksheetsHaveANameLineAndPageNumbers()
    {
        const Document worksheet = lectureWorksheet(m_chapter);
        QVERIFY(textOf(worksheet, 0).contains("Name:6."));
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

    void aContinuedSlideNumbersItsPages()
    {
        Experiment race = longRaceStep().recording.experiment;
        race.clients = race.workers = 20;
        const Document slides = lectureSlides({recordedStep(race, "Race")}, Scheme::Light);
        QVERIFY(slides.pages.size() > 2 && !textOf(slides, 0).contains("Page1"));
        QVERIFY(textOf(slides, 2).contains(QString("Page2of%1").arg(slides.pages.size() - 1)));
    }

    void aLongCaptionStaysTextAndOnThePage()
    {
        const SavedRun run{m_chapter[6].recording, "<b>%1</b> " + QString(5000, 'W'), QString("long words ").repeated(500)};
        for (const Document &document : {lectureSlides({run}, Scheme::Dark), lectureWorksheet({run})})
            QVERIFY(textOf(document).contains("<b>%1</b>"));
        QVERIFY(textOf(lectureWorksheet({run})).contains("Design:effectandrecord"));
        QVERIFY(textOf(lectureAnswerKey({run})).contains("longwords"));
    }

    void copiedTextKeepsItsLettersAndPunctuation_data()
    {
        QTest::addColumn<QByteArray>("locale");
        QTest::newRow("neutral") << QByteArray("C.utf8");
        QTest::newRow("Korean") << QByteArray("ko_KR.utf8");
    }
    void copiedTextKeepsItsLettersAndPunctuation()
    {
        QFETCH(const QByteArray, locale);
        QVERIFY(QFile::link("/usr/lib/locale/C.utf8", m_folder.filePath(locale))); // Only its name matters.
        const auto variables = withVariables({{"LOCPATH", m_folder.path().toUtf8()}, {"LC_ALL", locale}});
        const QString text = "작업은 몇 개일까요? 답: (1, 0), effect, request-7.";
        QVERIFY(saveRuns({{.recording = {}, .words = text, .name = "제목"}}, m_folder.filePath("text.retrylab")));
        QCOMPARE(lecture({"text.retrylab", "--lang", "ko", "-o", "text.pdf"}), 0);
        QProcess reader;
        reader.start("pdftotext", {m_folder.filePath("text.pdf"), "-"});
        QVERIFY(reader.waitForFinished(waitLimitMs()));
        const QString copied = QString::fromUtf8(reader.readAllStandardOutput());
        QVERIFY2(squeezed(copied).contains(squeezed(text)), qPrintable(copied));
    }

    void scriptedActionsAreNotCalledManual()
    {
        for (const SavedRun &step : std::as_const(m_chapter))
            QCOMPARE(slideOf(step).interventions.filter("Manual"), QStringList());
    }

    SLOW void theSuppliedLectureGivesTheSameBytes()
    {
        for (const char *name : {"a.retrylab", "b.retrylab"})
            QCOMPARE(lecture({"-o", name}), 0);
        QVERIFY(!read("a.retrylab").isEmpty() && read("a.retrylab") == read("b.retrylab"));
    }

    void slidesGiveTheSameBytes_data()
    {
        QTest::addColumn<QStringList>("input");
        Sample sample = Sample::of({"without the guarantees"}); // Each export searches them again.
        sample.newRow("without the guarantees") << QStringList{"runs.retrylab"};
        sample.newRow("the supplied lecture") << QStringList();
    }
    SLOW EXHAUSTIVE void slidesGiveTheSameBytes()
    {
        QFETCH(const QStringList, input);
        QList<SavedRun> steps = m_chapter;
        steps.removeIf([](const SavedRun &step) { return step.isGuaranteeTable(); });
        QVERIFY(saveRuns(steps, m_folder.filePath("runs.retrylab")));
        for (const char *name : {"a.pdf", "b.pdf"})
            QCOMPARE(lecture(input + QStringList{"-o", name}), 0);
        QVERIFY(read("a.pdf").startsWith("%PDF") && read("a.pdf") == read("b.pdf"));
    }

    SLOW void everyKindIsWritten()
    {
        QVERIFY(saveRuns(m_chapter.sliced(6, 2), m_folder.filePath("two.retrylab")));
        QCOMPARE(lecture({"two.retrylab", "--as", "worksheet", "-o", "sheet.pdf"}), 0);
        QVERIFY(read("sheet.pdf").startsWith("%PDF") && read("sheet-answers.pdf").startsWith("%PDF"));
        QCOMPARE(lecture({"two.retrylab", "-o", "figures", "--format", "svg"}), 0);
        QCOMPARE(QDir(m_folder.filePath("figures")).entryList(QDir::Files), (QStringList{"run-01.svg", "run-02.svg"}));
        QCOMPARE(lecture({"two.retrylab", "--as", "notes", "-o", "notes"}), 0);
        const QStringList noteFiles = QDir(m_folder.filePath("notes")).entryList({"*.png"});
        QCOMPARE(noteFiles.size(), 8);
        for (const QString &name : noteFiles)
            QVERIFY((read("notes/notes.md") + read("notes/handout.md")).contains("](" + name.toUtf8()));
        QVERIFY(read("sheet.pdf").contains("/Lang (en)"));
        QCOMPARE(lecture({"two.retrylab", "-o", "two.html"}), 0);
        QVERIFY(read("two.html").contains(slideOf(m_chapter[7]).conclusion.toUtf8()));

        const QByteArray input = read("two.retrylab");
        for (const char *mistake : {"two.retrylab -o two.retrylab", "two.html -o two.retrylab --as slides", "-o x.doc",
                                    "--as figures -o -", "missing.retrylab -o x.pdf", "two.retrylab -o sheet.pdf --as page"})
            QVERIFY2(lecture(QString(mistake).split(' ')) == 2, mistake);
        QCOMPARE(read("two.retrylab"), input);
    }
};

RETRYLAB_TEST(TestLecturePages)
#include "tst_lecturepages.moc"
