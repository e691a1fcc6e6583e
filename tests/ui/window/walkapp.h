#pragma once

#include "pages/lab/labview.h"
#include "pages/retention/retentionview.h"
#include "support/labtest.h"
#include "support/platform/datafolder.h"
#include "ui/window/walkdialogs.h"
#include "views/timeline/timelineview.h"
#include "widgets/style.h"
#include "window/appearance.h"
#include "window/files/labfiles.h"
#include "window/files/lectureexporter.h"
#include "window/mainwindow.h"
#include "window/pages.h"

#include <QAction>
#include <QTabBar>
#include <QThreadPool>

#include <algorithm>

#include <sys/wait.h>

namespace retrylab::walk {

/// Processes events until the condition holds. Fails the test if it hangs.
inline bool waitUntil(const char *what, const std::function<bool()> &condition)
{
    const QDeadlineTimer limit(waitLimitMs());
    bool holds = condition();
    for (; !holds && !limit.hasExpired() && !QTest::currentTestFailed(); holds = condition())
        QTest::qWait(20);
    if (!holds && !QTest::currentTestFailed())
        QTest::qFail(qPrintable(QString("timed out waiting until ") + what), __FILE__, __LINE__);
    return holds;
}

/// One launch of the app with the shipped defaults, and the states of its pages.
///
/// Results reach a page only through the event loop. A new page therefore stays empty, and a started page stays running, until
/// the caller processes events, however fast the workers are.
class App
{
public:
    /// Starts as ui/main.cpp does.
    App(Sandbox &sandbox, DialogAnswerer &answerer) : m_answerer(answerer)
    {
        logStep("start the app");
        sandbox.reset();
        Appearance::applySaved();
        m_window = std::make_unique<MainWindow>(WorkerPool::defaultProgram());
        m_window->restoreSettings();
        m_window->resize(1366, 768);
        m_window->show();
        m_window->openLastFile(LabFiles::lastOrAsked(m_window.get()));
        m_window->startRecovery(recoveryRoots());
        waitUntil("the lab file is open", [this] { return !m_window->session().file().isEmpty() && latest().hasEnded(); });
    }
    ~App()
    {
        m_window.reset();
        QThreadPool::globalInstance()->waitForDone();
        waitUntil("no child process is left", [] { return childProcesses().isEmpty(); });
        while (waitpid(-1, nullptr, WNOHANG) > 0) {} // Reap the adopted orphans.
    }
    Q_DISABLE_COPY_MOVE(App)

    MainWindow &window() const { return *m_window; }
    PageView &page() const { return *m_window->findChild<Pages *>()->current(); }
    QTabBar &pageTabs() const { return *m_window->findChild<QTabBar *>("pages"); }
    const Moment &latest() const { return m_window->session().timeline().latest(); }
    bool isLabShown() const { return &page() == &m_window->view(); }
    bool isPaused() const { return isLabShown() && m_window->session().state() == LabSession::State::Paused; }
    bool canStop() const { return page().startAction() == PageView::StartAction::Stop; }
    bool isExporting() const { return m_window->findChild<LectureExporter *>() != nullptr; }

    bool hasResult() const
    {
        if (isLabShown()) // It has tables and a diagram even before a run.
            return !page().runs().isEmpty();
        const auto showsRun = [](const TimelineView *diagram) { return diagram->isVisible() && diagram->eventCount() > 0; };
        return !page().sheets().isEmpty() || std::ranges::any_of(page().findChildren<TimelineView *>(), showsRun);
    }
    bool isFinished() const
    {
        const bool isLabIdle = m_window->session().state() == LabSession::State::Idle && latest().hasEnded();
        return hasResult() && !canStop() && (!isLabShown() || isLabIdle);
    }

    void showPage(int index)
    {
        logStep("   open the page " + pageTabs().tabText(index));
        pageTabs().setCurrentIndex(index);
        draw();
    }
    /// Lays out and paints the windows without delivering any result.
    static void draw()
    {
        for (const QEvent::Type type : {QEvent::PolishRequest, QEvent::LayoutRequest, QEvent::UpdateRequest})
            QCoreApplication::sendPostedEvents(nullptr, type);
    }
    /// Triggers the action with this object name, and confirms any question.
    void trigger(const char *name)
    {
        auto *action = m_window->findChild<QAction *>(name);
        QVERIFY2(action, name);
        logStep("   " + action->text());
        m_answerer.setConfirms(true);
        action->trigger();
        m_answerer.answerNow();
        m_answerer.setConfirms(false);
        draw();
    }
    void run()
    {
        const auto isPrimary = [](const QAbstractButton *button) {
            return button->isVisible() && button->isEnabled() && button->property(kPrimaryProperty).toBool();
        };
        const bool needsNoButton = qobject_cast<RetentionView *>(&page()) != nullptr;
        waitUntil("the page can run", [&] {
            return needsNoButton || page().startAction() != PageView::StartAction::OnPage ||
                   std::ranges::any_of(page().findChildren<QAbstractButton *>(), isPrimary);
        });
        trigger("run");
    }
    /// Returns when the run has finished, or has paused for a prediction.
    void waitForRun()
    {
        waitUntil("the run pauses or finishes", [this] { return isPaused() || isFinished(); });
        draw();
    }
    void finish()
    {
        for (waitForRun(); isPaused() && !QTest::currentTestFailed(); waitForRun())
            trigger("run");
    }

private:
    DialogAnswerer &m_answerer;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace retrylab::walk
