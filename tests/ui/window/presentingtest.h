#pragma once

#include "export/lecture/scenario.h"
#include "narration/powercuttext.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "window/appearance.h"

#include <QPushButton>

namespace retrylab {

/// Drives a presentation as a teacher does.
class PresentingTest : protected WindowTest
{
protected:
    void key(Qt::Key which, Qt::KeyboardModifiers modifiers = {}) { QTest::keyClick(m_window.get(), which, modifiers); }
    QString caption() const { return find<QLabel>("caption")->isVisible() ? label("caption") : QString(); }
    /// The caption without the conditions that precede the conclusion of a power cut.
    QString conclusion() const { return caption().remove(cutConditionsSentence(m_window->view().playback().moment())).trimmed(); }
    /// In the supplied lecture.
    static int rowOf(const QString &id)
    {
        const QList<Scenario> steps = chapterScenarios();
        return int(std::ranges::find(steps, id, &Scenario::id) - steps.begin());
    }
    static QString placeOf(const QString &id)
    {
        return QStringLiteral("%1 of %2").arg(rowOf(id) + 1).arg(chapterScenarios().size());
    }
    QString place() const { return find<QToolButton>("lecturePlace")->text(); }
    bool isAsking() const { return m_window->view().findChild<HeadlineBar *>()->isAsking(); }
    QString headline() const { return m_window->view().findChild<QLabel *>("headlineText")->text(); }
    void savePicture(const QString &name) const
    {
        finishLayout();
        if (const QString folder = qEnvironmentVariable("RETRYLAB_PICTURES"); !folder.isEmpty())
            m_window->grab().save(QStringLiteral("%1/%2.png").arg(folder, name));
    }
    bool isResting() const { return m_window->session().state() != LabSession::State::Running; }

    void openForClass(QSize size = {1366, 768})
    {
        QSettings().setValue("asksAtDeath", true);
        openWindow(size);
        m_window->appearance().setAnimated(false);
        fullSpeed();
    }
    /// A presented step shows its buttons after that.
    void moveMouse() const
    {
        for (const int x : {1, 2}) // Qt drops a move to the position that the mouse already has.
            QTest::mouseMove(m_window->windowHandle(), {x, 1});
        finishLayout();
    }

    /// Clicks the button, then the submenu that has the entry if there is one, then the entry.
    void clickEntry(const char *button, const std::function<QAction *(QMenu &)> &entry)
    {
        moveMouse();
        QMenu *menu = find<QToolButton>(button)->menu();
        QTimer::singleShot(0, menu, [menu, entry] {
            QAction *action = entry(*menu);
            auto *owner = qobject_cast<QMenu *>(action->parent());
            if (owner != menu) {
                clickInMenu(*menu, owner->menuAction());
                QTRY_VERIFY(owner->isVisible());
            }
            clickInMenu(*owner, action);
            menu->close();
        });
        click<QToolButton>(button);
        QTRY_VERIFY(!menu->isVisible()); // Newer Qt versions do not block while the menu is open.
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }
    void pickScenario(const QString &entry)
    {
        clickEntry("scenarios", [entry](QMenu &menu) { return menu.findChild<QAction *>(entry); });
    }
    void runScenario(const QString &id)
    {
        pickScenario("scenario-" + id);
        QTRY_VERIFY(isAsking());
        click<QPushButton>("predict1");
        settle();
    }
    void presentChapter()
    {
        pickScenario("scenarioLecture");
        QTRY_VERIFY(m_window->isFullScreen() && !textSlide().isEmpty());
    }
    /// The title of the text slide on screen, if there is one.
    QString textSlide() const
    {
        const QLabel *title = find<QLabel>("textSlideTitle");
        if (!title || !title->parentWidget()->isVisible())
            return {};
        return title->isVisible() ? title->text() : label("slideTitle"); // That of a picture is in the caption bar.
    }
    void jumpTo(const QString &id)
    {
        clickEntry("lecturePlace", [index = rowOf(id)](QMenu &menu) { return menu.actions().value(index); });
        QTRY_VERIFY(findScenario(id)->isSetUpIn(now().experiment()) && isAsking());
        QTRY_COMPARE(m_window->session().pendingStarts(), 0);
    }
    /// Presses Next until the run has ended, and returns how often.
    int pressThroughRun(const QString &expected)
    {
        int presses = 0;
        while (!now().hasEnded() && conclusion() != expected && presses < 20) {
            const int events = now().eventCount();
            key(Qt::Key_PageDown);
            ++presses;
            if (!QTest::qWaitFor([&] { return now().eventCount() > events && isResting(); }, waitLimitMs()))
                break;
        }
        return now().hasEnded() ? presses : -1;
    }
};

} // namespace retrylab
