// Property test: what is said about random sessions, checked against the harm oracle and the events. tst_harm checks the
// verdicts. Every choice comes from the seed, so machine load cannot change a run. RETRYLAB_SEEDS=5000 runs more seeds.
#include "narration/headline.h"
#include "narration/why.h"
#include "support/randomruns.h"
#include "support/harm/randomsession.h"
#include "support/harm/sentenceoracle.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace retrylab;

class TestVerdictProperty : public QObject
{
    Q_OBJECT

    std::unique_ptr<WorkerPool> m_pool;
    QSet<RunReason::Kind> m_reasons;

    /// Whether the events to which a cause points are of the kinds that it names.
    static bool isShownByItsEvents(const Cause &cause, const QList<Event> &events)
    {
        const Event fault = events.value(cause.fault);
        const bool isKill = fault.kind == EventKind::Killed, isError = !fault.facts->error.isEmpty();
        const bool precedesRepetition = cause.step < 0 || cause.fault < cause.step;
        switch (cause.kind) {
        case CauseKind::NoDeduplication: return cause.check < 0 && cause.step >= 0;
        case CauseKind::NoRecordStored:
        case CauseKind::NewRequestId: return cause.step >= 0;
        case CauseKind::RecordElsewhere:
        case CauseKind::RecordInMemory:
        case CauseKind::LeaseExpired:
        case CauseKind::Race: return cause.check >= 0 && cause.check <= cause.observed;
        case CauseKind::RecordDeleted:
            return (fault.kind == EventKind::RecordsDeleted || fault.kind == EventKind::RecordsPurged) && precedesRepetition;
        case CauseKind::RecordLostInCache: return fault.kind == EventKind::ServiceEnded;
        case CauseKind::RecordLostInPowerCut:
        case CauseKind::CommitLost: return fault.cut.has_value();
        case CauseKind::CrashBeforeRecord:
        case CauseKind::CrashAfterRecord:
        case CauseKind::ServiceDown: return isKill && precedesRepetition;
        case CauseKind::FailureBeforeRecord:
        case CauseKind::FailureAfterRecord: return isError && precedesRepetition;
        case CauseKind::RepliedEarly: return isKill || isError || fault.facts->found == true;
        case CauseKind::KeyStuck: return isKill || isError;
        case CauseKind::Overwritten: return fault.changes && !fault.changes->rows.jobsRemoved.isEmpty();
        case CauseKind::PayloadNotCompared: return events.value(cause.check).facts->foundResult.has_value();
        case CauseKind::MessageIdReused: return fault.facts->called && fault.facts->called->known;
        case CauseKind::SkippedByDesign: return cause.fault < 0 && cause.step < 0;
        case CauseKind::Refunded: return fault.kind == EventKind::Refunded;
        case CauseKind::EarlierRun:
        case CauseKind::OtherProgram:
        case CauseKind::Unknown: break;
        }
        return false;
    }

    static QString falseCause(const RequestAssessment &request, const Timeline &run)
    {
        qint64 extraEffects = 0;
        for (const Count &count : repeatedEffects(request.evidence))
            extraEffects += count.number - 1;
        if (request.evidence.items == 1 &&
            std::ranges::count(request.causesOf(Verdict::Duplicate), false, &Cause::isAlternative) != extraEffects)
            return QStringLiteral("number of causes");
        for (const Cause &cause : request.causes) {
            // The rules do not cover every mix of two designs, and then say so.
            const bool isAdmitted = cause.kind == CauseKind::Unknown && run.experiment().retryDesign;
            if (!request.harms().contains(cause.harm) || !(isAdmitted || isShownByItsEvents(cause, run.events())))
                return QStringLiteral("cause ") + causeId(cause.kind);
        }
        return {};
    }

    /// The first thing that the app says and the oracle contradicts; empty if there is none.
    QString falseStatement(const Timeline &timeline, const ExpectedRun &expected)
    {
        const Moment &now = timeline.latest();
        if (now.error() && now.error()->code == ErrorCode::Locked) // There is no other program.
            return now.error()->text();
        for (const RequestAssessment &request : now.assessment().requests()) {
            if (QString problem = falseCause(request, timeline); !problem.isEmpty())
                return problem;
        }
        const Why why = explain(now);
        const Headline headline = headlineOf(now);
        m_reasons << headline.reason.kind;
        if (now.hasEnded() && why.verdict != headline.verdict)
            return headline.text;
        static const QRegularExpression speculation(R"(\b([Ss]afe|may fail|could (create|repeat|insert)|would resume)\b)");
        if (QString text = (why.paragraphs + QStringList{headline.whole()}).join(u' '); text.contains(speculation))
            return text;
        return headline.kind != Headline::Kind::Verdict || isConsistent(headline, expected) ? QString() : headline.whole();
    }

    struct Played
    {
        QString problem;
        QList<int> trace;
    };
    Played play(int seed)
    {
        Played played;
        playRandomSession(seed, *m_pool, [&](const RandomSession &session) {
            const Timeline &timeline = session.run->timeline();
            const ExpectedRun expected = expectedResult(session.run->recording(), session.labFile);
            if (expected.skipReason.isEmpty() && !expected.operations.isEmpty())
                played.problem = falseStatement(timeline, expected);
            if (!played.problem.isEmpty())
                played.problem += u'\n' + session.description() + u'\n' + expected.summary();
            for (const Event &event : timeline.events()) {
                if (event.kind == EventKind::StepDone || event.kind == EventKind::Killed || event.kind == EventKind::Replied)
                    played.trace << int(event.kind) << event.worker << event.client << event.tryNo << event.step;
            }
            return played.problem.isEmpty();
        });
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
        Sample sample = Sample::everyNth(11);
        for (int seed = 1; seed <= seedCount(300); ++seed)
            sample.newRow(QString::number(seed)) << seed;
        sample.newRow("a kill while another worker is paused inside its commit") << 752;
    }
    SAMPLED void claimsMatchTheFiles()
    {
        QFETCH(int, seed);
        const Played played = play(seed);
        QVERIFY2(played.problem.isEmpty(), qUtf8Printable(played.problem));
        if (seed % 10 == 0)
            QCOMPARE(play(seed).trace, played.trace);
    }

    /// Guards against a generator that passes because it produces nothing of interest.
    FULL_ONLY void generatorReachesTheRareSentences()
    {
        using enum RunReason::Kind;
        const QSet reasons{Prevented, Causes, NoFault, Reconciled, FaultMissed, GaveUp, PayloadConflict};
        for (int seed = 1; !m_reasons.contains(reasons); ++seed) {
            QVERIFY(seed <= 1000);
            play(seed);
        }
    }
};

RETRYLAB_TEST(TestVerdictProperty)
#include "tst_verdictproperty.moc"
