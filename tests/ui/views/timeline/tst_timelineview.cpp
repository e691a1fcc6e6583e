#include "model/history/timeline.h"
#include "support/testprogram.h"
#include "ui/views/timeline/diagramreader.h"
#include "ui/views/timeline/scenechecks.h"
#include "ui/views/timeline/writtenrun.h"
#include "ui/views/trace/tracereader.h"

#include <QApplication>
#include <QHelpEvent>
#include <QImage>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <QVBoxLayout>

using namespace retrylab;

class TestTimelineView : public QObject
{
    Q_OBJECT

    static void show(TimelineView &view, const Timeline *timeline)
    {
        view.setTimeline(timeline);
        view.resize(900, 400);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
    }
    static WrittenRun runOfClients(int clients)
    {
        WrittenRun story(clients);
        for (int client = 0; client < clients; ++client)
            story.handle(client, 0);
        return story;
    }

private Q_SLOTS:

    void clicksPickAMoment()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const TraceReader trace(&view);
        const qsizetype all = story.timeline().events().size();
        QCOMPARE(view.position(), all);
        QSignalSpy positions(&view, &TimelineView::positionPicked);

        trace.clickRow(trace.rowWith("request-7"));
        QCOMPARE(positions.count(), 1);
        QCOMPARE(positions.takeFirst().at(0).toLongLong(), 2); // It has been sent, and has not arrived.
        trace.clickRow(0);
        QVERIFY(positions.isEmpty());

        QWidget *rows = trace.view().viewport();
        QTest::mouseClick(rows, Qt::LeftButton, {}, rows->rect().bottomLeft() + QPoint(20, -5));
        QCOMPARE(view.position(), all);
        QCOMPARE(positions.count(), 1);
    }

    void keysPickAMoment()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        const TraceReader trace(&view);
        QSignalSpy positions(&view, &TimelineView::positionPicked), attempts(&view, &TimelineView::attemptPicked);
        trace.press(Qt::Key_Up);
        QCOMPARE(story.timeline().events()[view.position() - 1].step, 4);
        QVERIFY2(trace.currentText().startsWith("worker 1: COMMIT"), qPrintable(trace.text()));
        trace.press(Qt::Key_Return);
        QCOMPARE(attempts.takeFirst(), (QVariantList{0, 1}));
        trace.press(Qt::Key_Return);
        QCOMPARE(attempts.takeFirst(), (QVariantList{-1, 0}));
        trace.rewindToStart();
        QCOMPARE(view.position(), 0);
        trace.press(Qt::Key_Up);
        QCOMPARE(positions.count(), 3);
        trace.press(Qt::Key_Down);
        QCOMPARE(view.position(), 2);
        trace.press(Qt::Key_End);
        QCOMPARE(view.position(), story.timeline().events().size());
        QCOMPARE(trace.currentText(), "worker 1: NEW: job 1");
    }

    void followsTheNewestEventUntilRewound()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), story.timeline().events().size());
        QCOMPARE(TraceReader(&view).currentText(), "worker 1: NEW: job 2");
        view.setPosition(20);
        story.handle(0, 0);
        view.eventsAppended();
        QCOMPARE(view.position(), 20);
    }

    /// Showing the trace applies the pending layout, which gives the view room for the diagram instead.
    void hidesTheTraceOfASlideThatGrowsWhileItAppears()
    {
        WrittenRun story = runOfClients(1);
        QWidget slide;
        auto *view = new TimelineView;
        auto *caption = new QWidget;
        auto *rows = new QVBoxLayout(&slide);
        rows->addWidget(view);
        rows->addWidget(caption);
        caption->setFixedHeight(400);
        view->setPresented(true);
        view->setTimeline(&story.timeline());
        view->setPosition(0);
        slide.resize(900, slide.minimumSizeHint().height());
        slide.show();
        QVERIFY(QTest::qWaitForWindowExposed(&slide));
        const int lowHeight = view->height();

        caption->hide();
        view->setPosition(3);
        const TraceView &trace = view->traceView();
        QVERIFY(view->height() > lowHeight);
        QTRY_VERIFY(!trace.isVisible());
        QVERIFY(view->diagramView().isVisible());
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
            const int times = timeline.events().constLast().times;
            const QString merged = times > 1 ? QString(", %1 times; only the final state is recorded").arg(times) : QString();
            QTRY_COMPARE(TraceReader(&view).currentText(),
                         QString("another program changes the file%1 → %2 jobs, 0 records").arg(merged).arg(i + 1));
        }
        QCOMPARE(timeline.events().size(), Timeline::kMostWatched);
        QVERIFY(TraceReader(&view).showsResult());
    }

    void clickingACellOpensItsTrace()
    {
        WrittenRun story = runOfClients(30);
        TimelineView view;
        show(view, &story.timeline());
        const TraceReader trace(&view);
        QSignalSpy requests(&view, &TimelineView::requestPicked);
        QVERIFY(!trace.view().isVisible());
        const QImage unselected = view.overview().grab().toImage();
        trace.clickShape(trace.cells().value(1));
        QCOMPARE(requests.takeFirst(), QVariantList{1});
        QVERIFY(trace.view().isVisible() && trace.captions().contains("COMMIT") && trace.captions().contains("NEW: job 2"));

        trace.clickShape(shapesWith(view.overview().scene(), "All requests").value(0));
        QCOMPARE(requests.takeFirst(), QVariantList{-1});
        QVERIFY(!trace.view().isVisible());
        const QRect inside = view.overview().rect().adjusted(4, 4, -4, -4); // Without the focus ring.
        QCOMPARE(view.overview().grab().toImage().copy(inside), unselected.copy(inside));
    }

    void keysAndScreenReadersReachEveryRequest()
    {
        WrittenRun story = runOfClients(200);
        TimelineView view;
        show(view, &story.timeline());
        const TraceReader trace(&view);
        OverviewView &overview = view.overview();
        QCOMPARE(overview.itemCount(), 201);
        QTest::keyClick(&overview, Qt::Key_Down);
        QTest::keyClick(&overview, Qt::Key_Down);
        const QString spoken = overview.itemText(overview.currentItem());
        QVERIFY2(spoken.section(": ", 0, 0).endsWith(" from client 2") && spoken.contains("attempt 1: NEW: job 2"),
                 qPrintable(spoken));
        QVERIFY(trace.captions().contains("NEW: job 2"));
        QTest::keyClick(&overview, Qt::Key_Down);
        QVERIFY(trace.captions().contains("NEW: job 3"));
        trace.press(Qt::Key_Backspace);
        QVERIFY(view.overview().scene().texts().contains("requests: 200"));
        QCOMPARE(overview.currentItem(), 0);
        view.setPosition(0);
        QVERIFY(view.overview().scene().texts().contains("requests: 0")); // None has been sent yet.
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

    void toolTipsSayWhatHappenedAndWhen()
    {
        WrittenRun story = runOfClients(1);
        TimelineView view;
        show(view, &story.timeline());
        QWidget *rows = view.traceView().viewport();
        const QPoint request = view.traceView().rowRect(0).center().toPoint();
        QHelpEvent help(QEvent::ToolTip, request, rows->mapToGlobal(request));
        QApplication::sendEvent(rows, &help);
        const QString text = QToolTip::text();
        QVERIFY2(text.startsWith("client: request-7"), qPrintable(text));
        QVERIFY2(text.contains("Lab time: 0"), qPrintable(text));
    }

    void anEmptyViewDefinesTheParts()
    {
        TimelineView view;
        show(view, nullptr);
        QSignalSpy positions(&view, &TimelineView::positionPicked);
        QVERIFY(!view.traceView().isVisible());
        QTest::mouseClick(&view.diagramView(), Qt::LeftButton);
        for (const Qt::Key key : {Qt::Key_Left, Qt::Key_End, Qt::Key_Down, Qt::Key_Return})
            QTest::keyClick(&view.diagramView(), key);
        QVERIFY(positions.isEmpty());
        QVERIFY(DiagramReader(&view).spoken().contains("A real server process"));
        const QImage picture = view.grab().toImage();
        const Timeline none;
        view.setTimeline(&none);
        QCOMPARE(view.grab().toImage(), picture);
    }
};

RETRYLAB_TEST(TestTimelineView)
#include "tst_timelineview.moc"
