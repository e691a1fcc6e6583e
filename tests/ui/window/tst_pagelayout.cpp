#include "pages/lab/tablecolumn.h"
#include "ui/window/pagestest.h"
#include "ui/window/showntrace.h"
#include "views/durability/layersview.h"
#include "views/explanation/whypanel.h"
#include "views/timeline/overviewview.h"
#include "widgets/style.h"
#include "window/appearance.h"
#include "window/pages.h"

#include <QAnimationDriver>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeWidget>

#include <algorithm>

using namespace retrylab;

namespace {

/// While it exists, an animation can start but never advances.
class StoppedAnimationClock : public QAnimationDriver
{
public:
    StoppedAnimationClock() { install(); }
    qint64 elapsed() const override { return 0; }
};

} // namespace

/// How the five pages use their room. With RETRYLAB_PICTURES set to a folder, it saves screenshots there.
class TestPageLayout : public QObject, PagesTest
{
    Q_OBJECT

    QWidget *page() const { return find<Pages>()->current(); }
    bool pageScrolls() const
    {
        const auto *area = qobject_cast<QScrollArea *>(find<QStackedWidget>()->currentWidget());
        return area->verticalScrollBar()->maximum() > 0 || area->horizontalScrollBar()->maximum() > 0;
    }
    void savePicture(const QString &name) const
    {
        finishLayout();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            m_window->grab().save(QStringLiteral("%1/%2-%3.png").arg(folder, QString::fromUtf8(QTest::currentDataTag()), name));
    }
    /// The names of the visible buttons that have the primary style.
    QStringList primaryActions() const
    {
        QStringList names;
        for (const auto *button : m_window->findChildren<QAbstractButton *>()) {
            const auto *tool = qobject_cast<const QToolButton *>(button);
            if (button->isVisible() && button->isEnabled() && button->property(kPrimaryProperty).toBool())
                names << (tool && tool->defaultAction() ? tool->defaultAction()->objectName() : button->objectName());
        }
        return names;
    }
    int visibleRows(const char *name) const
    {
        const auto *table = find<TableColumn>()->findChild<QTableView *>(name);
        return table->viewport()->visibleRegion().boundingRect().height() / table->rowHeight(0);
    }
    void run()
    {
        const quint64 before = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != before);
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Idle && now().hasEnded());
        finishLayout();
    }
    void runClients(int clients)
    {
        Experiment experiment = LabTest::experiment(u"effect-first", QStringLiteral("before-insert-record"));
        experiment.clients = clients;
        m_window->view().setExperiment(experiment);
        run();
        savePicture(QStringLiteral("clients-%1").arg(clients));
    }
    static void addScreens()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<bool>("isDark");
        Sample sample = Sample::of({"en-1366", "ko-1024"});
        sample.newRow("en-1366") << "en" << QSize(1366, 768) << false;
        sample.newRow("ko-1366") << "ko" << QSize(1366, 768) << true;
        sample.newRow("ko-1024") << "ko" << QSize(1024, 768) << false;
        sample.newRow("en-1920") << "en" << QSize(1920, 1080) << true;
    }
    void openScreen()
    {
        QFETCH(const QString, language);
        QFETCH(const QSize, size);
        QFETCH(const bool, isDark);
        Language::use(language);
        openWindow(size);
        m_window->appearance().setScheme(isDark ? Scheme::Dark : Scheme::Light);
        m_window->appearance().setAnimated(false);
        fullSpeed();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Lesson progress is saved there.
    }
    void cleanup() { tidyUp(); }

    void eachPageHasOnePrimaryAction_data() { addScreens(); }
    SAMPLED void eachPageHasOnePrimaryAction()
    {
        openScreen();
        QTRY_COMPARE(primaryActions(), QStringList{"runButton"});
        turnTo(MainWindow::Page::Lessons);
        QTRY_VERIFY(find<QTreeWidget>("lessons")->topLevelItemCount() > 0);
        QTRY_COMPARE(primaryActions(), QStringList{"lessonPrimary"});
        savePicture("lessons");
        turnTo(MainWindow::Page::Designs);
        QTRY_COMPARE(primaryActions(), QStringList{"useDesign"});
        savePicture("designs");
        turnTo(MainWindow::Page::Durability);
        waitForCut();
        QTRY_COMPARE(primaryActions(), QStringList{"playCommit"});
        savePicture("commit");
        turnTo(MainWindow::Page::Retention);
        QTRY_VERIFY(page()->findChild<QTableView *>("jobs")->model()->rowCount() > 0);
        QTRY_COMPARE(primaryActions(), QStringList());
        savePicture("retention");
        for (const auto *table : page()->findChildren<QTableView *>())
            QTRY_VERIFY(table->horizontalScrollBar()->maximum() == 0 && table->verticalScrollBar()->maximum() == 0);
        turnTo(MainWindow::Page::Lab);
        QTRY_COMPARE(primaryActions(), QStringList{"runButton"});
    }

    void aLargeWindowEnlargesEveryPage()
    {
        openWindow({1920, 1080});
        const auto zoom = [this] { return qRound(100 * page()->font().pointSizeF() / m_window->font().pointSizeF()); };
        using Which = MainWindow::Page;
        for (const Which which : {Which::Lessons, Which::Designs, Which::Durability, Which::Retention, Which::Lab}) {
            turnTo(which);
            QTRY_COMPARE(zoom(), 140);
            for (const char *name : {"pages", "tools", "fileStatus"})
                QCOMPARE(find<QWidget>(name)->font().pointSizeF(), page()->font().pointSizeF());
            finishLayout();
            QTRY_VERIFY(!pageScrolls());
        }
        m_window->appearance().setTextSize(120); // The user's choice still has an effect.
        QTRY_COMPARE(zoom(), 140);
        m_window->appearance().setTextSize(100);
        m_window->resize(1024, 768);
        QTRY_COMPARE(zoom(), 100);
        QTRY_VERIFY(!pageScrolls());
        m_window->resize(1920, 1080);
        QTRY_COMPARE(zoom(), 140);
        m_window->setPresenting(true);
        QTRY_COMPARE(zoom(), 100);
        m_window->setPresenting(false);
    }

    void aDraggedDividerKeepsItsProportion()
    {
        openWindow({1920, 1080});
        finishLayout();
        const auto *side = page()->findChild<TableColumn *>();
        const auto *columns = page()->findChild<QSplitter *>(QString(), Qt::FindDirectChildrenOnly);
        const int usualWidth = side->width();
        QSplitterHandle *handle = columns->handle(1);
        QTest::mousePress(handle, Qt::LeftButton, {}, {1, 50});
        QTest::mouseMove(handle, {-180, 50});
        QTest::mouseRelease(handle, Qt::LeftButton, {}, {1, 50});
        QTRY_VERIFY(side->width() > usualWidth + 170);
        const int proportionalWidth = side->width() * 1024 / 1920;
        m_window->resize(1024, 768);
        QTRY_VERIFY2(std::abs(side->width() - proportionalWidth) <= 2, qPrintable(QString::number(side->width())));
    }

    void aQueuesFailureIsTracedInQueueTerms()
    {
        openWindow({1366, 768});
        fullSpeed();
        showDesigns();
        selectDesignRow(*findDesign(u"queue-done-last"));
        playDesignFailure(FaultClass::Kill);
        QTRY_VERIFY(now().experiment().design.isQueue() && now().hasEnded());
        settle();
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        const QString text = showntrace::rows(*page()).join(u'\n');
        QVERIFY2(text.contains("queue: request-7, delivery 2, to consumer 2"), qPrintable(text));
        QVERIFY2(text.contains("consumer 2: ack") && !text.contains("client") && !text.contains("reply"), qPrintable(text));
    }

    void runStaysOnItsPage()
    {
        openWindow({1366, 768});
        using Page = MainWindow::Page;
        for (const auto shown : {Page::Retention, Page::Durability}) {
            turnTo(shown);
            if (shown == Page::Durability)
                waitForCut();
            trigger("run");
            QCOMPARE(tabs()->currentIndex(), int(shown));
        }
        QCOMPARE(find<QAbstractButton>("playCommit")->text(), "Pause");
    }

    void tenClientsLeaveSixTableRows_data() { addScreens(); }
    SAMPLED void tenClientsLeaveSixTableRows()
    {
        openScreen();
        runClients(1);
        const int normalRowHeight = find<QTableView>("jobs")->rowHeight(0);
        runClients(10);
        QTRY_VERIFY2(visibleRows("jobs") >= 6 && visibleRows("requests") >= 6, qPrintable(QString::number(visibleRows("jobs"))));
        const auto isCell = [](const SceneShape &shape) { return shape.source.row >= 0; };
        const Scene &scene = m_window->view().findChild<TimelineView *>()->overview().scene();
        QCOMPARE(std::ranges::count_if(scene.shapes, isCell), 10);
        QVERIFY(!pageScrolls());
        if (qEnvironmentVariableIsSet("RETRYLAB_PICTURES"))
            runClients(200);
        runClients(3);
        QTRY_VERIFY(visibleRows("jobs") >= 6);
        runClients(1);
        QTRY_COMPARE(find<QTableView>("jobs")->rowHeight(0), normalRowHeight);
    }

    void everyOutcomeFitsBelowTemporarySettings_data() { addScreens(); }
    SAMPLED void everyOutcomeFitsBelowTemporarySettings()
    {
        openScreen();
        Experiment experiment = LabTest::experiment(u"one-commit", QStringLiteral("after-reply"));
        experiment.fault.kind = Fault::Kind::PowerCut;
        experiment.file = {Journal::Delete, Synchronous::Off};
        m_window->view().borrow(experiment, [] { return QStringLiteral("Durability"); });
        run();
        QTRY_COMPARE(page()->findChild<QListWidget *>("cutOutcomes")->count(), 5);
        QVERIFY(find<QToolButton>("ownSettings")->isVisible());
        savePicture("outcomes");
        QTRY_VERIFY(!pageScrolls());
        showLabTab(TraceColumn::Storage);
        savePicture("outcomes-storage");
        QTRY_VERIFY(!pageScrolls());
        const auto *layers = page()->findChild<LayersView *>();
        QVERIFY(layers->isVisible() && page()->findChild<QListWidget *>("cutOutcomes")->isVisible());
        QTRY_VERIFY(layers->height() >= layers->minimumSizeHint().height());
    }

    void eventsNameWorkersAsTheTraceDoes()
    {
        openWindow({1366, 768});
        fullSpeed();
        runClients(1);
        const QStringList rows = showntrace::rows(m_window->view());
        QVERIFY2(rows.contains("worker 1: killed, before INSERT requests") && rows.constLast().startsWith("worker 2: NEW"),
                 qPrintable(rows.join(u'\n')));
    }

    void transitionsNeverDelayARun()
    {
        const StoppedAnimationClock clock;
        openWindow({1366, 768});
        QVERIFY(m_window->appearance().isAnimated());
        fullSpeed();
        runClients(1);
        QTRY_VERIFY(clock.isRunning()); // New rows have started to fade in, and that cannot end.
        runClients(2);
        QCOMPARE(column("jobs", 1).size(), now().counts().jobs);
        QVERIFY(now().counts().jobs > 0);
        QTRY_VERIFY(clock.isRunning());
        m_window.reset(); // Its animations must end before their clock does.
    }
};

RETRYLAB_TEST(TestPageLayout)
#include "tst_pagelayout.moc"
