#include "model/history/timeline.h"
#include "narration/eventtext.h"
#include "support/samplelecture.h"
#include "support/testprogram.h"
#include "ui/views/timeline/scenechecks.h"
#include "ui/views/timeline/writtenrun.h"
#include "views/timeline/timelineview.h"

#include <QApplication>
#include <QHelpEvent>
#include <QImage>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QToolTip>

using namespace retrylab;

class TestTimelineView : public QObject
{
    Q_OBJECT

    static void show(TimelineView &view, const Timeline *timeline)
    {
        view.setTimeline(timeline);
        view.resize(900, 250);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
    }
    static QPoint spot(const TimelineView &view, const QString &label)
    {
        return view.mapFromScene(shapesWith(view.scene(), label).value(0).rect.center()).toPoint();
    }
    static WrittenRun runOfClients(int clients)
    {
        WrittenRun story(clients);
        for (int client = 0; client < clients; ++client)
            story.handle(client, 0);
        return story;
    }

private Q_SLOTS:

    void clicksAndDragsPickAMoment()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const qsizetype all = story.timeline().events().size();
        QCOMPARE(view.position(), all);
        QSignalSpy positions(&view, &TimelineView::positionPicked), attempts(&view, &TimelineView::attemptPicked);
        QTest::mouseClick(&view, Qt::LeftButton, {}, spot(view, "request-7"));
        QCOMPARE(positions.count(), 1);
        QCOMPARE(positions.takeFirst().at(0).toLongLong(), 3); // Includes the worker's start, which is not drawn.
        QCOMPARE(attempts.takeFirst(), (QVariantList{0, 1}));
        QTest::mousePress(&view, Qt::LeftButton, {}, spot(view, "request-7"));
        QVERIFY(positions.isEmpty());
        const QPointF end(view.width() - 5, view.height() / 2.0);
        QMouseEvent move(QEvent::MouseMove, end, view.mapToGlobal(end), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(&view, &move);
        QCOMPARE(view.position(), all);
        QCOMPARE(positions.count(), 1);
        QTest::mouseRelease(&view, Qt::LeftButton);
    }

    void keysPickAMoment()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const qsizetype all = story.timeline().events().size();
        QSignalSpy positions(&view, &TimelineView::positionPicked), attempts(&view, &TimelineView::attemptPicked);
        QTest::keyClick(&view, Qt::Key_Left);
        QCOMPARE(view.position(), all - 1);
        QTest::keyClick(&view, Qt::Key_Return);
        QCOMPARE(attempts.takeFirst(), (QVariantList{0, 1}));
        QTest::keyClick(&view, Qt::Key_Home);
        QCOMPARE(view.position(), 0);
        QTest::keyClick(&view, Qt::Key_Left);
        QCOMPARE(positions.count(), 2);
        QTest::keyClick(&view, Qt::Key_Right);
        QCOMPARE(view.position(), 1);
        QTest::keyClick(&view, Qt::Key_End);
        QCOMPARE(view.position(), all);
        QCOMPARE(view.accessibleDescription(), describe(story.timeline().events().last(), story.timeline().experiment()));
    }

    void followsTheNewestEventUntilRewound()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), story.timeline().events().size());
        QVERIFY(view.scene().texts().contains("NEW: job 2"));
        view.setPosition(20);
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), 20);
    }

    void showsTheLatestChangeByAnotherProgram()
    {
        Timeline timeline;
        Experiment experiment;
        experiment.clients = 0;
        timeline.start(experiment);
        TimelineView view;
        show(view, &timeline);
        for (int i = 1; i <= Timeline::kMostWatched + 3; ++i) {
            Event event;
            event.kind = EventKind::FileChanged;
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.counts = {i + 1, 0};
            changes->rows.jobsAdded.append({i, QStringLiteral("p")});
            changes->jobOrigins.append(Origin());
            event.changes = changes;
            timeline.append(timeline.folded(event));
            view.eventsAppended();
            QTRY_COMPARE(shapesWith(view.scene(), QStringLiteral(" %1 jobs").arg(i + 1)).size(), 1);
        }
        QCOMPARE(timeline.events().size(), Timeline::kMostWatched);
        QVERIFY(view.scene().scrollArea.isEmpty());
    }

    void clickingACellOpensItsSequenceDiagram()
    {
        WrittenRun story = runOfClients(3);
        TimelineView view;
        show(view, &story.timeline());
        QSignalSpy requests(&view, &TimelineView::requestPicked);
        QVERIFY(!view.scene().texts().contains("COMMIT"));
        const QImage unselected = view.grab().toImage();
        const QList<SceneShape> shapes = view.scene().shapes;
        const auto cell = std::ranges::find(shapes, 1, [](const SceneShape &shape) { return shape.source.row; });
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.mapFromScene(cell->rect.center()).toPoint());
        QCOMPARE(requests.takeFirst(), QVariantList{1});
        QVERIFY(view.scene().texts().contains("COMMIT") && view.scene().texts().contains("NEW: job 2"));
        QTest::mouseClick(&view, Qt::LeftButton, {}, spot(view, "All requests"));
        QCOMPARE(requests.takeFirst(), QVariantList{-1});
        const QRect inside = view.rect().adjusted(4, 4, -4, -4); // Without the focus ring.
        QCOMPARE(view.grab().toImage().copy(inside), unselected.copy(inside));
    }

    void keysAndScreenReadersReachEveryRequest()
    {
        WrittenRun story = runOfClients(200);
        TimelineView view;
        show(view, &story.timeline());
        QCOMPARE(view.itemCount(), story.timeline().events().size() + 202);
        QTest::keyClick(&view, Qt::Key_Down);
        QTest::keyClick(&view, Qt::Key_Down);
        const QString spoken = view.itemText(view.currentItem());
        QVERIFY2(spoken.startsWith("client 2: ") && spoken.contains("attempt 1: NEW: job 2"), qPrintable(spoken));
        QTest::keyClick(&view, Qt::Key_Return);
        QVERIFY(view.scene().texts().contains("NEW: job 2"));
        QTest::keyClick(&view, Qt::Key_Down);
        QVERIFY(view.scene().texts().contains("NEW: job 3"));
        QTest::keyClick(&view, Qt::Key_Backspace);
        QVERIFY(view.scene().texts().contains("requests: 200"));
        QTest::keyClick(&view, Qt::Key_Home);
        QCOMPARE(view.currentItem(), 0);
        QVERIFY(view.scene().texts().contains("requests: 0")); // None has been sent yet.
    }

    void highlightShowsOnlyForAnAttemptThatExists()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const QImage plain = view.grab().toImage();
        for (const auto &[client, tryNo, isVisible] : {std::tuple(0, 1, true), {0, 0, true}, {0, 2, false}, {-1, 0, false}}) {
            view.setHighlightedAttempt(client, tryNo);
            QCOMPARE(view.grab().toImage() != plain, isVisible);
        }
    }

    void animatesOnlyOnRequestAndThenRests()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        for (const bool isAnimated : {false, true}) {
            view.setAnimated(isAnimated);
            view.setPosition(1);
            QVERIFY(!view.isAnimating());
            QTest::keyClick(&view, Qt::Key_Right);
            QCOMPARE(view.position(), 3); // At once.
            QCOMPARE(view.isAnimating(), isAnimated);
            QTRY_VERIFY(!view.isAnimating());
        }
    }

    void toolTipsSayWhatHappenedAndWhen()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const auto toolTipOf = [&view](const QString &label) {
            QHelpEvent help(QEvent::ToolTip, spot(view, label), view.mapToGlobal(spot(view, label)));
            QApplication::sendEvent(&view, &help);
            return QToolTip::text();
        };
        QVERIFY(toolTipOf("request-7").startsWith(describe(story.timeline().events()[1], story.timeline().experiment())));
        QVERIFY(toolTipOf("request-7").contains("ms"));
        QVERIFY(toolTipOf("worker 1").contains("Process ID"));
    }

    void aLongRunIsFoldedAndScrollsOnRequest()
    {
        const Recording race = longRaceStep().recording;
        Timeline timeline;
        timeline.start(race.experiment);
        for (const Event &event : race.events)
            timeline.append(event);
        TimelineView view;
        show(view, &timeline);
        view.resize(1200, 250); // Room for its retries and replies, which are never folded.
        const auto isInView = [&view](const QString &label) {
            return !shapesWith(view.scene(), label).isEmpty() && view.rect().contains(spot(view, label));
        };
        const auto *bar = view.findChild<QScrollBar *>();
        QVERIFY(isInView("duplicate") && isInView("REPLAY") && !bar->isVisible());
        QTest::mouseClick(&view, Qt::LeftButton, {}, spot(view, "…"));
        QVERIFY(shapesWith(view.scene(), "…").isEmpty() && bar->isVisible());
        QCOMPARE(view.position(), race.events.size());
        QVERIFY(view.findChild<QToolButton *>()->isVisible());
        QTest::mouseClick(view.findChild<QToolButton *>(), Qt::LeftButton);
        QVERIFY(isInView("…") && !view.findChild<QToolButton *>()->isVisible());

        QTest::keyClick(&view, Qt::Key_Home);
        for (qsizetype position = 1; position < race.events.size(); ++position) {
            view.setPosition(position);
            const SceneAnchor *anchor = view.scene().anchorAt(position);
            QVERIFY(!anchor || view.rect().contains(view.mapFromScene(anchor->point).toPoint()));
        }
        QVERIFY(bar->value() > 0 && isInView("client 1"));
        const QList<SceneAnchor> anchors = view.scene().anchors;
        QTest::mouseClick(&view, Qt::LeftButton, {}, view.mapFromScene(anchors[anchors.size() - 2].point).toPoint());
        QCOMPARE(view.scene().anchorAt(view.position())->event, anchors[anchors.size() - 2].event);
        QTest::keyClick(&view, Qt::Key_End);
        QVERIFY(isInView("duplicate") && isInView("REPLAY"));

        view.resize(220, 250); // Too narrow even for the folded run, so it opens at the cause.
        const QPointF lastLookup = shapesWith(view.scene(), "no record").constLast().bounds().center();
        QVERIFY(view.rect().contains(view.mapFromScene(lastLookup).toPoint()) && !isInView("REPLAY") && bar->isVisible());
    }

    void emptyViewAsksForARun()
    {
        TimelineView view;
        show(view, nullptr);
        QSignalSpy positions(&view, &TimelineView::positionPicked);
        QTest::mouseClick(&view, Qt::LeftButton);
        for (const Qt::Key key : {Qt::Key_Left, Qt::Key_End, Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(&view, key);
        QVERIFY(positions.isEmpty());
        QVERIFY(view.accessibleDescription().contains(u"Run"));
        const QImage picture = view.grab().toImage();
        const Timeline none;
        view.setTimeline(&none);
        QCOMPARE(view.grab().toImage(), picture);
    }
};

RETRYLAB_TEST(TestTimelineView)
#include "tst_timelineview.moc"
