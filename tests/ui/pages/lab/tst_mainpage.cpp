#include "export/codegen/servercode.h"
#include "export/figure.h"
#include "model/experiment/tellinggap.h"
#include "model/history/safety.h"
#include "pages/lab/setupcolumn.h"
#include "pages/lab/tablecolumn.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/durability/layersview.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/guarantees/guaranteerow.h"
#include "views/tables/rowsmodel.h"
#include "widgets/choicebutton.h"
#include "widgets/codefont.h"
#include "window/appearance.h"

#include <QAbstractSpinBox>
#include <QDataStream>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolTip>

#include <algorithm>

using namespace retrylab;

/// What the main page shows, and when. With RETRYLAB_PICTURES set to a folder, it saves screenshots there.
class TestMainPage : public QObject, WindowTest
{
    Q_OBJECT

    template<typename T>
    QList<T *> visible() const
    {
        QList<T *> found = m_window->findChildren<T *>();
        found.removeIf([](const T *widget) { return !widget->isVisible(); });
        return found;
    }
    /// Including disabled ones. The row of guarantees is a result, and has its own suite.
    QList<QWidget *> controls() const
    {
        QList<QWidget *> found = visible<QWidget>();
        found.removeIf([](const QWidget *widget) {
            if (qobject_cast<const GuaranteeRow *>(widget->parentWidget()))
                return true;
            return !qobject_cast<const QAbstractButton *>(widget) && !qobject_cast<const QComboBox *>(widget) &&
                   !qobject_cast<const QAbstractSpinBox *>(widget) && !qobject_cast<const QSlider *>(widget);
        });
        return found;
    }
    /// A row of segments is one choice.
    qsizetype controlCount() const
    {
        const auto isSegment = [](const QWidget *widget) {
            return widget->parentWidget()->inherits("retrylab::SegmentedControl");
        };
        const QList<QWidget *> all = controls();
        return all.size() - std::ranges::count_if(all, isSegment) + visible<SegmentedControl>().size();
    }
    bool showsLayers() const { return m_window->view().findChild<LayersView *>()->isVisible(); }
    void waitForRun(const std::function<void()> &start)
    {
        const quint64 before = now().fold();
        start();
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void run()
    {
        waitForRun([this] { press("run"); });
    }
    void run(const Experiment &experiment)
    {
        m_window->view().setExperiment(experiment);
        run();
    }
    void takeNextStep(const QString &text)
    {
        QTRY_COMPARE(nextStep(), text);
        waitForRun([this] { click<QPushButton>("nextStep"); });
    }

    /// Of the columns, the run controls and the set-up, whether they are shown or not.
    QMap<QString, QRect> fixedPlaces() const
    {
        QMap<QString, QRect> places;
        const auto add = [&](const char *name, const QWidget *widget) {
            places[name] = QRect(widget->mapTo(m_window.get(), QPoint()), widget->size());
        };
        add("left column", find<SetupColumn>());
        add("right column", find<TableColumn>());
        const bool sharesColumn = find<QToolButton>("moreSettings")->isChecked();
        for (const char *name : {"step", "retry", "kill"}) {
            if (!sharesColumn) // In a narrow window, this panel opens below the run controls.
                add(name, find<RunBar>()->buttonFor(find<QAction>(name)));
        }
        for (const char *name : {"scenarios", "addRun", "designs", "clientMode", "failure", "runButton"})
            add(name, find<QWidget>(name));
        return places;
    }
    QStringList shortenedCells() const
    {
        QStringList cells;
        for (const QTableView *table : visible<QTableView>()) {
            const QAbstractItemModel *model = qobject_cast<const RowsModel *>(table->model());
            if (model && table->horizontalScrollBar()->maximum() > 0)
                cells << table->objectName() + " scrolls sideways";
            for (int cell = 0; model && cell < model->rowCount() * model->columnCount(); ++cell) {
                const QModelIndex index = model->index(cell / model->columnCount(), cell % model->columnCount());
                QFont font = table->font();
                font.setBold(index.data(Qt::FontRole).value<QFont>().bold());
                if (!table->isColumnHidden(index.column()) &&
                    QFontMetrics(font).horizontalAdvance(index.data().toString()) + 6 > table->columnWidth(index.column()))
                    cells << "shortened: " + index.data().toString();
            }
        }
        return cells;
    }
    QStringList layoutFaults() const
    {
        QStringList faults = shortenedCells();
        const int interfaceSize = find<QTabBar>("pages")->fontInfo().pixelSize();
        for (const QWidget *widget : visible<QWidget>()) {
            if (m_window->centralWidget()->isAncestorOf(widget) && widget->fontInfo().pixelSize() < interfaceSize)
                faults << QStringLiteral("small text: %1 %2").arg(widget->metaObject()->className(), widget->objectName());
        }
        for (const TimelineView *timeline : visible<TimelineView>()) {
            if (const OverviewView &overview = timeline->overview(); overview.isVisible() && overview.scene().scale < 0.999)
                faults << QStringLiteral("overview at scale %1").arg(overview.scene().scale);
            if (const TraceReader trace(timeline); trace.view().isVisible() && !trace.showsResult())
                faults << "the trace does not show the result";
        }
        const Design &shown = m_window->view().experiment().design;
        const QFontMetrics stepMetrics(codeFont().resolve(killPoints().font()));
        const int stepRoom = killPoints().noteRect(0).left() - 2 * killPoints().pointCentre(0).x() - 9;
        for (const Step step : shown.steps + shown.relay) {
            if (stepMetrics.horizontalAdvance(stepLine(shown, step)) > stepRoom)
                faults << "shortened: " + stepLine(shown, step);
        }
        const auto *page = qobject_cast<QScrollArea *>(find<QStackedWidget>()->currentWidget());
        if (page->verticalScrollBar()->maximum() > 0 || page->horizontalScrollBar()->maximum() > 0)
            faults << "the page scrolls";
        if (find<TableColumn>()->verticalScrollBar()->maximum() > 0)
            faults << "the column of tables scrolls";
        if (!find<HeadlineBar>()->isWhole())
            faults << "the headline is cut off";
        if (const auto *design = dynamic_cast<ChoiceButton *>(find<QToolButton>("designs"));
            design->shownText() != design->text())
            faults << "the design's title is shortened";
        for (const GuaranteeChip *chip : visible<GuaranteeChip>()) {
            if (chip->width() < chip->sizeHint().width())
                faults << "shortened: " + chip->text();
        }
        for (const char *name : {"moreSettings", "presentButton", "addRun"}) {
            if (const auto *button = find<QWidget>(name);
                button && button->isVisible() && button->visibleRegion().boundingRect() != button->rect())
                faults << QStringLiteral("cut off: %1").arg(name);
        }
        return faults;
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        m_showsGuarantees = true;
    }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Lesson progress is saved there.
    }
    void cleanup() { tidyUp(); }

    void thereAreFewControls()
    {
        openWindow({1366, 768});
        fullSpeed();
        QVERIFY2(controlCount() <= 15, qPrintable(QString::number(controlCount())));
        QVERIFY(!find<WhyPanel>() && !find<QWidget>("payload") && !find<QWidget>("code"));
        for (int number = 0; number < 2; ++number) {
            run();
            QVERIFY2(controlCount() <= 19, qPrintable(QString::number(controlCount())));
        }
        m_window.reset();
        openWindow({1366, 768});
        fullSpeed();
        chooseFailure(Fault::Kind::PowerCut);
        run();
        QTRY_VERIFY(!nextStep().isEmpty());
        QVERIFY2(controlCount() <= 19, qPrintable(QString::number(controlCount())));
    }

    void nothingMovesOverflowsOrShrinks_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isDark");
        Sample sample = Sample::of({"en-1024"});
        sample.newRow("en-1024") << "en" << QSize(1024, 768) << false;
        sample.newRow("ko-1024") << "ko" << QSize(1024, 768) << true;
        sample.newRow("en-1366") << "en" << QSize(1366, 768) << true;
        sample.newRow("ko-1366") << "ko" << QSize(1366, 768) << false;
        sample.newRow("en-1920") << "en" << QSize(1920, 1080) << false;
        sample.newRow("ko-1920") << "ko" << QSize(1920, 1080) << true;
    }
    SLOW EXHAUSTIVE void nothingMovesOverflowsOrShrinks()
    {
        QFETCH(const QString, language);
        QFETCH(const QSize, size);
        QFETCH(const bool, isDark);
        Language::use(language);
        openWindow(size);
        m_window->appearance().setScheme(isDark ? Scheme::Dark : Scheme::Light);
        m_window->appearance().setAnimated(false);
        finishLayout();
        const QMap<QString, QRect> places = fixedPlaces();
        QStringList faults;
        int number = 0;
        const auto check = [&](const QString &state) {
            finishLayout();
            m_window->repaint(); // The timeline then knows how high it must be.
            finishLayout();
            for (const QString &fault : layoutFaults())
                faults << state + ": " + fault;
            const QMap<QString, QRect> current = fixedPlaces();
            for (const auto &[name, place] : current.asKeyValueRange()) {
                if (place != places[name])
                    faults << state + ": moved: " + name;
            }
            if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
                m_window->grab().save(
                    QStringLiteral("%1/%2-%3-%4.png").arg(folder, QTest::currentDataTag()).arg(10 + number++).arg(state));
        };
        check("start");
        m_window->view().setAsks(true);
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(find<HeadlineBar>()->isAsking());
        check("question");
        click<QPushButton>("predict1");
        settle();
        check("duplicate");
        m_window->view().setAsks(false);
        fullSpeed();
        for (const auto tab : {TraceColumn::Code, TraceColumn::Storage, TraceColumn::Levels}) {
            showLabTab(tab);
            check(QStringLiteral("tab-%1").arg(int(tab)));
        }
        showLabTab(TraceColumn::Trace);
        Experiment several = ExperimentModel::defaults();
        for (const int clients : {3, 2}) {
            several.clients = clients;
            run(several);
            check(QStringLiteral("clients-%1").arg(clients));
        }
        const QString writers = column("jobs", find<QTableView>("jobs")->model()->columnCount() - 1).join(u'\n');
        QVERIFY2(writers.contains(language == "ko" ? "1, 첫 번째 시도" : "1, attempt 1"), qPrintable(writers));
        click<QToolButton>("moreSettings");
        check("more");
        click<QToolButton>("moreSettings");
        const Experiment outbox = LabTest::experiment(u"outbox", "relay-before-mark-sent");
        run(outbox);
        check("outbox");
        click<QToolButton>("moreSettings");
        check("outbox-more");
        click<QToolButton>("moreSettings");
        run(LabTest::experiment(u"payment-no-key", "before-commit"));
        check("payment");
        Experiment corrupt = LabTest::experiment(u"one-commit", "after-reply");
        corrupt.fault.kind = Fault::Kind::PowerCut;
        corrupt.file.synchronous = Synchronous::Off;
        run(corrupt);
        QTRY_VERIFY(!nextStep().isEmpty());
        check("corrupt");
        QVERIFY(playFailureUnder(FaultClass::PowerCut));
        settle();
        QTRY_VERIFY(!nextStep().isEmpty());
        check("counterexample");
        click<QToolButton>("ownSettings");
        run(corrupt);
        click<QToolButton>("addRun");
        check("lecture");
        click<QToolButton>("moreSettings");
        check("lecture-more");
        QCOMPARE(m_window->size(), size);
        if (size.width() == 1024) // Four columns and a status leave no room for the whole key of a charge.
            faults.removeAll("payment: shortened: reader-1:request-7");
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void theTablesHaveTheirOwnColumn()
    {
        openWindow({1366, 768});
        fullSpeed();
        run();
        finishLayout();
        const auto *jobs = find<QTableView>("jobs"), *requests = find<QTableView>("requests");
        QVERIFY(jobs->mapTo(m_window.get(), QPoint()).x() > m_window->width() / 2);
        QVERIFY(jobs->height() + requests->height() > m_window->height() * 3 / 5);
        QCOMPARE(jobs->fontInfo().pixelSize(), requests->fontInfo().pixelSize());
        QVERIFY(jobs->fontInfo().pixelSize() >= m_window->fontInfo().pixelSize());
        run(LabTest::experiment(u"effect-only"));
        QVERIFY(jobs->isVisible() && !requests->isVisible());
        run(LabTest::experiment(u"one-commit"));
        QVERIFY(requests->isVisible());
    }

    SLOW void theStorageLayersOpenOnlyOnRequest()
    {
        openWindow({1366, 768});
        fullSpeed();
        run();
        const auto isExported = [this] { return isUsualPart(FigurePart::Layers, m_window->view().figureContent()); };
        QVERIFY(!showsLayers() && !isExported());
        chooseFailure(Fault::Kind::PowerCut);
        run();
        QVERIFY(!showsLayers());
        chooseFailure(Fault::Kind::Kill);
        for (const char *level : {"OFF", "FULL"}) {
            chooseIn("synchronous", level);
            run();
            QVERIFY(!showsLayers() && !isExported());
            showLabTab(TraceColumn::Storage);
            QVERIFY(showsLayers() && isExported() && find<QTableView>("jobs")->isVisible());
            const QString picture = m_window->view().findChild<LayersView *>()->accessibleName();
            QCOMPARE(picture.contains("skipped at OFF"), qstrcmp(level, "OFF") == 0);
            run();
            QVERIFY(showsLayers());
            showLabTab(TraceColumn::Trace);
        }
    }

    void aChangedLevelLeadsToThePowerCut()
    {
        openWindow({1366, 768});
        fullSpeed();
        chooseDesign(u"one-commit");
        chooseIn("synchronous", "NORMAL");
        click<QToolButton>("moreSettings");
        chooseIn("journal", "WAL");
        run();
        QVERIFY(playFailureUnder(FaultClass::PowerCut));
        settle();
        QCOMPARE(now().verdict(), Verdict::Lost);
        QTRY_COMPARE(nextStep(), "Fix: synchronous = FULL");
        waitForRun([this] { QTest::keyClick(find<QPushButton>("nextStep"), Qt::Key_Return); });
        QCOMPARE(now().verdict(), Verdict::Once);
        QMenu *designs = find<QToolButton>("designs")->menu();
        Q_EMIT designs->aboutToShow();
        QVERIFY(designs->findChildren<QAction *>("design-one-commit").constLast()->isChecked());
    }

    void theMenusStayVisibleWhileTheLanguageIsAdded()
    {
        struct OverflowWatcher : QObject
        {
            bool hasOverflowed = false;
            bool eventFilter(QObject *watched, QEvent *event) override
            {
                if (event->type() == QEvent::LayoutRequest && qobject_cast<MainWindow *>(watched)) {
                    const auto *button = watched->findChild<QWidget *>("qt_menubar_ext_button");
                    hasOverflowed = hasOverflowed || (button && button->isVisible());
                }
                return false;
            }
        } watcher;
        qApp->installEventFilter(&watcher);
        openWindow({1366, 768});
        QTRY_VERIFY(m_window->menuBar()->actions().contains(find<Appearance>()->languageAction()));
        finishLayout();
        QVERIFY(!watcher.hasOverflowed);
    }

    void everyTermIsExplainedOnHoverAndOnFocus()
    {
        openWindow({1366, 768});
        for (const QWidget *control : controls())
            QVERIFY2(!control->toolTip().isEmpty(), qPrintable(control->objectName()));
        for (const QLabel *title : visible<QLabel>())
            QVERIFY2(!title->buddy() || !title->toolTip().isEmpty(), qPrintable(title->text()));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const QList<std::pair<QWidget *, QString>> terms{{find<SegmentedControl>("synchronous")->segment(2), "reach the disk"},
                                                         {&killPoints(), "where the crash happens"},
                                                         {find<QWidget>("requests"), "rid: The request ID"}};
        for (const auto &[widget, text] : terms) {
            QTest::keyPress(m_window->windowHandle(), Qt::Key_Tab);
            widget->setFocus(Qt::TabFocusReason);
            QTest::keyRelease(m_window->windowHandle(), Qt::Key_Tab);
            QTRY_VERIFY2(QToolTip::isVisible() && QToolTip::text().contains(text), qPrintable(text));
        }
    }

    void thePanelsOfAnEarlierVersionStayOpen()
    {
        QByteArray layout;
        QDataStream stream(&layout, QIODevice::WriteOnly);
        stream << QByteArray("columns") << QByteArray("rows") << QByteArray("tables") << true << false << true << 15 << true
               << codeLanguageId(codeLanguages[1]);
        QSettings().setValue("layout", layout);
        for (int start = 0; start < 2; ++start) {
            openWindow({1366, 768});
            QVERIFY(find<QWidget>("payload")->isVisible());
            QCOMPARE(find<TraceColumn>()->currentTab(), start == 0 ? TraceColumn::Code : TraceColumn::Storage);
            QCOMPARE(showsLayers(), start == 1);
            showLabTab(TraceColumn::Code);
            QCOMPARE(find<QComboBox>("codeLanguage")->currentIndex(), 1);
            showLabTab(TraceColumn::Storage);
            QVERIFY(m_window->close());
        }
    }
};

RETRYLAB_TEST(TestMainPage)
#include "tst_mainpage.moc"
