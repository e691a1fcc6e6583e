#include "simulation/search/attack.h"
#include "support/answerfirst.h"
#include "support/labtest.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QSignalSpy>

using namespace retrylab;

namespace {

AttackReport attack(const Experiment &base, const AttackOptions &options = {}, const QString &program = WorkerPool::defaultProgram())
{
    QTemporaryDir folder;
    WorkerPool pool(program, 0, true);
    Attack all(base, options, folder.path(), pool);
    std::optional<AttackReport> report;
    QObject::connect(&all, &Attack::finished, &all, [&](const AttackReport &found) { report = found; });
    all.start();
    [&] { QTRY_VERIFY(report); }();
    return report.value_or(AttackReport());
}

} // namespace

/// Attacks with real processes: they find what is there, and nothing else.
class TestAttack : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void rightDesignHolds()
    {
        const AttackReport report = attack(LabTest::experiment());
        QVERIFY(!report.error);
        QVERIFY(report.isComplete());
        QCOMPARE(report.weaknesses.size(), 0);
        QCOMPARE(report.parts[0].attacks, 7); // A kill before each step, and after the last.
        for (const AttackPart &part : report.parts)
            QVERIFY(part.attacks > 0 && part.broken == 0);
        QVERIFY(attackSummary(report).startsWith(QStringLiteral("No failure in %L1 runs.").arg(report.runs())));
    }

    /// Its fault, and the simplest way to it. The replay on another file comes out the same.
    void wrongDesigns_data()
    {
        QTest::addColumn<AttackKind>("kind");
        QTest::addColumn<Verdict>("verdict");
        QTest::addColumn<QString>("killPoint");
        Sample sample = Sample::of({"effect-only", "record-first"});
        sample.newRow("effect-only") << AttackKind::Race << Verdict::Duplicate << "";
        sample.newRow("effect-first") << AttackKind::Kill << Verdict::Duplicate << "before-insert-record";
        sample.newRow("record-first") << AttackKind::Kill << Verdict::Lost << "before-insert-job";
        sample.newRow("lookup-outside-no-key") << AttackKind::Race << Verdict::Duplicate << "";
        sample.newRow("memory-only") << AttackKind::Race << Verdict::Duplicate << "";
        sample.newRow("in-progress-key") << AttackKind::Kill << Verdict::Lost << "before-begin-immediate";
    }
    SAMPLED void wrongDesigns()
    {
        QFETCH(AttackKind, kind);
        QFETCH(Verdict, verdict);
        QFETCH(QString, killPoint);
        const Experiment base = LabTest::experiment(QString::fromLatin1(QTest::currentDataTag()));
        const AttackReport report = attack(base, {.mostRuns = 60});
        QVERIFY(!report.error);
        QCOMPARE(report.parts.size(), 3);
        const auto found = std::find_if(report.weaknesses.begin(), report.weaknesses.end(), [&](const Weakness &one) {
            return one.kind == kind && one.verdict == verdict;
        });
        QVERIFY(found != report.weaknesses.end());
        QVERIFY(found->attacks >= 1);
        const Experiment again = found->shortest.recording.experiment;
        if (kind == AttackKind::Kill)
            QCOMPARE(killPointId(again.design, *again.fault.place.step()), killPoint);
        const auto rank = [](const Weakness &one) { return std::tuple(one.verdict == Verdict::Half, one.kind, one.shortest.turns.size()); };
        for (qsizetype i = 1; i < report.weaknesses.size(); ++i)
            QVERIFY(rank(report.weaknesses[i - 1]) <= rank(report.weaknesses[i]));
        QVERIFY(!attackSummary(report).contains("No failure"));
        LabTest lab(again.design.recordKey);
        QCOMPARE(lab.run(again).latest().verdict(), verdict);
    }

    /// It sends the relay's message again; whether that makes two mails is the receiver's doing.
    void receiverThatRecognises()
    {
        Experiment base = LabTest::experiment(u"outbox");
        QCOMPARE(attack(base, {.last = AttackKind::Kill}).weaknesses.size(), 1);
        base.receiverRecognises = true;
        const AttackReport report = attack(base, {.last = AttackKind::Kill});
        QVERIFY(!report.error);
        QCOMPARE(report.parts.size(), 1);
        QCOMPARE(report.weaknesses.size(), 0);
    }

    /// What was not tried is not said to be.
    void limits()
    {
        const AttackReport report = attack(LabTest::experiment(), {.mostRuns = 2});
        QVERIFY(!report.error && !report.isComplete());
        QVERIFY(report.parts[0].complete && !report.parts[1].complete);
        QVERIFY(attackSummary(report).startsWith(incompleteSearchText()));
        QVERIFY(attackSummary(report).contains("Races: stopped at the run limit."));
    }

    void usesTheAttemptLimit()
    {
        Experiment base = LabTest::experiment(u"effect-only");
        base.policy.tries = 1;
        QVERIFY(attack(base, {.last = AttackKind::Kill}).weaknesses.isEmpty()); // Without a retry, nothing is repeated.
        base.design = *findDesign(u"effect-first");
        const AttackReport report = attack(base, {.last = AttackKind::Kill});
        QVERIFY(!report.weaknesses.isEmpty());
        for (const Weakness &one : report.weaknesses)
            QCOMPARE(one.verdict, Verdict::Half);
        QCOMPARE(lossyOf(base).policy.tries, 1);
    }

    /// The second attempt only learns that the key is in progress.
    SLOW void runningOutOfAttemptsIsNoFailure()
    {
        Experiment base = LabTest::experiment(u"in-progress-lease");
        base.policy.tries = 2;
        const AttackReport report = attack(base, {.last = AttackKind::RaceAndKill, .mostRuns = 150});
        QVERIFY(!report.error && report.weaknesses.isEmpty() && report.unanswered.isEmpty());
        base.design.leaseSeconds = 0;
        QCOMPARE(attack(base, {.last = AttackKind::Kill}).weaknesses.value(0).verdict, Verdict::Lost);
    }

    void reportsAClientThatNeverGetsItsResult()
    {
        Experiment base = LabTest::experiment();
        base.design.steps.removeOne(Step::LookUp);
        const AttackReport report = attack(base, {.last = AttackKind::Kill});
        QCOMPARE(report.unanswered.keys(), QList<int>{4}); // Before the reply.
        QVERIFY(attackSummary(report).contains("KEY_TAKEN"));
    }

    /// With PERSIST at NORMAL, a finished commit is durable, but the journal is not synced in the right order.
    void findsAFailureThatNeedsACutInsideACommit()
    {
        Experiment base = LabTest::experiment();
        base.file = {Journal::Persist, Synchronous::Normal};
        const AttackReport report = attack(base, {.last = AttackKind::Kill, .powerCuts = true});
        QVERIFY(!report.error && report.parts.last().complete && !report.weaknesses.isEmpty());
        for (const Weakness &one : report.weaknesses)
            QVERIFY2(one.killPoint.startsWith("in-commit-"), qPrintable(one.killPoint));
        QCOMPARE(report.weaknesses.first().verdict, Verdict::Corrupt);
        QCOMPARE(LabTest().run(report.weaknesses.first().shortest.recording.experiment).latest().verdict(), Verdict::Corrupt);
        base.file.synchronous = Synchronous::Full;
        QVERIFY(attack(base, {.last = AttackKind::Kill, .powerCuts = true}).weaknesses.isEmpty());
    }

    SLOW void differentCutsHaveDifferentLabels()
    {
        const auto labelsOf = [](QStringView design, const FileSettings &file) {
            Experiment base = LabTest::experiment(design);
            base.file = file;
            QStringList labels;
            for (const Weakness &one : attack(base, {.last = AttackKind::Kill, .powerCuts = true}).weaknesses)
                labels << attackLabel(one);
            return labels;
        };
        QStringList inTwoRequests = labelsOf(u"one-commit", {Journal::Wal, Synchronous::Off});
        QVERIFY(!inTwoRequests.filter("request 2: ").isEmpty());
        QCOMPARE(inTwoRequests.removeDuplicates(), 0);
        QStringList inRelay = labelsOf(u"outbox", {Journal::Delete, Synchronous::Normal});
        QVERIFY(inRelay.filter("inside a commit").size() > 1);
        QCOMPARE(inRelay.removeDuplicates(), 0);
    }

    /// The first attempt is delayed, so the second one commits.
    void cutsInsideTheCommitOfARetry()
    {
        Experiment base = LabTest::experiment();
        base.file.synchronous = Synchronous::Normal;
        base.firstTryDelayMs = 2 * base.policy.timeoutMs;
        const AttackReport report = attack(base, {.last = AttackKind::Kill, .powerCuts = true});
        QVERIFY(!report.error && report.parts.last().complete);
        QVERIFY(report.parts.last().attacks > report.parts.first().attacks);
    }

    void stopsAtTheFirstCounterexample()
    {
        for (const auto &[design, kind] : {std::pair(u"effect-first", AttackKind::Kill), {u"lookup-outside-no-key", AttackKind::Race}}) {
            const AttackReport report = attack(LabTest::experiment(design), {.stopsAtFirst = true});
            QVERIFY(!report.error && !report.isComplete());
            QCOMPARE(report.weaknesses.size(), 1);
            QCOMPARE(report.weaknesses.first().kind, kind);
            QCOMPARE(endOf(report.weaknesses.first().shortest.recording).verdict(), Verdict::Duplicate);
        }
    }

    void withoutWorkers()
    {
        const AttackReport report = attack(LabTest::experiment(), {}, "no-such-worker");
        QVERIFY(report.error);
        QCOMPARE(report.error->code, ErrorCode::WorkerMissing);
    }

    void commandLine()
    {
        QProcess process;
        process.start(QCoreApplication::applicationDirPath() + "/retrylab", {"attack", "effect-only", "--format", "json", "--lang", "en"});
        QVERIFY(process.waitForFinished(waitLimitMs()));
        QCOMPARE(process.exitCode(), 0);
        const QJsonObject json = QJsonDocument::fromJson(process.readAllStandardOutput()).object();
        QVERIFY(json["complete"].toBool());
        QCOMPARE(json["tried"].toArray().size(), 3);
        QVERIFY(!json["rows"].toArray().isEmpty());
        QVERIFY(!json["rows"][0]["verdict"].toString().isEmpty());
    }
};

RETRYLAB_TEST(TestAttack)
#include "tst_attack.moc"
