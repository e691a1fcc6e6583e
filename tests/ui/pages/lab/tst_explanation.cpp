#include "model/experiment/clientmode.h"
#include "pages/lab/tracecolumn.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/tables/tablepanel.h"
#include "window/pages.h"

#include <QAccessible>
#include <QPushButton>
#include <QSignalSpy>

using namespace retrylab;

/// The sentence under the headline, the account of the events, and what the Lab says about a run once the settings have changed.
class TestExplanation : public QObject, WindowTest
{
    Q_OBJECT

    static Experiment duplicate() { return LabTest::experiment(u"effect-first", "before-insert-record"); }
    TraceReader reader() const { return TraceReader(m_window->view().findChild<TimelineView *>()); }
    WhyPanel *panel() const { return m_window->view().findChild<WhyPanel *>(); }

    bool isWhollyInView() const
    {
        finishLayout();
        const auto *text = panel() ? panel()->findChild<QTextEdit *>() : nullptr;
        return text && text->viewport()->visibleRegion().boundingRect() == text->rect() &&
               text->document()->size().height() <= text->height();
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void aResultIsSaidOnceAndLinksToItsLesson()
    {
        openWindow({1366, 768});
        runInLab(duplicate());
        const TraceReader trace = reader();
        const HeadlineBar &bar = find<TraceColumn>()->headline();
        QVERIFY(!panel() && headlineDetail().count(u'.') == 1);
        QVERIFY(bar.accessibleDescription().startsWith("Attempt 1 committed job 1."));
        click<QPushButton>("nextStep");
        QTRY_COMPARE(now().experiment().design.id, "one-commit");
        settle();
        QCOMPARE(headlineDetail(), "The crash rolled back the uncommitted job, so another attempt made the only one.");
        QVERIFY(bar.findChild<QLabel *>("headlineText")->toolTip().contains("tests only"));
        const TraceRow kill = trace.rows().value(trace.rowWith("killed"));
        QVERIFY(kill.isSafeguard && kill.proof == "so its job is undone" && kill.change == "rolled back");
        auto *link = bar.findChild<QAbstractButton *>("lessonLink");
        QCOMPARE(link->text(), "Lesson: Where did it crash?");
        QTest::mouseClick(link, Qt::LeftButton);
        QTRY_VERIFY(find<Pages>()->current()->inherits("retrylab::LessonsView"));
    }

    void scrollsWithTheTrace()
    {
        openWindow({1366, 768});
        Experiment race = LabTest::experiment(u"effect-first");
        setClients(race, 10, ClientMode::SameRequest);
        runInLab(race);
        m_window->view().setPresenting(true);
        find<QAction>("showExplanation")->trigger();
        for (int pass = 0; pass < 6; ++pass) // Each level of nested layouts takes one.
            QCoreApplication::processEvents();
        TraceView &view = reader().view();
        view.verticalScrollBar()->setValue(0);
        QVERIFY(!isWhollyInView() && view.hiddenRowsText().contains("explanation below"));
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, QPoint(view.width() / 2, view.viewport()->height() - 5));
        QVERIFY(isWhollyInView() && !view.hiddenRowsText().contains("below"));
        view.verticalScrollBar()->setValue(0);
        QVERIFY(!isWhollyInView());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        view.setFocus();
        QTest::keyClick(&view, Qt::Key_Tab);
        QVERIFY(panel()->isAncestorOf(QApplication::focusWidget()) && isWhollyInView());
    }

    void rewindingKeepsTheProofs()
    {
        openWindow({1366, 768});
        runInLab(duplicate());
        const TraceReader trace = reader();
        for (const char *proof : {"without its record", "so it looks new"}) {
            const int row = trace.rowWith(proof);
            trace.clickRow(row);
            QVERIFY(!m_window->view().playback().isAtEnd() && trace.currentText().contains(proof));
            const QRect rect = QAccessible::queryAccessibleInterface(&trace.view())->child(row)->rect();
            QCOMPARE(rect, QRect(trace.view().viewport()->mapToGlobal(trace.view().rowRect(row).toRect().topLeft()),
                                 trace.view().rowRect(row).toRect().size()));
        }
    }

    void thePresentersKeyShowsIt()
    {
        openWindow({1280, 720});
        Experiment traffic = duplicate();
        setClientsWithDefaults(traffic, 3, ClientMode::Continuous);
        traffic.fault.place = duplicate().fault.place;
        traffic.trafficRequests = 30;
        for (const Experiment &experiment : {duplicate(), traffic}) {
            runInLab(experiment);
            m_window->view().setPresenting(true);
            QVERIFY(!isWhollyInView());
            QAction *key = find<QAction>("showExplanation");
            QCOMPARE(key->shortcut(), QKeySequence(Qt::Key_Y));
            key->trigger();
            QTRY_VERIFY(isWhollyInView() && reader().view().isVisible());
            QVERIFY2(label("why").contains("It crashed before its work was recorded."), qPrintable(label("why")));
            key->trigger();
            QVERIFY(!isWhollyInView());
            QCOMPARE(reader().view().isVisible(), !experiment.isTraffic());
            m_window->view().setPresenting(false);
        }
    }

    void anOldRunKeepsItsOwnSettingsAndHasNoVerdict()
    {
        openWindow({1366, 768});
        runInLab(duplicate());
        const QString rows = reader().text();
        chooseDesign(u"one-commit");
        for (const bool isRewound : {false, true}) {
            if (isRewound)
                reader().clickRow(1);
            QCOMPARE(label("headlineText"), "The settings have changed. Run again.");
            const QString title = headlineDetail().replace(u'\u00a0', u' ').remove(u'\u2060');
            QVERIFY2(title.contains("effect first, record later") && title.contains("before INSERT requests") &&
                         !title.contains("twice"),
                     qPrintable(title));
            QVERIFY(nextStep().isEmpty() && reader().text() == rows);
            const FigureContent figure = m_window->view().figureContent();
            QVERIFY(figure.title.startsWith("Effect first") && figure.run->experiment.design == duplicate().design &&
                    figure.fates.isEmpty());
            QCOMPARE(m_window->view().runs().constFirst().experiment.design, duplicate().design);
        }
    }

    void runDoesNotAskForAnOutcomeThatIsOnTheScreen()
    {
        m_showsGuarantees = true;
        QSettings().setValue("asksAtDeath", true);
        openWindow({1366, 768});
        m_showsGuarantees = false;
        almostFullSpeed();
        press("run");
        QTRY_VERIFY(m_window->view().predictions().isAsking());
        click<QPushButton>("goOnUnasked");
        settle();
        QVERIFY(killPointOutcomes().contains("duplicate"));
        const QSignalSpy questions(&m_window->view().predictions(), &PredictionController::liveQuestionChanged);
        const quint64 first = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != first && (now().hasEnded() || !questions.isEmpty()));
        QVERIFY(questions.isEmpty());
    }

    void onlyAnOutboxHasADeduplicatingReceiver()
    {
        openWindow({1366, 768});
        for (const QStringView design : {u"mail-before-commit", u"outbox"}) {
            Experiment experiment = LabTest::experiment(design, "before-commit");
            experiment.receiverRecognises = true;
            runInLab(experiment);
            const bool isClaimed = std::ranges::any_of(
                m_window->view().findChildren<TablePanel *>(),
                [](const TablePanel *table) { return table->titleText().contains("deduplicates"); });
            QCOMPARE(isClaimed, experiment.design.hasOutbox());
        }
    }
};

RETRYLAB_TEST(TestExplanation)
#include "tst_explanation.moc"
