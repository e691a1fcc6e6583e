#include "export/runfile/runfile.h"
#include "ui/window/pagestest.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/steps/stepeditor.h"
#include "views/tables/rowsmodel.h"

#include <QMenu>
#include <QSpinBox>

using namespace retrylab;

class TestCutThePower : public QObject, PagesTest
{
    Q_OBJECT

    QListWidget *outcomes() const { return m_window->view().findChild<QListWidget *>("cutOutcomes"); }
    const StorageLayers &layers() const { return m_window->view().findChild<LayersView *>()->layers(); }

    void chooseJournal(const QString &journal) { clickSegment("journalMode", journal == u"WAL" ? 1 : 0); }
    QString chosenIn(const char *name) const
    {
        const auto *control = find<SegmentedControl>(name);
        return control->segment(control->current())->text();
    }
    void chooseCut(const QString &journal, const QString &level)
    {
        openWindow({1366, 768});
        fullSpeed();
        pickDesign("one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        chooseJournal(journal);
        chooseIn("synchronous", level);
        clickGap(6); // After the reply.
    }
    void run()
    {
        const quint64 before = now().fold();
        press("run");
        waitForNext(before);
    }
    void waitForNext(quint64 before)
    {
        QTRY_VERIFY(now().fold() != before);
        settle();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void aLostCommitIsShownAndOneClickPreventsIt()
    {
        chooseCut("WAL", "NORMAL");
        run();
        QCOMPARE(now().verdict(), Verdict::Lost);
        QVERIFY(headlineDetail().contains("simulated", Qt::CaseInsensitive));
        QCOMPARE(column("jobs", 0), QStringList{"lost"});
        QVERIFY(find<QTableView>("requests")->model()->index(0, 0).data(RowsModel::GoneRole).toBool());
        showLabTab(TraceColumn::Storage);
        QVERIFY(layers().layers[StorageLayers::PageCache].isWiped);
        QCOMPARE(countsByShell(file()), "0,0"); // The user's file is untouched.
        QCOMPARE(LabFile::journalOf(file()), Journal::Delete);

        auto *safer = find<QPushButton>("nextStep");
        QTRY_VERIFY(safer->isVisible());
        QCOMPARE(safer->text(), "Fix: synchronous = FULL");
        const quint64 before = now().fold();
        QTest::mouseClick(safer, Qt::LeftButton);
        waitForNext(before);
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(chosenIn("synchronous"), "FULL");
        QVERIFY(!outcomes()->isVisible());
        QCOMPARE(nextStep(), ""); // The guarantees are switched off.
    }

    void aDesignOfOnesOwnIsCutLikeAnyOther()
    {
        openWindow({1366, 768});
        fullSpeed();
        pickDesign("one-commit");
        showDesigns();
        auto *editor = find<StepEditor>();
        for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Down, Qt::Key_Delete}) // Removes the lookup.
            QTest::keyClick(editor, key);
        const Design mine = editor->shownDesign();
        QCOMPARE(mine.steps.size(), 5);

        turnTo(MainWindow::Page::Lab);
        QMenu *designs = find<QToolButton>("designs")->menu();
        Q_EMIT designs->aboutToShow();
        const QList<QAction *> entries = designs->findChildren<QAction *>();
        const auto entry = std::ranges::find_if(entries, [](const QAction *one) { return one->text() == "My design"; });
        QVERIFY(entry != entries.end());
        (*entry)->trigger();
        chooseFailure(Fault::Kind::PowerCut);
        chooseJournal("WAL");
        chooseIn("synchronous", "NORMAL");
        clickGap(5); // After the reply.
        run();
        QCOMPARE(now().experiment().design.steps, mine.steps);
        QCOMPARE(now().verdict(), Verdict::Lost);
        QCOMPARE(column("jobs", 0), QStringList{"lost"});
        showLabTab(TraceColumn::Storage);
        QVERIFY(layers().layers[StorageLayers::PageCache].isWiped);
        QCOMPARE(outcomes()->count(), 2);

        chooseIn("synchronous", "FULL");
        run();
        QCOMPARE(now().experiment().design.steps, mine.steps);
        QCOMPARE(now().verdict(), Verdict::Once);
    }

    void aClientThatGaveUpIsNotBlamedOnTheDisk()
    {
        chooseCut("WAL", "NORMAL");
        Experiment experiment = LabTest::experiment(u"deferred-begin", "before-reply");
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = {Journal::Wal, Synchronous::Normal};
        experiment.clients = 10;
        m_window->view().setExperiment(experiment);
        run();
        QStringList labels;
        for (int row = 0; row < outcomes()->count(); ++row)
            labels << outcomes()->item(row)->text();
        QVERIFY2(!labels.filter("not done").isEmpty(), qPrintable(labels.join("; ")));
        QCOMPARE(labels.filter("not done").filter("disk"), QStringList());
    }

    void everyOutcomeIsOneClickAway()
    {
        chooseCut("DELETE", "OFF");
        run();
        QCOMPARE(now().verdict(), Verdict::Corrupt);
        QVERIFY(!find<QAction>("retry")->isEnabled());
        QVERIFY(outcomes()->whatsThis().contains("A sample"));
        const QList<Verdict> expected{Verdict::Corrupt, Verdict::Lost, Verdict::Lost, Verdict::Half, Verdict::Once};
        QCOMPARE(outcomes()->count(), expected.size());
        for (const int row : {4, 3, 1, 0}) {
            const quint64 before = now().fold();
            outcomes()->scrollToItem(outcomes()->item(row));
            QTest::mouseClick(outcomes()->viewport(), Qt::LeftButton, {},
                              outcomes()->visualItemRect(outcomes()->item(row)).center());
            waitForNext(before);
            QCOMPARE(now().verdict(), expected[row]);
            QVERIFY(outcomes()->item(row)->text().startsWith("● " + verdictWord(expected[row])));
            QVERIFY(headlineDetail().contains("simulated", Qt::CaseInsensitive));
        }
        chooseFailure(Fault::Kind::Kill); // Back on the user's file, without a question about its rows.
        run();
        QCOMPARE(countsByShell(file()), "1,1");
        QVERIFY(!outcomes()->isVisible() && m_window->session().copy().isEmpty());
    }

    void thePredictionIsAskedBeforeTheRowsAreLost()
    {
        chooseCut("DELETE", "FULL");
        find<QAction>("asks")->trigger();
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(find<QPushButton>("predict1")->isVisible());
        QVERIFY(!now().cut() && !outcomes()->isVisible());
        click<QPushButton>("predict1");
        settle();
        QVERIFY2(feedback().startsWith("You predicted 1; the result is 0."), qPrintable(feedback()));
    }

    void existingRowsAreCopiedAndLeftAlone()
    {
        chooseCut("DELETE", "FULL");
        chooseFailure(Fault::Kind::Kill);
        run();
        m_window->view().settings().edit([](Experiment &experiment) {
            experiment.emptyFirst = false;
            experiment.fault.kind = Fault::Kind::PowerCut;
            experiment.request.rid = "request-8";
        });
        run();
        QCOMPARE(now().verdict(), Verdict::Lost);
        QCOMPARE(column("requests", 2), (QStringList{"request-7", "request-8"}));
        QCOMPARE(now().counts(), (Counts{1, 1}));
        QCOMPARE(countsByShell(file()), "1,1");
    }

    void everyKillPointShowsTheWorstOutcome()
    {
        chooseCut("WAL", "OFF");
        trigger("showGuarantees");
        QTRY_COMPARE(m_window->view().figureContent().outcomes.size(), 7);
        const auto results = m_window->view().figureContent().outcomes;
        for (int point = 0; point < 7; ++point)
            QCOMPARE(results[point].verdict, point == 6 ? Verdict::Lost : Verdict::Once);
        QCOMPARE(killPointOutcomes(), QStringList(6, "once") << "lost");
    }

    void aCellOfTheGridOpensItsRun()
    {
        chooseCut("DELETE", "FULL");
        click<QToolButton>("compareLevels");
        auto *grid = find<LevelGridView>();
        QTRY_VERIFY(grid->itemCount() == 40 && grid->grid().isComplete());
        QCOMPARE(grid->itemText(6), "kill, any level; after reply: once");
        QCOMPARE(grid->itemText(22), "power cut, NORMAL; after reply: lost, once");
        QVERIFY2(grid->itemText(23).startsWith("power cut, NORMAL; inside a commit: corrupt"), qPrintable(grid->itemText(23)));
        QVERIFY(headlineDetail().contains("is EXTRA") && headlineDetail().contains("WAL"));
        QCOMPARE(m_window->view().figureContent().parts(), QList{FigurePart::Grid});
        quint64 before = now().fold();
        QTest::mouseClick(grid, Qt::LeftButton, {}, grid->cellRect(2, 6).center().toPoint());
        waitForNext(before);
        QVERIFY(!grid->isVisible());
        QCOMPARE(now().experiment().file.synchronous, Synchronous::Normal);
        QCOMPARE(now().verdict(), Verdict::Lost);

        click<QToolButton>("compareLevels");
        QVERIFY(grid->grid().isComplete());
        before = now().fold();
        for (const Qt::Key key : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Return})
            QTest::keyClick(grid, key);
        waitForNext(before);
        QCOMPARE(now().experiment().file.synchronous, Synchronous::Extra);
        QCOMPARE(now().verdict(), Verdict::Once);
    }

    void theKillPointOfACellStaysVisibleInALowWindow()
    {
        chooseCut("DELETE", "FULL");
        m_window->resize(1280, 690);
        click<QToolButton>("compareLevels");
        auto *grid = find<LevelGridView>();
        QTRY_VERIFY(grid->itemCount() == 40 && grid->grid().isComplete());
        const quint64 before = now().fold();
        QTest::mouseClick(grid, Qt::LeftButton, {}, grid->cellRect(2, 6).center().toPoint());
        waitForNext(before);
        QVERIFY(find<QToolButton>("ownSettings")->isVisible() && !find<QLabel>("levelNote")->isVisible());
        QTRY_VERIFY(killPoints().visibleRegion().boundingRect().bottom() == killPoints().rect().bottom());
        click<QToolButton>("ownSettings");
        QVERIFY(find<QLabel>("levelNote")->isVisible());
    }

    void theChoiceAndASavedRunSurviveARestart()
    {
        chooseCut("WAL", "NORMAL");
        chooseClients(u"3");
        run();
        const QString path = m_folder->filePath("cut.retrylab");
        QVERIFY(saveRuns({{m_window->view().runs().constFirst()}}, path));
        QVERIFY(m_window->close());
        openWindow({1366, 768});
        QCOMPARE(chosenIn("failure"), "Power cut");
        m_window->openGiven(path, false);
        QTRY_VERIFY(outcomes()->isVisible());
        QCOMPARE(outcomes()->count(), 4); // The cut follows three commits, of which none, one, two or all survive.
        QVERIFY(column("jobs", 0).contains("lost"));
    }

    void theDurabilityPageLeadsToTheSameRun()
    {
        chooseCut("DELETE", "NORMAL");
        turnTo(MainWindow::Page::Durability);
        waitForCut();
        auto *steps = powerCut()->findChild<CommitStepList *>();
        QTest::mouseClick(steps, Qt::LeftButton, {}, steps->pointCentre(steps->itemCount() - 3));
        QVERIFY(headlineDetail().contains("after “fsync the database”"));
        const quint64 before = now().fold();
        click<QToolButton>("openCut");
        waitForNext(before);
        QCOMPARE(tabs()->currentIndex(), int(MainWindow::Page::Lab));
        QVERIFY(now().kill() && now().kill()->powerCut);
        QCOMPARE(now().workers().constFirst().nextOp.value_or(FileOp()).kind, FileOpKind::Delete);
        QCOMPARE(now().verdict(), Verdict::Once);
    }
};

RETRYLAB_TEST(TestCutThePower)
#include "tst_cutthepower.moc"
