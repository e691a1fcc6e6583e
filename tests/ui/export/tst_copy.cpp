// What is on screen reaches the clipboard, a figure and the lecture.
#include "export/blocks/tableblock.h"
#include "export/figuredialog.h"
#include "export/figurefile.h"
#include "export/lecture/scenario.h"
#include "export/partfigure.h"
#include "export/parttext.h"
#include "export/shownpart.h"
#include "export/textprobe.h"
#include "model/experiment/clientmode.h"
#include "pages/lab/presentation/sidebyside.h"
#include "support/i18n/language.h"
#include "ui/export/pairwords.h"
#include "ui/export/printedfigure.h"
#include "ui/window/windowtest.h"
#include "views/durability/commitsteplist.h"
#include "views/durability/pagetilesview.h"
#include "views/explanation/headlinebar.h"
#include "views/timeline/overviewview.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"

#include <QClipboard>
#include <QLineEdit>
#include <QListWidget>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QStatusBar>
#include <QTableWidget>
#include <QTreeWidget>

using namespace retrylab;

class TestCopy : public QObject, private WindowTest
{
    Q_OBJECT

    static const QMimeData &copied() { return *QGuiApplication::clipboard()->mimeData(); }
    static QImage imageOfPart(QWidget &part) { return clipboardImage(figureOfPart(part)); }
    static QImage imageOfPage(const QWidget &window) { return clipboardImage(figureOfPage(window)); }
    TimelineView &diagram() const { return *m_window->view().findChild<TimelineView *>(); }
    SideBySide *comparison() const { return m_window->view().comparisons().view(); }

    void runWith(QStringView design, ClientMode mode = ClientMode::Continuous, int clients = 0)
    {
        Experiment experiment = LabTest::experiment(design, "before-insert-record");
        if (clients > 0)
            setClientsWithDefaults(experiment, clients, mode);
        if (experiment.isTraffic())
            experiment.trafficRequests = 40;
        m_window->view().setExperiment(experiment);
        fullSpeed();
        press("run");
        settle();
    }

    QImage pressCopy(QWidget *focus) const
    {
        QGuiApplication::clipboard()->clear();
        focus->setFocus();
        QTest::keySequence(m_window.get(), QKeySequence::Copy);
        return QGuiApplication::clipboard()->image();
    }

    /// The texts of the page's copy. Fails the test if one is cut, or if copying changes the window.
    QStringList copiedWords(const QString &name) const
    {
        const auto geometries = [this] {
            QList<QRect> places;
            finishLayout();
            for (const QWidget *part : shownPartsOf(*m_window))
                places << part->geometry();
            return places;
        };
        const QList<QRect> before = geometries();
        const std::optional<Figure> figure = figureOfPage(*m_window);
        if (!QTest::qVerify(figure.has_value(), "there is a figure", qPrintable(name), __FILE__, __LINE__))
            return {};
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            clipboardImage(figure).save(folder + "/copy-" + name + ".png");
        const auto probe = TextProbe::of(figure->size(), [&figure](QPainter &painter) { figure->paint(painter); });
        QStringList words;
        for (const TextProbe::Word &word : probe->words()) {
            const bool isWhole = QRectF({}, figure->size()).contains(word.box) && !word.text.endsWith(u'…') && word.text != "?";
            QTest::qVerify(isWhole, "the text is whole", qPrintable(name + ": " + word.text), __FILE__, __LINE__);
            words << word.text;
        }
        QTest::qVerify(geometries() == before, "the window is unchanged", qPrintable(name), __FILE__, __LINE__);
        return words;
    }

    /// Chooses an entry of the context menu, and returns all entries.
    QList<QAction *> rightClick(QWidget *widget, int entry = 0) const
    {
        const QPoint centre = widget->rect().center();
        QContextMenuEvent event(QContextMenuEvent::Mouse, centre, widget->mapToGlobal(centre));
        QApplication::sendEvent(widget, &event);
        auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        if (!menu)
            return {};
        QList<QAction *> actions = menu->actions();
        clickInMenu(*menu, actions.value(entry));
        return actions;
    }

    /// Saves the lecture with a text slide at its end, and opens the file instead.
    void reopenLecture()
    {
        const QString path = m_folder->filePath("lecture.retrylab");
        QVERIFY(saveRuns({lecture().slides().constLast(), SavedRun()}, path));
        lecture().close();
        m_window->openGiven(path);
        QTRY_COMPARE(lecture().count(), 2);
    }

    /// The kept view comes after the result, and before the next step.
    void present(const std::function<bool()> &isKeptViewShown)
    {
        click<QToolButton>("changeSlideRun");
        QVERIFY(isKeptViewShown());
        click<QPushButton>("keepSlideRun");
        m_window->setPresenting(true);
        if (lecture().current()->comparedRun) // Past run A.
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QVERIFY(m_window->view().playback().hasUnrevealed());
        for (int i = 0; i < 40 && m_window->view().playback().hasUnrevealed(); ++i) {
            QVERIFY(!isKeptViewShown());
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        }
        QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QVERIFY(isKeptViewShown());
        QVERIFY(!imageOfPage(*m_window).isNull());
        QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QVERIFY(find<QLabel>("textSlideTitle")->isVisible() && imageOfPage(*m_window).isNull());
        QTest::keyClick(m_window.get(), Qt::Key_PageUp);
        QVERIFY(!find<QLabel>("textSlideTitle")->isVisible() && isKeptViewShown());
        m_window->setPresenting(false);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void cleanup() { tidyUp(); }

    void aCopiedHeadlineKeepsItsCaveat()
    {
        runWith(u"effect-first");
        auto *bar = m_window->view().findChild<HeadlineBar *>();
        Headline headline{Headline::Kind::Verdict, "Requests: 6. None duplicated or lost.", {}, Verdict::Once};
        bar->showHeadline(headline);
        const int without = imageOfPage(*m_window).height();
        headline.detail = "Only 2 of 5 kill points have been hit.";
        bar->showHeadline(headline);
        QVERIFY(imageOfPage(*m_window).height() > without);
        bar->showHeadline(headline, "Votes for 0: 3");
        QCOMPARE(feedback(), "Votes for 0: 3");
        QCOMPARE(bar->lines().second, headline.detail);
    }

    void copiesTheDesignsWhileTheyAreSearched()
    {
        showDesigns();
        QVERIFY(!pressCopy(find<QWidget>("stepEditor")).isNull());
        QVERIFY(copiedWords("designs").join(u' ').contains("effect first, record later"));
    }

    void anEmptyTableFitsAnyWidth()
    {
        for (const int columns : {0, 1, 2}) {
            QTableWidget table(0, columns);
            table.setHorizontalHeaderLabels(QStringList(columns));
            TableBlock block(FigureLook(Scheme::Light), nullptr, &table, {});
            for (const qreal width : {-1.0, 0.0, 500.0})
                QVERIFY(block.heightFor(width) > 0);
        }
    }

    void copiesPicturesTablesAndText()
    {
        runWith(u"effect-first");
        const QImage page = pressCopy(&diagram().traceView());
        QCOMPARE(qRound(page.dotsPerMeterX() * 0.0254), 300);
        QVERIFY(page.width() > 1500 && page.width() <= 1890 && !copied().hasText());
        QCOMPARE(m_window->statusBar()->currentMessage(), "Picture copied.");

        auto *jobs = find<QTableView>("jobs");
        jobs->selectRow(1);
        QVERIFY(!pressCopy(jobs).isNull());
        QCOMPARE(copied().text().count(u'\n'), 3);
        QCOMPARE(copied().html().count("<tr>"), 3);
        QVERIFY(jobs->selectionModel()->isRowSelected(1));

        auto *path = find<QLabel>("fileStatus");
        path->setSelection(0, 3);
        QVERIFY(pressCopy(path).isNull());
        QCOMPARE(copied().text(), path->text().left(3));
        {
            QPlainTextEdit editor("code", &m_window->view());
            editor.show();
            QVERIFY(!pressCopy(&editor).isNull());
            editor.selectAll();
            QVERIFY(pressCopy(&editor).isNull());
            QCOMPARE(copied().text(), "code");
        }

        QVERIFY(rightClick(find<QTableView>("requests")->viewport(), 1).contains(find<QAction>("deleteRecords")));
        QVERIFY(copied().text().contains("\trid\t") && !copied().hasImage());
        rightClick(jobs->viewport(), 2);
        QVERIFY(QGuiApplication::clipboard()->image().height() >= page.height() && !copied().hasText());
        QCOMPARE(rightClick(diagram().traceView().viewport()).size(), 1);
        QVERIFY(copied().hasImage() && !copied().hasText());
    }

    void copiesOnlyWhatIsShown()
    {
        openPanel("showGuarantees");
        runWith(u"effect-first");
        const QImage end = imageOfPart(diagram());
        const QRect addButton = find<QToolButton>("addRun")->geometry();
        find<QSlider>("rewind")->setValue(4);
        QVERIFY(imageOfPart(diagram()) != end);
        pressCopy(find<QTableView>("jobs"));
        QCOMPARE(copied().text().count(u'\n'), 1);
        QCOMPARE(m_window->view().figureContent().position, 4);
        QVERIFY(!isUsualPart(FigurePart::Matrix, m_window->view().figureContent()));
        QVERIFY(find<QToolButton>("addRun")->isVisible() && find<QPushButton>("resume")->isVisible());
        QCOMPARE(find<QToolButton>("addRun")->geometry(), addButton);

        QCOMPARE(m_window->view().figureContent().outcomes.size(), 5);
        const auto exportedVerdicts = [this] {
            return std::ranges::count_if(m_window->view().sheets().constLast().second.rows, [](const QVariantList &row) {
                return row.contains("once") || row.contains("duplicate");
            });
        };
        QCOMPARE(exportedVerdicts(), 5);
        m_window->view().predictions().setRequired(true);
        QVERIFY(m_window->view().figureContent().outcomes.isEmpty());
        QCOMPARE(exportedVerdicts(), 0);
    }

    void aCopyHasEveryStepAndNoControls()
    {
        m_window->resize(1600, 768);
        Experiment race = LabTest::experiment(u"effect-first", "before-reply");
        race.clients = race.workers = 3;
        race.sharedRequest = true;
        m_window->view().setExperiment(race);
        fullSpeed();
        press("run");
        settle();
        QVERIFY(!diagram().traceView().hiddenRowsText().isEmpty());
        const auto isLookup = [](const Event &event) { return event.kind == EventKind::StepDone && event.step == 0; };
        const QStringList words = copiedWords("race");
        QCOMPARE(words.filter("SELECT").size(), std::ranges::count_if(m_window->session().timeline().events(), isLookup));

        runWith(u"effect-first", ClientMode::Continuous, 5);
        auto *jobs = find<QTableView>("jobs");
        jobs->verticalScrollBar()->setValue(0);
        const QString text = copiedWords("traffic").join(u' ');
        QVERIFY2(text.contains("more rows") && !text.contains("Kill"), qPrintable(text));
        const QImage top = imageOfPart(*jobs->parentWidget());
        jobs->scrollToBottom();
        QVERIFY(imageOfPart(*jobs->parentWidget()) != top);
    }

    void aCopyKeepsTheSelectionAndTheMoment()
    {
        runWith(u"effect-first");
        QVERIFY(copiedWords("end").join(u' ').contains("duplicate"));
        auto *jobs = find<QTableView>("jobs");
        const QImage plainTable = imageOfPart(*jobs->parentWidget()), plainDiagram = imageOfPart(diagram());
        jobs->selectRow(1);
        QVERIFY(imageOfPart(*jobs->parentWidget()) != plainTable && imageOfPart(diagram()) != plainDiagram);
        copiedWords("selected");
        find<QSlider>("rewind")->setValue(int(m_window->view().playback().crashPosition()));
        const QString text = copiedWords("crash").join(u' ');
        QVERIFY2(text.contains("killed") && !text.contains("duplicate") && !text.contains("twice") &&
                     !text.contains("worker 2") && text.contains("rewound"),
                 qPrintable(text));
    }

    SLOW void everyPageCanBeCopied()
    {
        copiedWords("first");
        m_window->view().setExperiment(findScenario(u"delete-full")->experiment());
        fullSpeed();
        press("run");
        settle();
        copiedWords("power-cut");
        showLabTab(TraceColumn::Storage);
        QVERIFY(copiedWords("storage").join(u' ').contains("page cache"));
        click<QToolButton>("compareLevels");
        QTRY_VERIFY(m_window->view().figureContent().grid);
        copiedWords("grid");
        m_window->view().setExperiment(LabTest::experiment(u"effect-first"));
        for (const auto page : {MainWindow::Page::Durability, MainWindow::Page::Retention}) {
            m_window->showPage(page);
            const PageView *shown = find<Pages>()->current();
            QTRY_VERIFY(shown->asSlide() && shown->startAction() != PageView::StartAction::Stop);
            QVERIFY(copiedWords(QString("page-%1").arg(int(page))).size() > 10);
            if (page == MainWindow::Page::Durability)
                QCOMPARE(
                    PrintedFigure(*figureOfPage(*m_window)).problem({"DELETE with synchronous=FULL", "delete the journal"}, 140),
                    "");
        }
        showDesigns();
        const QList<QLineEdit *> fields = m_window->findChildren<QLineEdit *>();
        QLineEdit *field = *std::ranges::find_if(fields, [](const QLineEdit *one) { return one->isVisible(); });
        field->setFocus();
        field->deselect();
        QVERIFY(!pressCopy(field).isNull());
    }

    void aCopiedRunFitsHalfAPage_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("language");
        Sample sample = Sample::of({"outbox, ko"});
        for (const Design &design : builtInDesigns()) {
            for (const QString &language : Language::all())
                sample.newRow(design.id + ", " + language) << design.id << language;
        }
    }
    EXHAUSTIVE void aCopiedRunFitsHalfAPage()
    {
        QFETCH(QString, design);
        QFETCH(QString, language);
        Language::use(language);
        const auto english = qScopeGuard([] { Language::use("en"); });
        double maxHeightMm = 0;
        const auto problem = [&](const char *name, const QStringList &expected) {
            copiedWords(QString("%1-%2-%3").arg(design, language, name));
            return PrintedFigure(*figureOfPage(*m_window)).problem(expected, maxHeightMm);
        };
        Experiment experiment = LabTest::experiment(design);
        experiment.fault.place = FaultPlace::beforeStep(int(experiment.design.steps.size()) - 2);
        QStringList settings{experiment.design.title(), killLabel(experiment)};
        for (const Fault::Kind kind : {experiment.fault.kind, Fault::Kind::PowerCut}) {
            experiment.fault.kind = kind;
            m_window->view().setExperiment(experiment);
            fullSpeed();
            press("run");
            settle();
            if (kind == Fault::Kind::PowerCut)
                settings << "journal: " + journalWord(experiment.file.journal)
                         << "synchronous: " + synchronousWord(experiment.file.synchronous);
            showLabTab(TraceColumn::Trace);
            maxHeightMm = PrintedFigure::roomFor(m_window->view().figureContent().run.value());
            QCOMPARE(problem(kind == Fault::Kind::PowerCut ? "cut" : "kill", settings), "");
        }
        showLabTab(TraceColumn::Storage);
        QCOMPARE(problem("storage", settings), "");
        showLabTab(TraceColumn::Trace);
        click<QToolButton>("comparePrevious");
        QVERIFY(comparison());
        QCOMPARE(problem("pair", settings), "");
    }

    void aFigureLeavesOutOutcomesThatWereNotRun()
    {
        runWith(u"effect-first");
        QVERIFY(!m_window->view().figureContent().parts().contains(FigurePart::Matrix));
        openPanel("showGuarantees");
        QTRY_VERIFY(m_window->view().figureContent().parts().contains(FigurePart::Matrix));
        FigureContent content = m_window->view().figureContent();
        QCOMPARE(content.outcomes.size(), content.cases.size());
        QVERIFY(!isUsualPart(FigurePart::Matrix, content) && !isUsualPart(FigurePart::KillPointResults, content));
        content.fates.clear();
        QVERIFY(isUsualPart(FigurePart::Matrix, content));
        content.outcomes.remove(0);
        QVERIFY(!isUsualPart(FigurePart::Matrix, content));
    }

    void aCutInsideCommitBecomesALectureStep()
    {
        m_window->showPage(MainWindow::Page::Durability);
        PageView *page = find<Pages>()->current();
        QTRY_VERIFY(page->asSlide());
        for (int press = 0; press < 2; ++press) // The journal still exists.
            QTest::keyClick(page->findChild<CommitStepList *>(), Qt::Key_Up);
        click<QToolButton>("addCommit");
        QVERIFY(page->isVisible());
        QCOMPARE(lecture().count(), 1);
        QVERIFY(lecture().current()->commitCut == (CommitCut{.after = CommitAction::SyncDatabase}));
        showLecturePage();
        QTRY_VERIFY(find<Pages>()->current()->figureContent().commit.analysis);
        const int saved = find<Pages>()->current()->figureContent().commit.cut;
        m_window->setPresenting(true);
        const auto *tiles = m_window->view().findChild<PageTilesView *>();
        auto *steps = m_window->view().findChild<CommitStepList *>();
        QTRY_VERIFY(tiles->isVisible() && tiles->shown().analysis && steps->isVisible());
        QCOMPARE(tiles->shown().cut, saved);
        QTest::mouseClick(steps, Qt::LeftButton, {}, steps->pointCentre(0));
        QCOMPARE(tiles->shown().cut, 0);
        m_window->setPresenting(false); // The presenter's cut is not part of the slide.
        m_window->setPresenting(true);
        QCOMPARE(tiles->shown().cut, saved);
        m_window->setPresenting(false);
        find<QAction>("copyFigure")->trigger();
        QCOMPARE(QGuiApplication::clipboard()->image().size(), QSize(1920, 1080)); // The whole slide.
        const Figure figure(find<Pages>()->current()->figureContent(), {});
        const auto probe = TextProbe::of(figure.size(), [&figure](QPainter &painter) { figure.paint(painter); });
        QString text;
        for (const TextProbe::Word &word : probe->words())
            text += word.text + u' ';
        QVERIFY2(text.contains("lab.sqlite-journal") && text.contains("restores the old pages"), qPrintable(text));
    }

    void cellsStayText()
    {
        QTableWidget table(1, 2);
        table.setItem(0, 0, new QTableWidgetItem("=1+1"));
        table.setItem(0, 1, new QTableWidgetItem("<b>한\t글\n%1"));
        QVERIFY(PartText::of(table).tabSeparated().endsWith("\t'=1+1\t<b>한 글 %1\n"));
        QVERIFY(PartText::of(table).html().contains("<td>&lt;b&gt;한 글 %1</td>"));
        table.item(0, 1)->setText("}\\한");
        QVERIFY(PartText::of(table).rtf().contains("\\u125\\'3f\\u92\\'3f\\u-10916\\'3f}"));
    }

    void keepsTheSelectedRequest_data()
    {
        QTest::addColumn<bool>("isTraffic");
        QTest::newRow("traffic") << true;
        QTest::newRow("several clients") << false;
    }
    SLOW void keepsTheSelectedRequest()
    {
        QFETCH(bool, isTraffic);
        runWith(u"effect-first", isTraffic ? ClientMode::Continuous : ClientMode::DifferentRequests, 5);
        const FigureContent overview = m_window->view().figureContent();
        QCOMPARE(overview.parts().contains(FigurePart::Verdict), isTraffic);
        QVERIFY(!isTraffic || Figure(overview, {}).size().height() < 130 * 96 / 25.4);
        QVERIFY(!diagram().pickRequest(1000));
        for (const Qt::Key key : {Qt::Key_Up, Qt::Key_Up, Qt::Key_Up, Qt::Key_Up, Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(&diagram().overview(), key);
        QCOMPARE(m_window->view().figureContent().request, 1);
        QVERIFY(figureImage(Figure(m_window->view().figureContent(), {}), 1) != figureImage(Figure(overview, {}), 1));

        click<QToolButton>("addRun");
        reopenLecture();
        QCOMPARE(figureContentOf(*lecture().current()).request, 1);
        present([this] { return diagram().openedRequest() == 1; });
    }

    void eachHeadingOfACopiedPairIsAboveItsOwnTrace()
    {
        runWith(u"effect-first");
        QTRY_COMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        click<QPushButton>("nextStep");
        QTRY_COMPARE(now().experiment().design.id, "one-commit");
        settle();
        click<QToolButton>("comparePrevious");

        QWidget &second = *comparison()->findChildren<TimelineView *>().constLast();
        for (const std::optional<Figure> &figure : {figureOfPage(*m_window), figureOfPart(second)}) {
            QVERIFY(figure);
            const PairWords words(*figure);
            QCOMPARE(words.counts("killed"), (QList<qsizetype>{1, 1}));
            QCOMPARE(words.counts("a duplicate"), (QList<qsizetype>{1, 0}));
            QCOMPARE(words.counts("BEGIN IMMEDIATE"), (QList<qsizetype>{0, 2}));
        }
        copiedWords("pair");
    }

    void keepsTheComparison()
    {
        runWith(u"effect-first");
        QVERIFY(!find<QToolButton>("comparePrevious")->isVisible()); // Not with itself.
        runWith(u"one-commit");
        click<QToolButton>("comparePrevious");
        click<QToolButton>("addRun");
        QCOMPARE(lecture().count(), 1);
        reopenLecture();
        const FigureContent content = figureContentOf(*lecture().current());
        QVERIFY(content.showsComparison());
        QCOMPARE(content.clock->run(0).experiment().design.id, "effect-first");
        QCOMPARE(content.clock->run(1).experiment().design.id, "one-commit");
        present([this] { return comparison() != nullptr; });
    }
};

RETRYLAB_TEST(TestCopy)
#include "tst_copy.moc"
