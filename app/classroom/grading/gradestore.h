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
    struct Entry
    {
        std::optional<TestResult> result = {};
        TeacherEdit edit = {};
        TeacherEdit outdatedEdit = {};    ///< The latest edit of another version of the submission.
        std::optional<Error> damage = {}; ///< There is an edit, but it cannot be read.
    };

    /// `folder` defaults to one in the app's data folder.
    explicit GradeStore(const Assignment &assignment, const QString &folder = {});

    Entry read(const Submission &submission) const;
    Result<> writeResult(const Submission &submission, const GradeRecord &record, const GradingSettings &settings) const;
    /// Keeps a copy of a stored edit that cannot be read.
    Result<> writeEdit(const Submission &submission, const TeacherEdit &edit) const;

private:
    QString pathOf(const Submission &submission, QStringView kind) const;

    const Assignment *m_assignment;
    QString m_folder;
};

} // namespace retrylab
