#include "simulation/search/searchoutcome.h"
#include "support/labtest.h"

using namespace retrylab;

namespace {

Enactment storyOf(const Experiment &experiment, qsizetype turns)
{
    return {{experiment, {}, {}}, QList<Enactment::Turn>(turns)};
}

} // namespace

/// What every search finds is told in the same facts, and can be run again.
class TestSearchOutcome : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void ofAnAttack()
    {
        AttackReport report;
        report.parts = {{AttackKind::Kill, 7, 2, 7, true}, {AttackKind::Race, 40, 10, 12, true}};
        report.weaknesses = {{AttackKind::Kill, Verdict::Lost, 1, storyOf({}, 4)},
                             {AttackKind::Race, Verdict::Duplicate, 10, storyOf({}, 9)},
                             {AttackKind::RaceAndKill, Verdict::Half, 3, storyOf({}, 11)}};
        const QList<SearchOutcome> endings = outcomesOf(report);
        QCOMPARE(endings.size(), 3);
        QCOMPARE(endings[0].attackKind, AttackKind::Kill);
        QCOMPARE(endings[0].of, 7);
        QCOMPARE(endings[1].verdict, Verdict::Duplicate);
        QCOMPARE(endings[1].count, 10);
        QCOMPARE(endings[1].of, 40);
        QCOMPARE(endings[1].story.turns.size(), 9);
        QCOMPARE(endings[2].of, 0); // Found before one knows how many there are.
    }

    void everyKindOfAttackStaysAnAttack()
    {
        using enum AttackKind;
        for (const AttackKind kind : {Kill, Race, RaceAndKill, Messages, PowerCut}) {
            AttackReport report;
            report.weaknesses = {{kind, Verdict::Lost, 1, storyOf({}, 4)}};
            const SearchOutcome outcome = outcomesOf(report).constFirst();
            QCOMPARE(outcome.by, SearchOutcome::By::Attack);
            QCOMPARE(outcome.attackKind, kind);
            QCOMPARE(outcome.isAtKillPoint(), kind == Kill || kind == PowerCut);
        }
    }

    void ofSchedules()
    {
        ScheduleReport report;
        report.schedules = 20;
        report.classes = {{Verdict::Duplicate, false, true, 5, {{2, 1}}, {}, storyOf({}, 8)},
                          {Verdict::Once, true, false, 15, {{1, 1}}, {}, {}}};
        const QList<SearchOutcome> endings = outcomesOf(report);
        QCOMPARE(endings.size(), 2);
        QVERIFY(endings[0].deadlock && !endings[0].busy && endings[0].isTold());
        QCOMPARE(endings[0].left, (QList<Counts>{{2, 1}}));
        QVERIFY(!endings[1].deadlock && endings[1].busy && !endings[1].isTold());
        QCOMPARE(endings[1].count / endings[1].of, 0.75);
    }

    /// A row for each verdict, so that one sees what has not come.
    void ofChance()
    {
        ChaosReport report;
        report.totals.requests = 90;
        report.totals.ended[std::size_t(Verdict::Once)] = 88;
        report.totals.ended[std::size_t(Verdict::Half)] = 2;
        report.findings = {{Verdict::Half, 1, 13, storyOf({}, 5)}};
        const QList<SearchOutcome> endings = outcomesOf(report);
        QCOMPARE(endings.size(), kVerdicts - 2); // "Once, no record" and a reused ID are listed only if they occur.
        QCOMPARE(endings[0].verdict, Verdict::Once);
        QCOMPARE(endings[0].count, 88);
        for (const SearchOutcome &one : endings) {
            QCOMPARE(one.of, 90);
            QCOMPARE(one.isTold(), one.verdict == Verdict::Half);
            QCOMPARE(one.afterKills, one.verdict == Verdict::Half ? std::optional<qint64>(13) : std::nullopt);
        }
    }

    /// On another file it comes out the same.
    void runsAgain()
    {
        QTemporaryDir folder;
        LabTest lab(false);
        QList<SearchOutcome> endings;
        const auto take = [&](const auto &report) { endings = outcomesOf(report); };
        Attack attack(LabTest::experiment(u"record-first"), AttackOptions{.last = AttackKind::Kill}, folder.path(), lab.pool());
        connect(&attack, &Attack::finished, this, take);
        attack.start();
        QTRY_VERIFY(!endings.isEmpty());
        QCOMPARE(lab.run(endings[0].experiment()).latest().verdict(), endings[0].verdict);

        endings.clear();
        ScheduleSearch search(raceOf(LabTest::experiment(u"lookup-outside-no-key"), 2), {.tellsShortest = true}, folder.path(),
                              lab.pool(), 2);
        connect(&search, &ScheduleSearch::finished, this, take);
        search.start();
        QTRY_VERIFY(!endings.isEmpty());
        QCOMPARE(endings[0].verdict, Verdict::Duplicate);
        QCOMPARE(lab.run(endings[0].experiment()).latest().verdict(), Verdict::Duplicate);
    }
};

RETRYLAB_TEST(TestSearchOutcome)
#include "tst_searchoutcome.moc"
