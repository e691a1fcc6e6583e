#include "export/runfile/guaranteestore.h"
#include "ui/window/windowtest.h"

#include <QRandomGenerator>

using namespace retrylab;

/// Follows the headline's button after a power cut, and compares the kill points' outcomes with runs.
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
    /// Returns false if the button suggests something else than another power cut.
    bool followSuggestion()
    {
        if (!nextStep().contains(QRegularExpression("^(Run again with|Run the cut that breaks it|Try the fix)")))
            return false;
        const quint64 before = now().fold();
        click<QAbstractButton>("nextStep");
        waitForResult(before);
        return true;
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

    void aLuckyCutLeadsToTheDurableLevel()
    {
        const Design design = *findDesign(u"one-commit");
        run(powerCut(design, {Journal::Delete, Synchronous::Off}, 3));
        QCOMPARE(now().verdict(), Verdict::Corrupt);
        QCOMPARE(nextStep(), "Run again with EXTRA");

        run(powerCut(design, {Journal::Delete, Synchronous::Normal}, 3));
        QCOMPARE(sign(), "!");
        QVERIFY2(headlineDetail().startsWith("This cut was lucky"), qPrintable(headlineDetail()));
        QCOMPARE(nextStep(), "Run the cut that breaks it");
        QVERIFY(followSuggestion() && isBad(now().verdict()));
        QCOMPARE(now().experiment().file.synchronous, Synchronous::Normal);
        QCOMPARE(nextStep(), "Run again with EXTRA");
        QVERIFY(followSuggestion());
        QVERIFY2(sign() == "✓", qPrintable(headlineDetail()));
        QVERIFY(headlineDetail().contains("DELETE with synchronous=EXTRA"));
    }

    void aDurableLevelDoesNotRepairTheDesign()
    {
        run(powerCut(*findDesign(u"effect-first"), {Journal::Wal, Synchronous::Full}, 0));
        QCOMPARE(sign(), "!");
        QVERIFY(followSuggestion());
        QCOMPARE(now().verdict(), Verdict::Duplicate);
        QVERIFY2(headlineDetail().contains("The level is durable, but"), qPrintable(headlineDetail()));
        QCOMPARE(nextStep(), "Try the fix");
    }

    void everyPathEndsOnATrueTick_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(10);
        for (int seed = 0; seed < 100; ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SLOW EXHAUSTIVE void everyPathEndsOnATrueTick()
    {
        QFETCH(const int, seed);
        QRandomGenerator random(seed);
        const auto pick = [&random](const auto &list) { return list[random.bounded(int(list.size()))]; };
        const Design design = pick(builtInDesigns());
        const Journal journal = pick(
            QList{Journal::Delete, Journal::Delete, Journal::Wal, Journal::Wal, Journal::Truncate, Journal::Persist});
        const Synchronous level = pick(allSynchronous());
        const int point = random.bounded(design.killPointCount());
        run(powerCut(design, {journal, level}, point, pick(QList{1, 1, 3})));
        QStringList path{design.id + ' ' + journalWord(journal) + ' ' + synchronousWord(level)};
        for (QString button = nextStep(); followSuggestion() && !QTest::currentTestFailed(); button = nextStep()) {
            path << button;
            QVERIFY2(path.size() < 10, qPrintable(path.join(", ")));
            QVERIFY2(now().cut(), qPrintable(path.join(", ")));
            if (button.startsWith("Run again with"))
                QCOMPARE(button, journal == Journal::Delete ? "Run again with EXTRA" : "Run again with FULL");
            if (button == "Run the cut that breaks it")
                QVERIFY2(sign() != "✓" && !headlineDetail().contains("lucky"), qPrintable(path.join(", ")));
        }
        QVERIFY2(sign() == "✓", qPrintable(path.join(", "))); // Every built-in design has a fix.
        const Experiment last = now().experiment();
        const auto table = findGuarantees(GuaranteeTable::of({last.design}, GuaranteeSettings::of(last)));
        QVERIFY(table);
        QVERIFY2(!table->rows[0].under(FaultClass::PowerCut).failure, qPrintable(path.join(", ")));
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
