// Saves the pictures of the guides in the folders en and ko; see resources/pictures/update.sh.
#include "pages/classroom/classwindow.h"
#include "pages/coding/codingpage.h"
#include "pages/coding/editor/codeeditor.h"
#include "pages/durability/durabilityview.h"
#include "pages/lecture/editor/slidepreview.h"
#include "support/classfolder.h"
#include "support/stagesolution.h"
#include "ui/pages/classroom/startgrading.h"
#include "ui/window/windowtest.h"
#include "views/guarantees/guaranteepanel.h"
#include "widgets/elidedlabel.h"
#include "views/explanation/headlinebar.h"
#include "window/appearance.h"

#include <QLineEdit>
#include <QPushButton>
#include <QStatusBar>
#include <QTest>

#include <functional>

using namespace retrylab;

/// Follows each guide as its reader would. It is a Qt Test only to share the helpers of the window tests.
class GuidePictures : public QObject, WindowTest
{
    Q_OBJECT
    static constexpr QSize kSize{1100, 720};

    static void save(QWidget &widget, const QString &name)
    {
        for (int pass = 0; pass < 10; ++pass) // Each level of nested layouts takes one.
            QCoreApplication::processEvents();
        QVERIFY(QDir().mkpath(Language::current()));
        QVERIFY(widget.grab().save(QString("%1/%2.png").arg(Language::current(), name)));
    }
    static void clickIn(const QWidget &parent, const char *button) { parent.findChild<QPushButton *>(button)->click(); }

    void openLab()
    {
        openWindow(kSize);
        m_window->appearance().setAnimated(false);
        fullSpeed();
    }
    void saveRunAfter(const std::function<void()> &start, const QString &name)
    {
        const quint64 previous = now().fold();
        start();
        QTRY_VERIFY(now().fold() != previous);
        settle();
        QTRY_VERIFY(!m_window->view().awaitsResults() && !nextStep().isEmpty());
        m_window->statusBar()->hide(); // It can name a temporary folder.
        save(*m_window, name);
    }
    void followSuggestion() const { m_window->view().findChild<QAbstractButton *>("nextStep")->click(); }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("language");
        for (const QString &language : Language::all())
            QTest::newRow(qPrintable(language)) << language;
    }
    void init()
    {
        QFETCH_GLOBAL(QString, language);
        nameTheTest();
        prepare();
        qputenv("HOME", m_folder->path().toUtf8()); // Each picture starts without progress or grades.
        Language::use(language);
        Appearance::applySaved();
        m_showsGuarantees = true;
    }
    void cleanup() { tidyUp(); }

    void firstExperiments()
    {
        openLab();
        saveRunAfter([this] { press("run"); }, "duplicate");
        saveRunAfter([this] { followSuggestion(); }, "fixed");
        saveRunAfter([this] { QVERIFY(playFailureUnder(FaultClass::PowerCut)); }, "power-cut");
    }

    void guarantees()
    {
        openLab();
        m_window->resize(1366, kSize.height() + 48); // Room for every row.
        showDesigns();
        const GuaranteeSource &source = find<GuaranteePanel>()->source();
        QTRY_VERIFY(!source.isSearching());
        save(*find<DesignsView>(), "guarantees");
    }

    void durability()
    {
        openLab();
        m_window->showPage(MainWindow::Page::Durability);
        auto *page = find<DurabilityView>();
        page->setSettings({Journal::Delete, Synchronous::Normal});
        QTRY_VERIFY(!page->isBusy());
        QTest::keyClick(page->findChild<OutcomeCards *>(), Qt::Key_Return);
        save(*m_window, "durability");
    }

    void safeHandler()
    {
        CodingPage page;
        page.resize(kSize);
        page.show();
        for (const auto &[stage, name] :
             {std::pair(ProgramStage::Crash, "handler-crash"), {ProgramStage::PowerCut, "handler-safe"}}) {
            page.showStage(stage);
            QTRY_VERIFY(static_cast<ElidedLabel *>(page.findChild<QLabel *>("codingStatus"))->text().contains("Python"));
            const QString code = codeAfterHints(stage == ProgramStage::Crash ? 2 : 5);
            page.findChild<QWidget *>("handlerSource")->findChild<CodeEditor *>("codeEditor")->replaceCode(code);
            page.test();
            QTRY_VERIFY(!page.isTesting());
            save(page, name);
        }
    }

    void lecture()
    {
        constexpr int kEffectOnlyStep = 10;
        QSettings().setValue("asksAtDeath", true);
        openLab();
        find<QAction>("presentChapter")->trigger();
        QTRY_VERIFY(m_window->isFullScreen());
        m_window->showNormal(); // The offscreen screen is smaller than a projector.
        m_window->resize(1280, 720);
        QMenu *steps = find<QToolButton>("lecturePlace")->menu();
        Q_EMIT steps->aboutToShow();
        steps->actions().at(kEffectOnlyStep)->trigger();
        QTRY_VERIFY(m_window->view().findChild<HeadlineBar *>()->isAsking());
        save(*m_window, "lecture-question");
        while (!now().hasEnded()) {
            const int events = now().eventCount();
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
            QTRY_VERIFY(now().eventCount() > events && m_window->session().state() != LabSession::State::Running);
        }
        save(*m_window, "lecture-answer");

        m_window->setPresenting(false);
        m_window->resize(kSize);
        find<QAction>("editChapter")->trigger();
        QTRY_VERIFY(m_window->lecture().isOpen());
        m_window->lecture().select(kEffectOnlyStep);
        clickSegment("slideSide", 1);
        QTRY_VERIFY(find<SlidePreview>()->isUpToDate());
        save(*m_window, "lecture-page");
    }

    void grading()
    {
        writeClassFolder(m_folder->filePath("class"),
                         {{"student-1.py", codeAfterHints(5).toUtf8()},
                          {"student-2.py", codeAfterHints(2).toUtf8()},
                          {"student-3.py", codeAfterHints(5).replace("f\"REPLAY", "f\"REPLY").toUtf8()},
                          {"student-4.py", codeAfterHints(4).toUtf8()}});
        ClassWindow window(m_folder->filePath("class"), QString());
        window.resize(kSize);
        window.show();
        QTRY_VERIFY(window.findChild<QPushButton *>("gradePrograms"));
        startGradingIn(window);
        QTRY_VERIFY(window.findChild<QLineEdit *>("gradeCommand")->isEnabled());
        clickIn(window, "nextToReview");
        QTRY_VERIFY(!window.findChild<CodeEditor *>()->marks().isEmpty());
        save(window, "grading");
    }
};

QTEST_MAIN(GuidePictures)
#include "guidepictures.moc"
