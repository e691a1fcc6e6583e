#include "ui/timeline/writtenrun.h"
#include "support/labtest.h"
#include "timeline/timelinelabels.h"
#include "timeline/timelinelayout.h"
#include "timeline/timelinepainter.h"

#include <QApplication>

using namespace retrylab;
using Kind = TimelineLayout::Kind;
using End = TimelineLayout::End;

namespace {

QList<int> itemsOf(const TimelineLayout &layout, Kind kind)
{
    QList<int> found;
    for (int index : layout.itemsBetween(0, layout.slotCount())) {
        if (layout.item(index).kind == kind)
            found.append(index);
    }
    return found;
}

} // namespace

/// Where the timeline's parts are, and which words are written.
class TestTimelineLayout : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { failOnWarnings(); }

    /// A late first try slants over all that happens meanwhile; clients that share a scope are told apart by number.
    void lateArrivalIsSeen()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment();
        experiment.clients = 2;
        experiment.sharedRequest = true;
        experiment.policy = {3, 20'000, 5'000};
        experiment.firstTryDelayMs = 50'000;
        const Timeline timeline = lab.run(experiment);
        TimelineLayout layout;
        layout.setTimeline(&timeline);
        const TimelineGeometry geometry = TimelineGeometry::fit(layout, QApplication::font(), {800, 400});
        int slow = 0, retries = 0;
        for (int i = 0; i < layout.itemCount(); ++i) {
            const auto &item = layout.item(i);
            if (item.kind != Kind::Request)
                continue;
            QVERIFY(!item.isOpen());
            const QLineF arrow = geometry.arrow(item);
            if (!item.slow) {
                ++retries;
                continue;
            }
            ++slow;
            QCOMPARE(layout.event(layout.eventOfSlot(item.last)).tryNo, 1);
            QCOMPARE(arrow.x1(), geometry.x(item.first));
            QCOMPARE(arrow.x2(), geometry.x(item.last));
        }
        QCOMPARE(slow, 2);
        QCOMPARE(retries, 2);
        QCOMPARE(laneTitle(layout, 1, {}), "client 2");
    }

    /// Timeline and tables show as many rows not committed as the file has after the first COMMIT.
    void uncommittedRowsAreThoseThatCome()
    {
        QList<Design> designs = builtInDesigns();
        Design three = *findDesign(u"one-commit");
        QList<Step> steps = three.steps;
        steps.insert(steps.indexOf(Step::InsertJob), 2, Step::InsertJob);
        three.setSteps(steps);
        designs << three;
        LabTest lab;
        qint64 most = 0;
        for (const Design &design : std::as_const(designs)) {
            Experiment experiment = LabTest::experiment();
            experiment.design = design;
            const Timeline timeline = lab.run(experiment);
            TimelineLayout layout;
            layout.setTimeline(&timeline);
            const QList<int> ghosts = itemsOf(layout, Kind::Ghost);
            if (ghosts.isEmpty())
                continue;
            const auto &ghost = layout.item(ghosts.constFirst());
            const Moment before = timeline.at(layout.eventOfSlot(ghost.last)), after = timeline.at(layout.countAt(ghost.last));
            const qint64 rows = after.counts().jobs + after.counts().records + after.outbox().size();
            const Moment::Worker &worker = before.workers()[ghost.worker];
            QVERIFY2(ghost.rows.size() == rows, qPrintable(design.id));
            QVERIFY2(worker.ghostJobs.size() + worker.ghostRecords.size() + worker.ghostMessages.size() == rows, qPrintable(design.id));
            most = std::max(most, rows);
        }
        QCOMPARE(most, 4);
    }

    void lostReplyDoesNotReachTheClient()
    {
        LabTest lab;
        for (const bool messages : {false, true}) {
            Experiment experiment = LabTest::experiment(u"one-commit", "after-reply");
            experiment.messages = messages;
            const Timeline timeline = lab.run(experiment);
            TimelineLayout layout;
            layout.setTimeline(&timeline);
            const QList<int> lost = itemsOf(layout, Kind::LostReply);
            QCOMPARE(lost.size(), 1);
            for (const int reply : itemsOf(layout, Kind::Reply))
                QVERIFY(!layout.event(layout.item(reply).event).lost);
            const auto geometry = TimelineGeometry::fit(layout, QApplication::font(), {800, 400});
            QVERIFY(geometry.arrow(layout.item(lost.constFirst())).y2() > geometry.clientY(0));
        }
    }

    void killHasTheSameLabelAtEverySynchronousLevel()
    {
        LabTest lab;
        for (const Synchronous level : allSynchronous()) {
            Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
            experiment.file.synchronous = level;
            const Timeline timeline = lab.run(experiment);
            TimelineLayout layout;
            layout.setTimeline(&timeline);
            const auto geometry = TimelineGeometry::fit(layout, QApplication::font(), {1600, 400});
            QString words;
            for (const TimelineLabel &label :
                 placeLabels(layout, geometry, QRectF(QPointF(), geometry.size()), QApplication::font(), timeline.events().size()))
                words += label.text;
            QVERIFY2(words.contains("never committed") && !words.contains("rolled back"), qPrintable(words));
        }
    }

    void laysOutAKillAndItsRetry()
    {
        WrittenRun story;
        story.handle(0, 0, true);
        story.handle(0, 1, false, 2);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        QCOMPARE(layout.clientCount(), 1);
        QCOMPARE(layout.workerCount(), 2);
        QCOMPARE(layout.laneCount(), 4);

        const auto transactions = itemsOf(layout, Kind::Transaction);
        QCOMPARE(transactions.size(), 2);
        QCOMPARE(layout.item(transactions[0]).end, End::Killed);
        QCOMPARE(layout.item(transactions[1]).end, End::Committed);
        const auto ghosts = itemsOf(layout, Kind::Ghost);
        QCOMPARE(ghosts.size(), 2);
        QVERIFY(layout.item(ghosts[0]).rows.value(1) > layout.item(ghosts[0]).first);
        QCOMPARE(itemsOf(layout, Kind::Kill).size(), 1);
        QCOMPARE(itemsOf(layout, Kind::LostReply).size(), 1);
        QCOMPARE(itemsOf(layout, Kind::Reply).size(), 1);
        QCOMPARE(itemsOf(layout, Kind::TimedOut).size(), 1);
        QCOMPARE(itemsOf(layout, Kind::Commit).size(), 1);
        const auto requests = itemsOf(layout, Kind::Request);
        QCOMPARE(requests.size(), 2);
        QCOMPARE(layout.item(requests[1]).worker, 1);
        int undone = 0;
        for (int index : itemsOf(layout, Kind::Counts))
            undone += layout.item(index).undone;
        QCOMPARE(undone, 1);
        // The first worker's lane ends where it was killed.
        QCOMPARE(layout.life(0).last, layout.item(itemsOf(layout, Kind::Kill)[0]).first);
        QCOMPARE(layout.life(1).last, -1);
    }

    void growsTheSameWayAsItIsMadeAtOnce()
    {
        WrittenRun story(3);
        for (int i = 0; i < 30; ++i)
            story.handle(i % 3, i / 7, i % 7 == 6);
        TimelineLayout atOnce;
        atOnce.setTimeline(&story.timeline());
        Timeline growing;
        growing.start(story.timeline().experiment());
        TimelineLayout bitByBit;
        bitByBit.setTimeline(&growing);
        for (const Event &event : story.timeline().events()) {
            growing.append(event);
            bitByBit.update();
        }
        QCOMPARE(bitByBit.slotCount(), atOnce.slotCount());
        QCOMPARE(bitByBit.itemCount(), atOnce.itemCount());
        for (int first = 0; first < atOnce.slotCount(); first += 5)
            QCOMPARE(bitByBit.itemsBetween(first, first + 9), atOnce.itemsBetween(first, first + 9));
    }

    void findsWhatTouchesARangeAndNothingElse()
    {
        WrittenRun story(4);
        for (int i = 0; i < 200; ++i)
            story.handle(i % 4, i / 9, i % 9 == 8);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        for (int first = 0; first < layout.slotCount(); first += 37) {
            const int last = first + 23;
            QList<int> expected;
            for (int i = 0; i < layout.itemCount(); ++i) {
                const auto &item = layout.item(i);
                if (item.first <= last && (item.isOpen() || item.last >= first))
                    expected.append(i);
            }
            QCOMPARE(layout.itemsBetween(first, last), expected);
        }
    }

    void drawsOnlyWhatIsVisible()
    {
        WrittenRun story(20);
        for (int i = 0; story.timeline().events().size() < 100'000; ++i)
            story.handle(i % 20, i / 50, i % 50 == 49);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        // An item begins with an event, so that few can touch a few slots, however long the run.
        const int middle = layout.slotCount() / 2;
        QVERIFY(layout.itemsBetween(middle, middle + 50).size() < 200);
    }

    void wordsNeverOverlap_data()
    {
        QTest::addColumn<double>("scale");
        QTest::addColumn<int>("width");
        QTest::addColumn<int>("clients");
        for (double scale : {0.8, 1.0, 2.0}) {
            for (int width : {400, 1000}) {
                for (int clients : {1, 3, 20})
                    QTest::addRow("%.0f %%, %d px, %d clients", scale * 100, width, clients) << scale << width << clients;
            }
        }
    }
    void wordsNeverOverlap()
    {
        QFETCH(double, scale);
        QFETCH(int, width);
        QFETCH(int, clients);
        WrittenRun story(clients);
        for (int i = 0; i < 40; ++i)
            story.handle(i % clients, i / 4, i % 4 == 3);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        QFont font = QApplication::font();
        font.setPointSizeF(font.pointSizeF() * scale);
        const auto geometry = TimelineGeometry::fit(layout, font, QSizeF(width, 500));
        for (qreal x = 0; x < geometry.size().width(); x += width) {
            const QRectF visible(x, 0, width, 500);
            const auto labels = placeLabels(layout, geometry, visible, font, story.timeline().events().size());
            QVERIFY(!labels.isEmpty());
            for (qsizetype a = 0; a < labels.size(); ++a) {
                QVERIFY2(labels[a].rect.right() <= geometry.size().width(), qPrintable(labels[a].text));
                for (qsizetype b = a + 1; b < labels.size(); ++b) {
                    QVERIFY2(!labels[a].rect.intersects(labels[b].rect),
                             qPrintable(QStringLiteral("%1 / %2").arg(labels[a].text, labels[b].text)));
                }
            }
        }
    }

    /// No arrow runs through the words of another, and COMMIT does not stand below the mark of the step after it.
    void wordsStandWithTheirArrows()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"payment-no-key", "before-commit");
        const Timeline timeline = lab.run(experiment);
        TimelineLayout layout;
        layout.setTimeline(&timeline);
        int commits = 0;
        for (int width = 600; width <= 1600; width += 50) {
            const auto g = TimelineGeometry::fit(layout, QApplication::font(), QSizeF(width, 300));
            const QRectF visible(QPointF(), QSizeF(width, 300));
            const auto pinned = g.pinned(visible);
            for (const TimelineLabel &label : placeLabels(layout, g, visible, QApplication::font(), timeline.events().size())) {
                const auto &own = layout.item(label.item);
                if (own.kind != Kind::Commit)
                    continue;
                ++commits;
                for (int step : itemsOf(layout, Kind::Step)) {
                    const qreal x = pinned.x(layout.item(step).first);
                    const bool isBelow = x > label.rect.left() && x < label.rect.right() && label.rect.top() < pinned.workerY(own.worker) + 2.8 * pinned.em;
                    QVERIFY2(!isBelow || layout.item(step).first <= own.first, qPrintable(QStringLiteral("%1 px").arg(width)));
                }
            }
        }
        QVERIFY(commits > 5);
    }

    void whatMattersMostIsWritten()
    {
        WrittenRun story;
        story.handle(0, 0, true);
        story.handle(0, 1, false, 2);
        TimelineLayout layout;
        layout.setTimeline(&story.timeline());
        for (int width : {480, 800, 1600}) {
            const auto geometry = TimelineGeometry::fit(layout, QApplication::font(), QSizeF(width, 400));
            QStringList words;
            const auto labels = placeLabels(layout, geometry, QRectF(QPointF(), geometry.size()), QApplication::font(),
                                            story.timeline().events().size());
            for (const TimelineLabel &label : labels)
                words.append(label.text);
            const QString all = words.join(u'|');
            for (QStringView word : {u"killed", u"no reply", u"timeout: retry", u"attempt 2", u"NEW", u"never committed",
                                     u"jobs 1 · records 1", u"transaction"})
                QVERIFY2(all.contains(word), qPrintable(QStringLiteral("%1 not in %2").arg(word, all)));
            QVERIFY(all.contains(u"2 rows, not committed") || all.contains(u"2 uncommitted"));
        }
    }
};

RETRYLAB_TEST(TestTimelineLayout)
#include "tst_timelinelayout.moc"
