#include "ui/window/windowtest.h"

using namespace retrylab;

/// Follows the headline's button in the window, and compares the kill points' outcomes with runs.
class TestSuggestions : public QObject, WindowTest
{
    Q_OBJECT

    static Experiment powerCut(const Design &design, FileSettings file, int killPoint, int clients = 1)
    {
        Experiment experiment;
        experiment.design = design;
        experiment.file = file;
        experiment.clients = clients;
        experiment.fault.kind = Fault::Kind::PowerCut;
        return killedWhere(experiment, killPoint, -1, false);
    }
    void waitForResult(quint64 before)
    {
        QTRY_VERIFY(now().fold() != before);
        settle();
    }
    void run(const Experiment &experiment)
    {
        m_window->view().setExperiment(experiment);
        const quint64 before = now().fold();
        press("run");
        waitForResult(before);
    }
    void follow(const QString &label)
    {
        QTRY_COMPARE(nextStep(), label);
        const quint64 before = now().fold();
        click<QAbstractButton>("nextStep");
        waitForResult(before);
    }
    QString sign() const { return m_window->view().findChild<QLabel *>("headlineSign")->text(); }

private Q_SLOTS:
    void initTestCase() { nameTheTest(); }
    void init()
    {
        prepare();
        m_showsGuarantees = false;
        openWindow({1366, 768});
        fullSpeed();
    }
    void cleanup() { tidyUp(); }

    void theButtonLeadsFromTheDefaultsToAllFiveGuarantees()
    {
        trigger("showGuarantees");
        run(ExperimentModel::defaults());
        for (const auto &[label, isHarmless] : {std::pair("Fix: effect and record in one COMMIT", true),
                                                {"Next: a power cut breaks it", false},
                                                {"Fix: synchronous = EXTRA", true},
                                                {"Next: a retry after expiry breaks it", false},
                                                {"Fix: one COMMIT, old requests refused", true}}) {
            follow(label);
            QVERIFY2(isBad(now().verdict()) != isHarmless, label);
        }
        QTRY_COMPARE(nextStep(), "All five hold with default clients and retention: try traffic");
        almostFullSpeed();
        click<QAbstractButton>("nextStep");
        QTRY_VERIFY(now().experiment().isTraffic() && now().totals().kills > 0);
        press("stopTraffic");
        settle();
        const ExperimentModel &settings = m_window->view().settings();
        QVERIFY(!settings.isBorrowed() && !settings.own().keepSeconds);
        QCOMPARE(settings.own().design.id, "refuse-old");
        QCOMPARE(settings.own().file.synchronous, Synchronous::Extra);
        QVERIFY(nextStep().isEmpty() && find<QAbstractButton>("lessonLink")->isVisible());
    }

    void aCounterexampleKeepsTheUsersOwnSettings()
    {
        trigger("showGuarantees");
        const Experiment own = powerCut(*findDesign(u"effect-first"), {Journal::Wal, Synchronous::Full}, 0, 3);
        run(own);
        follow("Next: a kill breaks it");
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QCOMPARE(m_window->view().settings().own(), own);
    }

    void aHarmlessCutAtALowLevelGetsNoTick()
    {
        const Design design = *findDesign(u"one-commit");
        run(powerCut(design, {Journal::Delete, Synchronous::Normal}, 3));
        QCOMPARE(sign(), "!");
        run(powerCut(design, {Journal::Delete, Synchronous::Off}, 3));
        QCOMPARE(now().verdict(), Verdict::Corrupt);
        follow("Fix: synchronous = EXTRA");
        QCOMPARE(sign(), "✓");
    }

    void tryingAFixLeavesTheLabFileAlone()
    {
        run(ExperimentModel::defaults());
        QCOMPARE(nextStep(), "Fix: effect and record in one COMMIT");
        QCOMPARE(countsByShell(file()), "2,1");
        QVERIFY(!now().interfered());
    }

    void aKillPointShowsWhatRunGives_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("clients");
        QTest::addColumn<bool>("cutsPower");
        Sample sample = Sample::of({"three clients, power cut"});
        sample.newRow("three clients, power cut") << "one-commit" << 3 << true;
        sample.newRow("five clients, kill") << "effect-first" << 5 << false;
        sample.newRow("ten clients, power cut") << "deferred-begin" << 10 << true;
    }
    SAMPLED void aKillPointShowsWhatRunGives()
    {
        QFETCH(const QString, design);
        QFETCH(const int, clients);
        QFETCH(const bool, cutsPower);
        Experiment experiment = powerCut(*findDesign(design), {Journal::Wal, Synchronous::Normal}, 0, clients);
        experiment.fault.setCutsPower(cutsPower);
        trigger("showGuarantees");
        for (int point = experiment.design.killPointCount() - 1; point >= 0; --point) {
            run(killedWhere(experiment, point, -1, false));
            QTRY_VERIFY(m_window->view().outcomes().shown().isWhole());
            QCOMPARE(m_window->view().outcomes().shown().outcomes.value(point).verdict, now().verdict());
        }
        chooseClients(u"11");
        QCOMPARE(killPointOutcomes().join(""), "");
    }
};

RETRYLAB_TEST(TestSuggestions)
#include "tst_suggestions.moc"
