#include "pages/classroom/classwindow.h"
#include "pages/classroom/gradetable.h"
#include "pages/classroom/nameencodingdialog.h"
#include "pages/classroom/savebeforeclosing.h"
#include "pages/classroom/savequeue.h"
#include "pages/coding/editor/solutiondialog.h"
#include "pages/coding/editor/versiondialog.h"
#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/settings/targetbutton.h"
#include "session/savedialog.h"
#include "support/classfolder.h"
#include "support/platformsheets.h"
#include "support/platform/datafolder.h"
#include "ui/pages/classroom/startgrading.h"
#include "ui/window/clippedtext.h"
#include "ui/window/pagestest.h"
#include "window/files/labfiles.h"
#include "window/files/replacequestion.h"
#include "window/help/helpmenu.h"
#include "window/recovery/unsavedwork.h"
#include "views/guarantees/guaranteerow.h"
#include "views/timeline/timelineview.h"
#include "support/terminal.h"

#include <QFileDialog>
#include <QMenuBar>
#include <QPointer>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QTabWidget>
#include <QTreeWidget>

#include <functional>

using namespace retrylab;

/// Opens every window and dialog on a screen of 960x540, of which a task bar takes 40 pixels.
class TestSmallScreen : public QObject, private PagesTest
{
    Q_OBJECT

    static constexpr QSize kRoom{952, 468}; ///< Inside the window's frame.
    using Reply = std::function<void(QDialog &)>;

    QStringList m_problems;

    static QStringList problemsOf(const QWidget &window)
    {
        QStringList problems = window.inherits("QFileDialog") ? QStringList() : cutTexts(window); // Qt lays that one out.
        if (window.size() != window.size().boundedTo(kRoom))
            problems << QStringLiteral("its size is %1x%2").arg(window.width()).arg(window.height());
        return problems;
    }
    void inspect(const QWidget &window, const QString &name)
    {
        const int timeoutMs = m_problems.isEmpty() ? 10'000 : 200; // A layout settles in several rounds.
        if (QTest::qWaitFor([&] { return problemsOf(window).isEmpty(); }, timeoutMs))
            return;
        for (const QString &problem : problemsOf(window))
            m_problems << name + QStringLiteral(": ") + problem;
    }

    static QList<QDialog *> visibleDialogs()
    {
        QList<QDialog *> dialogs;
        for (QWidget *window : QApplication::topLevelWidgets()) {
            if (auto *dialog = qobject_cast<QDialog *>(window); dialog && dialog->isVisible())
                dialogs << dialog;
        }
        return dialogs;
    }
    /// Inspects each dialog that follows `open`, and gives it the next reply. A dialog may have an event loop of its own.
    void inspectDialogs(const std::function<void()> &open, QList<Reply> replies = {&QDialog::reject})
    {
        const QList<QDialog *> earlier = visibleDialogs();
        QTimer timer;
        timer.callOnTimeout([&] {
            QList<QDialog *> dialogs = visibleDialogs();
            dialogs.removeIf([&](const QDialog *dialog) { return earlier.contains(dialog); });
            if (dialogs.isEmpty() || replies.isEmpty())
                return;
            inspect(*dialogs.first(), dialogs.first()->windowTitle());
            replies.takeFirst()(*dialogs.first());
        });
        timer.start(0);
        open();
        QTRY_VERIFY(replies.isEmpty());
    }
    void inspectDialogOf(const QKeySequence &shortcut)
    {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        inspectDialogs([&] { QTest::keySequence(m_window.get(), shortcut); });
        QVERIFY2(!QTest::currentTestFailed(), qPrintable(shortcut.toString()));
    }
    static Reply choosing(const QString &path)
    {
        return [path](QDialog &dialog) {
            dialog.findChild<QLineEdit *>("fileNameEdit")->setText(path);
            dialog.accept();
        };
    }

    bool showsLanguageSwitch() const
    {
        const QMenuBar &bar = *m_window->menuBar();
        const QRect place = bar.actionGeometry(find<QAction>("switchLanguage"));
        return bar.rect().contains(place) && bar.actionAt(place.center()) == find<QAction>("switchLanguage");
    }
    bool showsEveryKillPoint() const { return killPoints().visibleRegion().boundingRect() == killPoints().rect(); }
    static bool isFullyVisible(const QWidget *widget) { return widget->visibleRegion().boundingRect() == widget->rect(); }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("language");
        for (const QString &language : Language::all())
            QTest::newRow(qPrintable(language)) << language;
    }
    void initTestCase()
    {
        nameTheTest();
        QCOMPARE(QGuiApplication::primaryScreen()->availableSize(), QSize(960, 500));
    }
    void init()
    {
        QFETCH_GLOBAL(QString, language);
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        Language::use(language);
        m_problems.clear();
        openWindow(kRoom);
        fullSpeed();
    }
    void cleanup()
    {
        tidyUp();
        QVERIFY2(m_problems.isEmpty(), qPrintable(m_problems.join(u'\n')));
    }

    void theLabShowsItsMainControls()
    {
        QTRY_VERIFY(showsLanguageSwitch());
        inspect(*m_window, "the Lab");
        QTRY_VERIFY(showsEveryKillPoint());
        QVERIFY(isFullyVisible(find<QWidget>("runButton")) && isFullyVisible(find<QWidget>("synchronous")));
        press("run");
        settle();
        inspect(*m_window, "the Lab after a run");
        QTRY_VERIFY(showsEveryKillPoint());
        const QSlider *rewind = find<PlaybackBar>()->findChild<QSlider *>();
        QVERIFY(isFullyVisible(rewind) && rewind->width() > 4 * rewind->height());
        for (const char *keys : {"Ctrl+E", "Ctrl+Shift+E", "F1"})
            inspectDialogOf(QKeySequence(QString::fromLatin1(keys)));
        inspectDialogs([this] { trigger("openFile"); });
    }

    void aShortListOfKillPointsShowsTheHarmfulOne()
    {
        openPanel("showGuarantees");
        chooseDesign(u"one-commit");
        chooseFailure(Fault::Kind::PowerCut);
        press("run");
        settle();
        const auto isInView = [this](int point) {
            return killPoints().visibleRegion().contains(killPoints().pointCentre(point));
        };
        const int last = killPoints().itemCount() - 1;
        QTRY_COMPARE(killPoints().noteText(last), verdictWord(Verdict::Lost));
        QTRY_VERIFY(isInView(last) && isInView(killPoints().currentItem()));
        QVERIFY(!isInView(0));
    }

    SLOW void everyPageFits()
    {
        openPanel("showGuarantees");
        press("run");
        settle();
        QTRY_VERIFY(!m_window->view().awaitsResults());
        QTRY_VERIFY(isFullyVisible(find<GuaranteeRow>()));
        trigger("addToLecture");
        for (int page = 0; page < tabs()->count(); ++page) {
            turnTo(MainWindow::Page(page));
            const PageView &view = *find<Pages>()->current();
            QTRY_VERIFY(MainWindow::Page(page) == MainWindow::Page::Lessons || !view.figureContent().parts().isEmpty());
            inspect(*m_window, tabs()->tabText(page));
            QTRY_VERIFY2(view.width() <= kRoom.width(), qPrintable(tabs()->tabText(page)));
            QVERIFY(showsLanguageSwitch());
            if (!view.figureContent().parts().isEmpty())
                inspectDialogOf(Qt::CTRL | Qt::Key_E);
        }
        inspectDialogs([this] { m_window->close(); }); // The lecture is not saved.
    }

    void theLanguageSwitchAppearsWhicheverPageIsFirst()
    {
        turnTo(MainWindow::Page::Retention);
        QVERIFY(m_window->close());
        m_window.reset();
        openWindow(kRoom);
        const int height = m_window->menuBar()->height();
        QTRY_VERIFY(showsLanguageSwitch());
        QCOMPARE(m_window->menuBar()->sizeHint().height(), height);
    }

    SLOW void questionsFit()
    {
        inspectDialogs([this] { find<HelpMenu>()->actions().constLast()->trigger(); });
        inspectDialogs([this] { find<QMenu>("lessonsMenu")->actions().constLast()->trigger(); });
        inspectDialogs([this] { trigger("recoverWork"); });
        inspectDialogs([this] { trigger("handInWork"); });

        QStringList figures;
        for (int slide = 1; slide <= 60; ++slide)
            figures << m_folder->filePath(QStringLiteral("lecture-%1-effect-first-record-later-answer.pdf").arg(slide));
        inspectDialogs([&] { (new ReplaceQuestion(figures, figures, m_window.get()))->open(); });
        inspectDialogs([this] { (new VersionDialog({{.bytes = "pass"}}, "pass", true, m_window.get()))->open(); });
        inspectDialogs([this] { (new SolutionDialog("pass", ProgramStage::Replay, m_window.get()))->open(); });

        writeClassFolder(m_folder->path(), {{"notes.csv", "x"}, {"recovery/1/progress.json", "{"}});
        inspectDialogs([this] { m_window->startRecovery({m_folder->filePath("recovery")}); });
        inspectDialogs([this] { askForSavePath(m_window.get(), "Save", m_folder->filePath("table.csv"), "CSV (*.csv)"); },
                       {choosing(m_folder->filePath("notes")), &QDialog::reject, &QDialog::reject});

        QSettings().setValue("file", m_folder->filePath("missing/lab.sqlite"));
        inspectDialogs([this] { LabFiles::lastOrAsked(m_window.get()); });

        chooseClients(u"3");
        Q_EMIT find<TargetButton>()->menu()->aboutToShow();
        inspectDialogs([this] { find<QAction>("target-one")->trigger(); });

        QCOMPARE(sqliteShell(file(), "INSERT INTO jobs VALUES(77, 'from another program')").code, 0);
        inspectDialogs([this] { press("run"); });

        turnTo(MainWindow::Page::Lessons);
        QTRY_VERIFY(find<QComboBox>("lessonRuns")->count() > 0);
        inspectDialogs([this] { find<QAction>("run")->trigger(); }); // No question has been answered.

        writeClassFolder(dataFolder(), {{"designs", "a file in the folder's place"}});
        showDesigns();
        find<QLineEdit>("designTitle")->setText("Mine");
        QTest::keyClick(find<QLineEdit>("designTitle"), Qt::Key_Return);
        inspectDialogs([this] { m_window->close(); });
    }

    SLOW void theClassWindowFits()
    {
        writeClassFolder(m_folder->path(),
                         {{"sheet.csv", sheetWith(kCanvasExport)},
                          {"class/ada_7_1_hw.py", programTemplate("starter.py")},
                          {"class/ben_8_2_hw.py", "if"},
                          {"class/hand-in.md", bytesOfFile(RETRYLAB_SOURCE_DIR "/tests/data/core-path-1.1/hand-in.md")}});
        ClassWindow window(m_folder->filePath("class"), QString());
        window.show();
        const auto click = [&window](const char *name) { window.findChild<QPushButton *>(name)->click(); };
        QTRY_VERIFY(window.findChild<QPushButton *>("gradePrograms"));
        startGradingIn(window);
        QTRY_VERIFY(window.findChild<QLineEdit *>("gradeCommand")->isEnabled());
        inspectDialogs([&] { click("gradePrograms"); },
                       {[](QDialog &dialog) { dialog.findChild<QPushButton *>("confirmGrading")->click(); }});
        QTRY_VERIFY(!window.findChild<QMessageBox *>());
        QTRY_VERIFY(window.findChild<QLineEdit *>("gradeCommand")->isEnabled());
        click("nextToReview");
        auto *pages = window.findChild<QTabWidget *>();
        for (int tab = 0; tab < pages->count(); ++tab) {
            pages->setCurrentIndex(tab);
            inspect(window, pages->tabText(tab));
        }
        auto *grades = window.findChild<GradeTable *>();
        grades->setCurrentItem(grades->topLevelItem(0));
        QTRY_VERIFY(window.findChild<TimelineView *>()->isVisible());
        inspect(window, "a failing run");

        const auto chooseColumn = [](QDialog &dialog) {
            dialog.findChild<QListWidget *>()->setCurrentRow(1);
            dialog.accept();
        };
        inspectDialogs([&] { click("fillGradebook"); }, {choosing(m_folder->filePath("sheet.csv")), chooseColumn,
                                                         choosing(m_folder->filePath("filled.csv")), &QDialog::reject});
        inspectDialogs([&] { click("fillGradebook"); }, {choosing(m_folder->filePath("class/ben_8_2_hw.py")), &QDialog::reject});

        const UndecodedNames names{QList<QByteArray>(3, QByteArray("\xb1\xe8").repeated(50))};
        inspectDialogs([&] { (new NameEncodingDialog(names, &window))->open(); });

        SaveQueue saves;
        saves.add("grades", [this] { return Result<>(Error{ErrorCode::BadArgument, file(), {}}); });
        inspectDialogs([&] { new SaveBeforeClosing(saves, &window); });
    }

    void runStepKillAndPresentNeedNoFunctionKey()
    {
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        const auto type = [this](Qt::Key key) { QTest::keyClick(m_window.get(), key, Qt::ControlModifier); };
        chooseNoFailure();
        while (!find<QAction>("kill")->isEnabled()) {
            const auto before = std::pair(now().fold(), now().eventCount());
            type(Qt::Key_T);
            QTRY_VERIFY(std::pair(now().fold(), now().eventCount()) != before);
        }
        type(Qt::Key_K);
        QTRY_VERIFY(now().kill());
        type(Qt::Key_R);
        QTRY_VERIFY(now().hasEnded());
        QVERIFY(find<QAction>("run")->toolTip().endsWith("(F5, Ctrl+R)"));
        type(Qt::Key_P);
        QVERIFY(m_window->isFullScreen());
        type(Qt::Key_P);
        QVERIFY(!m_window->isFullScreen());
    }
};

RETRYLAB_TEST(TestSmallScreen)
#include "tst_smallscreen.moc"
