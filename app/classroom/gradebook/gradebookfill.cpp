#include "classroom/gradebook/gradebookfill.h"

#include "classroom/gradebook/canvasexport.h"
#include "classroom/gradebook/gradebookmatch.h"
#include "classroom/gradebook/moodleworksheet.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QSet>

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kMoodleZero = u"0.000001";

/// Both importers accept a decimal point in every language. Moodle skips a score above the maximum.
QString scaledScore(const GradeRecord &record, double maximum)
{
    QString score = QString::number(record.score() / record.maxScore() * maximum, 'f', 2);
    return score.toDouble() > maximum ? QString::number(maximum, 'g', 12) : score;
}

/// Moodle's importer takes 0 for an empty cell. It accepts this number, and stores it with five decimals, as 0.
QString importableScore(const QString &score, LearningPlatform platform)
{
    return platform == LearningPlatform::Moodle && score.toDouble() == 0 ? kMoodleZero.toString() : score;
}

QByteArray fileForUpload(CsvTable table, const Gradebook &book, const Gradebook::Column &column,
                         const QSet<qsizetype> &filledRows)
{
    const bool isCanvas = book.platform == LearningPlatform::Canvas;
    if (isCanvas)
        keepOneCanvasAssignment(table, book, column);
    else
        removeMoodleFeedback(table, book, column);
    QList<qsizetype> removed = book.addedRows;
    for (const Gradebook::Student &student : book.students) {
        if (!filledRows.contains(student.row))
            removed << student.row;
    }
    for (qsizetype row = 0; row < book.headerRow; ++row) // Blank ones too.
        removed << row;
    table.removeRows(removed);
    // Only Canvas detects semicolons, and neither importer detects tabs.
    return table.toBytes(isCanvas && table.separator() == u';' ? u';' : u',');
}

QStringList addedRowTexts(const Gradebook &book)
{
    QStringList texts;
    for (const qsizetype row : book.addedRows) {
        QStringList cells;
        for (qsizetype column = 0; column < book.table.columnCount(row); ++column)
            cells << book.table.cell(row, column);
        texts << ProgramText::tr("row %1 (%2)").arg(QString::number(row + 1), inOneLine(cells.join(u' ').simplified(), 40));
    }
    return texts;
}

} // namespace

FilledGradebook fillGradebook(const Gradebook &book, const Gradebook::Column &column, const QList<Submission> &submissions,
                              const QList<GradeRecord> &records)
{
    FilledGradebook result{};
    CsvTable table = book.table;
    const QList<StudentMatch> matches = matchStudents(book, submissions);
    QSet<qsizetype> matched, filledRows;
    for (qsizetype index = 0; index < matches.size(); ++index) {
        const Gradebook::Student &student = book.students[index];
        const StudentMatch &match = matches[index];
        matched.unite({match.submissions.cbegin(), match.submissions.cend()});
        QString name = nameWithId(student.name, student.id);
        if (match.isByGroup && !match.isAmbiguous)
            name = ProgramText::tr("%1 in the group “%2”").arg(name, inOneLine(submissions[match.submissions[0]].platformName));
        const QString cell = table.cell(student.row, column.index);
        const QString withOtherName = u"%1: “%2”"_s.arg(name, inOneLine(match.otherName));
        const auto record = match.submissions.isEmpty()
                                ? records.end()
                                : std::ranges::find(records, submissions[match.submissions[0]].student, &GradeRecord::student);
        if (std::ranges::any_of(cell, [](QChar c) { return c.isLetter(); })) {
            result.exempt << name;
        } else if (match.submissions.isEmpty() && match.otherName.isEmpty()) {
            result.withoutWork << name;
        } else if (match.submissions.isEmpty()) {
            result.misnamed << withOtherName;
        } else if (match.isAmbiguous) {
            result.ambiguous << name;
        } else if (record == records.end() || record->status() == Grade::Status::Error) {
            result.notGraded << name;
        } else if (record->status() == Grade::Status::Review) {
            result.toReview << name;
        } else if (const QString score = scaledScore(*record, column.maximum); gradebookNumber(cell) == score.toDouble()) {
            ++result.alreadyEntered;
        } else if (isLockedInMoodle(book, student, column)) {
            result.locked << name;
        } else {
            if (gradebookNumber(cell))
                result.overwritten << u"%1: %2 → %3"_s.arg(name, cell, score);
            if (book.platform == LearningPlatform::Canvas && !match.otherName.isEmpty())
                result.onlyMember << withOtherName;
            table.setCell(student.row, column.index, importableScore(score, book.platform));
            filledRows << student.row;
            ++result.filled;
            result.hasZero |= score.toDouble() == 0;
            result.filledByGroup += match.isByGroup ? 1 : 0;
        }
    }
    for (qsizetype index = 0; index < submissions.size(); ++index) {
        if (!matched.contains(index))
            result.withoutRow << nameWithId(submissions[index].student, submissions[index].id);
    }
    result.file = fileForUpload(table, book, column, filledRows);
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

QStringList gradebookReport(const FilledGradebook &result, const Gradebook &book, const Gradebook::Column &column,
                            const QString &path)
{
    QStringList lines{ProgramText::tr("Saved %1. The column “%2” is out of %4. Number of scores written: %3.")
                          .arg(QDir::toNativeSeparators(path), inOneLine(column.title), QString::number(result.filled),
                               QString::number(column.maximum))};
    if (result.alreadyEntered > 0)
        lines
            << ProgramText::tr("Scores that the sheet already has, and that the copy leaves out: %1").arg(result.alreadyEntered);
    if (lacksMoodleGradingTime(book, column))
        lines << ProgramText::tr("Moodle will reject this copy, because the sheet lacks the column “Last modified (grade)”. "
                                 "Download the worksheet again, and keep all its columns.");
    if (result.hasZero && book.platform == LearningPlatform::Moodle)
        lines << ProgramText::tr("A score of 0 is written as %1, because Moodle skips a plain 0.").arg(kMoodleZero);
    if (result.filledByGroup > 0)
        lines << ProgramText::tr("This is a group assignment, so members got their group’s score.");
    const std::initializer_list<std::pair<QString, QStringList>> groups{
        {ProgramText::tr("Left unchanged until you review them: %1"), result.toReview},
        {ProgramText::tr("Left unchanged, because they are not graded: %1"), result.notGraded},
        {ProgramText::tr("Left unchanged, because several submissions or groups could be theirs: %1"), result.ambiguous},
        {ProgramText::tr("Left unchanged, because the download has their number with another name: %1"), result.misnamed},
        {ProgramText::tr("Left unchanged, because their cell has text, such as EX for excused: %1"), result.exempt},
        {ProgramText::tr("The download has these students under another name. If that is a group’s, Canvas copies the score "
                         "to the other members, unless the assignment grades students individually. Check after the import: %1"),
         result.onlyMember},
        {ProgramText::tr("Left unchanged, because the worksheet says that their grades cannot be changed: %1"), result.locked},
        {ProgramText::tr("In the sheet, but not in the download: %1"), result.withoutWork},
        {ProgramText::tr("In the download, but not in the sheet: %1"), result.withoutRow},
        {ProgramText::tr("Earlier scores replaced: %1"), result.overwritten},
        {ProgramText::tr("Left out of the copy, because they have no student ID: %1"), addedRowTexts(book)}};
    for (const auto &[text, names] : groups) {
        if (!names.isEmpty())
            lines << text.arg(names.join(u"; "_s));
    }
    if (const QString title = importableCanvasTitle(column.title);
        book.platform == LearningPlatform::Canvas && title != column.title)
        lines << ProgramText::tr(
                     "The column’s title in the copy is “%1”, because Canvas would skip the original as one of its totals.")
                     .arg(inOneLine(title));
    return lines;
}

} // namespace retrylab
