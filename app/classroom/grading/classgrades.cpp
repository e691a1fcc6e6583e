#include "classroom/grading/classgrades.h"

#include "classroom/grading/mainfile.h"
#include "classroom/grading/submissionreader.h"
#include "handlers/assignments/assignments.h"

#include <algorithm>

namespace retrylab {

std::optional<GradeRecord> ClassGrades::Row::record() const
{
    std::optional<GradeRecord> edited = result;
    if (edited)
        edited->setReview(review);
    return edited;
}

QList<Submission> ClassGrades::submissions() const
{
    QList<Submission> all;
    for (const Row &row : rows)
        all << row.submission;
    return all;
}

QList<GradeRecord> ClassGrades::records() const
{
    QList<GradeRecord> all;
    for (const Row &row : rows) {
        if (const auto record = row.record())
            all << *record;
    }
    return all;
}

QList<qsizetype> ClassGrades::rowsToGrade(const GradingSettings &wanted) const
{
    QList<qsizetype> all, open;
    for (qsizetype index = 0; index < rows.size(); ++index) {
        all << index;
        if (const auto &result = rows[index].result; !result || result->testStatus == Grade::Status::Error)
            open << index;
    }
    return open.isEmpty() || wanted != settings ? all : open;
}

ClassGrades readClassGrades(const QString &download, const Assignment &assignment, const std::stop_token &stop)
{
    ClassGrades grades{.assignment = &assignment};
    const auto found = readSubmissions(download, stop, assignment);
    if (!found) {
        grades.problem = found.error();
        return grades;
    }
    const GradeStore store(assignment);

    QList<std::optional<GradeStore::TestResult>> results;
    QDateTime latest;
    for (const Submission &submission : found->submissions) {
        results << store.readResult(submission);
        if (const auto &result = results.constLast(); result && result->time > latest) {
            latest = result->time;
            grades.settings = result->settings;
        }
    }
    for (qsizetype index = 0; index < results.size(); ++index) {
        const Submission &submission = found->submissions[index];
        const auto &result = results.at(index);
        grades.rows.append({submission,
                            result && result->settings == grades.settings ? std::optional(result->record) : std::nullopt,
                            store.readReview(submission), store.keyOf(submission)});
    }
    return grades;
}

const Assignment &likelyAssignmentOf(const QList<Submission> &submissions)
{
    QList<const Assignment *> guesses;
    for (const Submission &submission : submissions) {
        for (const SubmittedFile &file : submission.files) {
            if (isSourceFile(file.path) && !file.path.endsWith(u"services.py"))
                guesses << &likelyAssignmentOf(file.path, QString::fromUtf8(file.data));
        }
    }
    return *std::ranges::max(assignments(), {}, [&guesses](const Assignment *one) { return guesses.count(one); });
}

} // namespace retrylab
