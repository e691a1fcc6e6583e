#include "classroom/gradebook/gradebookfill.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// An ID from another platform is never a match, even if the numbers are equal.
bool isSameStudent(const Gradebook &book, const Gradebook::Student &student, const Submission &submission)
{
    return submission.platform == book.platform && submission.id == student.id;
}

bool hasRow(const Gradebook &book, const Submission &submission)
{
    return std::ranges::any_of(book.students,
                               [&](const Gradebook::Student &one) { return isSameStudent(book, one, submission); });
}

QString nameWithId(const QString &name, const QString &id)
{
    return inOneLine(id.isEmpty() || name.endsWith(id) || name.endsWith(u"(%1)"_s.arg(id)) ? name : u"%1 (%2)"_s.arg(name, id));
}

} // namespace

Result<> checkGradebookMatches(const Gradebook &book, const QList<Submission> &submissions)
{
    if (std::ranges::any_of(submissions, [&book](const Submission &one) { return hasRow(book, one); }))
        return Done{};
    const QString platform = book.platform == LearningPlatform::Moodle ? u"Moodle"_s : u"Canvas"_s;
    const bool hasIds = std::ranges::count(submissions, book.platform, &Submission::platform) > 0;
    const QString text = hasIds ? ProgramText::tr("No student of the download is in this sheet from %1. Is it for another "
                                                  "assignment or course?")
                                : ProgramText::tr("The sheet is from %1, but the file names of the download have no student IDs "
                                                  "from there. Students are matched only by ID, so use the platform’s download "
                                                  "without renaming its files.");
    return Error{ErrorCode::BadArgument, text.arg(platform), {}};
}

FilledGradebook fillGradebook(const Gradebook &book, const Gradebook::Column &column, const QList<Submission> &submissions,
                              const QList<GradeRecord> &records)
{
    FilledGradebook result{};
    CsvTable table = book.table;
    for (const Gradebook::Student &student : book.students) {
        const auto isTheirs = [&](const Submission &one) { return isSameStudent(book, student, one); };
        const auto submission = std::ranges::find_if(submissions, isTheirs);
        const QString name = nameWithId(student.name, student.id), cell = table.cell(student.row, column.index);
        const bool isExempt = std::ranges::any_of(cell, [](QChar c) { return c.isLetter(); });
        if (isExempt || submission == submissions.end()) {
            (isExempt ? result.exempt : result.withoutWork) << name;
            continue;
        }
        const auto record = std::ranges::find(records, submission->student, &GradeRecord::student);
        if (std::ranges::count_if(submissions, isTheirs) > 1) {
            result.ambiguous << name;
        } else if (record == records.end() || record->status() == Grade::Status::Error) {
            result.notGraded << name;
        } else if (record->status() == Grade::Status::Review) {
            result.toReview << name;
        } else {
            // Both importers accept a decimal point in every language. Moodle skips a score above the maximum.
            const double scaled = record->score() / record->maxScore() * column.maximum;
            QString score = QString::number(scaled, 'f', 2);
            if (score.toDouble() > column.maximum)
                score = QString::number(column.maximum, 'g', 12);
            if (const auto before = gradebookNumber(cell); before && before != score.toDouble())
                result.overwritten << u"%1: %2 → %3"_s.arg(name, cell, score);
            table.setCell(student.row, column.index, score);
            ++result.filled;
        }
    }
    for (const Submission &submission : submissions) {
        if (!hasRow(book, submission))
            result.withoutRow << nameWithId(submission.student, submission.id);
    }
    // Only Canvas detects semicolons, and neither importer detects tabs.
    result.file = table.toBytes(book.platform == LearningPlatform::Canvas && table.separator() == u';' ? u';' : u',');
    return result;
}

Result<> checkGradebookTarget(const QString &source, const QString &target)
{
    if (QFileInfo(source).canonicalFilePath() != QFileInfo(target).canonicalFilePath() || !QFileInfo::exists(target))
        return Done{};
    return Error{ErrorCode::BadArgument,
                 ProgramText::tr("The copy would replace the original, %1. Rename or move one of them.")
                     .arg(QDir::toNativeSeparators(source)),
                 {}};
}

QStringList gradebookReport(const FilledGradebook &result, const Gradebook::Column &column, const QString &path)
{
    QStringList lines{ProgramText::tr("Saved %1. The column “%2” is out of %4. Number of scores written: %3.")
                          .arg(QDir::toNativeSeparators(path), inOneLine(column.title), QString::number(result.filled),
                               QString::number(column.maximum))};
    const std::initializer_list<std::pair<QString, QStringList>> groups{
        {ProgramText::tr("Left unchanged until you review them: %1"), result.toReview},
        {ProgramText::tr("Left unchanged, because they are not graded: %1"), result.notGraded},
        {ProgramText::tr("Left unchanged, because several submissions have their ID: %1"), result.ambiguous},
        {ProgramText::tr("Left unchanged, because their cell has text, such as EX for excused: %1"), result.exempt},
        {ProgramText::tr("In the sheet, but not in the download: %1"), result.withoutWork},
        {ProgramText::tr("In the download, but not in the sheet: %1"), result.withoutRow},
        {ProgramText::tr("Earlier scores replaced: %1"), result.overwritten}};
    for (const auto &[text, names] : groups) {
        if (!names.isEmpty())
            lines << text.arg(names.join(u"; "_s));
    }
    return lines;
}

} // namespace retrylab
