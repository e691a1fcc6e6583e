#include "narration/eventtext.h"
#include "ui/timeline/writtenrun.h"
#include "widgets/theme.h"
#include "timeline/timelinepainter.h"
#include "timeline/timelineview.h"
#include "support/testprogram.h"

#include <QApplication>
#include <QHelpEvent>
#include <QImage>
#include <QPainter>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>
#include <QWheelEvent>

using namespace retrylab;
using Kind = TimelineLayout::Kind;
using End = TimelineLayout::End;

class TestTimelineView : public QObject
{
    Q_OBJECT
private:
    static void show(TimelineView &view, int width = 800, int height = 400)
    {
        view.resize(width, height);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
    }
    static QPoint spot(const TimelineView &view, qsizetype event) { return view.pointOf(event).toPoint(); }

private Q_SLOTS:
    void init()
    {
        // Without a screen, a tool tip cannot be raised, and the platform plugin says so.
        QTest::failOnWarning(QRegularExpression(QStringLiteral("^(?!This plugin does not support raise)")));
    }

    void clicksAndDragsPickAMoment()
    {
        WrittenRun story;
        story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        const qsizetype all = story.timeline().events().size();
        QCOMPARE(view.position(), all);
        QSignalSpy spy(&view, &TimelineView::positionPicked);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, spot(view, 1)); // The request is sent.
        QCOMPARE(spy.count(), 1);
        // With what has no place of its own: that the worker is there.
        QCOMPARE(spy.takeFirst().at(0).toLongLong(), 3);
        QCOMPARE(view.position(), 3);
        QTest::mousePress(view.viewport(), Qt::LeftButton, {}, spot(view, 1));
        QVERIFY(spy.isEmpty()); // Nothing new.
        QMouseEvent move(QEvent::MouseMove, QPointF(spot(view, all - 1)), view.viewport()->mapToGlobal(QPointF(spot(view, all - 1))),
                         Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(view.viewport(), &move);
        QCOMPARE(view.position(), all);
        QCOMPARE(spy.count(), 1);
    }

    void keysPickAMoment()
    {
        WrittenRun story;
        story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        const qsizetype all = story.timeline().events().size();
        QSignalSpy spy(&view, &TimelineView::positionPicked);
        QTest::keyClick(&view, Qt::Key_Left);
        QCOMPARE(view.position(), all - 1);
        QTest::keyClick(&view, Qt::Key_Home);
        QCOMPARE(view.position(), 0);
        QTest::keyClick(&view, Qt::Key_Left);
        QCOMPARE(spy.count(), 2);
        QTest::keyClick(&view, Qt::Key_Right);
        QCOMPARE(view.position(), 1);
        QTest::keyClick(&view, Qt::Key_End);
        QCOMPARE(view.position(), all);
        QCOMPARE(view.accessibleDescription(), describe(story.timeline().events().last(), story.timeline().experiment()));
    }

    void followsTheNewestEventUntilAnotherIsLookedAt()
    {
        WrittenRun story;
        for (int i = 0; i < 30; ++i)
            story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        QScrollBar *bar = view.horizontalScrollBar();
        QVERIFY(bar->maximum() > 0);
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), story.timeline().events().size());
        QCOMPARE(bar->value(), bar->maximum());
        view.setPosition(20);
        const int looked = bar->value();
        QVERIFY(looked < bar->maximum());
        QVERIFY(QRectF(view.viewport()->rect()).contains(view.pointOf(19)));
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), 20);
        QCOMPARE(bar->value(), looked);
    }

    /// While another program writes, only what changed is painted anew: on screen is what a whole painting shows.
    void whatIsPaintedInPartIsWhole()
    {
        Timeline timeline;
        Experiment experiment;
        experiment.clients = 0;
        timeline.start(experiment);
        TimelineView view;
        show(view);
        view.setTimeline(&timeline);
        const auto isWhole = [&view] {
            return view.screen()->grabWindow(view.winId()).toImage().convertToFormat(QImage::Format_RGB32)
                == view.grab().toImage().convertToFormat(QImage::Format_RGB32);
        };
        for (int i = 1; i <= Timeline::kMostWatched + 3; ++i) {
            Event event;
            event.kind = EventKind::FileChanged;
            auto changes = std::make_shared<SeenChanges>();
            changes->rows.counts = {i * i * i * i, i * i};
            changes->rows.jobsAdded.append({i, QStringLiteral("p")});
            changes->jobOrigins.append(Origin());
            event.changes = changes;
            timeline.append(timeline.folded(event));
            view.eventsAppended();
            QTRY_VERIFY(isWhole());
        }
        view.zoom(4, 300); // Scrolled, and looked at another moment: the titles stay as they are.
        QVERIFY(view.horizontalScrollBar()->maximum() > 100);
        for (int at : {100, 0}) {
            view.horizontalScrollBar()->setValue(at);
            QTRY_VERIFY(isWhole());
            view.setPosition(at + 5);
            QTRY_VERIFY(isWhole());
        }
        QCOMPARE(timeline.events().size(), Timeline::kMostWatched);
    }

    void zoomsAroundThePointer()
    {
        WrittenRun story;
        for (int i = 0; i < 30; ++i)
            story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        view.setPosition(100);
        const QPointF before = view.pointOf(99);
        const qreal slot = view.geometryOfSlots().slotWidth;
        QWheelEvent wheel(before, view.viewport()->mapToGlobal(before), {}, QPoint(0, 120), Qt::NoButton,
                          Qt::ControlModifier, Qt::NoScrollPhase, false);
        QApplication::sendEvent(view.viewport(), &wheel);
        QVERIFY(view.geometryOfSlots().slotWidth > slot * 1.2);
        QVERIFY(std::abs(view.pointOf(99).x() - before.x()) <= 2);
        QTest::keyClick(&view, Qt::Key_Minus);
        QVERIFY(std::abs(view.geometryOfSlots().slotWidth - slot) < 0.5);
        QTest::keyClick(&view, Qt::Key_Plus);
        QTest::keyClick(&view, Qt::Key_0);
        QCOMPARE(view.geometryOfSlots().slotWidth, slot);
    }

    void fitsAShortRunAndScrollsALongOne()
    {
        WrittenRun story;
        story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view, 700, 400);
        QCOMPARE(view.horizontalScrollBar()->maximum(), 0);
        QCOMPARE(view.verticalScrollBar()->maximum(), 0);
        const qreal wide = view.geometryOfSlots().slotWidth;
        for (int i = 0; i < 40; ++i)
            story.handle(0, 0);
        view.eventsAppended();
        QVERIFY(view.geometryOfSlots().slotWidth < wide);
        QCOMPARE(view.geometryOfSlots().slotWidth, TimelineGeometry::smallestSlot(view.font()));
        QVERIFY(view.horizontalScrollBar()->maximum() > 0);
    }

    void manyLanesScrollAndTheFileStaysInView()
    {
        WrittenRun story(200);
        for (int i = 0; i < 200; ++i)
            story.handle(i, i / 10, i % 10 == 9);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        const QScrollBar *bar = view.verticalScrollBar();
        QVERIFY(bar->maximum() > 0);
        for (int value : {0, bar->maximum() / 2, bar->maximum()}) {
            const QRectF visible(0, value, 600, bar->pageStep());
            const auto pinned = view.geometryOfSlots().pinned(visible);
            QVERIFY(visible.contains(QPointF(1, pinned.fileY())));
        }
    }

    void toolTipsSayWhatHappenedAndWhen()
    {
        WrittenRun story;
        story.handle(0, 0);
        TimelineView view;
        view.setTimeline(&story.timeline());
        show(view);
        const QPoint at = spot(view, 1);
        QHelpEvent help(QEvent::ToolTip, at, view.viewport()->mapToGlobal(at));
        QApplication::sendEvent(view.viewport(), &help);
        QVERIFY(QToolTip::text().startsWith(describe(story.timeline().events()[1], story.timeline().experiment())));
        QVERIFY(QToolTip::text().contains(u"ms"));
    }

    void anEmptyTimelineInvites()
    {
        TimelineView view;
        view.setTimeline(nullptr);
        show(view);
        QSignalSpy spy(&view, &TimelineView::positionPicked);
        QTest::mouseClick(view.viewport(), Qt::LeftButton);
        QTest::keyClick(&view, Qt::Key_Left);
        QTest::keyClick(&view, Qt::Key_End);
        QVERIFY(spy.isEmpty());
        QVERIFY(view.accessibleDescription().contains(u"Run"));
        const QImage picture = view.viewport()->grab().toImage();
        Timeline none;
        view.setTimeline(&none);
        QCOMPARE(view.viewport()->grab().toImage(), picture);
    }

    void screenAndFigureComeFromTheSamePainter()
    {
        WrittenRun story;
        story.handle(0, 0, true);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        const auto geometry = TimelineGeometry::fit(layout, QApplication::font(), QSizeF(900, 400));
        QImage figure(geometry.size().toSize(), QImage::Format_RGB32);
        figure.fill(Qt::white);
        QPainter painter(&figure);
        paintTimeline(painter, layout, geometry, QRectF(QPointF(), geometry.size()), colorsOf(QApplication::palette()),
                      QApplication::font(), story.timeline().events().size());
        painter.end();
        QImage blank(figure.size(), figure.format());
        blank.fill(Qt::white);
        QVERIFY(figure != blank);
    }
};

RETRYLAB_TEST(TestTimelineView)
#include "tst_timelineview.moc"
