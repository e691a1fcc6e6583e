#include "course/lessons/grading.h"
#include "export/codegen/savedprogram.h"
#include "export/runfile/runfile.h"
#include "model/design/designfile.h"
#include "model/experiment/savedexperiment.h"
#include "support/labtest.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace retrylab;

namespace {

Experiment withCopyOf(QStringView id)
{
    Experiment experiment = LabTest::experiment(id);
    experiment.design.id = "own-1";
    experiment.design.ownTitle = "Mine";
    return experiment;
}

} // namespace

class TestVocabulary : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void copyOfQueueDesignSaysAck()
    {
        const Experiment experiment = withCopyOf(u"queue-inbox");
        QCOMPARE(killPointLabel(experiment.design, experiment.design.killPointCount() - 1), "after ack");
        QVERIFY(experiment.design.summary().endsWith("COMMIT → ack"));
        QVERIFY(savedProgram(experiment, CodeLanguage::Python)->contains("  # ack\n"));
        QVERIFY(savedProgram(experiment, CodeLanguage::JavaScript)->contains("; // ack\n"));
        QVERIFY(!savedProgram(withCopyOf(u"one-commit"), CodeLanguage::Python)->contains("# ack"));
    }

    void repairInALessonSaysAck()
    {
        Lesson lesson;
        LessonRun &run = lesson.runs.emplaceBack();
        run.id = "main";
        run.experiment = withCopyOf(u"queue-done-last");
        Question question;
        question.kind = Question::Kind::Mend;
        question.wanted.fact.run = run.id;
        QCOMPARE(answerText(lesson, question, "insert-job,reply"), "INSERT jobs → ack");
    }

    void everyFormatKeepsIt()
    {
        const Experiment experiment = withCopyOf(u"queue-done-last");
        QVERIFY(readDesign(writeDesign(experiment.design))->isQueue());
        QVERIFY(readDesign(writeDesign(*findDesign(u"queue-done-last")))->isQueue());
        QVERIFY(experimentFromSaved(savedExperiment(experiment), {}).design.isQueue());
        LabTest lab;
        const auto runs = readRuns(writeRuns({{{experiment, lab.file(), lab.run(experiment).events()}}}), "runs");
        QVERIFY(runs && runs->constFirst().recording.experiment.design.isQueue());
    }

    void designFileHasTheCurrentVersion()
    {
        const auto versionOf = [](QStringView id) {
            return QJsonDocument::fromJson(writeDesign(*findDesign(id)))["version"].toInt();
        };
        QCOMPARE(versionOf(u"one-commit"), designFileVersion);
        QCOMPARE(versionOf(u"queue-inbox"), designFileVersion);
    }

    /// Run files, settings and lessons embed a design in this form.
    void olderFilesGetItFromTheBuiltInId()
    {
        const auto isQueue = [](const QString &id) {
            return Design::fromJson({{"id", id}, {"recordKey", true}, {"steps", QJsonArray{"insert-job", "reply"}}})->isQueue();
        };
        QVERIFY(isQueue("queue-done-last"));
        QVERIFY(!isQueue("queue-of-my-own"));
        QVERIFY(!isQueue("effect-only"));
    }
};

RETRYLAB_TEST(TestVocabulary)
#include "tst_vocabulary.moc"
