#include "classroom/grading/feedbackpage.h"
#include "classroom/grading/gradestore.h"
#include "support/classfolder.h"
#include "support/i18n/language.h"
#include "support/labtest.h"

#include <QDirIterator>
#include <QRandomGenerator>

#include <array>
#include <memory>
#include <thread>

using namespace retrylab;

/// The teacher's scores and comments on disk, with several windows that change them.
class TestReviews : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    const Submission m_ada{"ada", {{"a.py", "x"}}};

    GradeStore store() const { return GradeStore(handlerAssignment(), m_folder->path()); }
    static Submission fromMoodle(const QString &student, const QByteArray &code)
    {
        return {.student = student,
                .files = {{"a.py", code}},
                .id = "12",
                .platform = LearningPlatform::Moodle,
                .platformName = student.section(" (", 0, 0)};
    }
    GradeRecord gradedRecord() const
    {
        GradeRecord record{.student = "ada", .testStatus = Grade::Status::Graded};
        record.setReview(store().readReview(m_ada));
        return record;
    }

private Q_SLOTS:
    void init()
    {
        Language::use("en");
        m_folder = std::make_unique<QTemporaryDir>();
    }

    void aScoreAndACommentFromTwoWindowsAreMerged()
    {
        QVERIFY(store().changeReview(m_ada, {{}, {4}}) && store().changeReview(m_ada, {{}, {std::nullopt, "Good"}}));
        QVERIFY(store().readReview(m_ada) == (Review{{4, "Good"}}));
    }

    void aConflictIsNotPublished()
    {
        QVERIFY(store().changeReview(m_ada, {{}, {4, "First"}}));
        ReviewChange second({}, {2, "Second"});
        for (int attempt = 0; attempt < 2; ++attempt) {
            QVERIFY(store().changeReview(m_ada, second));
            QVERIFY(store().readReview(m_ada) == (Review{{2, "Second"}, {{4, "First"}}}));
        }
        QCOMPARE(gradedRecord().status(), Grade::Status::Review);
        QVERIFY(noteText(gradedRecord()).contains("Conflicting reviews"));
        const QByteArray page = feedbackPage(gradedRecord());
        QVERIFY2(page.contains("provisional") && !page.contains("Second") && !page.contains("Score: 2"), page);
        second.dismiss({4, "First"});
        QVERIFY(store().changeReview(m_ada, second));
        QVERIFY(store().readReview(m_ada) == (Review{{2, "Second"}}));
        QCOMPARE(gradedRecord().status(), Grade::Status::Graded);
    }

    /// Every score and comment stays stored until a window that shows it replaces or dismisses it.
    void nothingIsReplacedUnseen()
    {
        QRandomGenerator random(1);
        std::array<Review, 3> windows;
        QSet<QString> needed;
        const auto valuesOf = [](const TeacherEdit &edit) {
            return QSet<QString>{edit.score ? QString::number(*edit.score) : QString(), edit.comment} -= QSet{QString()};
        };
        int conflicts = 0;
        for (int step = 1; step <= 200; ++step) {
            Review &shown = windows.at(random.bounded(3));
            TeacherEdit edit = shown.edit;
            ReviewChange change;
            if (const int action = random.bounded(4); action == 0) {
                edit.score = step / 100.0;
            } else if (action == 1) {
                edit.comment = QString("comment %1").arg(step);
            } else if (action == 2 && !shown.conflicts.isEmpty()) {
                change.dismiss(shown.conflicts.constFirst());
                needed -= valuesOf(shown.conflicts.constFirst()) - valuesOf(edit);
            }
            needed -= valuesOf(shown.edit) - valuesOf(edit);
            needed += valuesOf(edit) - valuesOf(shown.edit);
            change.add(shown.edit, edit);
            QVERIFY(store().changeReview(m_ada, change));
            shown = store().readReview(m_ada);
            QSet<QString> stored = valuesOf(shown.edit);
            for (const TeacherEdit &other : std::as_const(shown.conflicts))
                stored += valuesOf(other);
            QVERIFY2(stored.contains(needed), qPrintable(QString("step %1").arg(step)));
            conflicts += shown.conflicts.isEmpty() ? 0 : 1;
        }
        QVERIFY(conflicts > 20);
    }

    void simultaneousWritesAreAllKept()
    {
        {
            std::array<std::jthread, 4> writers;
            for (int index = 0; index < 4; ++index)
                writers.at(index) = std::jthread([this, index] {
                    static_cast<void>(store().changeReview(m_ada, {{}, {index}}));
                });
        }
        QCOMPARE(store().readReview(m_ada).conflicts.size(), 3);
    }

    void aDamagedEditIsReportedAndKept()
    {
        QVERIFY(store().changeReview(m_ada, {{}, {2.5, "a"}}));
        const QString file = QDirIterator(m_folder->path(), QDir::Files, QDirIterator::Subdirectories).next();
        const QByteArray newer = bytesOfFile(file).replace("\"version\": 3", "\"version\": 4");
        writeClassFolder(QFileInfo(file).path(), {{QFileInfo(file).fileName().toUtf8(), newer}});
        QVERIFY(store().readReview(m_ada).damage && store().readReview(m_ada).edit.isEmpty());
        QCOMPARE(gradedRecord().status(), Grade::Status::Review);
        QVERIFY(store().changeReview(m_ada, {{}, {1, "b"}}));
        QVERIFY(store().readReview(m_ada) == (Review{{1, "b"}}));
        QCOMPARE(bytesOfFile(file.chopped(5) + "-damaged-1.json"), newer);
    }

    void aGroupDoesNotGetTheReviewOfAParticipantWithItsNumber()
    {
        const Review review{{4, "Good"}};
        QVERIFY(store().changeReview(fromMoodle("Ada L", "x"), {{}, review.edit}));
        QVERIFY(store().readReview(fromMoodle("Team Red", "y")) == Review());
        const Submission sameFiles = fromMoodle("Team Red", "x");
        QVERIFY(store().readReview(sameFiles) == (Review{{}, {review.edit}})); // It may be a new name, so the teacher decides.
        ReviewChange change({}, {1});
        change.dismiss(review.edit);
        QVERIFY(store().changeReview(sameFiles, change));
        QVERIFY(store().readReview(sameFiles) == (Review{{1}}));
        for (const char *name : {"Ada L", "L Ada", "Participant (12)", "Ada L (12)"})
            QVERIFY2(store().readReview(fromMoodle(name, "x")) == review, name);
    }

    void aBlindReviewSurvivesRevealingTheNames()
    {
        QVERIFY(store().changeReview(fromMoodle("Teilnehmerin (12)", "x"), {{}, {4}}));
        QVERIFY(store().readReview(fromMoodle("Ada L", "x")) == (Review{{4}}));
    }
};

RETRYLAB_TEST(TestReviews)
#include "tst_reviews.moc"
