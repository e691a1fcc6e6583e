#include "support/harm/causerepairs.h"
#include "support/labtest.h"
#include "support/randomruns.h"

using namespace retrylab;

/// Every harm that one fault does to a built-in design has a cause, and removing that cause removes the harm.
class TestCauses : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder; ///< Outlives the workers, which close their files after a run has ended.
    std::unique_ptr<WorkerPool> m_pool;
    int m_files = 0;

    Moment endOfRun(const Experiment &experiment)
    {
        const QString file = m_folder.filePath(QString("lab-%1.sqlite").arg(++m_files));
        if (!LabFile::create(file, experiment.design.recordKey, LabFile::Care::Scratch))
            qFatal("Cannot create a lab file");
        Run run(experiment, file, *m_pool, {.skipsSyncs = true});
        run.start();
        LabTest::settle(run);
        return run.timeline().latest();
    }

    /// The worst outcome of a power cut, but without a loss of rows if the original outcome had none.
    Moment endOfComparableRun(Experiment experiment, const Moment &original)
    {
        experiment.cutOutcome = 0;
        Moment worst = endOfRun(experiment);
        if (!worst.cut() || losesRows(original.cut()->effect()))
            return worst;
        const QList<CutOutcome> &outcomes = worst.cut()->outcomes;
        experiment.cutOutcome = int(std::ranges::find_if_not(outcomes, losesRows, &CutOutcome::effect) - outcomes.begin());
        return endOfRun(experiment);
    }

    /// A retry with a new ID needs a first attempt that failed, so it is tried at each kill point.
    static QList<Experiment> atEachKillPoint(const Experiment &base)
    {
        QList<Experiment> all;
        for (const Case &point : killPointCases(base)) {
            all << point.experiment << point.experiment;
            all.last().policy.retryAs = RetryAs::NewNumber;
            for (const FileSettings &file : {FileSettings(), FileSettings{Journal::Wal, Synchronous::Normal}}) {
                all << point.experiment;
                all.last().fault.kind = Fault::Kind::PowerCut;
                all.last().file = file;
            }
        }
        return all;
    }

    static QList<Experiment> withOneFault(const Design &design)
    {
        Experiment base;
        base.design = design;
        QList<Experiment> all = atEachKillPoint(base);
        const auto add = [&]() -> Experiment & { return all.emplaceBack(base); };
        add().script.dropsFirstReply = true;
        add().script.followUps = {FollowUp::RetryWithOtherPayload};
        add().script.followUps = storesRecord(design) ? QList{FollowUp::DeleteRecords, FollowUp::Retry} : QList{FollowUp::Retry};
        add().firstTryDelayMs = 1000;
        all.last().requestsEach = 2;
        add().clients = 2;
        all.last().sharedRequest = true;
        add().relays = 2;
        for (const ServiceFate fate : {ServiceFate::Down, ServiceFate::DiesBeforeStoring, ServiceFate::DiesBeforeAnswering})
            add().service = fate;
        return all;
    }

    /// The first problem with the causes of a run; empty if there is none.
    QString problemWithCauses(const Moment &original, const RequestAssessment &request, Verdict harm)
    {
        const Experiment &experiment = original.experiment();
        const QList<Cause> causes = request.causesOf(harm);
        if (causes.isEmpty())
            return "no cause";
        Experiment repaired = experiment;
        QList<CauseKind> kinds;
        for (const Cause &cause : causes) {
            if (!kinds.contains(cause.kind) && !repairCause(repaired, cause))
                return "no repair for " + causeId(cause.kind);
            kinds << cause.kind;
        }
        const Moment end = endOfComparableRun(repaired, original);
        if (end.error() || end.assessment().harmCount(harm) > 0)
            return "the harm remains without " + causeId(kinds.constFirst()) + ": " + settingsSummary(repaired);
        // An alternative does the harm by itself. Only these repairs leave every other cause in place.
        const QList<CauseKind> settings{CauseKind::NewRequestId, CauseKind::CommitLost, CauseKind::RecordInMemory};
        for (const Cause &cause : std::ranges::any_of(causes, &Cause::isAlternative) ? causes : QList<Cause>()) {
            Experiment partly = experiment;
            if (settings.contains(cause.kind) && repairCause(partly, cause) &&
                endOfComparableRun(partly, original).assessment().harmCount(harm) == 0)
                return "removing " + causeId(cause.kind) + " was enough";
        }
        return {};
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_pool = std::make_unique<WorkerPool>(WorkerPool::defaultProgram(), 0, true);
        m_pool->forkWorkers();
    }
    void cleanupTestCase() { m_pool.reset(); }

    void removingTheCauseRemovesTheHarm_data()
    {
        QTest::addColumn<Design>("design");
        Sample sample = Sample::everyNth(5);
        for (const Design &design : builtInDesigns())
            sample.newRow(design.id) << design;
    }
    SAMPLED void removingTheCauseRemovesTheHarm()
    {
        QFETCH(Design, design);
        QStringList problems;
        int harms = 0;
        QList<Experiment> experiments = withOneFault(design);
        while (!experiments.isEmpty()) {
            const Experiment experiment = experiments.takeFirst();
            const Moment end = endOfRun(experiment);
            for (int outcome = 1; experiment.cutOutcome == 0 && outcome < end.cut()->outcomes.size(); ++outcome)
                experiments.emplaceBack(experiment).cutOutcome = outcome;
            for (const RequestAssessment &request : end.assessment().requests()) {
                for (const Verdict harm : end.verdict() == Verdict::Corrupt ? QList<Verdict>() : request.harms()) {
                    ++harms;
                    if (const QString problem = problemWithCauses(end, request, harm); !problem.isEmpty())
                        problems << verdictId(harm) + " with " + settingsSummary(end.experiment()) + ": " + problem;
                }
            }
        }
        QVERIFY(harms > 0);
        for (const QString &problem : std::as_const(problems))
            qInfo("%s", qUtf8Printable(problem));
        QCOMPARE(problems.size(), 0);
    }
};

RETRYLAB_TEST(TestCauses)
#include "tst_causes.moc"
