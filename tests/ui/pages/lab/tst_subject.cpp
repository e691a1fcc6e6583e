#include "export/runfile/runfile.h"
#include "model/experiment/clientmode.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/tablecolumn.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "widgets/elidedlabel.h"
#include "window/messagebar.h"

#include <QListWidget>
#include <QPushButton>
#include <QSpinBox>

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
    TraceReader trace() const { return TraceReader(find<TimelineView>()); }
    /// The outcomes beside the kill points.
    Marks marks() const
    {
        Marks shown;
        for (int point = 0; point < killPoints().results().size(); ++point) {
            if (const auto &outcome = killPoints().results()[point].outcome)
                shown.insert(point, *outcome);
        }
        return shown;
    }
    QString headline() const { return label("headlineText"); }
    QString status() const { return textOf(find<QLabel>("labStatus")); }
    QString fileStatus() const { return find<QLabel>("fileStatus")->accessibleName(); }
    bool isEnabled(const char *action) const { return find<QAction>(action)->isEnabled(); }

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
    void showOutcomes()
    {
        openPanel("showGuarantees");
        QTRY_COMPARE(marks().size(), killPoints().itemCount());
    }
    void showGrid()
    {
        click<QToolButton>("compareLevels");
        const auto *grid = find<LevelGridView>();
        QTRY_VERIFY(grid->itemCount() > 0 && grid->grid().isComplete());
    }
    void openAsSavedRun()
    {
        const QString path = m_folder->filePath("saved.retrylab");
        QVERIFY(saveRuns({{lab().runs().constFirst()}}, path));
        m_window->openGiven(path, false);
        QTRY_COMPARE(lab().subject(), PageSubject::Recording);
    }
    bool showsAllKillPoints() const { return killPoints().visibleRegion().boundingRect() == killPoints().rect(); }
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
        showOutcomes();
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
        showOutcomes();
        step(1);
        press("retry"); // Interferes before the run has crashed.
        settle();
        trigger("deleteRecords");
        QTRY_COMPARE(now().counts().records, 0);
        retry();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(marks().value(5), Verdict::Once);
    }

    void marksOfOtherSettingsAreNotExportedWithTheRun()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        showOutcomes();
        run();
        QCOMPARE(lab().figureContent().outcomes.size(), 5);
        chooseFailure(Fault::Kind::PowerCut);
        QVERIFY(marks().isEmpty());

        // The marks are for a power cut, and the run in the trace had a kill.
        showOutcomes();
        QVERIFY(lab().figureContent().outcomes.isEmpty());
        run();
        QCOMPARE(lab().figureContent().outcomes.size(), 5);
    }

    void marksFollowTheClientsAndARaceHidesThem()
    {
        openWith(LabTest::experiment(u"lookup-outside-no-key"));
        showOutcomes();
        const Marks ofOne = marks();
        chooseClients(u"2");
        QTRY_COMPARE(marks().size(), ofOne.size());
        QCOMPARE(lab().outcomes().shown().cases.constFirst().experiment.clients, 2);
        QCOMPARE(label("outcomeCaption"), "outcome if killed there");
        chooseClients(u"same"); // The race alone can cause a duplicate.
        QVERIFY(marks().isEmpty());
        clickGap(3);
        run();
        QVERIFY(marks().isEmpty() && lab().figureContent().outcomes.isEmpty());
        QCOMPARE(label("outcomeCaption"), "");
        chooseClients(u"single");
        QTRY_COMPARE(marks(), ofOne);
    }

    void marksLeaveTheLiveRunOnThePage()
    {
        openWith(LabTest::experiment(u"one-commit", "before-reply"));
        run();
        pickDesign("effect-first");
        clickGap(3);
        showOutcomes();
        QCOMPARE(marks().value(2), Verdict::Duplicate);
        QCOMPARE(lab().subject(), PageSubject::LiveRun);
        QCOMPARE(headline(), "The settings have changed. Run again.");
        QCOMPARE(killPoints().currentItem(), 3);
        QVERIFY(isEnabled("retry"));
        QVERIFY(fileStatus().endsWith("lab.sqlite"));
        QCOMPARE(column("jobs", 1).size(), 1);
    }

    void marksEndWithTheirSettings()
    {
        openWith(LabTest::experiment(u"effect-only"));
        showOutcomes();
        find<QAction>("defaultSettings")->trigger();
        QVERIFY(marks().isEmpty());
        QTRY_COMPARE(marks().size(), 5);
    }

    void changingTheDesignDropsTheMarksThatAreUnderWay()
    {
        openWith(LabTest::experiment(u"effect-only"));
        openPanel("showGuarantees");
        pickDesign("effect-first");
        QVERIFY(lab().outcomes().isRunning());
        pickDesign("one-commit");
        settle();
        QCOMPARE(killPointOutcomes(), QStringList(7, "once"));
    }

    void marksAndTheGridWaitWhileTheLiveRunAsks()
    {
        openWith(ExperimentModel::defaults());
        showOutcomes();
        lab().setAsks(true);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(find<HeadlineBar>()->isAsking());
        QVERIFY(marks().isEmpty());
        QVERIFY(!find<QToolButton>("compareLevels")->isEnabled() && !find<QTabBar>("labTabs")->isTabEnabled(TraceColumn::Levels));
        QCOMPARE(find<QAction>("run")->text(), "Resume");
        click<QPushButton>("predict1");
        settle();
        QCOMPARE(marks().size(), 5);
        QVERIFY(find<QToolButton>("compareLevels")->isEnabled());
    }

    void anotherOutcomeOfARecordingRunsLive()
    {
        openWith(powerCut(Journal::Wal, Synchronous::Normal));
        showOutcomes();
        run();
        openAsSavedRun();
        auto *outcomes = lab().findChild<QListWidget *>("cutOutcomes");
        QTRY_VERIFY(outcomes->isVisible());
        finishLayout();
        QTest::mouseClick(outcomes->viewport(), Qt::LeftButton, {}, outcomes->visualItemRect(outcomes->item(1)).center());
        QTRY_COMPARE(headline(), "1 request, 1 job: done once.");
        QCOMPARE(lab().subject(), PageSubject::LiveRun);
        QCOMPARE(killPoints().currentItem(), 6);
        QCOMPARE(marks().value(6), Verdict::Lost);
    }

    void savedRunsCannotBeRetried()
    {
        openWith(ExperimentModel::defaults());
        run();
        run();
        click<QToolButton>("comparePrevious");
        QVERIFY(find<SideBySide>()->isVisible());
        QVERIFY(!isEnabled("retry"));
        QVERIFY(!status().contains("synchronous"));
        run();
        QVERIFY(isEnabled("retry"));

        openAsSavedRun();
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
                             << "The lowest level that is safe at every cut is FULL.";
        QTest::newRow("kill") << "effect-first"
                              << "In WAL mode, a power cut can lose commits below FULL."
                              << "At FULL, it loses none, and does no more harm than a kill. A kill is unsafe at 1 of 5 "
                                 "kill points, at every level.";
    }
    SLOW void theGridHasItsOwnHeadline()
    {
        QFETCH(QString, design);
        QFETCH(QString, text);
        QFETCH(QString, detail);
        Experiment experiment = LabTest::experiment(design);
        experiment.file.journal = Journal::Wal;
        openWith(experiment);
        run();
        const QString ofRun = headline();
        showGrid();
        QCOMPARE(headline(), text);
        QCOMPARE(headlineDetail(), detail);
        QVERIFY(find<TableColumn>()->isVisible() && !isEnabled("retry"));
        QVERIFY(!status().contains("synchronous"));
        const Sheet exported = m_window->view().sheets().constFirst().second;
        QCOMPARE(exported.rows.size(), 5);
        const auto forMachines = std::ranges::count(exported.columns, Sheet::For::Machines, &Sheet::Column::audience);
        QCOMPARE(QVariant(exported.rows.constLast().mid(forMachines)).toStringList(),
                 find<LevelGridView>()->cellTexts().constLast());
        trigger("addToLecture");
        QVERIFY(!lecture().isOpen() && find<MessageBar>()->isVisible());
        const QString footnote = find<LevelGridView>()->footnote();
        QVERIFY2(footnote.contains("journal WAL") && footnote.contains("checkpoint"), qPrintable(footnote));
        showLabTab(TraceColumn::Trace);
        QCOMPARE(headline(), ofRun);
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
        QVERIFY(!grid->isVisible() && find<QTabBar>("labTabs")->currentIndex() == TraceColumn::Trace);
    }

    /// In WAL mode, NORMAL syncs no commit, so a power cut at any point can lose the earlier ones.
    SLOW void theGridOfTrafficHasCommitsToLose()
    {
        Experiment traffic = powerCut(Journal::Wal, Synchronous::Normal);
        setClients(traffic, 5, ClientMode::Continuous);
        openWith(traffic);
        showGrid();
        const QList<LevelGrid::Row> &rows = find<LevelGridView>()->grid().rows;
        const auto normal = std::ranges::find(rows, std::optional(Synchronous::Normal), &LevelGrid::Row::level);
        QVERIFY(normal->cells.constFirst().verdicts.contains(Verdict::Lost));
    }

    void outcomesHaveDifferentLabels_data()
    {
        QTest::addColumn<Experiment>("experiment");
        Experiment race = powerCut(Journal::Delete, Synchronous::Off);
        race.design = *findDesign(u"effect-only");
        race.fault.place = LabTest::experiment(u"effect-only", "after-reply").fault.place;
        setClients(race, 2, ClientMode::SameRequest);
        QTest::newRow("different jobs") << race;
        Experiment orders = LabTest::experiment(u"effect-first", "before-insert-record");
        orders.fault.setCutsPower(true);
        orders.file.journal = Journal::Wal;
        orders.file.synchronous = Synchronous::Normal;
        setClients(orders, 3, ClientMode::DifferentRequests);
        orders.fault.target = defaultTarget(orders);
        QTest::newRow("different records") << orders;
    }
    void outcomesHaveDifferentLabels()
    {
        QFETCH(const Experiment, experiment);
        openWith(experiment);
        run();
        const auto *list = find<QListWidget>("cutOutcomes");
        QSet<QString> labels;
        for (int row = 0; row < list->count(); ++row)
            labels << list->item(row)->text().mid(2); // Without the bullet.
        QVERIFY(list->count() > 1);
        QCOMPARE(labels.size(), list->count());
    }

    void countsStayVisibleBelowACorruptOutcome()
    {
        Experiment orders = powerCut(Journal::Delete, Synchronous::Off, "before-commit");
        setClients(orders, 3, ClientMode::DifferentRequests);
        orders.fault.target = defaultTarget(orders);
        openWith(orders);
        m_window->resize(1024, 768);
        run();
        const auto *list = find<QListWidget>("cutOutcomes");
        QVERIFY(list->count() > 1 && list->item(0)->text().contains("corrupt"));
        for (int row = 1; row < list->count(); ++row) {
            const QString text = list->item(row)->text();
            QVERIFY(
                list->fontMetrics().elidedText(text, list->textElideMode(), list->viewport()->width()).endsWith(text.right(10)));
        }
    }

    void thereIsNoEarlierPointBeforeTheFirstRun()
    {
        openWindow({1366, 768});
        QTRY_VERIFY(!lab().playback().timeline().events().isEmpty()); // The lab file has been read.
        find<QSlider>("rewind")->setValue(0);
        QVERIFY2(!headlineDetail().contains("earlier point"), qPrintable(headlineDetail()));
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
        QVERIFY(!showsText("next run"));
        clickGap(5);
        QCOMPARE(now().experiment().fault.place.step(), 4);
        QCOMPARE(headlineDetail(), "The changed settings apply to the next run, not to this one.");
        clickGap(4);
        QVERIFY(!showsText("next run"));

        chooseIn("synchronous", "OFF");
        step(1);
        QVERIFY2(status().contains("synchronous FULL (next run: OFF)"), qPrintable(status()));
        QCOMPARE(headlineDetail(), "The changed settings apply to the next run, not to this one.");
        chooseFailure(Fault::Kind::PowerCut);
        lab().presenter().stepBack();
        QCOMPARE(lab().report().notice, LabReport::Notice::SettingsPending);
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
            QVERIFY(!showsText("database is corrupt"));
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

    void theOutcomesFitAProjector()
    {
        openWith(LabTest::experiment(u"effect-first", "before-insert-record"));
        m_window->resize(1280, 720);
        showOutcomes();
        QTRY_VERIFY(showsAllKillPoints());
    }

    void aFailureAtTheLastKillPointIsInView()
    {
        Experiment experiment = powerCut(Journal::Wal, Synchronous::Normal);
        experiment.fault.place = FaultPlace::beforeStep(0);
        openWith(experiment);
        m_window->resize(1280, 720);
        showOutcomes();
        QCOMPARE(killPointOutcomes().constLast(), "lost");
        QTRY_VERIFY(showsAllKillPoints());
    }

    void tablesOfPowerCutsNameTheirFault()
    {
        openWith(powerCut(Journal::Wal, Synchronous::Normal));
        showOutcomes();
        QCOMPARE(killPoints().itemText(6), "Power cut after reply. Worst outcome: lost.");
        showGrid();
        QString csv;
        QTextStream out(&csv);
        print(lab().sheets().value(0).second, Format::Csv, out);
        const QStringList lines = csv.remove(u'\r').split(u'\n');
        QVERIFY2(lines.value(0).startsWith("design,fault,journal,synchronous,") && lines[0].endsWith("after-reply,inside-commit"),
                 qPrintable(csv));
        QVERIFY2(lines.value(3).startsWith("one-commit,simulated-power-cut,WAL,NORMAL,") && lines[3].contains("lost"),
                 qPrintable(csv));
        QVERIFY2(lines.value(4).contains(",FULL,") && lines[4].endsWith(",once"), qPrintable(csv));
        lab().setExperiment(LabTest::experiment(u"one-commit", "before-commit"));
        QVERIFY(killPoints().itemText(6).startsWith("Kill after reply."));
    }

    void theLevelsSayWhenTheTablesAreOfOtherSettings()
    {
        openWindow({1366, 768});
        runInLab(LabTest::experiment(u"effect-first", "before-insert-record"));
        showGrid();
        QVERIFY(!showsText("The tables show the last run"));
        clickSegment("synchronous", 0);
        QTRY_VERIFY(showsText("The tables show the last run, which had other settings."));
        QCOMPARE(lab().subject(), PageSubject::Grid);
    }
};

RETRYLAB_TEST(TestSubject)
#include "tst_subject.moc"
