#include "export/partfigure.h"
#include "pages/retention/retentionband.h"
#include "pages/retention/retentioncolumn.h"
#include "pages/retention/retentionview.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"

#include <QLineEdit>
#include <QTableView>

using namespace retrylab;

class TestRetentionPage : public QObject, private WindowTest
{
    Q_OBJECT
    static constexpr qint64 kHour = 3600;

    RetentionView &page() const { return *find<RetentionView>(); }
    RetentionBand *band() const { return find<RetentionBand>(); }
    const RetentionSettings &settings() const { return page().result().settings; }
    Headline headline() const { return page().findChild<HeadlineBar *>()->headline(); }
    int jobCount() const { return page().findChild<QTableView *>("jobs")->model()->rowCount(); }
    void waitForResult() const { QTRY_VERIFY(!page().isRunning()); }
    void type(const char *field, const QString &text) const
    {
        find<QLineEdit>(field)->selectAll();
        QTest::keyClick(find<QLineEdit>(field), Qt::Key_Delete);
        QTest::keyClicks(find<QLineEdit>(field), text);
    }
    void drag(RetentionBand::Handle row, qint64 from, qint64 to) const
    {
        const QPoint start = band()->pointOf(from, row), end = band()->pointOf(to, row);
        QTest::mousePress(band(), Qt::LeftButton, {}, start);
        for (int part = 1; part <= 20; ++part) {
            QTest::mouseMove(band(), start + (end - start) * part / 20);
            QCoreApplication::processEvents();
            verifyOnePair();
        }
        QTest::mouseRelease(band(), Qt::LeftButton, {}, end);
        waitForResult();
        verifyOnePair();
    }
    /// The fields, the headline, the trace, the tables and the exports are all of the same settings.
    void verifyOnePair() const
    {
        const Experiment &experiment = page().findChild<TimelineView *>()->timeline()->experiment();
        QVERIFY(find<RetentionColumn>()->settings() == settings());
        QVERIFY(headline() == retentionHeadline(page().result()));
        QVERIFY(experiment.keepSeconds == settings().periods.keepSeconds);
        QVERIFY(experiment.retryAfterSeconds == settings().retrySeconds);
        QCOMPARE(jobCount(), headline().whole().contains("second job") ? 2 : 1);
        QVERIFY(page().runs().constFirst().experiment == experiment);
        QVERIFY(page().figureContent().retention == settings().periods);
    }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        openWindow({1366, 768});
        m_window->showPage(MainWindow::Page::Retention);
        waitForResult();
        finishLayout();
    }
    void cleanup() { tidyUp(); }

    void aClickOnTheAxisRunsThatRetry()
    {
        QVERIFY(!find<RunBar>()->buttonFor(find<QAction>("run"))->isVisible());
        QCOMPARE(headline().text, "A retry after 3 h creates a second job.");
        QTest::mouseClick(band(), Qt::LeftButton, {}, band()->pointOf(kHour / 2));
        waitForResult();
        verifyOnePair();
        QCOMPARE(headline().text, "A retry after 30 min is safe, but a later one is not.");
        QCOMPARE(figureOfPage(*m_window)->title(), headline().text);
        for (const QLabel *label : page().findChildren<QLabel *>())
            QVERIFY(!label->text().contains("No effect was duplicated"));
        click<QAbstractButton>("addRetry");
        QVERIFY(lecture().slides().constLast().recording.experiment == page().result().run.experiment);
    }

    void eachHandleMovesOnlyItself()
    {
        drag(RetentionBand::Keep, kHour, 12 * kHour);
        QVERIFY(settings() == (RetentionSettings{{12 * kHour, 24 * kHour}, 3 * kHour}));
        drag(RetentionBand::Window, 20 * kHour, 6 * kHour); // By its middle.
        QVERIFY(settings() == (RetentionSettings{{12 * kHour, 10 * kHour}, 3 * kHour}));
        QCOMPARE(headline().text, "Every allowed retry is safe.");
        drag(RetentionBand::Retry, 3 * kHour, 13 * kHour);
        QVERIFY(settings() == (RetentionSettings{{12 * kHour, 10 * kHour}, 13 * kHour}));
        QCOMPARE(headline().text, "Every allowed retry is safe, but this one is too late.");
    }

    void theKeyboardFindsTheShortestSafePeriod()
    {
        for (const Qt::Key key : {Qt::Key_End, Qt::Key_Down, Qt::Key_Down, Qt::Key_End})
            QTest::keyClick(band(), key);
        waitForResult();
        QCOMPARE(headline().text, "A retry after 24 h creates a second job.");
        auto *fix = page().findChild<QAbstractButton *>("nextStep");
        QCOMPARE(fix->text(), "Keep records for 24 h 1 s");
        QTest::keyClick(fix, Qt::Key_Space);
        waitForResult();
        QCOMPARE(headline().text, "Every allowed retry is safe.");
        QCOMPARE(find<QLineEdit>("keepPeriod")->text(), "24h1s");
        QVERIFY(!fix->isVisible());
        QTest::keyClick(band(), Qt::Key_Left);
        waitForResult();
        QCOMPARE(settings().periods.keepSeconds, 24 * kHour);
        verifyOnePair();
    }

    void typingWithdrawsTheVerdictAndKeepsTheText()
    {
        type("keepPeriod", "2 days");
        QVERIFY(!headline().verdict && !find<QAbstractButton>("addRetry")->isEnabled());
        waitForResult();
        verifyOnePair();
        QCOMPARE(headline().text, "Every allowed retry is safe.");
        QCOMPARE(find<QLineEdit>("keepPeriod")->text(), "2 days");
        type("askAgainAt", "3d");
        clickSegment("expiryPolicy", 1);
        waitForResult();
        verifyOnePair();
        QCOMPARE(headline().detail, "A retry after 3 d is rejected with EXPIRED.");
    }

    void anInvalidDurationHasNoVerdict()
    {
        for (const char *wrong : {"-1h", "", "soon", "0", "99999999999999999999d", "1h1d"}) {
            type("keepPeriod", QString::fromUtf8(wrong));
            QVERIFY2(!page().isRunning() && !headline().verdict && headline().text.contains("not a valid duration"), wrong);
        }
        type("keepPeriod", "36500d");
        type("retryWindow", "36500d");
        waitForResult();
        verifyOnePair();
    }

    void theSettingsAreKeptAcrossARestart()
    {
        type("keepPeriod", "90m");
        type("retryWindow", "2d");
        type("askAgainAt", "5h");
        clickSegment("expiryPolicy", 1);
        QVERIFY(m_window->close());
        openWindow({1366, 768}); // This session never shows the page.
        QVERIFY(m_window->close());
        openWindow({1366, 768});
        m_window->showPage(MainWindow::Page::Retention);
        waitForResult();
        QVERIFY(settings() == (RetentionSettings{{5400, 48 * kHour, Retention::Policy::Refuse}, 5 * kHour}));
        verifyOnePair();
    }

    void invalidSavedValuesAreIgnored()
    {
        page().restoreSettings("[");
        page().restoreSettings(R"({"retrySeconds":0,"windowSeconds":1e15,"keepSeconds":60,"rejectsOld":"yes"})");
        waitForResult();
        QVERIFY(settings() == (RetentionSettings{{60, 24 * kHour}, 3 * kHour}));
    }

    void noLineCrossesTheLabelOfTheUnsafeTime()
    {
        RetentionBand alone;
        for (const int width : {alone.minimumSizeHint().width(), 720}) {
            alone.resize(width, alone.sizeHint().height());
            for (qint64 keep = kHour; keep <= 24 * kHour; keep += kHour) {
                for (qint64 retry = kHour; retry <= 30 * kHour; retry += kHour) {
                    alone.showResult({{keep, 24 * kHour}, retry}, {});
                    const QRectF label = alone.uncoveredLabelBox().adjusted(1, 0, -1, 0);
                    QVERIFY(label.left() >= 0 && label.right() <= width && label.width() > width / 5.0);
                    for (const qint64 line : {keep, 24 * kHour, retry})
                        QVERIFY(!label.contains(alone.pointOf(line).x(), label.center().y()));
                }
            }
        }
    }

    void aWorkerThatCannotStartGivesNoVerdict()
    {
        const RetentionView view(m_folder->filePath("missing-worker"));
        QTRY_VERIFY(!view.isRunning());
        QVERIFY(!view.findChild<HeadlineBar *>()->headline().verdict && view.runs().isEmpty());
    }
};

RETRYLAB_TEST(TestRetentionPage)
#include "tst_retentionpage.moc"
