#include "simulation/search/schedules.h"
#include "support/labtest.h"
#include "support/recordfirst.h"

#include <QProcess>
#include <QSet>

using namespace retrylab;

namespace {

Experiment withOwnScopes(const Design &design, int clients)
{
    Experiment experiment = LabTest::experiment();
    experiment.design = design;
    experiment.clients = clients;
    experiment.workers = std::min(clients, 4);
    return experiment;
}

/// The scopes of the records that refer to no job, or to the job of another scope.
QStringList scopesWithoutOwnJob(const Moment &moment)
{
    QStringList scopes;
    for (const Moment::Record &record : moment.records()) {
        const auto isOwn = [&record](const Moment::Job &job) {
            return job.row.id == record.row.result && job.origin.scope == record.row.scope;
        };
        if (std::ranges::none_of(moment.jobs(), isOwn))
            scopes << record.row.scope;
    }
    return scopes;
}

qsizetype distinctResults(const Moment &moment)
{
    QSet<qint64> results;
    for (const Moment::Record &record : moment.records())
        results << record.row.result.value_or(0);
    return results.size();
}

} // namespace

/// A record that is stored before its job reserves the job's ID.
class TestJobIds : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void eachRequestGetsItsOwnJob()
    {
        for (const Design &design : designsThatRecordFirst()) {
            Experiment experiment = withOwnScopes(design, 4);
            experiment.requestsEach = 2;
            const Moment end = LabTest().run(experiment).latest();
            QCOMPARE(end.records().size(), 8);
            QVERIFY2(scopesWithoutOwnJob(end).isEmpty(), qPrintable(design.id));
            QCOMPARE(end.jobs().size(), design.steps.contains(Step::SetValue) ? 4 : 8 * design.itemCount());
        }
    }

    SLOW void twoHundredClients()
    {
        Experiment experiment = withOwnScopes(*findDesign(u"record-first"), 200);
        experiment.file = {Journal::Wal, Synchronous::Off};
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.jobs().size(), 200);
        QCOMPARE(scopesWithoutOwnJob(end), QStringList());
        QCOMPARE(end.verdict(), Verdict::Once);
    }

    void everyInterleavingIsSafe()
    {
        Experiment race = raceOf(LabTest::experiment(u"record-first"), 2);
        race.sharedRequest = false;
        LabTest lab;
        ScheduleSearch search(race, {}, lab.folder(), lab.pool(), 2);
        ScheduleReport report;
        bool isFinished = false;
        connect(&search, &ScheduleSearch::finished, this, [&](const ScheduleReport &found) {
            report = found;
            isFinished = true;
        });
        search.start();
        QTRY_VERIFY(isFinished);
        QVERIFY(report.complete && report.schedules > 1);
        QVERIFY(!report.breaking());
    }

    void killLosesOnlyItsOwnJob()
    {
        Experiment experiment = withOwnScopes(*findDesign(u"record-first"), 3);
        experiment.fault = {Fault::Kind::Kill, FaultPlace::beforeStep(2), FaultTarget::onlyRequest(1)};
        const Moment end = LabTest().run(experiment).latest();
        QCOMPARE(end.verdict(), Verdict::Lost);
        QCOMPARE(scopesWithoutOwnJob(end), QStringList{experiment.request.scope});
        QCOMPARE(distinctResults(end), 3);
    }

    void laterRunLeavesThePromisedIdFree()
    {
        for (const auto *id : {u"record-first", u"one-commit", u"effect-first", u"queue-inbox"}) {
            LabTest lab;
            lab.run(LabTest::experiment(u"record-first", QStringLiteral("before-insert-job")));
            Experiment later = LabTest::experiment(id);
            later.emptyFirst = false;
            later.request.scope = "another";
            const Moment end = lab.run(later).latest();
            QCOMPARE(end.jobs().size(), 1);
            QCOMPARE(distinctResults(end), 2);
        }
    }

    /// The record's commit cannot get past a reader. The attempt must report that, and not go on to insert the job.
    void blockedCommitOfTheRecordFails()
    {
        LabTest lab;
        Experiment experiment = LabTest::experiment(u"record-first");
        experiment.emptyFirst = false;
        experiment.file.lockWaitMs = 0;
        experiment.policy.tries = 1;
        QProcess reader;
        reader.start("sqlite3", {lab.file()});
        reader.write("BEGIN; SELECT COUNT(*) FROM jobs;\n");
        QVERIFY(reader.waitForReadyRead(waitLimitMs()));
        const Timeline timeline = lab.run(experiment);
        reader.closeWriteChannel();
        QVERIFY(reader.waitForFinished(waitLimitMs()));
        QCOMPARE(repliesOf(timeline).value(0).kind, ReplyKind::Busy);
        QCOMPARE(countOf(timeline, EventKind::StepDone), 2);
        QCOMPARE(countsByShell(lab.file()), "0,0");
    }
};

RETRYLAB_TEST(TestJobIds)
#include "tst_jobids.moc"
