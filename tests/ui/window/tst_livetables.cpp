#include "model/experiment/clientmode.h"
#include "pages/lab/state/playbackmodel.h"
#include "ui/window/pagestest.h"
#include "ui/window/showntrace.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/tablepanel.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QSignalSpy>

using namespace retrylab;

class TestLiveTables : public QObject, PagesTest
{
    Q_OBJECT

    TablePanel *panel(const char *table) const { return qobject_cast<TablePanel *>(find<QTableView>(table)->parentWidget()); }
    QStringList traceRows() const { return showntrace::rows(m_window->view()); }

    void run(QStringView design, const char *killPoint, int clients = 1)
    {
        Experiment experiment = LabTest::experiment(design, QString::fromLatin1(killPoint));
        experiment.clients = clients;
        m_window->view().setExperiment(experiment);
        const quint64 before = now().fold();
        press("run");
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void clickRow(const char *table, int row) const
    {
        auto *view = find<QTableView>(table);
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, view->visualRect(view->model()->index(row, 1)).center());
    }
    /// Every text that the subject panel shows while the run is rewound from its start.
    QStringList subjectHistory() const
    {
        QStringList history;
        auto *slider = find<QSlider>("rewind");
        for (int position = 1; position <= slider->maximum(); ++position) {
            slider->setValue(position);
            history << find<QListWidget>("subject")->item(0)->text();
        }
        history.removeDuplicates();
        return history;
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void bothTablesAndEveryEffectAreOnScreen()
    {
        for (const bool presents : {false, true}) {
            m_window->setPresenting(presents);
            m_window->resize(1366, 768);
            fullSpeed();
            for (const auto &[design, point, table] : {std::tuple(u"outbox", "relay-before-mark-sent", "mails"),
                                                       std::tuple(u"payment-no-key", "before-commit", "charges")}) {
                run(design, point);
                QCoreApplication::processEvents();
                for (const char *name : {"jobs", "requests", table}) {
                    const auto *view = find<QTableView>(name);
                    QVERIFY2(view->isVisible() && !view->visibleRegion().isEmpty(), name);
                }
                const auto *effects = find<QTableView>(table);
                QCOMPARE(effects->model()->rowCount(), 2);
                QTRY_VERIFY2(presents || effects->viewport()->height() >= 2 * effects->rowHeight(0), table);
                QVERIFY(std::ranges::any_of(effects->parent()->findChildren<QLabel *>(),
                                            [](const QLabel *note) { return note->accessibleName() == u"(external)"; }));
            }
        }
        m_window->setPresenting(false);
    }

    void noCellIsShortenedWhileThereIsRoom()
    {
        for (const int clients : {1, 3, 10}) {
            run(u"one-commit", "after-commit", clients);
            QCoreApplication::processEvents();
            for (const char *name : {"jobs", "requests"}) {
                const auto *view = find<QTableView>(name);
                QCOMPARE(view->fontMetrics().height(), m_window->fontMetrics().height());
                for (int column = 0; column < view->model()->columnCount(); ++column) {
                    for (const QString &text : view->isColumnHidden(column) ? QStringList() : this->column(name, column))
                        QVERIFY2(view->fontMetrics().horizontalAdvance(text) + 6 <= view->columnWidth(column),
                                 qPrintable(QString("%1, clients: %2").arg(text).arg(clients)));
                }
            }
        }
    }

    void requestIdsGiveWayLast()
    {
        Experiment experiment = LabTest::experiment(u"one-commit");
        setClients(experiment, 40, ClientMode::DifferentRequests);
        TablePanel table(RowsModel::Table::Requests);
        const QTableView &view = *table.view();
        QFont bold = view.font();
        bold.setBold(true);
        const QFontMetrics metrics(bold);
        // Room for the ID and the status, with their padding, if the other columns are as narrow as possible.
        int width = metrics.horizontalAdvance("order-40uncommitted") + 26 + view.verticalScrollBar()->sizeHint().width();
        for (const int column : {1, 3, 4})
            width += std::max(view.horizontalHeader()->sectionSizeHint(column), 3 * view.fontMetrics().height());
        table.resize(width, 300);
        table.QWidget::show();
        const auto isWhole = [&](int column) {
            const QString text = view.model()->index(view.model()->rowCount() - 1, column).data().toString();
            return metrics.horizontalAdvance(text) + 6 <= view.columnWidth(column);
        };
        const QList<Event> events = LabTest().run(experiment).events();
        Moment moment(experiment);
        for (const Event &event : events) {
            moment.apply(event);
            table.show(moment);
            finishLayout();
            QVERIFY2(isWhole(2), qPrintable(QString("%1 of %2 pixels").arg(view.columnWidth(2)).arg(view.viewport()->width())));
        }
        QVERIFY(isWhole(1) && isWhole(3));
    }

    void aSelectedRowHighlightsItsCounterpart()
    {
        run(u"effect-first", "before-insert-record"); // Two jobs; the record names the second.
        clickRow("requests", 0);
        QCOMPARE(panel("jobs")->highlightedRows(), QList{1});
        clickRow("jobs", 0);
        QVERIFY(panel("requests")->highlightedRows().isEmpty() && panel("jobs")->highlightedRows().isEmpty());
        clickRow("jobs", 1);
        QCOMPARE(panel("requests")->highlightedRows(), QList{0});
    }

    void rowsAndAttemptsHighlightEachOther()
    {
        run(u"effect-first", "before-insert-record", 3);
        auto *diagram = m_window->view().findChild<TimelineView *>();
        QVERIFY(traceRows().constFirst().startsWith("client 1: "));
        clickRow("jobs", 2);
        QVERIFY(traceRows().constFirst().startsWith("client 3: "));
        diagram->pickRequest(1); // tst_timelineview clicks for this.
        QCOMPARE(panel("jobs")->highlightedRows().size(), 2);
        QCOMPARE(panel("requests")->highlightedRows().size(), 1);
        QVERIFY(!find<QTableView>("jobs")->selectionModel()->hasSelection());
        QVERIFY(column("jobs", 4).value(1).contains("client 2"));
        QVERIFY(account().startsWith("Attempt 1 committed job 2."));
        QVERIFY2(headlineDetail().contains("from client 2") && !headlineDetail().contains("client 3"),
                 qPrintable(headlineDetail()));
        const QList<Event> events = m_window->session().timeline().events();
        const Event kill = *std::ranges::find_if(
            events, [](const Event &one) { return one.kind == EventKind::Killed && one.client == 1; });
        QVERIFY(kill.worker != now().kill()->worker);
        const auto killRowOf = [](int worker) { return QString("worker %1: killed, before INSERT requests").arg(worker + 1); };
        QCOMPARE(traceRows().filter("killed"), QStringList{killRowOf(kill.worker)});
        QVERIFY(traceRows().constFirst().startsWith("client 2: "));
        openPanel("showStorage");
        QVERIFY(m_window->view().findChild<QWidget *>("layers")->accessibleName().contains("the last kill (client 3)"));
        showLabTab(TraceColumn::Trace);
        trigger("watchDeath");
        QTRY_COMPARE(showntrace::currentRow(m_window->view()), killRowOf(kill.worker));
        QSignalSpy moments(m_window->view().findChild<PlaybackModel *>(), &PlaybackModel::momentChanged);
        find<QSlider>("rewind")->setValue(find<QSlider>("rewind")->value() + 6); // Another client's worker is acting.
        QCOMPARE(moments.constLast().at(1).toInt(), kill.worker);
        find<QSlider>("rewind")->setValue(find<QSlider>("rewind")->maximum());
        QTest::keyClick(&diagram->traceView(), Qt::Key_Escape);
        QCOMPARE(traceRows().filter("killed"), QStringList{killRowOf(0)});
        QVERIFY2(headlineDetail().contains("from client 1"), qPrintable(headlineDetail()));
    }

    void bothRowsOfADuplicateAreInView()
    {
        run(u"effect-first", "before-insert-record", 20);
        auto *jobs = find<QTableView>("jobs");
        auto *showAll = panel("jobs")->findChild<QToolButton *>("showAllRows");
        const auto pick = [this](int request) {
            auto *diagram = m_window->view().findChild<TimelineView *>();
            QTest::keyClick(diagram, Qt::Key_Escape);
            diagram->pickRequest(request);
        };
        const auto isInView = [jobs](int row) {
            return jobs->viewport()->rect().contains(jobs->visualRect(jobs->model()->index(row, 1)));
        };
        pick(2);
        const QList<int> rows = panel("jobs")->highlightedRows();
        QCOMPARE(rows.size(), 2);
        QTRY_VERIFY(isInView(rows[0]) && isInView(rows[1]));
        QCOMPARE(jobs->verticalHeader()->hiddenSectionCount(), 38);
        QCOMPARE(find<QTableView>("requests")->verticalHeader()->hiddenSectionCount(), 0);
        QTest::mouseClick(showAll, Qt::LeftButton);
        QVERIFY(!jobs->verticalHeader()->sectionsHidden() && !showAll->isVisible());
        QCOMPARE(panel("jobs")->highlightedRows(), rows);

        pick(2);
        QTRY_VERIFY(isInView(rows[1]));
        clickRow("jobs", rows[1]);
        QVERIFY(!jobs->verticalHeader()->sectionsHidden());
        QTRY_VERIFY(isInView(rows[1]));
        pick(2);
        run(u"effect-first", "before-insert-record", 20);
        QVERIFY(!jobs->verticalHeader()->sectionsHidden());
    }

    void aQueueShowsItsAckAndRedeliveryOnlyInTheTrace()
    {
        run(u"queue-inbox", "before-commit");
        QVERIFY(!traceRows().filter("delivery 2").isEmpty() && traceRows().constLast().endsWith(": ack"));
        QVERIFY(!find<QListWidget>("subject"));
    }

    void aLeaseShowsItsRemainingTime()
    {
        run(u"in-progress-lease", "before-commit");
        QCOMPARE(subjectHistory(),
                 (QStringList{"no key is in progress", "request-7: 15 s left", "request-7: expired; a retry can take over"}));
    }

    void aValueIsShownAndOtherDesignsHaveNoSubject()
    {
        run(u"set-value", "before-reply");
        QCOMPARE(subjectHistory(), (QStringList{"not set", "reader-1 = “report”, set by request-7"}));
        run(u"one-commit", "before-reply");
        QVERIFY(!find<QListWidget>("subject")->isVisible());
    }

    void retentionShowsTheRecordExpiring()
    {
        turnTo(MainWindow::Page::Retention);
        auto *slider = find<QSlider>("retentionRewind");
        QTRY_VERIFY(slider->maximum() > 0);
        const auto rows = [this](const char *table) {
            const auto *model = find<Pages>()->current()->findChild<QTableView *>(table)->model();
            return model->match(model->index(0, 0), RowsModel::GhostRole, false, -1, Qt::MatchExactly).size();
        };
        QStringList counts;
        for (int position = 0; position <= slider->maximum(); ++position) {
            slider->setValue(position);
            counts << QStringLiteral("%1,%2").arg(rows("jobs")).arg(rows("requests"));
            const auto [title, detail] = slider->parent()->findChild<HeadlineBar *>()->lines();
            QVERIFY2(title.contains("creates a second job"), qPrintable(title + detail));
        }
        counts.removeDuplicates();
        QCOMPARE(counts, (QStringList{"0,0", "1,1", "1,0", "2,1"}));
    }

    void aRewoundRetentionRunKeepsItsHighlights()
    {
        turnTo(MainWindow::Page::Retention);
        auto *slider = find<QSlider>("retentionRewind");
        QTRY_VERIFY(slider->maximum() > 0);
        const QWidget &page = *find<Pages>()->current();
        const auto *jobs = page.findChild<QTableView *>("jobs")->model();
        for (int position = 0; position <= slider->maximum(); ++position) {
            slider->setValue(position);
            QCOMPARE(showntrace::rows(page).filter("the key is gone").size(), 1);
            QVERIFY(page.findChild<QLabel *>("testedRetries")->text().contains("3 h: NEW, 2 jobs"));
        }
        QCOMPARE(jobs->index(1, 0).data().toString(), "copy of 1");
    }

    void animationsCanBeSwitchedOffForGood()
    {
        auto *animations = find<QAction>("animations");
        QVERIFY(animations->isChecked());
        animations->trigger();
        run(u"one-commit", "before-commit");
        QVERIFY(m_window->close());
        openWindow({1366, 768});
        QVERIFY(!find<QAction>("animations")->isChecked());
    }
};

RETRYLAB_TEST(TestLiveTables)
#include "tst_livetables.moc"
