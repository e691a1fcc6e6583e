#pragma once

#include "pages/designs/designsview.h"
#include "pages/lab/labview.h"
#include "pages/lab/bars/savedrunbar.h"
#include "pages/lab/settings/killpointlist.h"
#include "pages/lab/tracecolumn.h"
#include "support/finishlayout.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "views/guarantees/guaranteechip.h"
#include "views/guarantees/guaranteeview.h"
#include "widgets/segmentedcontrol.h"
#include "window/mainwindow.h"
#include "window/pages.h"
#include "window/runbar.h"
#include "window/speedmenu.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QMessageBox>
#include <QSettings>
#include <QSlider>
#include <QSpinBox>
#include <QTabBar>
#include <QTableView>
#include <QTextEdit>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

/// The real window with real workers behind it, and what a user does to it by mouse and keys. Its settings, its data
/// and its lab file are in a folder of their own.
class WindowTest
{
protected:
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    bool m_showsGuarantees = false; ///< With the outcomes at the kill points. They take seconds, so a suite must ask for them.

    static void nameTheTest()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("retrylab-test"));
        QCoreApplication::setApplicationName(QStringLiteral("retrylab-test"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
    }
    void prepare()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder->path());
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        QSettings().setValue(QStringLiteral("asksAtDeath"), false); // Where it is tested, it is switched on.
        Language::use(QStringLiteral("en"));
    }
    void tidyUp()
    {
        m_window.reset();
        Language::use(QStringLiteral("en"));
    }

    QString file() const { return m_folder->filePath(QStringLiteral("lab.sqlite")); }
    const Moment &now() const { return m_window->session().timeline().latest(); }

    /// As the settings have it.
    void openWindow(QSize size, const QString &worker = WorkerPool::defaultProgram())
    {
        m_window = std::make_unique<MainWindow>(worker);
        m_window->restoreSettings();
        m_window->resize(size);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
        m_window->openFile(file());
        find<QAction>("showGuarantees")->setChecked(m_showsGuarantees);
        QTRY_VERIFY(now().hasEnded() || now().error());
    }
    void open(const QString &worker = WorkerPool::defaultProgram(), QSize size = {1366, 768})
    {
        openWindow(size, worker);
        unfold();
    }
    /// All that is a click away on the lab's page; and the right design, if no other was chosen before.
    void unfold()
    {
        if (auto *more = find<QToolButton>("moreSettings"); !more->isChecked())
            QTest::mouseClick(more, Qt::LeftButton);
        if (m_window->view().experiment() == ExperimentModel::defaults())
            chooseDesign(u"one-commit");
        QCoreApplication::processEvents(); // The layout's own requests are posted events.
    }
    template<typename T>
    T *find(const char *name = nullptr) const
    {
        auto *found = m_window->findChild<T *>(QString::fromUtf8(name));
        return found;
    }
    template<typename T>
    void click(const char *name) const
    {
        auto *widget = find<T>(name);
        QVERIFY2(widget && widget->isVisible(), name);
        QTRY_VERIFY2(widget->isEnabled(), name); // A page runs an example of its own first.
        QTest::mouseClick(widget, Qt::LeftButton);
    }
    /// Chooses an action from one of the window's menus.
    void trigger(const char *name) const
    {
        auto *action = find<QAction>(name);
        QVERIFY2(action && action->isEnabled() && action->isVisible(), name);
        const auto isMenu = [](const QObject *owner) { return owner->inherits("QMenu") || owner->inherits("QMenuBar"); };
        QTRY_VERIFY2(std::ranges::any_of(action->associatedObjects(), isMenu), name);
        action->trigger();
    }
    /// The end of a run arrives a moment before the session is idle. In between, Run would pause the old run.
    bool isAboutToBeIdle() const
    {
        const LabSession &session = m_window->session();
        return session.state() == LabSession::State::Running && session.pendingStarts() == 0 && now().hasEnded();
    }
    /// Clicks the action's button, or chooses it from its menu if it has no button.
    void press(const char *name)
    {
        QTRY_VERIFY(!isAboutToBeIdle());
        auto *action = find<QAction>(name);
        QVERIFY2(action && action->isEnabled(), name);
        QAbstractButton *button = find<RunBar>()->buttonFor(action);
        if (auto *primary = find<QAbstractButton>("runButton"); qstrcmp(name, "run") == 0 && primary->isVisible())
            button = primary;
        if (!button)
            return trigger(name);
        QVERIFY2(button->isVisible(), name);
        QTest::mouseClick(button, Qt::LeftButton);
    }
    /// Whether Run would start the work of the visible page.
    void openPanel(const char *name) const
    {
        if (auto *toggle = find<QAction>(name); !toggle->isChecked()) {
            toggle->trigger();
            finishLayout();
        }
    }
    SpeedMenu &speed() const { return *find<SpeedMenu>(); }
    void fullSpeed() { speed().setSpeed(SpeedMenu::unlimited); }
    /// The highest speed at which a run still pauses for a prediction.
    void almostFullSpeed() { speed().setSpeed(SpeedMenu::unlimited - 1); }
    void stepByStep() { speed().setSpeed(0); }
    void clickSegment(const char *name, int index) const
    {
        QAbstractButton *segment = find<SegmentedControl>(name)->segment(index);
        QVERIFY2(segment && segment->isVisible(), name);
        QTest::mouseClick(segment, Qt::LeftButton);
    }
    void chooseFailure(Fault::Kind kind) { clickSegment("failure", kind == Fault::Kind::PowerCut ? 2 : 0); }
    void chooseLostReply() { clickSegment("failure", 1); }
    void chooseNoFailure() { clickSegment("failure", 3); }
    void clickTab(const char *bar, int index) const
    {
        auto *tabs = find<QTabBar>(bar);
        QVERIFY2(tabs && tabs->isVisible() && tabs->isTabEnabled(index), bar);
        QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(index).center());
        finishLayout();
    }
    void showLabTab(TraceColumn::Tab tab) const { clickTab("labTabs", tab); }
    void showDesigns() const
    {
        m_window->showPage(MainWindow::Page::Designs);
        finishLayout();
    }
    GuaranteeView &designTable() const { return *find<DesignsView>()->findChild<GuaranteeView *>(); }
    /// Clicks the title of the first row with this design on the page "Designs".
    void selectDesignRow(const Design &design)
    {
        const auto rowOf = [&] {
            const QList<DesignGuarantees> &rows = designTable().table().rows;
            return int(std::ranges::find(rows, design, &DesignGuarantees::design) - rows.begin());
        };
        if (rowOf() == designTable().model()->rowCount())
            chooseIn("shownDesigns", find<QComboBox>("shownDesigns")->itemText(1));
        clickDesignCell(designTable().model()->index(rowOf(), 0));
    }
    void clickDesignCell(const QModelIndex &cell) const
    {
        QVERIFY(cell.isValid());
        designTable().scrollTo(cell);
        QTest::mouseClick(designTable().viewport(), Qt::LeftButton, {}, designTable().visualRect(cell).center());
        finishLayout();
    }
    /// In the selected row of the page "Designs".
    QModelIndex designCell(FaultClass fault) const { return designTable().currentIndex().siblingAtColumn(1 + int(fault)); }
    /// Waits for the search of that cell, and clicks its failure.
    void playDesignFailure(FaultClass fault) const
    {
        QTRY_VERIFY(designTable().table().rows[designCell(fault).row()].under(fault).failure);
        clickDesignCell(designCell(fault));
    }
    LectureDocument &lecture() const { return m_window->lecture(); }
    void showLecturePage() const
    {
        m_window->showPage(MainWindow::Page::Lecture);
        finishLayout();
    }
    /// From the first of them.
    void presentSlides(const QList<SavedRun> &slides) const
    {
        m_window->setPresenting(false);
        lecture().open(slides);
        showLecturePage();
        m_window->setPresenting(true);
    }
    /// Opens a file of runs without texts, which the Lab shows.
    void openSavedRuns(const QList<SavedRun> &runs) const
    {
        const QString path = m_folder->filePath(QStringLiteral("opened.retrylab"));
        QVERIFY(saveRuns(runs, path));
        m_window->openGiven(path);
        QTRY_VERIFY(find<SavedRunBar>() && find<SavedRunBar>()->runs().size() == runs.size());
        finishLayout();
    }
    /// Puts the saved run that is shown beside the first other one of its file.
    void compareSavedRuns() const
    {
        const auto *button = find<QToolButton>("compareSavedRuns");
        QVERIFY(button->isVisible() && button->isEnabled());
        Q_EMIT button->menu()->aboutToShow();
        button->menu()->actions().constFirst()->trigger();
        finishLayout();
    }
    KillPointList &killPoints() const { return *find<KillPointList>(); }
    /// The word beside each kill point.
    QStringList killPointOutcomes() const
    {
        QStringList words;
        for (int point = 0; point < killPoints().itemCount(); ++point)
            words << killPoints().noteText(point);
        return words;
    }
    /// The line of the lab's headline that compares a prediction with the result.
    QString feedback() const { return m_window->view().findChild<QLabel *>("headlineFeedback")->text(); }
    /// What screen readers are told about the events of the run.
    QString account() const { return m_window->view().findChild<QWidget *>("headline")->accessibleDescription(); }
    /// The text of the headline's button, or nothing.
    QString nextStep() const
    {
        const auto *button = m_window->view().findChild<QAbstractButton *>("nextStep");
        return button->isVisible() ? button->text() : QString();
    }
    void settle()
    {
        QTRY_VERIFY(m_window->session().state() == LabSession::State::Idle && now().hasEnded());
        QTRY_VERIFY(!m_window->view().outcomes().isRunning() && !m_window->view().isTryingFixes());
    }
    void runInLab(const Experiment &experiment)
    {
        m_window->view().setExperiment(experiment);
        fullSpeed();
        press("run");
        settle();
        finishLayout();
    }
    /// Waits for this guarantee of the run on the lab page, and plays its counterexample. Returns false if there is none.
    bool playFailureUnder(FaultClass fault)
    {
        auto *toggle = find<QAction>("showGuarantees");
        const bool wasShown = toggle->isChecked();
        toggle->setChecked(true);
        auto *chip = m_window->view().findChild<GuaranteeChip *>(QStringLiteral("guarantee-") + faultClassId(fault));
        [chip] { QTRY_VERIFY(!chip->isVisible() || chip->guarantee().state != Guarantee::State::Pending); }();
        const bool fails = chip->isVisible() && chip->guarantee().failure;
        if (const quint64 before = now().fold(); fails) {
            QTest::mouseClick(chip, Qt::LeftButton);
            [&] { QTRY_VERIFY(now().fold() != before); }();
        }
        toggle->setChecked(wasShown);
        return fails;
    }
    /// Step by step with the toolbar's button.
    void stepUntilSettled()
    {
        const LabSession &session = m_window->session();
        for (int i = 0; i < 60 && session.state() != LabSession::State::Idle; ++i) {
            const auto events = session.timeline().events().size();
            press("step");
            // The one before may have been the last, and the news of that still on its way.
            QTRY_VERIFY(session.timeline().events().size() > events || session.state() == LabSession::State::Idle);
        }
        settle();
    }
    /// Clicks this button of the question that comes.
    void answer(const QString &button) const
    {
        bool isAnswered = false;
        QTimer timer; // The question has an event loop of its own.
        QObject::connect(&timer, &QTimer::timeout, [&] {
            const auto *question = qobject_cast<QMessageBox *>(QApplication::activeModalWidget());
            for (QAbstractButton *one : question && !isAnswered ? question->buttons() : QList<QAbstractButton *>()) {
                if (one->text().remove(u'&') != button)
                    continue;
                isAnswered = true;
                return QTest::mouseClick(one, Qt::LeftButton);
            }
        });
        timer.start(10);
        QTRY_VERIFY(isAnswered);
    }
    static void clickInMenu(QMenu &menu, QAction *entry)
    {
        const QPoint target = menu.actionGeometry(entry).center();
        for (int distance = 8; distance >= 0; --distance) { // Qt 6.8 ignores a click until the mouse has moved.
            const QPoint at = target - QPoint(distance, 0);
            QMouseEvent move(QEvent::MouseMove, at, menu.mapToGlobal(at), Qt::NoButton, {}, {});
            QCoreApplication::sendEvent(&menu, &move);
        }
        QTest::mouseClick(&menu, Qt::LeftButton, {}, target);
    }

    /// The relay's kill points follow the worker's.
    void clickGap(int gap)
    {
        finishLayout(); // The list may be about to change its height.
        QTest::mouseClick(&killPoints(), Qt::LeftButton, {}, killPoints().pointCentre(gap));
        QCOMPARE(killPoints().currentItem(), gap);
    }
    void chooseIn(const char *name, const QString &text)
    {
        if (qstrcmp(name, "synchronous") == 0 && m_window->view().isVisible()) {
            const auto level = std::ranges::find(allSynchronous(), text, synchronousWord);
            return clickSegment(name, int(level - allSynchronous().begin()));
        }
        auto *combo = find<QComboBox>(name);
        QVERIFY2(combo->findText(text) >= 0, qPrintable(text));
        combo->setFocus();
        QTest::keyClick(combo, Qt::Key_Home);
        while (combo->currentText() != text)
            QTest::keyClick(combo, Qt::Key_Down);
    }
    /// `choice` is a number, "single", "different" (at least 3), "same" or "continuous".
    void chooseClients(QStringView choice) const
    {
        auto *count = find<QSpinBox>("clients");
        if (choice.toInt() > 0)
            return count->setValue(choice.toInt());
        clickSegment("clientMode", choice == u"same" ? 1 : choice == u"continuous" ? 2 : 0);
        if (choice == u"single" || (choice == u"different" && count->value() == 1))
            count->setValue(choice == u"single" ? 1 : 3);
    }
    void chooseDesign(QStringView id) const { pickDesign(id.toUtf8().constData()); }
    /// From the menu in the left column.
    void pickDesign(const char *id) const
    {
        QMenu *menu = find<QToolButton>("designs")->menu();
        Q_EMIT menu->aboutToShow();
        menu->findChildren<QAction *>(QStringLiteral("design-") + id).constLast()->trigger();
    }
    QStringList column(const char *table, int column) const
    {
        const auto *model = find<QTableView>(table)->model();
        QStringList texts;
        for (int row = 0; row < model->rowCount(); ++row)
            texts << model->index(row, column).data().toString();
        return texts;
    }
    /// The second line of the visible page's headline.
    QString headlineDetail() const
    {
        for (const QLabel *detail : m_window->findChildren<QLabel *>("headlineDetail")) {
            if (detail->isVisible())
                return detail->text();
        }
        return {};
    }
    /// What stands there; an explanation has a caret, and is no label.
    QString label(const char *name) const
    {
        const bool isOfLab = m_window->view().isVisible() && (qstrcmp(name, "why") == 0 || qstrcmp(name, "whyTitle") == 0);
        if (isOfLab && m_window->view().playback().isPresenting())
            openPanel("showExplanation");
        finishLayout();
        const QWidget *scope = isOfLab ? static_cast<const QWidget *>(&m_window->view()) : m_window.get();
        const auto *widget = scope->findChild<QWidget *>(QString::fromUtf8(name));
        if (isOfLab && (!widget || !widget->isVisible()))
            return {};
        const auto *text = qobject_cast<const QTextEdit *>(widget);
        return text ? text->toPlainText() : scope->findChild<QLabel *>(QString::fromUtf8(name))->text();
    }
};

} // namespace retrylab
