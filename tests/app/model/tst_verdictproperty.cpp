// Property test: generated designs and random user actions, checked against the SQLite files and the replies.
// Every choice comes from the seed, so machine load cannot change a run.
// RETRYLAB_SEEDS=5000 runs more seeds.
#include "narration/headline.h"
#include "narration/why.h"
#include "support/labtest.h"
#include "support/randomruns.h"
#include "support/verdictoracle.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QSet>

#include <algorithm>

using namespace retrylab;

namespace {

Experiment generateExperiment(QRandomGenerator &random)
{
    Experiment experiment;
    experiment.design = generateDesign(random);
    experiment.file.synchronous = Synchronous::Off;
    experiment.file.journal = pickOne<Journal>(random, {Journal::Delete, Journal::Wal});
    experiment.clients = pickOne<int>(random, {1, 1, 2, 3});
    experiment.sharedRequest = random.bounded(2) == 0;
    experiment.messages = random.bounded(3) == 0;
    experiment.policy.tries = pickOne<int>(random, {1, 2, 3, 3});
    experiment.receiverRecognises = random.bounded(2) == 0;
    if (random.bounded(6) == 0)
        experiment.keepSeconds = 3600;
    if (random.bounded(2) == 0)
        experiment.fault.place = FaultPlace::beforeStep(random.bounded(experiment.design.killPointCount()));
    return experiment;
}

} // namespace

class TestVerdictProperty : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder; ///< Outlives the workers, which close their files after a run has ended.
    int m_files = 0;
    std::unique_ptr<WorkerPool> m_pool;
    QSet<Verdict> m_verdicts;
    QSet<SentenceId> m_claims;

    /// Whether the events to which a cause points are of the kinds that it names.
    static bool isShownByItsEvents(const Cause &cause, const QList<Event> &events)
    {
        const Event fault = events.value(cause.fault);
        const bool isKill = fault.kind == EventKind::Killed, isError = !fault.facts->error.isEmpty();
        const bool precedesRepetition = cause.step < 0 || cause.fault < cause.step;
        switch (cause.kind) {
        case CauseKind::NoDeduplication: return cause.check < 0 && cause.step >= 0;
        case CauseKind::NoRecordStored:
        case CauseKind::RecordInMemory:
        case CauseKind::LeaseExpired:
        case CauseKind::Race: return cause.check >= 0 && cause.check <= cause.step;
        case CauseKind::RecordDeleted:
            return (fault.kind == EventKind::RecordsDeleted || fault.kind == EventKind::RecordsPurged) && precedesRepetition;
        case CauseKind::CrashBeforeRecord:
        case CauseKind::CrashAfterRecord: return isKill && precedesRepetition;
        case CauseKind::FailureBeforeRecord:
        case CauseKind::FailureAfterRecord: return isError && precedesRepetition;
        case CauseKind::RepliedEarly:
        case CauseKind::KeyStuck: return isKill || isError;
        case CauseKind::SkippedByDesign: return cause.fault < 0 && cause.step < 0;
        case CauseKind::Refunded: return fault.kind == EventKind::Refunded;
        default: return false; // The generator injects nothing else.
        }
    }

    static QString falseCause(const RequestAssessment &request, const QList<Event> &events)
    {
        if (request.verdict() == Verdict::Duplicate && request.evidence.items == 1 &&
            request.causes.size() != request.judgement.copies - 1)
            return QStringLiteral("number of causes");
        for (const Cause &cause : request.causes) {
            if (!isBad(request.verdict()) || !isShownByItsEvents(cause, events))
                return QStringLiteral("cause ") + causeId(cause.kind);
        }
        return {};
    }

    /// The first thing that the app says and the oracle contradicts; empty if there is none.
    QString falseClaim(const Run &run)
    {
        const Timeline &timeline = run.timeline();
        const Moment &now = timeline.latest();
        if (now.error())
            return now.error()->text();
        const VerdictOracle oracle(run.recording());
        m_verdicts << now.verdict();
        for (const Verdict verdict : kAllVerdicts) {
            if (now.assessment().count(verdict) != oracle.endings()[std::size_t(verdict)])
                return QStringLiteral("verdict ") + verdictWord(now.verdict());
        }
        for (int index = 0; index < now.assessment().requestCount(); ++index) {
            if (QString problem = falseCause(now.assessment().at(index), timeline.events()); !problem.isEmpty())
                return problem;
        }
        for (const Claim &claim : explain(now).claims) {
            m_claims << claim.says;
            if (!oracle.allows(claim))
                return claim.text();
        }
        const Headline headline = headlineAt(timeline, timeline.events().size(), now);
        return headline.kind != Headline::Kind::Verdict || oracle.allows(headline) ? QString() : headline.whole();
    }

    /// Tests a prediction about the next retry by sending that retry.
    static QString falsePrediction(Run &run)
    {
        const auto before = VerdictOracle(run.recording()).rows();
        for (const Claim &claim : explain(run.timeline().latest()).claims) {
            if (claim.says != SentenceId::IsSafe)
                continue;
            run.setDirector({});
            run.askAgain(run.timeline().experiment().request);
            LabTest::settle(run);
            return VerdictOracle(run.recording()).rows() == before ? QString() : claim.text();
        }
        return {};
    }

    struct Played
    {
        QString problem;
        QList<int> trace;
    };
    Played play(int seed)
    {
        QRandomGenerator random{quint32(seed)};
        const Experiment experiment = generateExperiment(random);
        const QString file = m_folder.filePath(QStringLiteral("lab-%1.sqlite").arg(++m_files));
        if (const auto created = LabFile::create(file, experiment.design.recordKey, LabFile::Care::Scratch); !created)
            return {created.error().text(), {}};
        Run run(experiment, file, *m_pool);
        run.setDirector(randomFaults(random));
        run.start();
        LabTest::settle(run);
        Played played{falseClaim(run), {}};
        for (int actions = random.bounded(6); actions > 0 && played.problem.isEmpty(); --actions) {
            doRandomAction(run, random);
            played.problem = falseClaim(run);
        }
        if (played.problem.isEmpty())
            played.problem = falsePrediction(run);
        if (!played.problem.isEmpty()) {
            const QByteArray design = QJsonDocument(experiment.design.toJson()).toJson(QJsonDocument::Compact);
            played.problem += QStringLiteral(" | %1 | %2")
                                  .arg(VerdictOracle(run.recording()).summary(), QString::fromUtf8(design));
        }
        for (const Event &event : run.timeline().events()) {
            if (event.kind == EventKind::StepDone || event.kind == EventKind::Killed || event.kind == EventKind::Replied)
                played.trace << int(event.kind) << event.worker << event.client << event.tryNo << event.step;
        }
        return played;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_pool = std::make_unique<WorkerPool>(WorkerPool::defaultProgram(), 0, true);
        m_pool->forkWorkers();
    }
    void cleanupTestCase() { m_pool.reset(); }

    void claimsMatchTheFiles_data()
    {
        QTest::addColumn<int>("seed");
        Sample sample = Sample::everyNth(3);
        for (int seed = 0; seed < std::max(300, qEnvironmentVariableIntValue("RETRYLAB_SEEDS")); ++seed)
            sample.newRow(QString::number(seed)) << seed;
    }
    SAMPLED void claimsMatchTheFiles()
    {
        QFETCH(int, seed);
        const Played played = play(seed);
        QVERIFY2(played.problem.isEmpty(), qPrintable(played.problem));
        if (seed % 10 == 0)
            QCOMPARE(play(seed).trace, played.trace);
    }

    /// Guards against a generator that passes because it produces nothing of interest.
    void generatorReachesEveryVerdict()
    {
        const QSet<Verdict> verdicts{Verdict::Nothing, Verdict::Once,      Verdict::OnceNoRecord,
                                     Verdict::Half,    Verdict::Duplicate, Verdict::Lost};
        const QSet<SentenceId> claims{SentenceId::IsSafe,      SentenceId::IsRepaired,       SentenceId::NoFault,
                                      SentenceId::Refunded,    SentenceId::RecordWasDeleted, SentenceId::IsNotTested,
                                      SentenceId::IsUnanswered};
        for (int seed = 0; !m_verdicts.contains(verdicts) || !m_claims.contains(claims); ++seed) {
            QVERIFY(seed < 300);
            play(seed);
        }
    }
};

RETRYLAB_TEST(TestVerdictProperty)
#include "tst_verdictproperty.moc"
