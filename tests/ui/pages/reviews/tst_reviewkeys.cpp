#include "course/lessons/reviews.h"
#include "guarantees/checkcases.h"
#include "pages/reviews/reviewsource.h"
#include "support/files/atomicwrite.h"
#include "support/tools.h"
#include "ui/window/windowtest.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QSignalSpy>

using namespace retrylab;

/// The answers by which the code reviews are marked.
class TestReviewKeys : public QObject, WindowTest
{
    Q_OBJECT

    static ReviewKey keyOf(const Lesson &review)
    {
        ReviewSource source(WorkerPool::defaultProgram());
        QSignalSpy found(&source, &ReviewSource::found);
        source.setHandler(reviewedExperiment(review));
        source.setActive(true);
        if (!source.key() && !found.wait(waitLimitMs()))
            qFatal("%s has no key", qPrintable(review.id));
        return *source.key();
    }

    /// The input of reviewed.py: what the student sees, and the lines that they can pick.
    static QJsonObject shownIn(const Lesson &review)
    {
        const Design &design = reviewedExperiment(review).design;
        const QList<CodeLine> code = reviewedCode(review);
        QJsonObject places;
        for (int line = 0; line < code.size(); ++line) {
            if (const QString id = killPointBeforeLine(design, code, line); !id.isEmpty())
                places[QString::number(line + 1)] = id;
        }
        return {{"code", textOfCode(code)},
                {"deduplicates", reviewAssumptions(review).contains("deduplicates by `message_id`")},
                {"places", places}};
    }

    static QJsonObject markedIn(const ReviewKey &key)
    {
        QJsonObject answers;
        for (const FaultClass fault : {FaultClass::Kill, FaultClass::ReusedId, FaultClass::Expiry}) {
            QStringList correct = key.mark(fault, {}).found.split(',');
            correct.sort();
            answers[faultClassId(fault)] = correct.join(',');
        }
        return answers;
    }

    /// In percent, for each fault, and last for all of them together.
    static QList<qsizetype> survivorsAmong(const QList<Lesson> &reviews)
    {
        QList<qsizetype> counts(kFaultClasses.size() + 1);
        for (const Lesson &review : reviews) {
            const ReviewKey key = keyOf(review);
            for (const FaultClass fault : kFaultClasses)
                counts[qsizetype(fault)] += key.mark(fault, "survives").right ? 100 : 0;
            counts.last() += std::ranges::none_of(key.guarantees.cells, [](const auto &cell) { return !!cell.failure; }) ? 100
                                                                                                                         : 0;
        }
        for (qsizetype &count : counts)
            count /= reviews.size();
        return counts;
    }

private Q_SLOTS:
    void initTestCase()
    {
        nameTheTest();
        prepare();
    }
    void cleanupTestCase() { tidyUp(); }

    SLOW EXHAUSTIVE void theShownCodeGivesTheMarkedAnswers()
    {
        Sample sample = Sample::of({"review-1", "review-2", "review-3", "review-4", "review-5", "review-6", "review-7"});
        QList<Lesson> reviews;
        QJsonArray shown;
        for (const Lesson &review : reviewLessons()) {
            if (sample.selects(review.id))
                shown << shownIn(reviews.emplaceBack(review));
        }
        const QString file = m_folder->filePath("reviews.json");
        QVERIFY(bool(writeWhole(file, QJsonDocument(shown).toJson())));
        QProcess oracle;
        oracle.start(testPython(), {RETRYLAB_SOURCE_DIR "/tests/programs/reviewed.py", file});
        QVERIFY(oracle.waitForFinished(waitLimitMs()));
        QCOMPARE(oracle.readAllStandardError(), "");
        const QJsonArray expected = QJsonDocument::fromJson(oracle.readAllStandardOutput()).array();
        QCOMPARE(expected.size(), reviews.size());
        QStringList differences;
        for (qsizetype i = 0; i < reviews.size(); ++i) {
            const ReviewKey key = keyOf(reviews[i]);
            if (markedIn(key) != expected[i].toObject())
                differences << reviews[i].id +
                                   QJsonDocument(QJsonArray{markedIn(key), expected[i]}).toJson(QJsonDocument::Compact);
            for (const FaultClass fault : kFaultClasses) { // Each fault has a run that shows its result.
                const Recording run = key.runFor(fault, "survives");
                const Guarantee &cell = key.guarantees.under(fault);
                if (run.events.isEmpty() || failureOfRun(cell.checks.constLast(), endOf(run)).has_value() != !!cell.failure)
                    differences << reviews[i].id + ": the run of " + faultClassId(fault);
                if (cell.failure && cell.failure->harm.verdict == Verdict::Half) // The question is about effects, not records.
                    differences << reviews[i].id + ": only half done under " + faultClassId(fault);
            }
        }
        QCOMPARE(differences.join('\n'), "");
    }

    SLOW void eachFaultHasBothAnswersOnTheCorePath()
    {
        for (const qsizetype percent : survivorsAmong(reviewLessons().first(3)).first(kFaultClasses.size()))
            QVERIFY(percent > 0 && percent < 100);
    }

    FULL_ONLY void noFaultHasNearlyAlwaysTheSameAnswer()
    {
        const QList<qsizetype> percents = survivorsAmong(reviewLessons());
        for (const qsizetype percent : percents.first(kFaultClasses.size()))
            QVERIFY2(percent >= 25 && percent <= 75, qPrintable(QString::number(percent)));
        QVERIFY(percents.constLast() >= 5);
    }
};

RETRYLAB_TEST(TestReviewKeys)
#include "tst_reviewkeys.moc"
