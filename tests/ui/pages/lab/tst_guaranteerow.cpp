#include "export/lecture/scenario.h"
#include "guarantees/guaranteetext.h"
#include "model/history/safety.h"
#include "pages/lab/tablecolumn.h"
#include "ui/window/windowtest.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteechip.h"
#include "views/guarantees/guaranteerow.h"
#include "views/guarantees/guaranteeview.h"

#include <QPushButton>

using namespace retrylab;

/// The five guarantees beside a run, and on the page "Designs".
class TestGuaranteeRow : public QObject, WindowTest
{
    Q_OBJECT

    GuaranteeRow &row() const { return *find<Pages>()->current()->findChild<GuaranteeRow *>(); }
    GuaranteeChip &chip(FaultClass fault) const { return *row().findChildren<GuaranteeChip *>().at(int(fault)); }
    const QLabel &note() const { return *row().findChild<QLabel *>("guaranteeNote"); }
    QString results() const
    {
        [this] { QTRY_VERIFY(row().isVisible() && !row().isSearching()); }();
        QStringList texts;
        for (const FaultClass fault : kFaultClasses)
            texts << chip(fault).text();
        return texts.join(" | ");
    }
    void waitForRun(const std::function<void()> &start)
    {
        const quint64 before = now().fold();
        start();
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void run(const Experiment &experiment)
    {
        m_window->view().setExperiment(experiment);
        waitForRun([this] { press("run"); });
    }
    /// A design whose results are not in the cache, and take seconds to find.
    static Experiment slowDesign(int leaseSeconds)
    {
        Experiment experiment = LabTest::experiment(u"in-progress-lease");
        experiment.design.id = experiment.design.ownTitle = "mine";
        experiment.design.leaseSeconds = leaseSeconds;
        return experiment;
    }
    static qsizetype lowPriorityProcesses()
    {
        return std::ranges::count_if(childProcesses(), [](qint64 pid) {
            QFile stat(QStringLiteral("/proc/%1/stat").arg(pid));
            return stat.open(QIODevice::ReadOnly) && stat.readAll().split(' ').value(18) == "10";
        });
    }
    /// QTRY_COMPARE would count once more, when the background thread may be starting a process that it is about to end.
    static bool waitUntilSearchProcessesEnd()
    {
        return QTest::qWaitFor([] { return lowPriorityProcesses() == 0; }, waitLimitMs());
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        m_showsGuarantees = true;
    }
    void init()
    {
        prepare();
        openWindow({1024, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void aLuckyRunShowsWhatItsDesignFails()
    {
        QVERIFY(!row().isVisible() && !row().isSearching());
        const auto places = [this] { return QList{find<TableColumn>()->geometry(), find<QWidget>("runButton")->geometry()}; };
        QCoreApplication::processEvents();
        const QList<QRect> before = places();
        run(LabTest::experiment(u"lookup-outside-no-key", "before-reply"));
        QCOMPARE(judgementOf(now()), Judgement(Verdict::Once));
        QCOMPARE(results(), "✓ Kill | ✕ Race | ✓ Reused ID | ✕ Power cut | ✕ Expiry");
        QCOMPARE(note().text(), "");
        QCOMPARE(chip(FaultClass::PowerCut).accessibleName(), "Power cut: fails (lost); holds with EXTRA.");
        QVERIFY(chip(FaultClass::Kill).accessibleDescription().contains("Not tested: a second kill, or a kill during a race."));
        QCOMPARE(chip(FaultClass::Race).accessibleName(), "Race: fails (duplicate).");
        QCoreApplication::processEvents();
        QCOMPARE(places(), before);
        QCOMPARE(countsByShell(file()), "1,1");
        chooseIn("synchronous", "EXTRA");
        QCOMPARE(results(), "✓ Kill | ✕ Race | ✓ Reused ID | ✓ Power cut | ✕ Expiry");
        QVERIFY(waitUntilSearchProcessesEnd());
    }

    void eachFailurePlaysAndOneClickReturns()
    {
        run(LabTest::experiment(u"cache-after-commit"));
        const Experiment own = m_window->view().experiment();
        for (const FaultClass fault : kFaultClasses) {
            results();
            const auto failure = chip(fault).guarantee().failure;
            QVERIFY(failure);
            waitForRun([&] {
                fault == FaultClass::Race ? QTest::keyClick(&chip(fault), Qt::Key_Return)
                                          : QTest::mouseClick(&chip(fault), Qt::LeftButton);
            });
            QCOMPARE(judgementOf(now()), failure->harm);
            QCOMPARE(column("jobs", 0).size(), failure->harm.verdict == Verdict::Duplicate ? 2 : 1);
            const auto *field = find<SegmentedControl>("failure");
            const QString crash = now().hasLostPower() ? "Power cut" : "Kill";
            const QString other = now().firstLostReply() ? "Lost reply" : "None";
            QCOMPARE(field->segment(field->current())->text(), now().kill() ? crash : other);
        }
        click<QToolButton>("ownSettings");
        QCOMPARE(m_window->view().experiment(), own);
    }

    void aCounterexampleReturnsToAScenarioAndLeavesNothingBehind()
    {
        m_window->view().borrow(findScenario(u"effect-first")->experiment(), [] { return QStringLiteral("A scenario"); });
        waitForRun([this] { press("run"); });
        const Experiment scenario = m_window->view().experiment();
        for (const bool picksDesign : {false, true}) {
            results();
            waitForRun([this] { QTest::mouseClick(&chip(FaultClass::Expiry), Qt::LeftButton); });
            QVERIFY(m_window->view().experiment().keepSeconds);
            picksDesign ? pickDesign("effect-only") : click<QToolButton>("ownSettings");
            QVERIFY(!m_window->view().experiment().keepSeconds);
            QCOMPARE(m_window->view().experiment() == scenario, !picksDesign);
            QCOMPARE(m_window->view().settings().origin(), "A scenario");
        }
    }

    SLOW void itSaysWhatItDoesNotCover()
    {
        Experiment newId = LabTest::experiment(u"effect-first", "before-reply"), twoDesigns = newId;
        newId.policy.retryAs = RetryAs::NewNumber;
        twoDesigns.retryDesign = *findDesign(u"one-commit");
        Experiment outage = LabTest::experiment(u"payment-no-key");
        outage.service = ServiceFate::Down;
        click<QToolButton>("moreSettings");
        for (const auto &[experiment, text] : {std::pair(newId, "a changed request ID"), std::pair(outage, "a failing service"),
                                               std::pair(twoDesigns, "another design for retries")}) {
            run(experiment);
            QCOMPARE(note().text(), QString("Not covered: ") + text);
            const auto needed = [this] {
                return note().fontMetrics().boundingRect(note().rect(), Qt::TextWordWrap, note().text());
            };
            QTRY_VERIFY(note().isVisible() && note().rect().contains(needed()));
        }
        run(LabTest::experiment(u"effect-first"));
        QVERIFY(!note().text().contains("Not covered"));
        m_window->session().onRun([](Run &live) { live.askAgain({"reader-1", "request-8", "report"}); });
        QTRY_COMPARE(note().text(), "Not covered: a changed request ID");
    }

    void itIsHiddenDuringAPredictionAndForAnotherDesign()
    {
        run(ExperimentModel::defaults());
        QVERIFY(row().isVisible());
        m_window->view().setAsks(true);
        almostFullSpeed();
        m_window->view().settings().edit([](Experiment &experiment) { experiment.clients = 11; }); // Too many for outcomes.
        press("run");
        QTRY_VERIFY(find<HeadlineBar>()->isAsking());
        QVERIFY(!row().isVisible());
        click<QPushButton>("predict1");
        settle();
        QVERIFY(row().isVisible());
        pickDesign("one-commit");
        QVERIFY(!row().isVisible());
    }

    void aPresentationShowsItOnRequest()
    {
        run(ExperimentModel::defaults());
        m_window->setPresenting(true);
        QVERIFY(!row().isVisible());
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        for (const bool isShown : {true, false}) {
            QTest::keyClick(m_window.get(), Qt::Key_G);
            QCOMPARE(row().isVisible(), isShown);
        }
        m_window->setPresenting(false);
        QVERIFY(row().isVisible());
        for (const QWidget *window : QApplication::topLevelWidgets())
            QVERIFY2(window == m_window.get() || !window->isVisible(), window->metaObject()->className());
    }

    void itFillsDuringTraffic()
    {
        chooseClients(u"continuous");
        almostFullSpeed();
        press("run");
        QCOMPARE(results(), "✕ Kill | ✕ Race | ✓ Reused ID | ✕ Power cut | ✕ Expiry");
        QVERIFY(now().experiment().isTraffic() && !now().hasEnded());
    }

    void aStaleSearchStops()
    {
        run(slowDesign(16));
        QTRY_VERIFY(chip(FaultClass::Expiry).guarantee().failure && lowPriorityProcesses() > 0);
        pickDesign("effect-only");
        QVERIFY(!row().isSearching());
        QVERIFY(waitUntilSearchProcessesEnd());
    }

    void aSearchThatCannotRunIsIncomplete()
    {
        GuaranteeRow broken("no-such-worker");
        broken.setDesign(slowDesign(17).design, {});
        broken.show();
        QTRY_VERIFY(!broken.isSearching());
        for (const GuaranteeChip *one : broken.findChildren<GuaranteeChip *>()) {
            QCOMPARE(one->guarantee().state, Guarantee::State::Incomplete);
            QVERIFY2(one->toolTip().contains("could not run"), qPrintable(one->toolTip()));
        }
    }

    void theDesignsPageShowsTheSameFive()
    {
        run(LabTest::experiment(u"record-first"));
        results();
        QList<Guarantee> beside;
        for (const FaultClass fault : kFaultClasses)
            beside << chip(fault).guarantee();
        showDesigns();
        const auto *table = find<Pages>()->current()->findChild<GuaranteeView *>();
        QCOMPARE(find<QComboBox>("tableLevel")->currentText(), "FULL");
        const int line = int(std::ranges::find(table->table().rows, now().experiment().design, &DesignGuarantees::design) -
                             table->table().rows.begin());
        QVERIFY(line < table->table().rows.size());
        for (const FaultClass fault : kFaultClasses) {
            const auto cell = [&] { return table->table().rows[line].under(fault); };
            QTRY_COMPARE(cell().state, beside[int(fault)].state);
            QCOMPARE(guaranteeSign(cell()), guaranteeSign(beside[int(fault)]));
        }
        const QPoint kill = table->visualRect(table->model()->index(line, 1 + int(FaultClass::Kill))).center();
        waitForRun([&] { QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, kill); });
        QVERIFY(m_window->view().isVisible());
        QCOMPARE(now().verdict(), Verdict::Lost);
    }
};

RETRYLAB_TEST(TestGuaranteeRow)
#include "tst_guaranteerow.moc"
