#include "ui/views/timeline/diagramreader.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "views/tables/rowsmodel.h"

#include <QAccessible>
#include <QPushButton>
#include <QWheelEvent>

using namespace retrylab;

/// Reading a trace with the mouse and the keyboard, and what follows its selection.
class TestTraceView : public QObject, WindowTest
{
    Q_OBJECT

    static Experiment duplicate() { return LabTest::experiment(u"effect-first", "before-insert-record"); }

    /// With room for about five rows.
    static void showSmall(TimelineView &view, const Timeline &timeline)
    {
        view.setTimeline(&timeline);
        view.resize(800, 10 * view.fontMetrics().height());
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
    }

    static QString countsOf(int above, int below)
    {
        const auto text = [](int rows, const QString &where) {
            return QStringList(rows > 0, QString(rows == 1 ? "%1 row %2" : "%1 rows %2").arg(rows).arg(where));
        };
        return (text(above, "above") + text(below, "below")).join(" · ");
    }

    void runInWindow(const Experiment &experiment)
    {
        openWindow({1366, 768});
        runInLab(experiment);
    }

    TraceReader reader() const { return TraceReader(m_window->view().findChild<TimelineView *>()); }

    int committedRows(const char *table) const
    {
        const QAbstractItemModel *model = find<QTableView>(table)->model();
        int count = 0;
        for (int row = 0; row < model->rowCount(); ++row)
            count += model->index(row, RowsModel::MarkColumn).data(RowsModel::KeyRole).isValid();
        return count;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void keysReachEveryRowAndRewindTheTables()
    {
        runInWindow(duplicate());
        const TraceReader trace = reader();
        const QString headline = label("headlineText");
        const QList<std::tuple<QString, int, int>> expected{
            {"client: request-7", 0, 0},   {"worker 1: SELECT", 0, 0},      {"worker 1: INSERT jobs", 1, 0},
            {"worker 1: killed", 1, 0},    {"client: no reply", 1, 0},      {"client: request-7, attempt 2", 1, 0},
            {"worker 2: SELECT", 1, 0},    {"worker 2: INSERT jobs", 2, 0}, {"worker 2: INSERT requests", 2, 1},
            {"worker 2: NEW: job 2", 2, 1}};
        QAccessibleInterface *spoken = QAccessible::queryAccessibleInterface(&trace.view());
        QCOMPARE(spoken->childCount(), expected.size());
        trace.rewindToStart();
        for (int row = 0; row < expected.size(); ++row) {
            const auto &[start, jobs, records] = expected[row];
            trace.press(Qt::Key_Down);
            QCOMPARE(trace.view().currentItem(), row);
            const QString text = spoken->child(row)->text(QAccessible::Name);
            QVERIFY2(text.startsWith(start) && trace.isInView(row), qPrintable(text));
            QCOMPARE(committedRows("jobs"), jobs);
            QCOMPARE(committedRows("requests"), records);
            QCOMPARE(find<QSlider>("rewind")->value(), trace.rows()[row].position());
            QCOMPARE(label("headlineText"), headline);
        }
        trace.press(Qt::Key_Down);
        QVERIFY(m_window->view().playback().isAtEnd());
        for (int row = int(expected.size()) - 2; row >= 0; --row) {
            trace.press(Qt::Key_Up);
            QVERIFY(trace.view().currentItem() == row && trace.isInView(row));
            QCOMPARE(committedRows("jobs"), std::get<1>(expected[row]));
        }
    }

    void eachStepBackOrForwardReachesAnotherRow()
    {
        runInWindow(LabTest::experiment(u"effect-first", "before-insert-record"));
        const TraceView &view = m_window->view().findChild<TimelineView *>()->traceView();
        const int rows = view.itemCount();
        for (int row = rows - 1; row >= 0; --row) {
            QVERIFY(m_window->view().presenter().stepBack());
            QCOMPARE(view.currentItem(), row);
        }
        for (int row = 1; row < rows; ++row) {
            trigger("stepForward");
            QCOMPARE(view.currentItem(), row);
        }
    }

    void aMessageIsInFlightOnlyAtItsRow()
    {
        runInWindow(duplicate());
        const TraceReader trace = reader();
        const DiagramReader diagram(find<TimelineView>());
        diagram.unfold();
        for (int row = 0; row < trace.view().itemCount(); ++row) {
            trace.clickRow(row);
            finishLayout();
            QCOMPARE(trace.view().currentItem(), row);
            for (const char *action : {"Drop", "Duplicate", "Delay"})
                QVERIFY2(diagram.offers(DiagramReader::inFlight(action)) == trace.rows()[row].isMessage(),
                         qPrintable(trace.currentText()));
        }
    }

    void followsAGrowingRunUntilARowIsClicked()
    {
        Experiment experiment = LabTest::experiment(u"one-commit", "before-commit");
        const Timeline whole = LabTest().run(experiment);
        for (const bool isRewound : {false, true}) {
            Timeline growing = whole.until(3);
            TimelineView view;
            showSmall(view, growing);
            const TraceReader trace(&view);
            std::optional<qsizetype> chosen;
            for (const Event &event : whole.events().mid(3)) {
                growing.append(event);
                view.eventsAppended();
                if (isRewound && !chosen && trace.view().itemCount() == 3) {
                    trace.clickRow(1);
                    chosen = view.position();
                }
                const int current = chosen ? 1 : trace.view().itemCount() - 1;
                QCOMPARE(view.position(), chosen.value_or(growing.events().size()));
                QVERIFY(trace.view().currentItem() == current && trace.isInView(current));
            }
            QVERIFY2(trace.view().hiddenRowsText().endsWith(isRewound ? "rows below" : "rows above"),
                     qPrintable(trace.view().hiddenRowsText()));
        }
    }

    void aLargeRaceShowsItsTraceOnRequestAndAtTheEnd()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        experiment.clients = 21;
        experiment.sharedRequest = true;
        const Timeline whole = LabTest().run(experiment), half = whole.until(whole.events().size() / 2);
        TimelineView view;
        showSmall(view, half);
        QVERIFY(view.overview().isVisible() && !view.traceView().isVisible());
        view.setPosition(half.events().size() - 1);
        QVERIFY(view.traceView().isVisible());
        view.setPosition(half.events().size());
        QVERIFY(!view.traceView().isVisible());
        QTest::keyClick(&view.overview(), Qt::Key_Return);
        QVERIFY(view.traceView().isVisible());
        view.setTimeline(&whole);
        QVERIFY(view.traceView().isVisible() && !view.overview().isVisible());
    }

    void aFinishedRunOpensAtItsFirstHighlightedRow()
    {
        const Timeline run = LabTest().run(duplicate());
        TimelineView view;
        showSmall(view, run);
        const TraceReader trace(&view);
        const int highlighted = trace.rowWith("without its record"), last = trace.view().itemCount() - 1;
        QCOMPARE(highlighted, 2);
        QCOMPARE(trace.view().visibleRows().first, highlighted);
        QVERIFY(trace.isInView(highlighted) && !trace.isInView(last));
        QCOMPARE(view.position(), run.events().size());
        trace.press(Qt::Key_End);
        QVERIFY(trace.isInView(last));

        const Timeline harmless = LabTest().run(LabTest::experiment(u"one-commit", "before-commit"));
        view.setTimeline(&harmless);
        QVERIFY(trace.isInView(trace.view().itemCount() - 1) && !trace.isInView(0));
    }

    void countsTheRowsAboveAndBelow()
    {
        const Timeline run = LabTest().run(duplicate());
        TimelineView view;
        showSmall(view, run);
        const TraceReader trace(&view);
        QWidget *rows = trace.view().viewport();
        const auto turnWheel = [rows](int notches) {
            const QPointF at = rows->rect().center();
            QWheelEvent wheel(at, rows->mapToGlobal(at), {}, {0, notches * 120}, {}, {}, Qt::NoScrollPhase, false);
            QCoreApplication::sendEvent(rows, &wheel);
        };
        const int all = trace.view().itemCount();
        for (int turns = 0; turns < all; ++turns)
            turnWheel(1);
        QVERIFY(trace.isInView(0));
        for (int turns = 0; turns < all; ++turns) {
            QList<int> shown;
            for (int row = 0; row < all; ++row)
                shown << QList<int>(trace.isInView(row), row);
            QCOMPARE(trace.view().hiddenRowsText(), countsOf(shown.value(0), all - 1 - shown.value(shown.size() - 1)));
            turnWheel(-1);
        }
        QVERIFY(trace.isInView(all - 1));
        QCOMPARE(view.position(), run.events().size()); // Scrolling does not rewind.

        view.resize(800, 600);
        QTRY_COMPARE(trace.view().hiddenRowsText(), "");
        QVERIFY(trace.isInView(0) && trace.isInView(all - 1));
    }

    void everyPanelFollowsTheSelectedCell()
    {
        Experiment experiment = duplicate();
        experiment.clients = 3;
        experiment.fault.target = FaultTarget::onlyRequest(2);
        runInWindow(experiment);
        const TraceReader trace = reader();
        for (const int cell : {-1, 2, 1, 0}) { // Without a click, the harmed request is shown.
            if (cell >= 0)
                trace.clickShape(trace.cells().value(cell));
            const int client = cell < 0 ? 2 : cell + 1;
            const bool isHarmed = client == 2;
            QCOMPARE(trace.laneTitles().filter("client"), QStringList{QString("client %1").arg(client)});
            QCOMPARE(trace.captions().contains("killed"), isHarmed);
            QCOMPARE(label("headlineText"), "1 of 3 requests: done more than once.");
            QVERIFY(headlineDetail().startsWith("For request-7 from client 2, the worker crashed"));
        }
    }

    void aRaceShowsEveryEmailThatTheHeadlineCounts()
    {
        Experiment experiment = LabTest::experiment(u"mail-before-commit", "before-commit");
        experiment.clients = 3;
        experiment.sharedRequest = true;
        experiment.fault.kind = Fault::Kind::PowerCut;
        runInWindow(experiment);
        const TraceReader trace = reader();
        QCOMPARE(label("headlineText"), "1 request, 2 emails: sent twice.");
        QCOMPARE(trace.view().trace().columns.size(), 2);
        for (const int emails : {1, 2}) {
            const int row = trace.rowWith(QString("→ %1 email").arg(emails));
            trace.clickRow(row);
            QCOMPARE(find<QTableView>("mails")->model()->rowCount(), emails);
        }
    }
};

RETRYLAB_TEST(TestTraceView)
#include "tst_traceview.moc"
