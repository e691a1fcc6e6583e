#include "classroom/results/classsheets.h"
#include "course/lessons/course.h"
#include "course/progress/coursestatus.h"
#include "course/progress/report.h"
#include "course/progress/score.h"
#include "course/lessons/reviews.h"
#include "support/i18n/language.h"
#include "support/labtest.h"

#include <QCryptographicHash>
#include <QJsonDocument>

using namespace retrylab;

/// The handlers of the code reviews, and what becomes of the answers.
class TestCodeReviews : public QObject
{
    Q_OBJECT
    const QList<Lesson> m_lessons = courseLessons();
    const QDateTime m_time = QDateTime::fromString("2027-03-01T10:00:00Z", Qt::ISODate);

    void answer(Progress &progress, const QString &review, const QString &kill) const
    {
        progress.note(review, "kill", {kill, "before-insert-record", kill == "before-insert-record", 0, m_time});
        for (const char *fault : {"race", "reused_id", "power_cut", "expiry"})
            progress.note(review, fault, {"fails", "fails", true, 0, m_time});
    }

private Q_SLOTS:
    void cleanup() { Language::use("en"); }

    /// Answers are stored under a review's number, so a release must not give that number another handler.
    void theHandlersKeepTheirNumbers()
    {
        QCryptographicHash hash(QCryptographicHash::Sha1);
        for (const Lesson &review : reviewLessons()) {
            const Experiment &handler = reviewedExperiment(review);
            hash.addData(QJsonDocument(handler.design.toJson()).toJson());
            hash.addData((journalWord(handler.file.journal) + synchronousWord(handler.file.synchronous)).toUtf8());
            hash.addData(QByteArray::number(int(handler.receiverRecognises)));
        }
        QCOMPARE(hash.result().toHex(), "ef50af80728a96b1ca1cb668b8eca5dd2ab2b209");
    }

    /// No two texts are equal, so equal texts cannot have different answers.
    void everyTextIsDifferentAndGivesNothingAway()
    {
        for (const QString &language : Language::all()) {
            Language::use(language);
            QSet<QString> texts;
            for (const Lesson &review : reviewLessons()) {
                const QString code = textOfCode(reviewedCode(review)), text = reviewAssumptions(review) + code;
                QVERIFY2(!texts.contains(text), qPrintable(review.id));
                texts.insert(text);
                QVERIFY2(!code.contains('#') && !code.contains("kill") && code.count('\n') < 75, qPrintable(code));
                for (const Design &design : builtInDesigns())
                    QVERIFY2(!text.contains(design.title()), qPrintable(review.id));
            }
            QVERIFY(texts.size() >= 30);
        }
    }

    void theCorePathEndsWithThree()
    {
        const Course &course = builtInCourse();
        QCOMPARE(course.order().mid(course.coreItems().size() - 3, 3), (QStringList{"review-1", "review-2", "review-3"}));
        Progress progress;
        answer(progress, "review-2", "survives");
        const CourseStatus status = courseStatusOf(m_lessons, progress);
        QVERIFY(status.isLeft("review-1") && !status.isLeft("review-2"));
    }

    void handInsAndClassResultsHaveTheFirstAnswers()
    {
        Progress progress;
        answer(progress, "review-1", "survives");
        answer(progress, "review-40", "before-insert-record");
        QCOMPARE(missedAnswers(reviewLessons()[0], progress), 1);
        progress.startOver("review-1");
        QCOMPARE(missedAnswers(reviewLessons()[0], progress), 1);
        answer(progress, "review-1", "before-insert-record");
        QCOMPARE(missedAnswers(reviewLessons()[0], progress), 0);

        const QString report = reportMarkdown(m_lessons, handInOf(m_lessons, progress, "Fen", m_time));
        const qsizetype practice = report.indexOf("## Optional practice: 1 of");
        QVERIFY(report.first(practice).contains("### Code review 1\n") && report.sliced(practice).contains("### Code review 40"));
        QVERIFY(report.contains(textOfCode(reviewedCode(reviewLessons()[39]))));
        QVERIFY2(
            report.contains(QRegularExpression(R"(any step\? *\| survives *\| fails if killed before INSERT requests *\| ✗)")),
            qPrintable(report.sliced(report.indexOf("any step?"))));

        const HandIn read = *readHandIn(report.toUtf8(), "fen.md");
        QCOMPARE(coreScore(m_lessons, read), (Score{.predictions = 5, .rightPredictions = 4}));
        QCOMPARE(totalScore(m_lessons, read.progress), (Score{.predictions = 10, .rightPredictions = 9}));
        const Sheet questions = questionsSheet({.learners = {{"Fen", "fen.md", read}}, .notes = {}}, m_lessons);
        QCOMPARE(questions.rows.size(), 10);
        QCOMPARE(questions.rows[0], (QVariantList{"review-1", "Code review 1", "kill", "Does it survive a kill at any step?", 1,
                                                  0, "fails if killed before INSERT requests", "survives", 1}));
    }
};

RETRYLAB_TEST(TestCodeReviews)
#include "tst_codereviews.moc"
