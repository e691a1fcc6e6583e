#include "classroom/grading/classgrades.h"

#include "classroom/grading/mainfile.h"
#include "classroom/grading/submissionreader.h"
#include "handlers/assignments/assignments.h"

#include <algorithm>

namespace retrylab {

std::optional<GradeRecord> ClassGrades::Row::record() const
{
    std::optional<GradeRecord> edited = result;
    if (edited) {
        edited->edit = edit;
        edited->hasOutdatedEdit = !outdatedEdit.isEmpty();
    }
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
    QList<GradeStore::Entry> entries;
    QDateTime latest;
    for (const Submission &submission : found->submissions) {
        entries << store.read(submission);
        if (const auto &result = entries.constLast().result; result && result->time > latest) {
            latest = result->time;
            grades.settings = result->settings;
        }
    }
    for (qsizetype index = 0; index < entries.size(); ++index) {
        const auto &[result, edit, outdatedEdit, damage] = entries.at(index);
        grades.rows.append({found->submissions[index],
                            result && result->settings == grades.settings ? std::optional(result->record) : std::nullopt, edit,
                            outdatedEdit});
        if (damage)
            grades.problem = damage;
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
