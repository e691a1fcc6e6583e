#include "course/lessons/course.h"
#include "export/lecture/scenario.h"
#include "export/runfile/runfile.h"
#include "pages/lab/setupcolumn.h"
#include "pages/lab/tablecolumn.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteerow.h"
#include "views/timeline/timelineview.h"
#include "widgets/style.h"
#include "window/appearance.h"

#include <QMenuBar>
#include <QScrollBar>

using namespace retrylab;

/// The three columns of the Lab, the outcomes at the kill points, and the fairness of its questions.
class TestLabPage : public QObject, WindowTest
{
    Q_OBJECT

    HeadlineBar &headline() const { return *m_window->view().findChild<HeadlineBar *>(); }
    QRect placeOf(const QWidget *widget) const { return {widget->mapTo(m_window.get(), QPoint()), widget->size()}; }
    QList<QRect> fixedPlaces() const
    {
        finishLayout();
        return {placeOf(find<SetupColumn>()), placeOf(find<TableColumn>()), placeOf(find<QWidget>("runButton"))};
    }
    void run()
    {
        const quint64 before = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != before);
    }
    void runToEnd()
    {
        run();
        settle();
    }
    QStringList settledOutcomes() const
    {
        [this] { QTRY_VERIFY(!m_window->view().outcomes().isRunning()); }();
        return killPointOutcomes();
    }
    bool showsAnyOutcome() const
    {
        const auto hasOutcome = [](const KillPointList::Result &result) { return result.outcome.has_value(); };
        return std::ranges::any_of(killPoints().results(), hasOutcome) || find<GuaranteeRow>()->isVisible() ||
               find<QTabBar>("labTabs")->isTabEnabled(TraceColumn::Levels);
    }
    bool showsAllRows(const char *table) const
    {
        const auto *view = find<QTableView>(table);
        const QRegion visible = view->viewport()->visibleRegion();
        const QRect last = view->visualRect(view->model()->index(view->model()->rowCount() - 1, 0));
        return view->verticalScrollBar()->maximum() == 0 && view->horizontalScrollBar()->maximum() == 0 &&
               (QRegion(last) - visible).isEmpty();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        m_showsGuarantees = false;
    }
    void cleanup() { tidyUp(); }

    void columnsKeepTheirPlaces_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::newRow("small") << QSize(1024, 768) << "ko";
        QTest::newRow("usual") << QSize(1366, 768) << "en";
        QTest::newRow("large") << QSize(1920, 1080) << "en";
    }
    SLOW void columnsKeepTheirPlaces()
    {
        QFETCH(QSize, size);
        QFETCH(QString, language);
        QSettings().setValue("asksAtDeath", true);
        Language::use(language);
        openWindow(size);
        const QList<QRect> places = fixedPlaces();
        QVERIFY(m_window->rect().contains(places.constLast()));

        almostFullSpeed();
        run();
        QTRY_VERIFY(headline().isAsking());
        QCOMPARE(fixedPlaces(), places);
        fullSpeed();
        click<QAbstractButton>("predict2");
        settle();
        QCOMPARE(fixedPlaces(), places);
        const QString saved = m_folder->filePath("run.retrylab");
        QVERIFY(saveRuns({{m_window->view().runs().constFirst()}}, saved));

        chooseClients(u"same");
        runToEnd();
        QCOMPARE(fixedPlaces(), places);

        chooseClients(u"continuous");
        almostFullSpeed();
        run();
        QTRY_VERIFY(now().counts().jobs > 3);
        QCOMPARE(fixedPlaces(), places);
        press("stopTraffic");
        settle();

        fullSpeed();
        chooseClients(u"single");
        chooseDesign(u"outbox");
        chooseFailure(Fault::Kind::PowerCut);
        runToEnd();
        QCOMPARE(fixedPlaces(), places);
        for (const auto tab : {TraceColumn::Code, TraceColumn::Storage, TraceColumn::Levels, TraceColumn::Trace}) {
            showLabTab(tab);
            QCOMPARE(fixedPlaces(), places);
        }
        click<QToolButton>("moreSettings");
        QCOMPARE(fixedPlaces(), places);
        click<QToolButton>("moreSettings");

        m_window->openGiven(saved);
        QTRY_COMPARE(m_window->view().subject(), PageSubject::Recording);
        QCOMPARE(fixedPlaces(), places);
        QCOMPARE(find<QLabel>("tablesSource")->text(), language == "en" ? "recorded rows" : "기록된 행");
    }

    void fiveClientsShowEveryRowAndItsOriginal()
    {
        openWindow({1366, 768});
        fullSpeed();
        chooseClients(u"5");
        chooseIn("synchronous", "NORMAL");
        runToEnd();
        QVERIFY(find<TimelineView>()->isVisible());
        QCOMPARE(column("requests", 1).size(), 5);
        QTRY_VERIFY(showsAllRows("jobs") && showsAllRows("requests"));

        const QStringList status = column("jobs", 0), ids = column("jobs", 1), payloads = column("jobs", 2);
        QCOMPARE(ids.size(), 10);
        for (int row = 0; row < ids.size(); ++row) {
            const qsizetype first = payloads.indexOf(payloads[row]);
            QCOMPARE(status[row], first == row ? QString() : "copy of " + ids[first]);
        }
    }

    /// In DELETE mode, only EXTRA syncs the deletion of the journal, so a lower level can undo an acknowledged commit.
    void outcomesFollowTheLevelOnlyInAPowerCut()
    {
        m_showsGuarantees = true;
        openWindow({1366, 768});
        const QStringList ofKills{"once", "once", "duplicate", "once", "once"};
        QCOMPARE(settledOutcomes(), ofKills);
        chooseIn("synchronous", "OFF");
        chooseClients(u"5");
        QCOMPARE(settledOutcomes(), ofKills);
        QCOMPARE(label("outcomeCaption"), "outcome of a run");
        chooseNoFailure();
        QCOMPARE(settledOutcomes(), ofKills);
        QCOMPARE(label("outcomeCaption"), "outcome if killed there");

        chooseDesign(u"one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        chooseIn("synchronous", "FULL");
        QCOMPARE(settledOutcomes().constLast(), "lost");
        chooseIn("synchronous", "EXTRA");
        QCOMPARE(settledOutcomes(), QStringList(7, "once"));
        const FigureContent figure = m_window->view().figureContent();
        QVERIFY(figure.parts().contains(FigurePart::KillPointResults) && figure.parts().contains(FigurePart::Matrix));
        QCOMPARE(m_window->view().sheets().constLast().second.rows.size(), 7);
        QCOMPARE(m_window->view().runs().size(), 7);

        chooseClients(u"same");
        QCOMPARE(settledOutcomes(), QStringList(7));
    }

    void theGridNamesTheLevelAtWhichAPowerCutAddsNoHarm()
    {
        openWindow({1366, 768});
        click<QToolButton>("compareLevels");
        QVERIFY(find<LevelGridView>()->isVisible());
        QTRY_COMPARE(headline().headline().text, "In DELETE mode, a power cut can lose commits below EXTRA.");
        QVERIFY(headlineDetail().startsWith("At EXTRA, it loses none"));
        const LevelGrid &grid = find<LevelGridView>()->grid();
        QCOMPARE(grid.rows[1 + int(Synchronous::Normal)].cells.constLast().verdicts.value(0), Verdict::Corrupt);
        QVERIFY(find<QTableView>("jobs")->isVisible());
    }

    void oneCaptionSaysThatAHarmNeedsNoKill()
    {
        m_showsGuarantees = true;
        openWindow({1366, 768});
        Experiment experiment = LabTest::experiment(u"payment-after-commit");
        experiment.fault.place = FaultPlace::beforeStep(5);
        for (const ServiceFate service : {ServiceFate::Down, ServiceFate::Up}) {
            experiment.service = service;
            runInLab(experiment);
            QCOMPARE(settledOutcomes().value(5), "lost");
            QCOMPARE(label("outcomeCaption"),
                     service == ServiceFate::Down ? "harm occurs even without the kill" : "outcome of a run");
        }
    }

    void outcomesWaitForThePrediction()
    {
        QSettings().setValue("asksAtDeath", true);
        m_showsGuarantees = true;
        openWindow({1366, 768});
        QCOMPARE(settledOutcomes(), QStringList(5));
        almostFullSpeed();
        for (const int answer : {0, 2}) {
            chooseDesign(answer == 0 ? u"effect-first" : u"effect-only");
            clickGap(answer == 0 ? 2 : 1);
            run();
            QTRY_VERIFY(headline().isAsking());
            QVERIFY(!showsAnyOutcome());
            QVERIFY(!m_window->view().figureContent().parts().contains(FigurePart::Matrix));
            click<QAbstractButton>(answer == 0 ? "predict0" : "predict2");
            settle();
            QCOMPARE(settledOutcomes().at(killPoints().currentItem()), "duplicate");
            QCOMPARE(feedback(), answer == 0 ? "You predicted 0; the result is 2." : "You predicted 2 or more. Correct!");
            const auto *line = headline().findChild<QLabel *>("headlineFeedback");
            QCOMPARE(line->palette().color(line->foregroundRole()), m_window->palette().color(QPalette::WindowText));
            QCOMPARE(label("headlineSign"), "✕");
        }
        chooseDesign(u"record-first");
        QCOMPARE(settledOutcomes(), QStringList(5));
    }

    void runAsksFirstWhileOutcomesAreHidden()
    {
        QSettings().setValue("hideOutcomes", true);
        m_showsGuarantees = true;
        openWindow({1366, 768});
        fullSpeed();
        QCOMPARE(settledOutcomes(), QStringList(5, "predict…"));
        for (const char *start : {"step", "run"}) {
            const quint64 before = now().fold();
            press(start);
            QTRY_VERIFY(now().fold() != before && headline().isAsking());
            QVERIFY(now().jobs().isEmpty() && now().workers().isEmpty() && !showsAnyOutcome());
            QVERIFY(!find<QWidget>("goOnUnasked")->isVisible());
            for (const char *action : {"run", "step", "retry", "kill"})
                QVERIFY2(!find<QAction>(action)->isEnabled(), action);
            if (qstrcmp(start, "step") == 0) {
                trigger("reset");
                QTRY_VERIFY(find<QAction>("run")->isEnabled() && now().hasEnded());
                settle();
            }
        }
        click<QAbstractButton>("predict1");
        settle();
        QCOMPARE(settledOutcomes(), (QStringList{"predict…", "predict…", "duplicate", "predict…", "predict…"}));
        QVERIFY(!find<GuaranteeRow>()->isVisible() && !find<QToolButton>("compareLevels")->isEnabled());

        for (const int point : {0, 1, 3, 4}) {
            QTest::mouseClick(&killPoints(), Qt::LeftButton, {}, killPoints().noteRect(point).center());
            auto *menu = m_window->findChildren<QMenu *>("predict").constLast();
            const QList<QAction *> choices = menu->actions();
            (*std::ranges::find(choices, point == 0 ? "lost" : "once", &QAction::text))->trigger();
            menu->close();
            QCOMPARE(killPointOutcomes().at(point), "once");
        }
        QCOMPARE(label("outcomeCaption"), "you were right at 3 of 4");
        QVERIFY(find<QToolButton>("compareLevels")->isEnabled());
        runToEnd(); // Its kill point has been predicted.
    }

    void aRehearsalIsNotAPrediction()
    {
        QSettings().setValue("asksAtDeath", true);
        m_showsGuarantees = true;
        openWindow({1366, 768});
        almostFullSpeed();
        run();
        QTRY_VERIFY(headline().isAsking());
        click<QAbstractButton>("predict2");
        settle();
        trigger("hideOutcomes");
        QCOMPARE(settledOutcomes(), QStringList(5, "predict…"));
        QCOMPARE(find<QToolButton>("compareLevels")->text(), "Predict all points first");
        run();
        QTRY_VERIFY(headline().isAsking());
        QVERIFY(now().jobs().isEmpty());
    }

    void theCrashThatIsNamedHappens()
    {
        openWindow({1366, 768});
        fullSpeed();
        clickGap(3);
        chooseNoFailure();
        QCOMPARE(m_window->view().experiment().fault, Fault());
        chooseFailure(Fault::Kind::PowerCut);
        QCOMPARE(killPoints().currentItem(), 3);
        runToEnd();
        QVERIFY(now().hasLostPower());
        QCOMPARE(find<QLabel>("tablesFile")->accessibleName(), "Copy of lab.sqlite");
        QVERIFY(!m_window->windowTitle().contains("lab.sqlite"));

        chooseClients(u"continuous");
        QCOMPARE(m_window->view().experiment().fault.place, FaultPlace::beforeStep(3));

        // Stored settings and the command line can still have a power cut without a kill point.
        Experiment nowhere = ExperimentModel::defaults();
        nowhere.fault = {Fault::Kind::PowerCut};
        m_window->view().setExperiment(nowhere);
        QCOMPARE(find<SegmentedControl>("failure")->segment(find<SegmentedControl>("failure")->current())->text(), "None");
        runToEnd();
        QVERIFY(!find<QLabel>("headlineSign")->isVisible());
        QVERIFY2(headlineDetail().contains("not test"), qPrintable(headlineDetail()));
    }

    void theFirstScreenLeadsToTheCourse()
    {
        openWindow({1366, 768});
        QCOMPARE(find<QAbstractButton>("lessonLink")->text(), "Start the course");
        click<QAbstractButton>("lessonLink");
        QVERIFY(find<Pages>()->current()->inherits("retrylab::LessonsView"));
    }

    void anExampleMovesNoEntryOfItsMenu()
    {
        openWindow({1366, 768});
        QMenu *examples = find<QToolButton>("scenarios")->menu();
        const auto entries = [examples] {
            Q_EMIT examples->aboutToShow();
            QStringList texts;
            for (const QAction *entry : examples->actions())
                texts << entry->text();
            return texts;
        };
        const QStringList before = entries();
        examples->findChild<QAction *>("scenario-race")->trigger();
        QCOMPARE(entries(), before + QStringList({"", "Restore my settings"}));
    }

    void theRecordsKeepTheirColumnsAndAreNotShortened()
    {
        openWindow({1366, 768});
        const auto *requests = find<QTableView>("requests");
        const int writer = requests->model()->columnCount() - 1, result = writer - 1;
        QVERIFY(requests->isColumnHidden(writer));
        runInLab(LabTest::experiment(u"in-progress-key", "before-commit"));
        QVERIFY(requests->isColumnHidden(writer));
        QCOMPARE(column("requests", result), QStringList{"NULL"});
        QFont bold = requests->font();
        bold.setBold(true);
        for (int shown = 0; shown < writer; ++shown)
            QTRY_VERIFY(requests->columnWidth(shown) > QFontMetrics(bold).horizontalAdvance(column("requests", shown).value(0)));
    }

    void menusAreShortAndExamplesFollowTheCourse()
    {
        openWindow({1366, 768});
        QStringList entries;
        for (const QAction *title : m_window->menuBar()->actions()) {
            for (const QAction *entry : title->menu() ? title->menu()->actions() : QList<QAction *>()) {
                if (!entry->isSeparator())
                    entries << entry->text();
            }
        }
        QVERIFY2(entries.size() <= 50, qPrintable(entries.join(u'\n')));
        QCOMPARE(entries.removeDuplicates(), 0);

        QMenu *examples = find<QToolButton>("scenarios")->menu();
        Q_EMIT examples->aboutToShow();
        const QList<QMenu *> parts = examples->findChildren<QMenu *>();
        QCOMPARE(parts.size(), 6);
        qsizetype listed = 0;
        for (int part = 0; part < parts.size(); ++part) {
            QVERIFY(parts[part]->title().endsWith(builtInCourse().core[part].text.title()) && !parts[part]->isEmpty());
            listed += parts[part]->actions().size();
        }
        QCOMPARE(listed, scenarios().size());
    }

    void theLayoutOfVersion11IsMigrated()
    {
        QByteArray layout;
        QDataStream out(&layout, QIODevice::WriteOnly);
        // More, the outcome table, Details, Code in JavaScript, Why?, Storage, the tables' share, and guarantees off.
        out << QByteArray() << QByteArray() << QByteArray() << true << false << true << 0 << true << QString("javascript")
            << false << true << 0.55 << true;
        QSettings().setValue("layout", layout);
        QSettings().setValue("recentLectures", QStringList{"/old/talk.retrylab"});
        openWindow({1366, 768});
        QVERIFY(find<QComboBox>("journal")->isVisible());
        QCOMPARE(find<TraceColumn>()->currentTab(), TraceColumn::Code);
        QVERIFY(m_window->view().saveLayout().contains("javascript"));
        QVERIFY(fixedPlaces().at(1).width() < m_window->width() / 3);
        const QList<QAction *> recent = find<QMenu>("recentFiles")->actions();
        QVERIFY(std::ranges::any_of(recent, [](const QAction *entry) { return entry->text().endsWith("talk.retrylab"); }));
    }
};

RETRYLAB_TEST(TestLabPage)
#include "tst_labpage.moc"
