#include "course/lessons/course.h"
#include "course/lessons/lesson.h"
#include "course/lessons/lessonreader.h"
#include "course/lessons/runschema.h"
#include "handlers/stages/stagetext.h"
#include "narration/stepbranch.h"
#include "support/labtest.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>

using namespace retrylab;

/// The schema and the SQL that lessons show are those of the run.
class TestLessonSql : public QObject
{
    Q_OBJECT
    const QString m_connection = QStringLiteral("lesson-sql");

    QSqlDatabase open(const QString &path)
    {
        QSqlDatabase db = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_connection);
        db.setDatabaseName(path);
        db.open();
        return db;
    }

private Q_SLOTS:
    void cleanup() { QSqlDatabase::removeDatabase(m_connection); }

    void schemaIsThatOfTheLabFile_data()
    {
        QTest::addColumn<QString>("design");
        QTest::addColumn<int>("tables");
        QTest::newRow("primary key") << "one-commit" << 2;
        QTest::newRow("no primary key") << "lookup-outside-no-key" << 2;
        QTest::newRow("key on the job") << "job-with-key" << 1;
        QTest::newRow("outbox") << "outbox" << 3;
    }
    void schemaIsThatOfTheLabFile()
    {
        QFETCH(QString, design);
        QFETCH(int, tables);
        LabTest lab;
        Experiment experiment = LabTest::experiment(design);
        experiment.keepSeconds = 3600; // Shows every column.
        QCOMPARE(lab.run(experiment).latest().counts().jobs, 1);
        QStringList stored;
        for (QSqlQuery query(QStringLiteral("SELECT sql FROM sqlite_master"), open(lab.file())); query.next();)
            stored << query.value(0).toString();
        QCOMPARE(schemaOf(experiment).size(), tables);
        for (const QString &sql : schemaOf(experiment))
            QVERIFY2(stored.contains(sql), qPrintable(sql + u'\n' + stored.join(u'\n')));
    }

    void statementsCompileAgainstTheShownSchema_data()
    {
        QTest::addColumn<QString>("design");
        for (const Design &design : builtInDesigns())
            QTest::newRow(qPrintable(design.id)) << design.id;
    }
    void statementsCompileAgainstTheShownSchema()
    {
        QFETCH(QString, design);
        const Experiment experiment = LabTest::experiment(design);
        QSqlQuery query(open(QStringLiteral(":memory:")));
        for (const QString &sql : schemaOf(experiment))
            QVERIFY2(query.exec(sql), qPrintable(sql));
        for (const Step step : experiment.design.steps + experiment.design.relay) {
            const QStringList all = statementsOf(experiment, experiment.design, step);
            QCOMPARE(!all.isEmpty(), usesFile(step));
            for (const QString &sql : all)
                QVERIFY2(query.prepare(sql), qPrintable(sql + u' ' + query.lastError().text()));
        }
    }

    void sqlBeforeTheHandlersLastStageWorksOnItsTables()
    {
        QSqlQuery query(open(QStringLiteral(":memory:")));
        for (const QString &sql : QString(handlerAssignment().schema).split(u';', Qt::SkipEmptyParts))
            QVERIFY(query.exec(sql));
        const Course &course = builtInCourse();
        QStringList shown;
        const QString lastStage = course.stagesOf(handlerAssignment().id).constLast().id;
        for (const QString &id : course.order().first(course.order().indexOf(lastStage))) {
            if (course.stage(id))
                continue;
            const auto lesson = readLesson(builtInLessons() + u'/' + id);
            for (const LessonRun &run : lesson->runs) {
                QVERIFY2(!schemaOf(run.experiment).join(u' ').contains("stored_at"), qPrintable(id));
                for (const Step step : run.experiment.design.steps)
                    shown += statementsOf(run.experiment, run.experiment.design, step);
            }
        }
        QVERIFY(!shown.filter("INSERT INTO requests").isEmpty());
        for (const QString &sql : shown)
            QVERIFY2(query.prepare(sql), qPrintable(sql));
    }

    void retentionShowsWhenARecordWasStored()
    {
        const Experiment experiment = readLesson(builtInLessons() + "/12-retention")->runs[0].experiment;
        QVERIFY(statementsOf(experiment, experiment.design, Step::InsertRecord).join(u' ').contains("stored_at"));
    }

    void branchListsTheStepsThatARetrySkips_data() { statementsCompileAgainstTheShownSchema_data(); }
    void branchListsTheStepsThatARetrySkips()
    {
        QFETCH(QString, design);
        Experiment experiment = LabTest::experiment(design);
        experiment.workers = 1;
        experiment.script.followUps = {FollowUp::Retry};
        const QList<Step> &steps = experiment.design.steps;
        QList<int> shown, skipped;
        for (int i = 0; i < steps.size() && shown.isEmpty(); ++i) {
            if (steps[i] != Step::CheckAge && !branchText(experiment.design, steps, i).isEmpty())
                shown = stepsSkippedAfter(steps, i);
        }
        LabTest lab;
        const WorkerStatus worker = lab.run(experiment).latest().workers().constFirst();
        for (int i = 0; i < steps.size(); ++i) {
            if (!worker.done.value(i))
                skipped << i;
        }
        QCOMPARE(shown, skipped);
    }

    void pragmasAppearWhenTheyMatter()
    {
        LessonRun run;
        QCOMPARE(pragmasOf(run.illustration()), QStringList());
        run.kind = LessonRun::Kind::PowerCut;
        QCOMPARE(pragmasOf(run.illustration()), QStringList({"PRAGMA journal_mode=DELETE", "PRAGMA synchronous=FULL"}));
    }

    void titleNamesAMissingPrimaryKeyOnce()
    {
        LessonRun run;
        run.experiment.design = *findDesign(u"lookup-outside-no-key");
        QCOMPARE(run.title().count("no primary key"), 1);
        run.experiment.design.id = QStringLiteral("mine");
        QCOMPARE(run.title(), QStringLiteral("mine · no primary key"));
    }
};

RETRYLAB_TEST(TestLessonSql)
#include "tst_lessonsql.moc"
