#include "export/runfile/runfile.h"
#include "pages/crash/presentation/sidebyside.h"
#include "pages/crash/raildeck.h"
#include "pages/crash/tablecolumn.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/matrixpanel.h"
#include "widgets/elidedlabel.h"
#include "window/messagebar.h"

#include <QListWidget>
#include <QPushButton>
#include <QSpinBox>
#include <QTableWidget>

using namespace retrylab;

/// The lab page has one subject, and its results about an experiment never change.
class TestSubject : public QObject, WindowTest
{
    Q_OBJECT

    using Marks = QHash<int, Judgement>;

    static QString textOf(const QLabel *label)
    {
        const auto *elided = dynamic_cast<const ElidedLabel *>(label);
        return elided ? elided->text() : label->text();
    }
    LabView &lab() const { return m_window->view(); }
    RailView *rail() const { return lab().findChild<RailView *>(); }
    TraceReader trace() const { return TraceReader(find<TimelineView>()); }
    Marks marks() const { return rail()->fates().value_or(Marks()); }
    QString headline() const { return label("headlineText"); }
    QString status() const { return textOf(find<QLabel>("labStatus")); }
    QString fileStatus() const { return find<QLabel>("fileStatus")->accessibleName(); }
    bool isEnabled(const char *action) const { return find<QAction>(action)->isEnabled(); }
    std::optional<int> runFlag() const { return rail()->flag().run.value_or(KillFlag::RunFault()).gap; }

    static Experiment powerCut(Journal journal, Synchronous level, const char *killPoint = "after-reply")
    {
        Experiment experiment = LabTest::experiment(u"one-commit", killPoint);
        experiment.fault.setCutsPower(true);
        experiment.file.journal = journal;
        experiment.file.synchronous = level;
        return experiment;
    }
    void openWith(const Experiment &experiment)
    {
        openWindow({1366, 768});
        fullSpeed();
        find<QTimer>("sweepPause")->setInterval(0);
        lab().setExperiment(experiment);
    }
    void run()
    {
        const quint64 before = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void retry()
    {
        const int before = now().eventCount();
        press("retry");
        QTRY_VERIFY(now().eventCount() > before);
        settle();
    }
    void step(int times)
    {
        for (int i = 0; i < times; ++i) {
            const std::pair before(now().fold(), now().eventCount());
            press("step");
            QTRY_VERIFY(std::pair(now().fold(), now().eventCount()) != before && !m_window->session().choices().isEmpty());
        }
    }
    void sweep()
    {
        trigger("everyGap");
        QTRY_COMPARE(lab().subject(), PageSubject::Sweep);
    }
    void showGrid()
    {
        trigger("compareLevels");
        const auto *grid = find<LevelGridView>();
        QTRY_VERIFY(grid->itemCount() > 0 && grid->grid().isComplete());
    }
    void compareWith(const QString &design) const
    {
        find<QMenu>("compare")->findChildren<QAction *>("design-" + design).constLast()->trigger();
    }
    void backToLiveRun() const
    {
        for (QPushButton *button : lab().findChildren<QPushButton *>()) {
            if (button->isVisible() && button->text() == "Back to the live run")
                return QTest::mouseClick(button, Qt::LeftButton);
        }
        QFAIL("The button is not visible");
    }
    bool showsText(const QString &text) const
    {
        return std::ranges::any_of(lab().findChildren<QLabel *>(),
                                   [&](const QLabel *one) { return one->isVisible() && textOf(one).contains(text); });
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void retryAfterAPowerCutKeepsTheMarks()
    {
        openWith(powerCut(Journal::Wal, Synchronous::Normal));
        sweep();
        const Marks before = marks();
        QCOMPARE(before.value(6), Verdict::Lost);
        run();
        retry();
        QCOMPARE(now().verdict(), Verdict::Once);
        QCOMPARE(marks(), before);
        QVERIFY2(trace().rowWith("attempt 2") > trace().rowWith("a commit is lost") &&
                     trace().text().contains("a commit is lost"),
                 qPrintable(trace().text()));
    }

    void aMarkComesFromAFreshRun()
    {
        openWith(LabTest::experiment(u"one-commit", "before-reply"));
        step(1);
        press("retry"); // Interferes before the run has crashed.
        settle();
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        retry();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QTRY_COMPARE(marks(), (Marks{{5, Verdict::Once}}));
    }

    void marksOfOtherSettingsAreNotShown()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        sweep();
        run();
        QCOMPARE(marks().size(), 5);
        chooseClients(u"2");
        QVERIFY(marks().isEmpty());

        // The table's results are for two clients, and the run on the diagram had one.
        trigger("outcomeTable");
        QCoreApplication::sendPostedEvents();
        QTRY_VERIFY(!column("matrix", 2).contains("running…"));
        QVERIFY(marks().isEmpty());
        QVERIFY(lab().figureContent().outcomes.isEmpty());
        run();
        QCOMPARE(marks().size(), 5);
    }

    void aSweepUsesTheClients()
    {
        Experiment race = LabTest::experiment(u"lookup-outside-no-key");
        race.clients = 2;
        race.sharedRequest = true;
        openWith(race);
        sweep();
        const Marks swept = marks();
        const Judgement inconclusive(Verdict::Nothing, Qualifier::OtherFault); // The race alone can cause a duplicate.
        QVERIFY(swept.values().contains(inconclusive));
        QVERIFY2(headlineDetail().contains("a race may be the cause"), qPrintable(headlineDetail()));
        for (const int point : {0, 3, 6}) {
            clickGap(point);
            run();
            QCOMPARE(now().verdict(), swept.value(point) == inconclusive ? Verdict::Duplicate : swept.value(point).verdict);
            QCOMPARE(marks(), swept);
        }
    }

    void aSweepIsTheOnlySubject()
    {
        openWith(LabTest::experiment(u"one-commit", "before-reply"));
        run();
        pickDesign("effect-first");
        QCOMPARE(rail()->caption(), "Next run: " + findDesign(u"effect-first")->title());
        clickGap(3);
        sweep();
        QCOMPARE(headline(), "1 of 5 kill points is unsafe.");
        QCOMPARE(column("jobs", 1).size(), 2);
        QCOMPARE(runFlag(), 2);
        QVERIFY(rail()->flag().isPending());
        QCOMPARE(fileStatus(), "recording, not the lab file");
        QVERIFY(!status().contains("workers"));
        QCOMPARE(trace().laneTitles().constLast(), "database");
        for (const char *action : {"retry", "kill", "clockHour"})
            QVERIFY2(!isEnabled(action), action);

        backToLiveRun();
        QVERIFY(isEnabled("retry"));
        QVERIFY(fileStatus().endsWith("lab.sqlite"));
        QCOMPARE(column("jobs", 1).size(), 1);
    }

    void aSweepEndsWithItsResults_data()
    {
        QTest::addColumn<QString>("change");
        for (const char *change : {"comparison", "defaults"})
            QTest::newRow(change) << change;
    }
    void aSweepEndsWithItsResults()
    {
        QFETCH(QString, change);
        openWith(LabTest::experiment(u"effect-only"));
        sweep();
        if (change == "comparison")
            compareWith("one-commit");
        else
            find<QAction>("defaultSettings")->trigger();
        QCOMPARE(lab().subject(), PageSubject::Recording);
        QVERIFY2(!headline().contains("kill point"), qPrintable(headline()));
    }

    void changingTheComparisonStopsASweep()
    {
        openWith(LabTest::experiment(u"effect-only"));
        compareWith("one-commit");
        trigger("everyGap");
        compareWith("effect-first");
        QCOMPARE(find<QToolButton>("tryAll")->text(), "Try all");
        sweep();
        QCOMPARE(find<RailView>("otherRail")->fates().value_or(Marks()).size(), 5);
    }

    void aSweepIsVisibleWhileTheLiveRunAsks()
    {
        openWith(ExperimentModel::defaults());
        lab().setAsks(true);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(find<HeadlineBar>()->isAsking());
        sweep();
        QCOMPARE(marks().size(), 5);
        QCOMPARE(find<QAction>("run")->text(), "Run");
        backToLiveRun();
        QVERIFY(find<HeadlineBar>()->isAsking());
        QVERIFY(marks().isEmpty());
        QCOMPARE(find<QAction>("run")->text(), "Resume");
    }

    void anotherOutcomeOfARecordingRunsLive()
    {
        openWith(powerCut(Journal::Wal, Synchronous::Normal, "before-commit"));
        sweep();
        lab().presenter().stepBack();
        lab().presenter().stepForward();
        auto *outcomes = lab().findChild<QListWidget *>("cutOutcomes");
        QTRY_VERIFY(outcomes->isVisible());
        QCoreApplication::sendPostedEvents();
        QTest::mouseClick(outcomes->viewport(), Qt::LeftButton, {}, outcomes->visualItemRect(outcomes->item(1)).center());
        QTRY_COMPARE(headline(), "1 request, 1 job: done once.");
        QCOMPARE(lab().subject(), PageSubject::LiveRun);
        QCOMPARE(rail()->killGap(), 6);
        QCOMPARE(marks().value(6), Verdict::Lost);
    }

    void savedRunsCannotBeRetried()
    {
        openWith(ExperimentModel::defaults());
        run();
        run();
        click<QPushButton>("comparePrevious");
        QVERIFY(find<SideBySide>()->isVisible());
        QVERIFY(!isEnabled("retry"));
        QVERIFY(!status().contains("synchronous"));
        run();
        QVERIFY(isEnabled("retry"));

        const QString path = m_folder->filePath("saved.retrylab");
        QVERIFY(saveRuns({{lab().runs().constFirst()}}, path));
        m_window->openGiven(path, false);
        QTRY_COMPARE(lab().subject(), PageSubject::Recording);
        QVERIFY(!isEnabled("retry"));
        QCOMPARE(fileStatus(), "recording, not the lab file");
    }

    void theGridHasItsOwnHeadline_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("detail");
        QTest::newRow("wal") << "one-commit"
                             << "In WAL mode, a power cut is unsafe at OFF and NORMAL."
                             << "The lowest level with no unsafe kill point is FULL.";
        QTest::newRow("kill") << "effect-first"
                              << "A kill is unsafe at 1 of 5 kill points."
                              << "The synchronous level does not change the outcome of a kill.";
    }
    void theGridHasItsOwnHeadline()
    {
        QFETCH(QString, design);
        QFETCH(QString, text);
        QFETCH(QString, detail);
        Experiment experiment = LabTest::experiment(design);
        experiment.file.journal = Journal::Wal;
        openWith(experiment);
        run();
        sweep();
        const QString ofSweep = headline();
        openPanel("showExplanation");
        showGrid();
        QCOMPARE(headline(), text);
        QCOMPARE(headlineDetail(), detail);
        QVERIFY(!find<TableColumn>()->isVisible() && !find<QTextEdit>("why")->isVisible() && !isEnabled("retry"));
        QVERIFY(!status().contains("synchronous"));
        QCOMPARE(rail()->caption(), QString());
        const Sheet exported = m_window->view().sheets().constFirst().second;
        QCOMPARE(exported.rows.size(), 5);
        const auto forMachines = std::ranges::count(exported.columns, Sheet::For::Machines, &Sheet::Column::audience);
        QCOMPARE(QVariant(exported.rows.constLast().mid(forMachines)).toStringList(),
                 find<LevelGridView>()->cellTexts().constLast());
        trigger("addToLecture");
        QVERIFY(!m_window->view().lecture().isInLecture() && find<MessageBar>()->isVisible());
        const QString footnote = find<LevelGridView>()->footnote();
        QVERIFY2(footnote.contains("OFF") && !footnote.contains("NORMAL"), qPrintable(footnote));
        trigger("compareLevels");
        QCOMPARE(headline(), ofSweep);
    }

    void theGridFollowsTheSettings()
    {
        openWith(LabTest::experiment(u"effect-only"));
        showGrid();
        const auto *grid = find<LevelGridView>();
        lab().settings().edit([](Experiment &experiment) { experiment.request.rid.clear(); });
        QCOMPARE(grid->itemCount(), 0);
        QCOMPARE(headline(), "These settings cannot be run.");
        lab().settings().edit([](Experiment &experiment) {
            experiment.request.rid = "request-8";
            experiment.clients = 2;
        });
        QCOMPARE(headline(), "Comparing the synchronous levels…");
        QTRY_VERIFY(grid->itemCount() > 0);
        QCOMPARE(grid->grid().columns.constFirst().experiment.clients, 2);
        QVERIFY(grid->footnote().startsWith("2 clients"));
        run();
        QCOMPARE(lab().subject(), PageSubject::LiveRun);
        QVERIFY(!grid->isVisible() && !find<QAction>("compareLevels")->isChecked());
    }

    SAMPLED void aCellOfARaceRunsAsInTheGrid()
    {
        Experiment race = LabTest::experiment(u"effect-first");
        race.clients = 2;
        race.sharedRequest = true;
        race.file.journal = Journal::Wal;
        openWith(race);
        auto *view = find<LevelGridView>();
        for (const int row : Sample::everyNth(5).filter(QList{3, 0, 1, 2, 4})) {
            showGrid();
            QVERIFY2(headlineDetail().contains("a race may be the cause"), qPrintable(headlineDetail()));
            const int column = int(view->grid().columns.size()) - 1;
            const QString cell = view->itemText(row * (column + 1) + column);
            const Experiment ofCell = view->grid().rows[row].cells[column].experiment;
            const quint64 before = now().fold();
            QTest::mouseClick(view, Qt::LeftButton, {}, view->cellRect(row, column).center().toPoint());
            QTRY_VERIFY(now().fold() != before);
            settle();
            QCOMPARE(now().assessment().judgement(), LabTest().run(ofCell).latest().assessment().judgement());
            QVERIFY2(cell.contains(verdictWord(now().verdict())), qPrintable(cell));
        }
    }

    void aChangeDuringARunIsPending()
    {
        openWith(LabTest::experiment(u"one-commit", "before-commit"));
        step(3);
        QVERIFY(!rail()->flag().isPending());
        clickGap(5);
        QVERIFY(rail()->flag().isPending());
        QCOMPARE(runFlag(), 4);
        QCOMPARE(headlineDetail(), "The changed settings apply to the next run, not to this one.");
        QVERIFY(showsText("with the previous settings"));
        clickGap(4);
        QVERIFY(!rail()->flag().isPending() && !showsText("previous settings") && !showsText("next run"));

        chooseIn("synchronous", "OFF");
        step(1);
        QVERIFY2(status().contains("synchronous FULL (next run: OFF)"), qPrintable(status()));
        QCOMPARE(headlineDetail(), "The changed settings apply to the next run, not to this one.");
        chooseFailure(Fault::Kind::PowerCut);
        QVERIFY(rail()->flag().isPending());
        lab().presenter().stepBack();
        QCOMPARE(headlineDetail(), "Viewing an earlier point. The changed settings apply to the next run.");
    }

    void theDiagramNamesItsAttempt()
    {
        Experiment experiment = LabTest::experiment(u"in-progress-key", "before-commit");
        openWith(experiment);
        QCOMPARE(rail()->caption(), QString());
        run();
        QCOMPARE(rail()->caption(), "Attempt 3");
        Language::use("ko");
        QCOMPARE(rail()->caption(), "세 번째 시도");
        Language::use("en");
        trace().rewindToStart();
        while (!lab().playback().moment().kill())
            lab().presenter().stepForward();
        QCOMPARE(rail()->caption(), "Attempt 1");

        experiment = LabTest::experiment(u"one-commit");
        experiment.clients = 2;
        lab().setExperiment(experiment);
        run();
        QVERIFY2(rail()->caption().contains(QRegularExpression("^Client [12] · Attempt 1$")), qPrintable(rail()->caption()));
    }

    void onlyTheCopyIsCorruptAndRowsAreFromBeforeTheCut()
    {
        openWith(powerCut(Journal::Delete, Synchronous::Off));
        run();
        QCOMPARE(now().verdict(), Verdict::Corrupt);
        QCOMPARE(countsByShell(file()), "0,0");
        QCOMPARE(trace().laneTitles().constLast(), "database");
        int momentsBeforeRecovery = 0;
        do {
            QVERIFY(!showsText("lab file is corrupt"));
            const Moment moment = lab().playback().moment();
            if (moment.hasEnded())
                QVERIFY(showsText("The simulated copy is corrupt"));
            if (moment.kill() && !moment.cut()) {
                ++momentsBeforeRecovery;
                QCOMPARE(column("jobs", 1).size(), 1);
                QVERIFY(showsText("before the cut") || showsText("before the crash"));
            }
        } while (lab().presenter().stepBack());
        QVERIFY(momentsBeforeRecovery > 0);
    }

    void theStatusBarIsTrueWithoutARun()
    {
        openWith(ExperimentModel::defaults());
        chooseIn("synchronous", "OFF");
        QVERIFY(m_window->close());
        openWindow({1366, 768});
        QVERIFY2(status().endsWith("journal DELETE  ·  synchronous OFF"), qPrintable(status()));
        lab().settings().edit([](Experiment &experiment) { experiment.file.journal = Journal::Wal; });
        QVERIFY2(status().contains("journal DELETE (next run: WAL)"), qPrintable(status()));
        run();
        QVERIFY2(status().endsWith("journal WAL  ·  synchronous OFF"), qPrintable(status()));
        press("reset");
        QTRY_VERIFY(now().clients().isEmpty() && now().hasEnded());
        QVERIFY2(status().endsWith("journal WAL  ·  synchronous OFF"), qPrintable(status()));
    }

    void aStoppedSweepIsNotAPass()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        find<QTimer>("sweepPause")->setInterval(std::chrono::hours(1));
        trigger("everyGap");
        const auto *banner = lab().findChild<HeadlineBar *>();
        QTRY_VERIFY(banner->headline().verdict == Verdict::Once);
        Q_EMIT find<RailDeck>()->stopWanted();
        QVERIFY2(headline().startsWith("Stopped with results for 1 of"), qPrintable(headline()));
        QVERIFY(!banner->headline().verdict);
        find<MatrixPanel>()->show(); // It runs the other kill points.
        QTRY_VERIFY(headline().endsWith("unsafe."));
        QVERIFY(banner->headline().verdict == Verdict::Duplicate);
        QCOMPARE(lab().playback().moment().verdict(), Verdict::Duplicate);
    }

    void theOutcomeTableFitsAProjector()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        m_window->resize(1280, 720);
        sweep();
        find<MatrixPanel>()->show();
        const auto *table = find<QTableWidget>("matrix");
        QTRY_VERIFY(
            table->viewport()->visibleRegion().contains(table->visualItemRect(table->item(table->rowCount() - 1, 2)).center()));
    }

    void theOutcomeTableScrollsToItsFailure()
    {
        Experiment experiment = powerCut(Journal::Wal, Synchronous::Normal);
        experiment.fault.place = FaultPlace::beforeStep(0);
        openWith(experiment);
        m_window->resize(1280, 720);
        sweep();
        find<MatrixPanel>()->show();
        const auto *table = find<QTableWidget>("matrix");
        const QTableWidgetItem *last = table->item(table->rowCount() - 1, 2);
        QVERIFY(last->text().contains("lost"));
        QTRY_VERIFY(table->viewport()->visibleRegion().contains(table->visualItemRect(last).center()));
    }

    void theStopKeyEndsASweep()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        trigger("everyGap");
        QVERIFY(lab().cases().isSweeping());
        QTest::keyClick(m_window.get(), Qt::Key_F5, Qt::ShiftModifier);
        QVERIFY(!lab().cases().isSweeping());
    }

    void tablesOfPowerCutsNameTheirFault()
    {
        openWith(powerCut(Journal::Wal, Synchronous::Normal));
        find<MatrixPanel>()->make();
        QCOMPARE(find<QTableWidget>("matrix")->horizontalHeaderItem(0)->text(), "power cut");
        QVERIFY(!find<QTableWidget>("matrix")->horizontalHeaderItem(2)->text().contains("retry")); // Not every row has one.
        showGrid();
        QString csv;
        QTextStream out(&csv);
        print(lab().sheets().value(0).second, Format::Csv, out);
        const QStringList lines = csv.remove(u'\r').split(u'\n');
        QVERIFY2(lines.value(0).startsWith("design,fault,journal,synchronous,") && lines[0].endsWith("after-reply"),
                 qPrintable(csv));
        QVERIFY2(lines.value(3).startsWith("one-commit,simulated-power-cut,WAL,NORMAL,") && lines[3].contains("lost"),
                 qPrintable(csv));
        QVERIFY2(lines.value(4).contains(",FULL,") && lines[4].endsWith(",once"), qPrintable(csv));
        lab().setExperiment(LabTest::experiment(u"one-commit", "before-commit"));
        QCOMPARE(find<QTableWidget>("matrix")->horizontalHeaderItem(0)->text(), "killed");
    }
};

RETRYLAB_TEST(TestSubject)
#include "tst_subject.moc"
