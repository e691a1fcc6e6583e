#include "classroom/gradebook/gradebookmatch.h"

#include "classroom/gradebook/moodlematcher.h"
#include "classroom/gradebook/sheetencoding.h"
#include "classroom/results/platformnames.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

Submitter ownerOfSubmission(const Submission &submission)
{
    if (submission.platform != LearningPlatform::None) {
        Submitter owner;
        owner.name = submission.platformName;
        owner.id = submission.id;
        owner.platform = submission.platform;
        return owner;
    }
    const QList<Submitter> owners = submittersOf({submission.student, submission.files.value(0).path}, {});
    return owners.constFirst().isKnown() ? owners.constFirst() : owners.constLast(); // A hand-in has the name that was typed.
}

/// Canvas's IDs are always those of users, also in a group assignment. A file name that only resembles Canvas's, as in a
/// download with one student, needs the student's name too.
QList<StudentMatch> matchCanvasStudents(const Gradebook &book, const QList<Submission> &submissions)
{
    QList<StudentMatch> matches(book.students.size());
    for (qsizetype index = 0; index < submissions.size(); ++index) {
        const Submission &submission = submissions[index];
        const bool isCertain = submission.platform != LearningPlatform::None;
        const Submitter owner = ownerOfSubmission(submission);
        for (qsizetype row = 0; row < matches.size() && owner.platform == LearningPlatform::Canvas; ++row) {
            if (book.students[row].id != owner.id)
                continue;
            const bool hasSameName = isSamePersonName(owner.name, book.students[row].name);
            if (isCertain || hasSameName)
                matches[row].submissions << index;
            if (isCertain && !hasSameName && owner.name != owner.id)
                matches[row].otherName = owner.name;
        }
    }
    return matches;
}

QString noMatchReason(const Gradebook &book, const QList<Submission> &submissions, const QList<StudentMatch> &matches)
{
    const auto isFrom = [&submissions](LearningPlatform platform) {
        return std::ranges::count(submissions, platform, &Submission::platform) > 0;
    };
    for (qsizetype row = 0; row < matches.size(); ++row) {
        if (!matches[row].otherName.isEmpty())
            return ProgramText::tr(
                       "No student matches by both number and name. For example, row %1 is “%2”, but the download has "
                       "“%3” with that number. Download the submissions and the worksheet again from the same "
                       "assignment, and keep the worksheet’s columns for the name and the group.")
                .arg(QString::number(book.students[row].row + 1), inOneLine(book.students[row].name),
                     inOneLine(matches[row].otherName));
    }
    const QString platform = platformTitle(book.platform);
    if (isFrom(book.platform))
        return ProgramText::tr("No student of the download is in this sheet from %1. Is it for another assignment or course?")
            .arg(platform);
    if (book.platform == LearningPlatform::Canvas && isFrom(LearningPlatform::AnonymousCanvas))
        return ProgramText::tr("The download has Canvas’s anonymous IDs, which its gradebook export lacks. Enter these scores in "
                               "SpeedGrader.");
    for (const Submission &submission : submissions) {
        if (submission.platform != LearningPlatform::None)
            return ProgramText::tr("The sheet is from %1, but the download is from %2.")
                .arg(platform, platformTitle(submission.platform));
    }
    return ProgramText::tr(
               "The sheet is from %1, but the download’s names, such as “%2”, have no student IDs from there. Use the "
               "platform’s download without renaming its files.")
        .arg(platform, submissions.value(0).student);
}

} // namespace

QList<StudentMatch> matchStudents(const Gradebook &book, const QList<Submission> &submissions)
{
    QList<StudentMatch> matches = book.platform == LearningPlatform::Moodle ? matchMoodleStudents(book, submissions)
                                                                            : matchCanvasStudents(book, submissions);
    for (StudentMatch &match : matches)
        match.isAmbiguous |= match.submissions.size() > 1;
    return matches;
}

Result<> checkGradebookMatches(const Gradebook &book, const QList<Submission> &submissions)
{
    const QList<StudentMatch> matches = matchStudents(book, submissions);
    const bool hasMatch = std::ranges::any_of(matches, [](const StudentMatch &match) { return !match.submissions.isEmpty(); });
    const bool hasOtherName = std::ranges::any_of(matches, [](const StudentMatch &match) { return !match.otherName.isEmpty(); });
    if (const auto decoded = checkGuessedEncoding(book, submissions, matches); !decoded && (hasMatch || hasOtherName))
        return decoded.error();
    if (hasMatch)
        return Done{};
    return Error{ErrorCode::BadArgument, noMatchReason(book, submissions, matches), {}};
}

} // namespace retrylab
