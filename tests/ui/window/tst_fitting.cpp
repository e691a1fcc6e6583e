#include "model/history/timeline.h"
#include "ui/window/clippedtext.h"
#include "ui/window/pagestest.h"
#include "views/steps/stepeditor.h"

#include <QAbstractScrollArea>
#include <QHeaderView>
#include <QKeySequence>
#include <QListWidget>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTreeWidget>

using namespace retrylab;

/// No text of the window, its pages and its dialogs is too long for its place, in either language.
class TestFitting : public QObject, private PagesTest
{
    Q_OBJECT

    QStringList m_cut;

    void look(const QWidget &window, const QString &where)
    {
        const int timeoutMs = m_cut.isEmpty() ? 10'000 : 200; // Once the test has failed, it only completes its list.
        if (QTest::qWaitFor([&] { return cutTexts(window).isEmpty(); }, timeoutMs)) // A layout settles in several rounds.
            return;
        for (const QString &text : cutTexts(window))
            m_cut << where + QStringLiteral(": ") + text;
    }
    void look(const char *where) { look(*m_window, QString::fromLatin1(where)); }

    /// Looks at what these keys open beside the window, and closes it.
    void lookAtDialog(const QKeySequence &keys)
    {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keySequence(m_window.get(), keys);
        int seen = 0;
        for (QWidget *dialog : QApplication::topLevelWidgets()) {
            if (!dialog->isVisible() || dialog == m_window.get())
                continue;
            ++seen;
            look(*dialog, dialog->windowTitle());
            dialog->close();
        }
        QVERIFY2(seen == 1, qPrintable(keys.toString()));
    }

    /// These pages fill in the background, and their content changes the layout.
    void waitForContent(MainWindow::Page page)
    {
        if (page == MainWindow::Page::Lessons) { // The first lesson opens after the list, when the progress has been read.
            QTRY_VERIFY(find<QTreeWidget>("lessons")->topLevelItemCount() > 0);
            QTRY_VERIFY(find<QComboBox>("lessonRuns")->count() > 0);
            for (int depth = 0; depth < 8; ++depth) // A layout request climbs one parent at a time.
                QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        }
        if (page != MainWindow::Page::Durability)
            return;
        waitForCut();
        QTRY_VERIFY(!powerCut()->isBusy());
    }

    void seeColumns()
    {
        for (const auto *table : {find<QTableView>("jobs"), find<QTableView>("requests")}) {
            const int end = table->horizontalHeader()->length();
            QVERIFY2(
                end <= table->viewport()->width(),
                qPrintable(QStringLiteral("%1: %2 of %3").arg(table->objectName()).arg(end).arg(table->viewport()->width())));
        }
    }

    void lab()
    {
        look("lab, at first");
        press("run");
        settle();
        look("lab, after a run");
        seeColumns();
        for (const auto tab : {TraceColumn::Code, TraceColumn::Storage, TraceColumn::Levels, TraceColumn::Trace}) {
            showLabTab(tab);
            look(*m_window, QStringLiteral("lab, ") + find<QTabBar>("labTabs")->tabText(tab));
        }
        unfold();
        openPanel("showGuarantees");
        QTRY_VERIFY(!m_window->view().awaitsResults());
        if (m_window->width() > 1024) // There the tables scroll.
            seeColumns();
        look("lab, all unfolded");
        for (const char *keys : {"Ctrl+E", "Ctrl+Shift+E", "F1"}) // Figure, tables, help.
            lookAtDialog(QKeySequence(QString::fromLatin1(keys)));
    }

    /// The page need not scroll sideways, whatever the name of the design.
    void everyDesign()
    {
        LabView &view = m_window->view();
        const QScrollArea *page = nullptr;
        for (const QWidget *above = view.parentWidget(); above && !page; above = above->parentWidget())
            page = qobject_cast<const QScrollArea *>(above);
        QVERIFY(page);
        const Experiment before = view.experiment();
        for (const Design &design : builtInDesigns()) {
            Experiment experiment = before;
            experiment.design = design;
            view.setExperiment(experiment);
            for (int depth = 0; depth < 8; ++depth) // Each request reaches one more parent.
                QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            const auto fits = [page] { return page->horizontalScrollBar()->maximum() == 0; };
            QVERIFY2(QTest::qWaitFor(fits, waitLimitMs()), qPrintable(design.title()));
        }
        view.setExperiment(before);
    }

    /// The run that was made beside one that goes another way.
    void sideBySide()
    {
        const Timeline &live = m_window->session().timeline();
        const SavedRun run{{live.experiment(), file(), live.events()}};
        openSavedRuns({run, {{live.experiment(), file(), live.events().first(live.events().size() / 2)}}});
        look("saved runs");
        compareSavedRuns();
        look("side by side");
        QVERIFY(!find<QAbstractScrollArea>("jobs")->isVisible());
        click<QPushButton>("endSideBySide");
        click<QToolButton>("closeRuns");

        lecture().close();
        showLecturePage();
        look("no lecture");
        lecture().open({run, SavedRun()});
        look("lecture");
        click<QToolButton>("changeSlideRun");
        look("a slide's run");
        click<QPushButton>("keepSlideRun");
        lecture().close();
        m_window->showPage(MainWindow::Page::Lab);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8()); // Where the progress is kept.
        m_cut.clear();
    }
    void cleanup() { tidyUp(); }

    void nothingIsClipped_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("percent");
        Sample sample = Sample::of({"ko 1024x768"});
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1366, 768), QSize(1920, 1080)})
                sample.newRow(QString::asprintf("%s %dx%d", language, size.width(), size.height())) << language << size << 100;
            sample.newRow(QString::asprintf("%s 125 %%", language)) << language << QSize(1366, 768) << 125;
        }
    }
    SLOW EXHAUSTIVE void nothingIsClipped()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QFETCH(int, percent);
        Language::use(language);
        QSettings().setValue(QStringLiteral("textSize"), percent);
        openWindow(size);
        fullSpeed();
        everyDesign();
        lab();
        sideBySide();
        QCOMPARE(m_window->size(), size); // It can be as small as that.
        turnTo(MainWindow::Page::Lessons);
        auto *lessons = find<QTreeWidget>("lessons");
        QTRY_VERIFY(lessons->topLevelItemCount() > 0);
        QSet<QString> titles;
        for (QTreeWidgetItemIterator it(lessons); *it; ++it) {
            lessons->setCurrentItem(*it);
            look(*m_window, (*it)->text(0));
            titles << label("lessonTitle");
        }
        QVERIFY(titles.size() > 25);
        turnTo(MainWindow::Page::Designs);
        look("designs, guarantees");
        for (const Design &design : builtInDesigns()) {
            selectDesignRow(design);
            look(*m_window, QStringLiteral("designs, ") + design.title());
        }
        for (const Qt::Key key : {Qt::Key_End, Qt::Key_Delete})
            QTest::keyClick(find<StepEditor>(), key);
        look("designs, steps that cannot run");
        turnTo(MainWindow::Page::Durability);
        look("power cut, at first");
        waitForContent(MainWindow::Page::Durability);
        look("power cut, after it");
        click<QAbstractButton>("otherModes");
        look("power cut, all settings");
        turnTo(MainWindow::Page::Retention);
        look("retention, at first");
        QTRY_VERIFY(find<Pages>()->current()->findChild<QTableView *>("jobs")->model()->rowCount() > 0);
        look("retention, after a run");
        QCOMPARE(m_window->size(), size);
        QVERIFY2(m_cut.isEmpty(), qPrintable(m_cut.join(u'\n')));
    }

    void audienceSeesAll_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        Sample sample = Sample::of({"en 1024", "ko 1366"});
        for (const char *language : {"en", "ko"}) {
            for (const QSize size : {QSize(1024, 768), QSize(1280, 720), QSize(1366, 768)})
                sample.newRow(QString::asprintf("%s %d", language, size.width())) << language << size;
        }
    }
    /// Letters are larger there, and nobody scrolls to the right before a class.
    SAMPLED void audienceSeesAll()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        Language::use(language);
        openWindow(size);
        fullSpeed();
        QTest::keyClick(m_window.get(), Qt::Key_F11);
        QTRY_VERIFY(m_window->width() != size.width()); // As the platform's screen is; then as that of the class.
        m_window->resize(size);
        using Page = MainWindow::Page;
        for (const int page : {int(Page::Lessons), int(Page::Lab), int(Page::Lecture)}) { // The other pages become slides.
            tabs()->setCurrentIndex(page);
            const auto *area = qobject_cast<QScrollArea *>(find<QStackedWidget>()->currentWidget());
            QVERIFY(area);
            waitForContent(MainWindow::Page(page));
            QTRY_VERIFY2(!area->horizontalScrollBar()->isVisible(), qPrintable(tabs()->tabText(page)));
            look(*m_window, tabs()->tabText(page));
            if (MainWindow::Page(page) == MainWindow::Page::Lab) {
                QTest::keyClick(m_window.get(), Qt::Key_W);
                QVERIFY(killPoints().isVisible());
                look("lab, what if");
                QTRY_VERIFY(!area->horizontalScrollBar()->isVisible());
            }
        }
        QVERIFY2(m_cut.isEmpty(), qPrintable(m_cut.join(u'\n')));
    }
};

RETRYLAB_TEST(TestFitting)
#include "tst_fitting.moc"
