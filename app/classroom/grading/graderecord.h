#pragma once

#include "classroom/grading/gradetext.h"
#include "classroom/grading/review.h"

namespace retrylab {

/// Increase it whenever a program can get another verdict than in the last release. Up to 1.2, results have none.
inline constexpr int kCheckerRevision = 2;

/// One student's row: all that the tables, the feedback page and the gradebook show. Unlike a Grade, it can be stored.
struct GradeRecord
{
    QString student;
    QString id = {}; ///< See Submission, as for the next two.
    QString moodleFolder = {};
    LearningPlatform platform = LearningPlatform::None;
    const Assignment *assignment = &handlerAssignment();
    Grade::Status testStatus = Grade::Status::Review;
    QList<CheckResult::Status> stages = {}; ///< In the assignment's order.
    QList<CheckResult::Status> rules = {};  ///< The same. A stored result may lack them, and the warnings.
    QList<int> warningCounts = {};          ///< For each rule, or else each stage.
    bool givesPartialCredit = false;
    bool isStrict = false;
    bool isAtRisk = false;
    bool isRiskUndecided = false; ///< The strict rule could not be tested.
    QString note = {};            ///< In the language in which the record was made, as are the sections.
    QList<GradeSection> sections = {};
    QString mainFile = {};
    QByteArray code = {};
    QList<int> failureLines = {}; ///< The lines at fault in the main file. Up to 1.3, also those of injected faults.
    int checkerRevision = kCheckerRevision;
    TeacherEdit edit = {};
    bool hasOutdatedEdit = false; ///< The teacher has reviewed another version of the submission.
    bool hasConflictingEdit = false;
    bool hasDamagedEdit = false;

    void setReview(const Review &review);
    /// Whether the teacher has set the score, and no other edit contradicts it.
    bool isReviewed() const { return edit.score && !hasConflictingEdit; }
    int maxScore() const { return int(assignment->stageList.size()); }
    /// One point for each stage passed or, with partial credit, the fraction of the rules that earn it.
    double testScore() const;
    double score() const { return edit.score.value_or(testScore()); }
    /// A reviewed score can always be published. No score can be while it is unclear what the teacher has entered.
    Grade::Status status() const;
    CheckResult::Status statusOf(ProgramStage stage) const;
    /// 0 unless the stage has passed.
    int warningsIn(ProgramStage stage) const;
    bool isAtRiskIn(ProgramStage stage) const { return isAtRisk && stage == ProgramStage::PowerCut; }
};

/// Says only whose it is.
GradeRecord emptyRecord(const Submission &submission, const Assignment &assignment);
/// Its texts are in the current language.
GradeRecord recordOf(const Submission &submission, const Grade &grade, bool isStrict);

/// Whether the durability rule affects the assignment.
bool testsDurability(const Assignment &assignment);

/// The note for the teacher.
QString noteText(const GradeRecord &record);
QString rulesMetText(qsizetype met, qsizetype all);
QString stageResultText(const GradeRecord &record, ProgramStage stage);
QString gradeStatusId(Grade::Status status);        ///< Not translated: "graded", "review" or "error".
QString gradeStatusText(const GradeRecord &record); ///< Translated. It also shows whether the teacher set the score.
/// For example "Stages passed: 3 of 5", or "Rules met: 4 of 5. Score: 0.8 of 1".
QString testScoreText(const GradeRecord &record);
/// The same or the teacher's score, for the student.
QString scoreText(const GradeRecord &record);
/// How many of the students have each status, or none yet.
QString gradingTotalsText(const QList<GradeRecord> &records, qsizetype students);

} // namespace retrylab
