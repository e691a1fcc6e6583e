#include "pages/course/lessonpage.h"
#include "pages/retention/retentionband.h"
#include "ui/window/showntrace.h"
#include "ui/window/windowtest.h"
#include "views/durability/levelgridview.h"
#include "views/questions/questionbox.h"
#include "views/steps/stepeditor.h"
#include "widgets/plaincombo.h"
#include "window/help/manualview.h"
#include "window/messagebar.h"

#include <QAccessible>
#include <QAccessibleBridge>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include <QtPlugin>

#include <utility>

using namespace retrylab;

/// Stands where the system's bridge to a screen reader would: offscreen there is none, and without one Qt keeps its events.
class Ear : public QAccessibleBridgePlugin
{
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "org.qt-project.Qt.QAccessibleBridgeFactoryInterface" FILE "ear.json")
public:
    static inline void (*s_hear)(QAccessibleEvent *) = nullptr;
    /// Qt owns it, but the offscreen platform never deletes it. This pointer keeps it reachable for the leak checker.
    static inline QAccessibleBridge *s_bridge = nullptr;

    QAccessibleBridge *create(const QString &) override
    {
        struct Bridge : QAccessibleBridge
        {
            void setRootObject(QAccessibleInterface *) override {}
            void notifyAccessibilityUpdate(QAccessibleEvent *event) override
            {
                if (s_hear)
                    s_hear(event);
            }
        };
        s_bridge = new Bridge;
        return s_bridge;
    }
};
Q_IMPORT_PLUGIN(Ear)

/// What a screen reader is told while the window is used: it speaks notifications when they come, and what gets the focus.
class TestScreenReader : public QObject, private WindowTest
{
    Q_OBJECT

    static inline QStringList s_spoken; ///< Notifications.
    static inline QStringList s_places; ///< Within a widget that paints itself.
    static inline QStringList s_wrong;  ///< What was said to have the focus, and had it not.

    static void hear(QAccessibleEvent *event)
    {
        QAccessibleInterface *one = event->accessibleInterface();
        if (!one)
            return;
        const QString name = one->text(QAccessible::Name);
        if (event->type() == QAccessible::ObjectShow && one->role() == QAccessible::Notification)
            s_spoken << name;
        if (event->type() != QAccessible::Focus)
            return;
        if (!one->object() && one->role() == QAccessible::ListItem)
            s_places << name;
        const auto *widget = qobject_cast<QWidget *>(one->object() ? one->object() : one->parent()->object());
        if (widget && !widget->hasFocus())
            s_wrong << QString::fromLatin1(widget->metaObject()->className()) + u' ' + widget->objectName();
    }
    /// On Linux a list's name is its choice, and what it is for is said by its label.
    static QString titleOf(const QWidget *field)
    {
        QAccessibleInterface *one = QAccessible::queryAccessibleInterface(const_cast<QWidget *>(field));
        const auto labels = one->relations(QAccessible::Label);
        return labels.isEmpty() ? one->text(QAccessible::Name) : labels.constFirst().first->text(QAccessible::Name);
    }
    static qsizetype timesSpoken(const QString &words) { return s_spoken.filter(words).size(); }
    void turnTo(MainWindow::Page page)
    {
        m_window->showPage(page);
        QCoreApplication::processEvents();
    }
    void reach(QWidget *widget)
    {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QVERIFY(widget && widget->isVisible());
        widget->setFocus(Qt::TabFocusReason);
        QVERIFY(widget->hasFocus());
    }
    /// Each key leads to a place that is heard, and all are in the list.
    void hearPlaces(QWidget *widget, const QList<Qt::Key> &keys)
    {
        const QByteArray name = widget->metaObject()->className();
        s_places.clear();
        reach(widget);
        for (Qt::Key key : keys) {
            const qsizetype before = s_places.size();
            QTest::keyClick(widget, key);
            QTRY_VERIFY2(s_places.size() > before, name);
            QVERIFY2(!s_places.constLast().isEmpty(), name);
        }
        QVERIFY2(s_places.constLast() != s_places[s_places.size() - 2], name);
        QAccessibleInterface *list = QAccessible::queryAccessibleInterface(widget);
        QCOMPARE(list->role(), QAccessible::List);
        QVERIFY2(list->childCount() > 1, name);
        for (int i = 0; i < list->childCount(); ++i) {
            QVERIFY2(!list->child(i)->text(QAccessible::Name).isEmpty(), name);
            QCOMPARE(list->indexOfChild(list->child(i)), i);
        }
        QCOMPARE(list->focusChild()->text(QAccessible::Name), s_places.constLast());
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        Ear::s_hear = hear;
    }
    void cleanupTestCase() { Ear::s_hear = nullptr; }
    void init()
    {
        prepare();
        qputenv("XDG_DATA_HOME", m_folder->path().toUtf8());
        s_spoken.clear();
        s_places.clear();
        s_wrong.clear();
    }
    void cleanup()
    {
        tidyUp();
        QVERIFY2(s_wrong.isEmpty(), qPrintable(s_wrong.join(u'\n')));
    }

    void runIsHeard()
    {
        open();
        chooseDesign(u"effect-first");
        clickGap(2);
        fullSpeed();
        s_spoken.clear();
        press("run");
        settle();
        QTRY_COMPARE(timesSpoken("done twice"), 1);
        QTest::keyClick(m_window.get(), Qt::Key_3, Qt::ControlModifier);
        s_spoken.clear();
        turnTo(MainWindow::Page::Lab);
        QCOMPARE(timesSpoken("done twice"), 0); // Old news.
    }

    /// The question comes between the death and what follows from it: the death is no news after the answer.
    void questionIsHeard()
    {
        QSettings().setValue("asksAtDeath", true);
        open();
        chooseDesign(u"effect-first");
        clickGap(2);
        almostFullSpeed();
        s_spoken.clear();
        press("run");
        QTRY_COMPARE(timesSpoken("how many jobs"), 1);
        QCOMPARE(timesSpoken("Press 0, 1 or 2"), 1);
        QCOMPARE(m_window->focusWidget()->objectName(), "headline");
        click<QPushButton>("predict2");
        settle();
        QTRY_COMPARE(timesSpoken("done twice"), 1);
        QVERIFY2(timesSpoken("So far: 1 job, 0 records") <= 1 && s_spoken.constLast().contains("done twice"),
                 qPrintable(s_spoken.join(u'\n')));
    }

    void theOutcomesAndTheGridAreHeard()
    {
        openWindow({1366, 768});
        chooseDesign(u"effect-only");
        openPanel("showGuarantees");
        const KillPointOutcomes &outcomes = m_window->view().outcomes();
        QTRY_VERIFY(outcomes.shown().isWhole());
        const KillPointResults results = outcomes.shown();
        reach(&killPoints());
        for (int point = 0; point < results.cases.size(); ++point) {
            s_places.clear();
            QTest::keyClick(&killPoints(), point == 0 ? Qt::Key_Home : Qt::Key_Down);
            QTRY_VERIFY(!s_places.isEmpty());
            QCOMPARE(s_places.constLast(), QStringLiteral("Kill %1. Outcome: %2.")
                                               .arg(results.cases[point].label(), verdictWord(*results.outcomes[point].verdict)));
        }
        s_spoken.clear();
        click<QToolButton>("compareLevels");
        QTRY_VERIFY(find<LevelGridView>()->itemCount() > 0 && find<LevelGridView>()->grid().isComplete());
        QTRY_VERIFY2(timesSpoken(qUtf8Printable(label("headlineText"))) > 0, qPrintable(s_spoken.join(u'\n')));
    }

    void downSelectsTheFirstRowOfATable()
    {
        openWindow({1366, 768});
        fullSpeed();
        press("run");
        settle();
        auto *jobs = find<QTableView>("jobs");
        m_window->activateWindow();
        jobs->setFocus(Qt::TabFocusReason);
        QTRY_VERIFY(jobs->hasFocus());
        for (const int row : {0, 1}) {
            QTest::keyClick(jobs, Qt::Key_Down);
            QCOMPARE(jobs->selectionModel()->selectedRows().value(0).row(), row);
        }
    }

    void hiddenPageIsQuiet()
    {
        open();
        chooseDesign(u"effect-first");
        clickGap(2);
        fullSpeed();
        press("run");
        turnTo(MainWindow::Page::Lessons);
        s_spoken.clear();
        settle();
        QCOMPARE(timesSpoken("done twice"), 0);
        turnTo(MainWindow::Page::Lab);
        QTRY_COMPARE(timesSpoken("done twice"), 1); // It is there to be seen now.
    }

    void whatGoesWrongIsHeard()
    {
        open();
        for (int time = 1; time <= 2; ++time) {
            find<MessageBar>()->show(Error{ErrorCode::NoLabFile, {}, {}});
            QCOMPARE(timesSpoken(Error{ErrorCode::NoLabFile, {}, {}}.text()), time);
        }
        find<QLineEdit>("rid")->clear();
        QCOMPARE(s_spoken.constLast(), m_window->view().problem());
        turnTo(MainWindow::Page::Retention);
        find<QLineEdit>("keepPeriod")->setText("soon");
        QTRY_VERIFY(s_spoken.constLast().contains("soon"));
    }

    void retentionByKeys()
    {
        open();
        turnTo(MainWindow::Page::Retention);
        QCOMPARE(titleOf(find<QLineEdit>("keepPeriod")), "Retention period");
        QTRY_COMPARE(timesSpoken("A retry after 3 h creates a second job."), 1);
        auto *band = find<RetentionBand>();
        reach(band);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Home);
        QTRY_COMPARE(timesSpoken("A retry after 1 s is safe"), 1);
        QCOMPARE(QApplication::focusWidget(), band);
    }

    void retentionTablesHaveDistinctNames()
    {
        open();
        turnTo(MainWindow::Page::Retention);
        const auto names = [this] {
            QStringList all;
            for (const QTableView *table : find<Pages>()->current()->findChildren<QTableView *>())
                all << table->accessibleName();
            all.removeDuplicates();
            return all;
        };
        QCOMPARE(names().size(), 2);
        Language::use(QStringLiteral("ko"));
        QTRY_COMPARE(names().filter("테이블").size(), 2);
        m_window->setFont(QFont(m_window->font().family(), 15));
        QCOMPARE(names().size(), 2);
    }

    void linksInHelpAreHeard()
    {
        QWidget window;
        auto *view = new ManualView(&window);
        auto *other = new QLineEdit(&window);
        view->setPage("See [the `jobs` table](a.md) and [the glossary](b.md).");
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        view->setFocus();
        QCoreApplication::processEvents();
        QTest::keyClick(view, Qt::Key_Tab);
        QTest::keyClick(view, Qt::Key_Tab);
        QTest::keyClick(view, Qt::Key_Backtab);
        QCOMPARE(s_spoken, (QStringList{"the jobs table, link", "the glossary, link", "the jobs table, link"}));
        QTest::keyClick(view, Qt::Key_Tab);
        s_spoken.clear();
        QTest::keyClick(view, Qt::Key_Tab);
        QVERIFY(other->hasFocus() && s_spoken.isEmpty());
    }

    SLOW void placesAreHeard()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        hearPlaces(&killPoints(), {Qt::Key_Home, Qt::Key_Down, Qt::Key_Down, Qt::Key_End});
        hearPlaces(&showntrace::view(m_window->view()), {Qt::Key_Home, Qt::Key_Down, Qt::Key_Down, Qt::Key_End});
        hearPlaces(find<QSlider>("rewind"), {Qt::Key_Home, Qt::Key_Right, Qt::Key_Right});
        turnTo(MainWindow::Page::Retention);
        hearPlaces(find<RetentionBand>(), {Qt::Key_Home, Qt::Key_Right, Qt::Key_PageUp, Qt::Key_Down});
        turnTo(MainWindow::Page::Lab);
        click<QToolButton>("compareLevels");
        QTRY_VERIFY(find<LevelGridView>()->itemCount() > 0 && find<LevelGridView>()->grid().isComplete());
        hearPlaces(find<LevelGridView>(), {Qt::Key_Right, Qt::Key_Down, Qt::Key_Left});
        showDesigns();
        QCoreApplication::processEvents();
        hearPlaces(find<StepEditor>(), {Qt::Key_Home, Qt::Key_Down, Qt::Key_Down});
    }

    void clearingTheKillPointIsHeard()
    {
        openWindow({1366, 768});
        reach(&killPoints());
        QTRY_VERIFY(!s_places.isEmpty());
        s_places.clear();
        s_spoken.clear();
        QTest::keyClick(&killPoints(), Qt::Key_Delete);
        QVERIFY(!m_window->view().experiment().fault.place);
        QTRY_VERIFY((s_places + s_spoken).join(u' ').contains("No kill point"));
    }

    void aTraceIsReadRowByRow()
    {
        openWindow({1366, 768});
        fullSpeed();
        press("run");
        settle();
        // Each row, and the number of rows in jobs after it. The cursor reaches the harm at the second job.
        const QList<std::pair<QString, int>> expected{
            {"client: request-7, to worker 1", 0},
            {"worker 1: SELECT requests, no record", 0},
            {"worker 1: INSERT jobs, job 1, without its record → 1 job, 0 records", 1},
            {"worker 1: killed, before INSERT requests", 1},
            {"client: no reply: timeout after 300 ms, waits 100 ms", 1},
            {"client: request-7, attempt 2, to worker 2", 1},
            {"worker 2: SELECT requests, no record, so it looks new", 1},
            {"worker 2: INSERT jobs, job 2, a duplicate → 2 jobs, 0 records", 2},
            {"worker 2: INSERT requests → 2 jobs, 1 record", 2},
            {"worker 2: NEW: job 2", 2},
        };
        TraceView &trace = showntrace::view(m_window->view());
        const QAccessibleInterface *list = QAccessible::queryAccessibleInterface(&trace);
        QCOMPARE(list->role(), QAccessible::List);
        QCOMPARE(list->text(QAccessible::Name), "Trace");
        QCOMPARE(list->childCount(), expected.size());

        reach(&trace);
        QTRY_COMPARE(s_places, QStringList{expected.constLast().first});
        for (int row = 0; row < expected.size(); ++row) {
            s_places.clear();
            QTest::keyClick(&trace, row == 0 ? Qt::Key_Home : Qt::Key_Down);
            QTRY_COMPARE(s_places, QStringList{expected[row].first});
            QVERIFY(list->focusChild() == list->child(row) && list->child(row)->state().selected);
            QCOMPARE(column("jobs", 1).size(), expected[row].second);
        }
        QCOMPARE(list->child(2)->text(QAccessible::Name), "worker 1: INSERT jobs, job 1, without its record → 1 job, 0 records");
    }

    /// A run moves the slider and the trace: their words would drown what the run says.
    void runLeavesPlacesQuiet()
    {
        open();
        fullSpeed();
        press("run"); // The slider appears with the first run.
        settle();
        for (QWidget *widget : std::initializer_list<QWidget *>{find<QSlider>("rewind"), &showntrace::view(m_window->view())}) {
            reach(widget);
            QTRY_VERIFY(!s_places.isEmpty());
            s_places.clear();
            QTest::keyClick(m_window.get(), Qt::Key_F5);
            settle();
            QCoreApplication::processEvents();
            QVERIFY2(s_places.isEmpty(), qPrintable(s_places.join(u'\n')));
            QVERIFY(widget->hasFocus());
            QVERIFY(!QAccessible::queryAccessibleInterface(widget)->valueInterface()); // So its numbers are no news, either.
        }
    }

    void searchIsHeard()
    {
        open();
        showDesigns();
        selectDesignRow(*findDesign(u"effect-only"));
        QTest::keyClick(find<QWidget>("recordKey"), Qt::Key_Space); // Makes it the user's own.
        QTRY_VERIFY(timesSpoken("Kill: fails (duplicate). Race: fails (duplicate).") > 0);
    }

    void designThatCannotRunIsHeard()
    {
        open();
        showDesigns();
        QCoreApplication::processEvents();
        auto *editor = find<StepEditor>();
        reach(editor);
        QTest::keyClick(editor, Qt::Key_End);
        QTest::keyClick(editor, Qt::Key_Delete);
        const QString problem = problemOf(editor->design())->text();
        QVERIFY(editor->accessibleDescription().endsWith(problem));
        QTRY_VERIFY(timesSpoken(problem) > 0);
    }

    void trafficDoesNotFloodTheBridge()
    {
        static QMap<QString, int> counts; // By the name of the object.
        openWindow({1366, 768});
        chooseClients(u"continuous");
        m_window->view().settings().edit([](Experiment &experiment) { experiment.trafficRequests = 10; });
        almostFullSpeed();
        Ear::s_hear = [](QAccessibleEvent *event) {
            ++counts[event->object() ? event->object()->metaObject()->className() + event->object()->objectName() : QString()];
        };
        int updates = 0;
        QObject listener;
        connect(&m_window->view().playback(), &PlaybackModel::momentChanged, &listener, [&updates] { ++updates; });
        press("run");
        settle();
        Ear::s_hear = hear;
        QVERIFY(counts.value("QSliderrewind") > 0);
        QVERIFY2(counts.value("retrylab::DiagramView") + counts.value("retrylab::OverviewView") < 10,
                 "unchanged widgets send events");
        constexpr int eventsOfStartAndEnd = 80;
        QVERIFY(std::accumulate(counts.cbegin(), counts.cend(), 0) <= 5 * updates + eventsOfStartAndEnd);
    }

    void explanationIsReadByKeys()
    {
        open();
        fullSpeed();
        press("run");
        settle();
        QAccessibleInterface *headline = QAccessible::queryAccessibleInterface(m_window->view().findChild<QWidget *>("headline"));
        QVERIFY2(headline->text(QAccessible::Description).startsWith("Attempt 1 "), qPrintable(account()));
        m_window->view().setPresenting(true);
        openPanel("showExplanation");
        auto *why = find<QTextEdit>("why");
        QVERIFY(why->focusPolicy() & Qt::TabFocus);
        reach(why);
        QAccessibleInterface *text = QAccessible::queryAccessibleInterface(why);
        const QString heard = text->text(QAccessible::Name);
        QVERIFY2(heard.contains(why->toPlainText()) && heard.contains(label("whyTitle")), qPrintable(heard));
        QVERIFY(text->state().readOnly);
        // It has a caret, and a screen reader knows where it is.
        const int before = text->textInterface()->cursorPosition();
        QTest::keyClick(why, Qt::Key_End);
        QVERIFY(text->textInterface()->cursorPosition() > before);
    }

    void lessonByKeys()
    {
        open();
        turnTo(MainWindow::Page::Lessons);
        auto *page = find<LessonPage>();
        QTRY_VERIFY(page->lesson());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        while (find<QAction>("nextQuestion")->isVisible())
            trigger("nextQuestion");
        auto *run = find<QPushButton>("lessonPrimary");
        run->setFocus();
        QList<QWidget *> before; // From the last to the first.
        for (int i = 0; i < 40 && page->isAncestorOf(QApplication::focusWidget()); ++i) {
            QTest::keyClick(m_window.get(), Qt::Key_Backtab);
            before << QApplication::focusWidget();
        }
        before.removeLast();                                 // It is outside.
        QVERIFY(qobject_cast<QLabel *>(before.constLast())); // The text.
        for (const QuestionBox *box : page->boxes()) {
            const QString question = plainProse(box->findChild<QLabel *>()->text());
            bool isReached = false;
            for (const QWidget *field : std::as_const(before)) {
                if (!box->isAncestorOf(field) || qobject_cast<const QPushButton *>(field))
                    continue;
                isReached = true;
                QVERIFY2(titleOf(field).startsWith(question), qPrintable(titleOf(field)));
            }
            QVERIFY(isReached);
        }
        s_spoken.clear();
        trigger("runLesson");
        click<QPushButton>("runAnyway");
        QTRY_COMPARE(timesSpoken(label("score")), 1);
        for (const QuestionBox *box : page->boxes())
            QVERIFY(s_spoken.constLast().contains(box->resultText()));
    }

    void comboSaysItsChoice()
    {
        open();
        auto *kill = static_cast<PlainCombo *>(find<QComboBox>("killInside"));
        QTRY_VERIFY(kill->count() > 1);
        reach(kill);
        QTest::keyClick(kill, Qt::Key_Home);
        QTest::keyClick(kill, Qt::Key_Down);
        QCOMPARE(s_spoken.constLast(), kill->currentText());
        for (int i = 0; i < kill->count(); ++i) {
            kill->setCurrentIndex(i);
            QVERIFY2(kill->accessibleDescription().startsWith(kill->currentText()), qPrintable(kill->accessibleDescription()));
        }
    }

    /// In a narrow box.
    void choicesAreToldApart()
    {
        PlainCombo combo;
        combo.addItems({"before INSERT jobs", "before INSERT requests", "after INSERT requests"});
        combo.resize(combo.fontMetrics().horizontalAdvance("before INSERT") + 40, 30);
        QSet<QString> shown;
        for (int i = 0; i < combo.count(); ++i) {
            combo.setCurrentIndex(i);
            shown << combo.shownChoice();
        }
        QCOMPARE(shown.size(), combo.count());
        QVERIFY(!shown.contains(combo.currentText())); // They had no room.
    }
};

RETRYLAB_TEST(TestScreenReader)
#include "tst_screenreader.moc"
