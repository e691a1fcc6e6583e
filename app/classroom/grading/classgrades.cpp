#include "classroom/grading/classgrades.h"

#include "classroom/grading/mainfile.h"
#include "classroom/grading/submissionreader.h"
#include "handlers/assignments/assignments.h"

#include "support/i18n/contexts.h"

#include <QFileInfo>

#include <algorithm>
#include <numeric>

namespace retrylab {

std::optional<GradeRecord> ClassGrades::Row::record() const
{
    std::optional<GradeRecord> edited = result;
    if (edited)
        edited->setReview(review);
    return edited;
}

void ClassGrades::carryOver(const ClassGrades &earlier)
{
    if (records().isEmpty())
        settings = earlier.settings;
    for (Row &row : rows) {
        const auto same = std::ranges::find(earlier.rows, row.key, &Row::key);
        if (same == earlier.rows.end())
            continue;
        row.review = same->review;
        if (!row.result && same->result && settings == earlier.settings) {
            row.result = same->result;
            row.result->student = row.submission.student; // A namesake may have joined.
        }
    }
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

qsizetype ClassGrades::outdatedResults() const
{
    return std::ranges::count_if(rows,
                                 [](const Row &row) { return row.result && row.result->checkerRevision < kCheckerRevision; });
}

QList<qsizetype> ClassGrades::allRows() const
{
    QList<qsizetype> all(rows.size());
    std::iota(all.begin(), all.end(), 0);
    return all;
}

QList<qsizetype> ClassGrades::rowsToGrade(const GradingSettings &wanted) const
{
    QList<qsizetype> open = allRows();
    open.removeIf([this](qsizetype row) { return rows[row].result && rows[row].result->testStatus != Grade::Status::Error; });
    return open.isEmpty() || wanted != settings ? allRows() : open;
}

GradingSettings settingsOfClass(const QList<Submission> &submissions, const Assignment &assignment)
{
    const GradeStore store(assignment);
    GradingSettings settings;
    QDateTime latest;
    for (const Submission &submission : submissions) {
        if (const auto result = store.readResult(submission); result && result->time > latest) {
            latest = result->time;
            settings = result->settings;
        }
    }
    return settings;
}

ClassGrades readClassGrades(const QString &download, const Assignment &assignment, NameEncoding encoding,
                            const std::stop_token &stop)
{
    const QFileInfo file(download);
    ClassGrades grades{
        .assignment = &assignment, .downloadTime = file.isFile() ? file.lastModified() : QDateTime(), .nameEncoding = encoding};
    const auto found = readSubmissions(download, stop, assignment, encoding);
    if (!found) {
        grades.problem = found.error();
        return grades;
    }
    const GradeStore store(assignment);
    grades.settings = settingsOfClass(found->submissions, assignment);
    for (const Submission &submission : found->submissions) {
        const auto result = store.readResult(submission);
        grades.rows.append({submission,
                            result && result->settings == grades.settings ? std::optional(result->record) : std::nullopt,
                            store.readReview(submission), store.keyOf(submission)});
    }
    return grades;
}

Result<> checkDownloadUnchanged(const QString &download, const QDateTime &time)
{
    if (const QFileInfo file(download); !time.isValid() || !file.exists() || file.lastModified() == time)
        return Done{};
    return Error{ErrorCode::BadArgument,
                 ProgramText::tr("The download has been replaced since it was opened. Open it again to see the new submissions."),
                 {}};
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
