#include "pages/designs/breakview.h"
#include "support/terminal.h"
#include "ui/pages/designs/breakpagetest.h"

#include <QAction>
#include <QCheckBox>
#include <QSet>
#include <QSpinBox>

using namespace retrylab;

/// The tab "Search deeper" as a whole: each way has an answer of its own, and all that belongs to it.
class TestBreakPage : public QObject, private BreakPageTest
{
    Q_OBJECT
    void tryIt()
    {
        press("run");
        QVERIFY(isTrying());
        QTRY_VERIFY(!isTrying());
    }
    QStringList tables() const
    {
        QStringList titles;
        for (const auto &[title, sheet] : find<BreakView>()->sheets())
            titles << title;
        return titles;
    }
    QList<FigurePart> figure() const { return find<BreakView>()->figureContent().parts(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init() { prepare(); }
    void cleanup() { tidyUp(); }

    void eachWayKeepsItsAnswer()
    {
        open();
        chooseDesign(u"record-first");
        turnToSearch();
        QTRY_VERIFY(tried().contains("Only kill points were tested"));
        QCOMPARE(figure(), QList{FigurePart::Order});
        QCOMPARE(tables(), QStringList{"Failures"});
        QVERIFY(!find<QPushButton>("copySchedule")->isVisible()); // One kill point is no schedule.
        const QString answer = tried();

        chooseWay(Way::Orders);
        QVERIFY(figure().isEmpty());
        tryIt();
        QCOMPARE(figure(), (QList{FigurePart::Order, FigurePart::Endings}));
        QCOMPARE(tables(), (QStringList{"Possible outcomes", "Failures"}));
        QVERIFY(find<QPushButton>("copySchedule")->isVisible());

        chooseWay(Way::Chance);
        QVERIFY(label("chaosCounters").contains("<b>0</b></big> kills"));
        find<QSpinBox>("chaosKills")->setValue(20);
        tryIt();
        QVERIFY(!label("chaosCounters").contains("<b>0</b></big> kills"));
        QCOMPARE(tables(), (QStringList{"Request outcomes", "Failures", "Possible outcomes"}));

        chooseWay(Way::Attack);
        QCOMPARE(tried(), answer);
        QCOMPARE(endings()->chosen()->verdict, Verdict::Lost);
        QVERIFY(!find<QLabel>("chaosCounters")->isVisible());
        chooseIn("breakJournal", journalWord(Journal::Wal)); // Another question for each of them.
        QVERIFY(tables().isEmpty());
    }

    SLOW void coverageIsAChecklist()
    {
        open();
        chooseDesign(u"lookup-outside-no-key");
        turnToSearch();
        QTRY_VERIFY(tried().contains("Only kill points were tested"));
        const QString kills = "Kills: passed at all 7 points";
        QCOMPARE(checklist(),
                 (QStringList{kills, "Races: not covered by this search yet", "Races with a kill: not covered by this search yet",
                              "Message faults: not covered by this search yet"}));
        QVERIFY(!endings()->isVisible()); // Only the headline states the result.

        QSet<QString> whileRunning;
        const QObject watcher;
        connect(find<BreakView>()->findChild<SearchSession *>(), &SearchSession::changed, &watcher,
                [&] { whileRunning << checklist().first(3).join(u'|'); });
        tryIt();
        QVERIFY(whileRunning.contains(
            "Kills: running…|Races: not covered by this search yet|Races with a kill: not covered by this search yet"));
        QVERIFY(whileRunning.contains(kills + "|Races: running…|Races with a kill: not covered by this search yet"));
        QVERIFY(whileRunning.contains(kills + "|Races: failure found|Races with a kill: running…"));
        QCOMPARE(checklist(), (QStringList{kills, "Races: failure found", "Races with a kill: failure found",
                                           "Message faults: not covered by this search yet"}));
        QCOMPARE(find<CoverageList>()->accessibleName(), checklist().join(". ") + u'.');
        QVERIFY(endings()->isVisible() && !find<BreakView>()->findChild<QLabel *>("verdict")->isVisible());
        chooseWay(Way::Chance);
        QVERIFY(!find<CoverageList>()->isVisible());
    }

    void leadsWithTheSameFailureAsTheCommand_data()
    {
        QTest::addColumn<QString>("design");
        Sample sample = Sample::of({"effect-only"});
        for (const char *design : {"effect-only", "memory-only", "record-first"})
            sample.newRow(design) << QString::fromLatin1(design);
    }
    SAMPLED void leadsWithTheSameFailureAsTheCommand()
    {
        QFETCH(QString, design);
        const QString printed = retrylabRun({"attack", design, "--lang", "en"}).out;
        const auto selected = [this] {
            const SearchOutcome one = endings()->chosen() ? *endings()->chosen() : SearchOutcome();
            return attackLabel({one.attackKind, one.verdict, one.count, one.story});
        };
        open();
        chooseDesign(design);
        turnToSearch();
        QTRY_VERIFY(tried().contains("Only kill points were tested"));
        const QString first = selected();
        QVERIFY2(printed.contains("Counterexample: " + first + u'\n'), qPrintable(printed));
        tryIt();
        QCOMPARE(selected(), first);
        QCOMPARE(endings()->currentRow(), 0);
        for (int row = 0; row < endings()->count(); ++row) {
            endings()->setCurrentRow(row);
            QVERIFY2(printed.section(u'\n', row + 1, row + 1).startsWith(selected() + "  "), qPrintable(printed));
        }
    }

    /// Nobody waits for the end to see the first fault.
    void faultsAppearAsTheyAreFound()
    {
        open();
        turnToSearch();
        start(u"effect-first");
        bool early = false;
        connect(endings()->model(), &QAbstractItemModel::rowsInserted, this, [&] { early = early || isTrying(); });
        press("run");
        QTRY_VERIFY(endings()->count() > 0);
        QVERIFY(early);
        QVERIFY(storyRows().size() > 0);
    }

    /// The toolbar's Run is what the page is for, and the lab's again on the lab's page.
    void runStartsTheChosenWay()
    {
        open();
        fullSpeed();
        turnToSearch();
        auto *run = find<QAction>("run");
        QVERIFY(run->isEnabled() && !find<QAction>("step")->isEnabled());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTest::keyClick(m_window.get(), Qt::Key_F5);
        QVERIFY(isTrying() && run->text() == u"Stop");
        QVERIFY(now().clients().isEmpty());
        turnTo(MainWindow::Page::Lab);
        press("run");
        settle();
        QCOMPARE(now().verdict(), Verdict::Once);
        turnToSearch();
        QCOMPARE(run->text(), isTrying() ? "Stop" : "Run");
    }

    /// Who keeps the numbers of messages is not reached twice by a relay that dies.
    SLOW void receiverRecognises()
    {
        open();
        turnToSearch();
        QVERIFY(!find<QCheckBox>("breakRecognises")->isVisible());
        start(u"outbox");
        chooseWay(Way::Chance);
        find<QSpinBox>("chaosKills")->setValue(60);
        const auto duplicates = [this] {
            const auto &all = endings()->endings();
            return std::find_if(all.begin(), all.end(),
                                [](const SearchOutcome &one) { return one.verdict == Verdict::Duplicate; })
                ->count;
        };
        tryIt();
        QVERIFY(duplicates() > 0);
        tick("breakRecognises");
        tryIt();
        QCOMPARE(duplicates(), 0);
    }
};

RETRYLAB_TEST(TestBreakPage)
#include "tst_breakpage.moc"
