#include "pages/durability/durabilityview.h"
#include "pages/durability/safetycolumn.h"
#include "support/i18n/language.h"
#include "support/labtest.h"
#include "views/durability/settingsgrid.h"
#include "widgets/segmentedcontrol.h"
#include "widgets/theme.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLabel>
#include <QSignalSpy>

using namespace retrylab;

class TestDurabilityView : public QObject
{
    Q_OBJECT
    std::unique_ptr<DurabilityView> m_view;

    template<typename T>
    T *find(const char *name = nullptr) const
    {
        return m_view->findChild<T *>(QString::fromUtf8(name));
    }
    void click(const char *name) const { QTest::mouseClick(find<QAbstractButton>(name), Qt::LeftButton); }
    QString text(const char *name) const { return find<QLabel>(name)->text(); }
    SettingsGrid *grid() const { return find<SettingsGrid>("settingsGrid"); }
    CommitStepList *steps() const { return find<CommitStepList>(); }
    OutcomeCards *cards() const { return find<OutcomeCards>(); }
    QString pages() const { return find<PageTilesView>()->scene().description(); }
    CommitAction cutAfter() const
    {
        return m_view->asSlide().value_or(SavedRun()).commitCut.value_or(CommitCut{.after = CommitAction::Start}).after;
    }
    /// Whether anything on the page speaks of a power cut or of its outcome.
    bool showsCut() const
    {
        const CommitScene &scene = find<PageTilesView>()->scene();
        QString words = text("headlineText") + text("headlineDetail") + scene.cache.note + scene.disk.note;
        for (int point = 0; point < steps()->itemCount(); ++point)
            words += steps()->noteText(point);
        return words.contains(QRegularExpression("cut|lost|once|corrupt")) || cards()->isVisible() || grid()->isVisible();
    }
    void chooseCell(Journal journal, Synchronous level) const
    {
        const int cell = (journal == Journal::Wal ? 4 : 0) + int(level);
        QVERIFY(grid()->rect().contains(grid()->cellRect(cell).toRect()));
        QTest::mouseClick(grid(), Qt::LeftButton, {}, grid()->cellRect(cell).center().toPoint());
        QTRY_VERIFY(m_view->shown().analysis);
        QCOMPARE(m_view->shown().analysis->settings, (FileSettings{journal, level}));
    }

private Q_SLOTS:
    void initTestCase() { applyScheme(Scheme::Light); }
    void init()
    {
        m_view = std::make_unique<DurabilityView>(WorkerPool::defaultProgram(), FileSettings());
        m_view->resize(1366, 640);
        m_view->show();
        m_view->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
        QTRY_VERIFY(m_view->shown().analysis);
    }
    void cleanup()
    {
        m_view.reset();
        Language::use("en");
    }

    void theGridFillsInUnasked()
    {
        QTRY_VERIFY(!m_view->isBusy());
        QCOMPARE(text("safeLevels"), "The cheapest safe level: EXTRA for DELETE, FULL for WAL.");
        QCOMPARE(grid()->itemText(1), "DELETE, NORMAL: ✕\u00a0can corrupt, 3 fsyncs");
        QCOMPARE(grid()->itemText(5), "WAL, NORMAL: ✕\u00a0can lose a commit, 0 fsyncs");
        QCOMPARE(grid()->itemText(6), "WAL, FULL: ✓\u00a0durable, 1 fsync");
        QVERIFY(find<SafetyColumn>()->measuredCells().isEmpty());
        QTRY_VERIFY(childProcesses().isEmpty());
    }

    void eachUnsafeCellSaysWhy()
    {
        using enum Synchronous;
        for (const auto &[journal, level, after, reason] :
             {std::tuple(Journal::Delete, Off, CommitAction::Reply, "OFF never calls fsync"),
              std::tuple(Journal::Delete, Normal, CommitAction::MarkJournal, "NORMAL omits the fsync before the mark"),
              std::tuple(Journal::Delete, Full, CommitAction::Reply, "another fsync of the directory, which FULL omits"),
              std::tuple(Journal::Wal, Off, CommitAction::Checkpoint, "OFF never calls fsync"),
              std::tuple(Journal::Wal, Normal, CommitAction::Reply, "NORMAL omits the fsync of the WAL")}) {
            chooseCell(journal, level);
            QCOMPARE(cutAfter(), after);
            QVERIFY2(cards()->itemText(0).contains(reason), qPrintable(cards()->itemText(0)));
            QVERIFY(text("headlineDetail")
                        .contains(journalWord(journal) + " with synchronous=" + synchronousWord(level) + ", worst of"));
            const auto *headline = find<QLabel>("headlineText");
            QCOMPARE(headline->palette().color(headline->foregroundRole()), colorsOf(m_view->palette()).bad);
        }
    }

    void anOutcomeResolvesWhatIsUncertain()
    {
        QVERIFY2(pages().contains("mark valid") && pages().contains("may still be there"), qPrintable(pages()));
        QTest::mouseClick(cards(), Qt::LeftButton, {}, cards()->cardRect(0).center().toPoint());
        QVERIFY(pages().contains("the journal is still there"));
        QTest::keyClick(cards(), Qt::Key_Right);
        QVERIFY2(pages().endsWith("Disk, lab.sqlite-journal: no such file."), qPrintable(pages()));

        chooseCell(Journal::Delete, Synchronous::Normal);
        QVERIFY(pages().contains("mark maybe"));
        QTest::keyClick(cards(), Qt::Key_Return);
        const QString journal = pages().section("Disk, lab.sqlite-journal", 1);
        QVERIFY2(journal.contains("mark valid") && journal.contains(QRegularExpression("missing|torn")), qPrintable(journal));
    }

    void theCutMovesByStepsAndByOperations()
    {
        QTest::keyClick(steps(), Qt::Key_Up);
        QCOMPARE(cutAfter(), CommitAction::RemoveJournal);
        QCOMPARE(text("headlineText"), "This cut does no harm, but another can.");
        QVERIFY(steps()->itemText(steps()->currentItem()).contains("Omitted next: fsync the directory (only EXTRA)"));
        for (int press = 0; press < 2; ++press)
            QTest::keyClick(steps(), Qt::Key_Up);
        QCOMPARE(cutAfter(), CommitAction::WriteDatabase);
        QVERIFY(cards()->itemText(0).contains("restores the old pages from the journal"));

        click("singleOperations");
        QTest::keyClick(steps(), Qt::Key_Up);
        QVERIFY2(text("headlineDetail").contains("after operation 3 of 4"), qPrintable(text("headlineDetail")));
        QVERIFY2(pages().contains("requests maybe, index old"), qPrintable(pages()));
        click("singleOperations");
        QVERIFY(pages().contains("requests maybe, index maybe"));
    }

    void pageDownMovesThePagesBeforeThePowerIsCut()
    {
        chooseCell(Journal::Wal, Synchronous::Full);
        const QString result = text("headlineText");
        QStringList frames;
        for (QTest::keyClick(m_view.get(), Qt::Key_PageDown); !showsCut() && frames.size() < 9;
             QTest::keyClick(m_view.get(), Qt::Key_PageDown)) {
            const CommitScene &scene = find<PageTilesView>()->scene();
            frames << text("headlineText") + " cache: " + scene.cache.files[1].tiles.constLast().word +
                          ", disk: " + scene.disk.files[1].tiles.constLast().word;
        }
        QCOMPARE(frames, (QStringList{"The worker calls COMMIT. cache: , disk: ",
                                      "Step 1: append 3 new pages to the WAL. cache: new, disk: maybe",
                                      "Step 2: fsync the WAL. cache: , disk: new", "Step 3: reply “done”. cache: , disk: new"}));
        QVERIFY(text("headlineText") == result && cards()->isVisible() && grid()->isVisible());
        QTest::keyClick(m_view.get(), Qt::Key_PageUp);
        QVERIFY(text("headlineText") == "Step 3: reply “done”." && !showsCut());
    }

    void playingStartsWithAHealthyCommit()
    {
        click("playCommit");
        QVERIFY(m_view->shown().moment == 0 && !showsCut());
        QCOMPARE(cutAfter(), CommitAction::Reply);
        QCOMPARE(find<QAbstractButton>("playCommit")->text(), "Pause");
        QTRY_VERIFY(m_view->shown().moment != 0);
        QTest::mouseClick(steps(), Qt::LeftButton, {}, steps()->pointCentre(0));
        QVERIFY(cutAfter() == CommitAction::Start && showsCut());
        QCOMPARE(find<QAbstractButton>("playCommit")->text(), "Play the commit");

        click("playCommit");
        QTRY_VERIFY(showsCut());
        QCOMPARE(find<QAbstractButton>("playCommit")->text(), "Play the commit");
    }

    SLOW void theOtherModesAreOneClickAway()
    {
        auto *journal = find<SegmentedControl>("commitJournal");
        QVERIFY(!journal->segment(2)->isVisible());
        click("otherModes");
        QTest::mouseClick(journal->segment(2), Qt::LeftButton);
        QTRY_VERIFY(!m_view->isBusy());
        QCOMPARE(text("headlineText"), "The job is done once, at every cut.");
        QVERIFY(text("safeLevels").contains("FULL for TRUNCATE, FULL for PERSIST"));
        QCOMPARE(m_view->figureContent().levels.size(), 16);
        click("otherModes");
        QCOMPARE(m_view->shown().analysis->settings, FileSettings());
    }

    void theFocusStaysOnTheChosenSegment()
    {
        auto *level = find<SegmentedControl>("commitLevel");
        find<SegmentedControl>("commitJournal")->segment(0)->setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(level->segment(int(Synchronous::Full))->hasFocus());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Right);
        QCOMPARE(level->current(), int(Synchronous::Extra));
        chooseCell(Journal::Delete, Synchronous::Normal);
        QVERIFY(level->segment(int(Synchronous::Normal))->hasFocus());
    }

    void theLanguageSwitchesLive()
    {
        Language::use("ko");
        QTRY_VERIFY(!text("headlineText").contains("client") && !pages().contains("Disk") &&
                    !steps()->itemText(0).contains("Power"));
    }

    void measuringCanBeStopped()
    {
        click("measureCommits");
        QTRY_VERIFY(!find<SafetyColumn>()->measuredCells().isEmpty());
        click("measureCommits");
        QTRY_COMPARE(find<QAbstractButton>("measureCommits")->text(), "Measure the cost on this disk");
        QVERIFY(grid()->itemText(0).endsWith(" ms"));
        QVERIFY(text("timingNote").contains(QDir::toNativeSeparators(QDir::tempPath())));
        QCOMPARE(m_view->sheets().size(), 2);
        click("measureCommits"); // The page is destroyed while it measures.
        QVERIFY(find<SafetyColumn>()->measuredCells().isEmpty());
    }

    SLOW void everySettingIsMeasuredOnce()
    {
        const QTemporaryDir folder;
        LevelTableOptions options;
        options.folder = folder.path();
        options.commits = 3;
        options.statesPerCut = 20;
        LevelsSession session;
        const QSignalSpy cells(&session, &LevelsSession::cellMeasured), failed(&session, &LevelsSession::failed);
        QSignalSpy ended(&session, &LevelsSession::ended);
        session.start(options);
        session.start(options);
        QVERIFY(ended.wait(waitLimitMs()));
        QCOMPARE(cells.size(), 16);
        QVERIFY(QDir(folder.path()).isEmpty() && failed.isEmpty());

        options.folder = folder.filePath("missing");
        session.start(options);
        QVERIFY(ended.wait(waitLimitMs()));
        QCOMPARE(failed.size(), 1);
        QCOMPARE(failed[0][0].value<Error>().code, ErrorCode::CannotCreate);
    }

    void contradictoryTimesAreFlagged()
    {
        const auto timed = [](Journal journal, Synchronous level, qint64 microseconds) {
            return LevelCell{.settings = {journal, level},
                             .commitMicroseconds = microseconds,
                             .quickQuarter = microseconds * 9 / 10,
                             .slowQuarter = microseconds * 11 / 10,
                             .acrossCheckpoint = {}};
        };
        const auto isFlagged = [&timed](Journal journal, qint64 microseconds) {
            return !timingNoiseWarning(
                        {timed(Journal::Delete, Synchronous::Full, 17'100), timed(journal, Synchronous::Extra, microseconds)})
                        .isEmpty();
        };
        QVERIFY(isFlagged(Journal::Delete, 1'160));
        QVERIFY(!isFlagged(Journal::Delete, 16'000));
        QVERIFY(!isFlagged(Journal::Delete, 40'000));
        QVERIFY(!isFlagged(Journal::Wal, 1'160));
    }

    void aMissingWorkerIsReported()
    {
        DurabilityView broken("/no/such/worker", {});
        const QSignalSpy failures(&FailedWorkList::instance(), &FailedWorkList::reported);
        QTRY_COMPARE(failures.size(), 1);
        QVERIFY(broken.findChild<QLabel *>("headlineDetail")->text().contains("/no/such/worker"));
        QVERIFY(broken.figureContent().parts().isEmpty());
    }
};

RETRYLAB_TEST(TestDurabilityView)
#include "tst_durabilityview.moc"
