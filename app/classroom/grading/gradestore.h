#pragma once

#include "classroom/grading/graderecord.h"

#include <QDateTime>

namespace retrylab {

/// What the teacher chooses before grading one assignment. See GradingOptions.
struct GradingSettings
{
    QString command = {};
    QString build = {};
    QString mainName = {};
    bool isStrict = true;
    bool givesPartialCredit = true;

    bool operator==(const GradingSettings &) const = default;
};

/// Keeps the grades and the teacher's edits on disk, by student and by the contents of the submission. A later download of the
/// same class therefore finds them, unless the submission has changed. Every method blocks, and each write is atomic.
class GradeStore
{
public:
    struct TestResult
    {
        GradeRecord record; ///< Without the edit.
        GradingSettings settings;
        QDateTime time;
    };

    /// `folder` defaults to one in the app's data folder.
    explicit GradeStore(const Assignment &assignment, const QString &folder = {});

    std::optional<TestResult> readResult(const Submission &submission) const;
    Result<> writeResult(const Submission &submission, const GradeRecord &record, const GradingSettings &settings) const;
    Review readReview(const Submission &submission) const;
    /// Applies the change to the stored review, under a lock that other processes respect. Keeps a copy of a stored edit that
    /// cannot be read.
    Result<> changeReview(const Submission &submission, const ReviewChange &change) const;

    /// Fails if the folder exists, but cannot be read. Every review then seems to be empty.
    Result<> checkReadable() const;
    /// Equal for the same files of the same student and assignment. Does not access the disk.
    QString keyOf(const Submission &submission) const;

private:
    QString folderOf(const QByteArrayList &owner) const;
    QString folderByIdOf(const Submission &submission) const;
    /// The path of the submission's files, without the part that gives their kind.
    QString stemOf(const Submission &submission) const;
    /// The submission or the first of its aliases that has a file with this suffix; otherwise the submission.
    const Submission &storedAs(const Submission &submission, QLatin1StringView suffix) const;
    /// The latest edit of any version of the student's submission.
    TeacherEdit latestEdit(const Submission &submission) const;

    const Assignment *m_assignment;
    QString m_folder;
};

} // namespace retrylab
