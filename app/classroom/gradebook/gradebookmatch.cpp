#include "classroom/gradebook/gradebookmatch.h"

#include "classroom/gradebook/moodlematcher.h"
#include "classroom/results/platformnames.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QHash>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

struct CanvasOwner
{
    QString name, id, otherId;
    bool isCertain;
};

/// Has no ID unless the name is Canvas's, or resembles it.
CanvasOwner canvasOwnerOf(const Submission &submission)
{
    if (submission.platform == LearningPlatform::Canvas)
        return {submission.platformName, submission.id, submission.otherCanvasId, true};
    // A hand-in has the name that its student typed, but its file keeps the platform's.
    for (const Submitter &owner : submittersOf({submission.student, submission.files.value(0).path}, {})) {
        if (submission.platform == LearningPlatform::None && owner.platform == LearningPlatform::Canvas)
            return {owner.name, owner.id, owner.otherCanvasId(), false};
    }
    return {};
}

/// Canvas's IDs are always those of users, but in a group assignment the name is the group's. So another name is accepted
/// unless it is another student's, or the file's name only resembles Canvas's, as in a download with one student.
QList<StudentMatch> matchCanvasStudents(const Gradebook &book, const QList<Submission> &submissions)
{
    QList<StudentMatch> matches(book.students.size());
    QHash<QString, QList<qsizetype>> rowsById;
    for (qsizetype row = 0; row < matches.size(); ++row)
        rowsById[book.students[row].id] << row;
    for (qsizetype index = 0; index < submissions.size(); ++index) {
        const CanvasOwner owner = canvasOwnerOf(submissions[index]);
        const auto hasName = [&](const Gradebook::Student &student) { return isSamePersonName(owner.name, student.name); };
        const QList<qsizetype> rows = rowsById.value(owner.id), otherRows = rowsById.value(owner.otherId);
        const bool isConfirmed = std::ranges::any_of(rows, [&](qsizetype row) { return hasName(book.students[row]); });
        const bool isAnotherStudents = !isConfirmed && std::ranges::any_of(book.students, hasName);
        for (const qsizetype row : isConfirmed ? rows : owner.isCertain ? rows + otherRows : otherRows) {
            if (!isAnotherStudents)
                matches[row].submissions << index;
            if (!isConfirmed && owner.name != owner.id)
                matches[row].otherName = rows.contains(row) ? owner.name : owner.name + u'_' + owner.id;
            matches[row].isAmbiguous |= !isConfirmed && !rows.isEmpty() && !otherRows.isEmpty();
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
            return ProgramText::tr("No student matches by both number and name. For example, row %1 is “%2”, but the download "
                                   "has “%3” with that number. Download the submissions and the sheet again from the same "
                                   "assignment, and keep the sheet’s columns as they are.")
                .arg(QString::number(book.students[row].row + 1), inOneLine(book.students[row].name),
                     inOneLine(matches[row].otherName));
    }
    const QString platform = platformTitle(book.platform);
    if (isFrom(book.platform))
        return ProgramText::tr("No student of the download is in this sheet from %1. For example, the download has “%2”, and row "
                               "%3 is “%4”. Is the sheet for another assignment or course?")
            .arg(platform, nameWithId(submissions.constFirst().student, submissions.constFirst().id),
                 QString::number(book.students.constFirst().row + 1),
                 nameWithId(book.students.constFirst().name, book.students.constFirst().id));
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
    if (std::ranges::any_of(matches, [](const StudentMatch &match) { return !match.submissions.isEmpty(); }))
        return Done{};
    return Error{ErrorCode::BadArgument, noMatchReason(book, submissions, matches), {}};
}

} // namespace retrylab
