// Two kept runs on one clock.
#include "pages/lab/presentation/sidebyside.h"
#include "ui/views/trace/tracereader.h"
#include "ui/window/windowtest.h"
#include "widgets/theme.h"

#include <QPushButton>

using namespace retrylab;

class TestSideBySide : public QObject, private WindowTest
{
    Q_OBJECT

    static SavedRun keptOf(const Experiment &experiment)
    {
        LabTest lab;
        const Timeline run = lab.run(experiment);
        return {{run.experiment(), lab.file(), run.events()}};
    }
    static SavedRun killed(QStringView design, const char *point)
    {
        Experiment experiment = LabTest::experiment(design, QString::fromLatin1(point));
        return keptOf(experiment);
    }
    void putSideBySide()
    {
        compareSavedRuns();
        QVERIFY(pair().isVisible() && !find<TraceColumn>()->isVisible());
    }
    SideBySide &pair() const { return *find<SideBySide>(); }
    void key(Qt::Key which) { QTest::keyClick(QApplication::focusWidget(), which); }
    QString said(int run) const { return pair().findChildren<QLabel *>("headlineText").at(run)->text(); }
    QString divergence() const { return pair().findChild<QLabel *>("firstDifference")->text(); }
    TraceReader trace(int run) const { return TraceReader(pair().findChildren<TimelineView *>().at(run)); }
    /// The rows that are painted with the line of the first difference above them.
    QList<int> markedRows(int run) const
    {
        const TraceView &view = trace(run).view();
        const QImage picture = view.viewport()->grab().toImage();
        QList<int> marked;
        for (int row = view.visibleRows().first; row < view.visibleRows().second; ++row) {
            const QRect rect = view.rowRect(row).toRect();
            if (picture.pixelColor(rect.right() - 2, rect.top()) == colorsOf(view.palette()).warn)
                marked << row;
        }
        return marked;
    }
    QStringList rowsOf(int run) const
    {
        QStringList rows;
        for (const char *table : {"jobs", "requests"}) {
            const auto *model = pair().findChildren<QTableView *>(table).at(run)->model();
            for (int row = 0; row < model->rowCount(); ++row) {
                for (int column = 0; column + 1 < model->columnCount(); ++column) // Not the worker's process.
                    rows << model->index(row, column).data().toString();
            }
        }
        return rows;
    }
    int position() const { return pair().findChild<QSlider *>("rewindBoth")->value(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void untilTheyPart()
    {
        open();
        openSavedRuns({killed(u"effect-first", "before-insert-record"), killed(u"effect-first", "before-reply")});
        putSideBySide();
        const QString there = "First difference. A: killed before INSERT requests · B: INSERT requests";
        QCOMPARE(divergence(), there); // First all that there is.
        QCOMPARE(said(0), "1 request, 2 jobs: done twice.");
        QCOMPARE(said(1), "1 request, 1 job: done once.");
        const int end = position();
        key(Qt::Key_Home);
        QCOMPARE(position(), 0);
        const int killed = trace(0).rowWith("killed, before INSERT requests");
        QVERIFY(killed > 0);
        QVERIFY2(trace(1).texts().value(killed).startsWith("worker 1: INSERT requests"), qPrintable(trace(1).text()));
        for (; trace(0).view().currentItem() < killed; key(Qt::Key_Right)) {
            QCOMPARE(trace(0).view().currentItem(), trace(1).view().currentItem());
            QCOMPARE(rowsOf(0), rowsOf(1));
            QVERIFY(position() < end);
        }
        QCOMPARE(trace(1).view().currentItem(), killed);
        QVERIFY(rowsOf(0) != rowsOf(1));
        QCOMPARE(said(0), "1 request, 2 jobs: done twice."); // Rewinding writes no new sentence.
        QCOMPARE(divergence(), there);
        key(Qt::Key_Home); // The cursor would cover the line.
        QCOMPARE(markedRows(0), QList{killed});
        QCOMPARE(markedRows(1), QList{killed});
        trace(1).clickRow(killed);
        QCOMPARE(trace(0).view().currentItem(), killed);
        pair().findChild<QSlider *>("rewindBoth")->setFocus();

        const int parted = position();
        // The toolbar's Step goes on here, and begins no run.
        const auto live = m_window->session().timeline().events().size();
        press("step");
        QCOMPARE(position(), parted + 1);
        QTest::keyClick(m_window.get(), Qt::Key_F10, Qt::ShiftModifier);
        QCOMPARE(position(), parted);
        key(Qt::Key_End);
        QCOMPARE(position(), end);
        press("step");
        QCOMPARE(position(), end);
        QCOMPARE(m_window->session().timeline().events().size(), live);
        trace(0).clickRow(0);
        QCOMPARE(position(), 1); // The request is sent.
        key(Qt::Key_Escape);
        QVERIFY(!pair().isVisible() && find<TraceColumn>()->isVisible());
    }

    void eachRunStandsUnderItsOwnHeading()
    {
        open();
        openSavedRuns({killed(u"effect-first", "before-insert-record"), killed(u"one-commit", "before-insert-record")});
        putSideBySide();
        for (const int width : {1366, 1024}) {
            m_window->resize(width, 768);
            const auto overlaps = [this] {
                QList<QWidget *> parts = pair().findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
                parts.removeIf([](const QWidget *part) { return !part->isVisible(); });
                return std::ranges::any_of(parts, [&](const QWidget *part) {
                    return std::ranges::count_if(parts, [part](const QWidget *other) {
                               return other->geometry().intersects(part->geometry());
                           }) > 1;
                });
            };
            QTRY_VERIFY(pair().width() < width && !overlaps());
            for (const int run : {0, 1}) {
                const QLabel *heading = pair().findChildren<QLabel *>(Qt::FindDirectChildrenOnly).at(run);
                const QRect rows = pair().findChildren<TimelineView *>().at(run)->geometry();
                QVERIFY2(heading->text().startsWith(run == 0 ? "A: effect first" : "B: effect and record"),
                         qPrintable(heading->text()));
                QVERIFY(heading->geometry().bottom() < rows.top() && heading->x() == rows.x());
            }
        }
    }

    void takenAlong()
    {
        open();
        openSavedRuns({killed(u"effect-first", "before-insert-record"), killed(u"one-commit", "before-insert-record")});
        putSideBySide();
        QCOMPARE(divergence(), "First difference. A: SELECT requests · B: BEGIN IMMEDIATE");
        QStringList names;
        for (const auto &[name, sheet] : m_window->view().sheets())
            names << name;
        QCOMPARE(names, (QStringList{"A: jobs", "A: requests", "B: jobs", "B: requests"}));
        const FigureContent content = m_window->view().figureContent();
        QCOMPARE(content.parts(), (QList{FigurePart::Timeline, FigurePart::Tables}));
        click<QPushButton>("endSideBySide");
        QVERIFY(find<TraceColumn>()->isVisible());
        QVERIFY(!m_window->view().figureContent().clock);
    }

    /// With another run of the file, and with the run that was made last.
    void besideTheLiveRun()
    {
        open();
        openSavedRuns({killed(u"one-commit", "before-commit"), killed(u"one-commit", "before-commit")});
        QVERIFY(!find<QToolButton>("comparePrevious")->isVisible()); // Nothing was run yet.
        putSideBySide();
        QCOMPARE(divergence(), "Identical at every step");
        const int end = position();
        key(Qt::Key_Left);
        QCOMPARE(position(), end - 1);
        QCOMPARE(markedRows(0) + markedRows(1), QList<int>());
        fullSpeed();
        press("run"); // Which has the page for itself.
        settle();
        QVERIFY(!pair().isVisible() && find<TraceColumn>()->isVisible());
        QCOMPARE(find<SavedRunBar>()->currentRow(), -1);
        QTest::keyClick(find<QComboBox>("savedRuns"), Qt::Key_Down);
        click<QToolButton>("comparePrevious");
        QCOMPARE(divergence(), "Identical at every step");
    }

    /// A lecture begins with the beginning, and ends where it ends.
    void beforeAClass()
    {
        open();
        openSavedRuns({killed(u"effect-first", "before-insert-record"), killed(u"effect-first", "before-reply")});
        putSideBySide();
        const int end = position();
        QTest::keyClick(m_window.get(), Qt::Key_F11);
        QCOMPARE(position(), 0);
        QVERIFY(pair().isVisible());
        while (divergence() == "Identical so far") { // It gives nothing away.
            QCOMPARE(said(0), said(1));
            QCOMPARE(trace(0).texts(), trace(1).texts());
            QCOMPARE(markedRows(0) + markedRows(1), QList<int>());
            for (const auto *label : pair().findChildren<QLabel *>())
                QVERIFY2(!label->text().contains("killed") && !label->text().contains("twice"), qPrintable(label->text()));
            QVERIFY(position() < end);
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        }
        QCOMPARE(divergence(), "First difference. A: killed before INSERT requests · B: INSERT requests");
        QVERIFY(trace(0).text().contains("killed") && !trace(1).text().contains("killed"));
        for (int i = 0; i < end + 3; ++i)
            QTest::keyClick(m_window.get(), Qt::Key_PageDown);
        QCOMPARE(position(), end);
        QVERIFY(pair().isVisible() && m_window->session().state() == LabSession::State::Idle);
        QTest::keyClick(m_window.get(), Qt::Key_PageUp);
        QCOMPARE(position(), end - 1);
        QTest::keyClick(m_window.get(), Qt::Key_Escape); // The presentation's,
        QVERIFY(pair().isVisible() && !m_window->isFullScreen());
        QTest::keyClick(m_window.get(), Qt::Key_Escape); // and then this one's.
        QVERIFY(!pair().isVisible() && find<TraceColumn>()->isVisible());
    }

    /// Ten thousand events and more, of many clients and with mails.
    FULL_ONLY void longRuns()
    {
        Experiment experiment = LabTest::experiment(u"outbox");
        experiment.clients = 24;
        experiment.requestsEach = 16;
        const SavedRun one = keptOf(experiment);
        QVERIFY2(one.recording.events.size() >= 10'000, qPrintable(QString::number(one.recording.events.size())));
        experiment.fault.place = FaultPlace::beforeStep(3);
        open();
        openSavedRuns({one, keptOf(experiment)});
        putSideBySide();
        QVERIFY(divergence().startsWith("First difference."));
        const int end = position();
        key(Qt::Key_Home);
        QCOMPARE(position(), 0);
        key(Qt::Key_PageDown);
        key(Qt::Key_End);
        QCOMPARE(position(), end);
        QCOMPARE(pair().findChildren<QTableView *>("mails").size(), 2);
    }
};

RETRYLAB_TEST(TestSideBySide)
#include "tst_sidebyside.moc"
