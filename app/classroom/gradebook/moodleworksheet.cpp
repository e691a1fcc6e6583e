#include "classroom/gradebook/moodleworksheet.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QMap>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kIdentifierTitles = u"Identifier|식별자", kNameTitles = u"Full name|이름|성명|전체 이름",
                      kGradeTitles = u"Grade|성적", kGradingTimeTitles = uR"(Last modified \(grade\)|.*수정.*\(성적\))";

/// The first of the most frequent values, or the default value if there is none.
template<typename T>
T mostFrequentOf(const QList<T> &values)
{
    QMap<T, qsizetype> counts;
    for (const T &value : values)
        ++counts[value];
    return values.isEmpty() ? T() : std::ranges::max(values, {}, [&counts](const T &value) { return counts.value(value); });
}

/// Looks for the title of the identifiers. Returns false in other languages, where they are in the first column.
bool findTitledMoodleHeader(Gradebook &book)
{
    for (book.headerRow = 0; book.headerRow < CsvTable::maxRowsAboveHeader; ++book.headerRow) {
        book.idColumn = book.columnTitled(kIdentifierTitles.toString());
        if (book.idColumn >= 0)
            return true;
    }
    book.headerRow = book.idColumn = 0;
    return false;
}

/// The rows whose identifier is a translation of "Participant 101". Other rows can end with a number too, such as "Week 3".
QList<Gradebook::Student> moodleParticipants(const Gradebook &book)
{
    static const QRegularExpression participant(uR"(\A(\D+?)\s*(\d+)\z)"_s);
    QList<Gradebook::Student> students;
    QStringList prefixes;
    for (qsizetype row = book.table.rowCount() - 1; row > book.headerRow; --row) {
        if (const auto match = participant.match(book.table.cell(row, book.idColumn)); match.hasMatch()) {
            students.prepend({row, match.captured(2), match.captured()});
            prefixes.prepend(match.captured(1));
        }
    }
    const QString prefix = mostFrequentOf(prefixes);
    students.removeIf([&](const Gradebook::Student &student) { return participant.match(student.name).captured(1) != prefix; });
    return students;
}

/// A participant's row that has ended up in the first cell, or -1.
qsizetype firstMergedRow(const Gradebook &book)
{
    static const QRegularExpression merged(uR"(\A"?[^\d,]+\d+"?(?:,[^,]*){4})"_s);
    for (qsizetype row = book.headerRow + 1; row < book.table.rowCount(); ++row) {
        if (book.table.filledCellCount(row) == 1 && book.table.cell(row, 0).contains(merged))
            return row;
    }
    return -1;
}

/// Of the rows above the students, the header has the most cells.
qsizetype fullestRowAbove(const CsvTable &table, qsizetype end)
{
    qsizetype best = 0;
    for (qsizetype row = 1; row < end; ++row) {
        if (table.filledCellCount(row) > table.filledCellCount(best))
            best = row;
    }
    return best;
}

void addMoodleNames(Gradebook &book)
{
    const qsizetype column = moodleNameColumn(book);
    QSet<QString> names;
    for (const Gradebook::Student &student : std::as_const(book.students))
        names << book.table.cell(student.row, column);
    if (book.columnTitled(kNameTitles.toString()) < 0 &&
        (book.columns.constFirst().index - column < 2 || names.size() * 4 < book.students.size() * 3))
        return; // The column may be the status.
    for (Gradebook::Student &student : book.students) {
        if (const QString name = book.table.cell(student.row, column); !name.isEmpty())
            student.name = name;
    }
}

/// The usual number in the column, or 0.
double usualMaximumIn(const Gradebook &book, qsizetype column)
{
    QList<double> numbers;
    for (const Gradebook::Student &student : book.students) {
        if (const auto number = gradebookNumber(book.table.cell(student.row, column)))
            numbers << *number;
    }
    return mostFrequentOf(numbers);
}

/// Moodle translates its headers, but in every language the grade is followed by the maximum, which is the same in each row.
bool looksLikeGradeColumn(const Gradebook &book, qsizetype column)
{
    const double maximum = usualMaximumIn(book, column + 1);
    const auto fits = [&](const Gradebook::Student &student) {
        const QString cell = book.table.cell(student.row, column);
        return (cell.isEmpty() || cell == u"-" || gradebookNumber(cell)) &&
               gradebookNumber(book.table.cell(student.row, column + 1)) == maximum;
    };
    return maximum > 0 && std::ranges::count_if(book.students, fits) * 2 > book.students.size();
}

Result<Gradebook::Column> moodleGradeColumn(const Gradebook &book, qsizetype column, qsizetype maximumColumn)
{
    const double maximum = usualMaximumIn(book, maximumColumn);
    if (maximum <= 0)
        return Error{
            ErrorCode::BadArgument,
            ProgramText::tr("The worksheet has no column with the maximum grade in points. In Moodle, check that the "
                            "assignment’s grade type is Point. Then download the worksheet again, and keep all its columns."),
            {}};
    for (const Gradebook::Student &student : book.students) {
        if (const QString cell = book.table.cell(student.row, maximumColumn); !cell.isEmpty() && gradebookNumber(cell) != maximum)
            return Error{ErrorCode::BadArgument,
                         ProgramText::tr("Row %1 has the maximum grade “%2”, but other rows have %3. Correct or remove that row.")
                             .arg(QString::number(student.row + 1), inOneLine(cell, 40), QString::number(maximum)),
                         {}};
    }
    return Gradebook::Column{column, book.title(column), maximum};
}

/// Empty if the table does not look like a worksheet.
Result<QList<Gradebook::Column>> moodleGradeColumns(const Gradebook &book)
{
    QList<Result<Gradebook::Column>> candidates;
    if (const qsizetype grade = book.columnTitled(kGradeTitles.toString()); grade >= 0) {
        const qsizetype maximum = book.columnTitled(u"Maximum grade|최[고대] ?(?:성적|점수)"_s);
        candidates << moodleGradeColumn(book, grade, maximum >= 0 ? maximum : grade + 1);
    } else {
        for (qsizetype column = book.idColumn + 1; column + 1 < book.columnCount(); ++column) {
            if (looksLikeGradeColumn(book, column))
                candidates << moodleGradeColumn(book, column, column + 1);
        }
    }
    QList<Gradebook::Column> columns;
    for (const auto &candidate : std::as_const(candidates)) {
        if (candidate)
            columns << *candidate;
    }
    if (columns.isEmpty() && !candidates.isEmpty())
        return candidates.constFirst().error();
    return columns;
}

/// The column "Last modified (grade)". If its title is unknown, the first two columns of times after the maximum grade, because
/// the time of the submission may come first.
QList<qsizetype> moodleGradingTimeColumns(const Gradebook &book, const Gradebook::Column &grade)
{
    static const QRegularExpression time(uR"(\A(?:-|(?=.*(?:\d{4}|\d[./-]\d+[./-]\d)).{6,60}\d\s?[:.h]\s?\d\d.{0,12})\z)"_s,
                                         QRegularExpression::UseUnicodePropertiesOption);
    if (const qsizetype titled = book.columnTitled(kGradingTimeTitles.toString()); titled >= 0)
        return {titled};
    QList<qsizetype> columns;
    for (qsizetype column = grade.index + 2; column < book.columnCount() && columns.size() < 2; ++column) {
        const auto hasTime = [&](const Gradebook::Student &student) {
            return book.table.cell(student.row, column).contains(time);
        };
        if (std::ranges::count_if(book.students, hasTime) * 2 > book.students.size())
            columns << column;
    }
    return columns;
}

} // namespace

qsizetype moodleNameColumn(const Gradebook &book)
{
    const qsizetype titled = book.columnTitled(kNameTitles.toString());
    return titled >= 0 || book.columnTitled(u"Status|상태"_s) == book.idColumn + 1 ? titled : book.idColumn + 1;
}

bool isLockedInMoodle(const Gradebook &book, const Gradebook::Student &student, const Gradebook::Column &grade)
{
    // "Grade can be changed" follows the maximum, or the maximum and the state of the marking workflow.
    static const QRegularExpression no(uR"(\A(?:No|아니[오요]|Nein|Non|Não|Nee|Nie|Nej|Nei|Ne|Ei|Нет|いいえ|否)\z)"_s);
    return book.platform == LearningPlatform::Moodle && (book.table.cell(student.row, grade.index + 2).contains(no) ||
                                                         book.table.cell(student.row, grade.index + 3).contains(no));
}

bool lacksMoodleGradingTime(const Gradebook &book, const Gradebook::Column &grade)
{
    if (book.platform != LearningPlatform::Moodle)
        return false;
    const bool hasKnownTitles = book.columnTitled(kIdentifierTitles.toString()) >= 0;
    return hasKnownTitles ? book.columnTitled(kGradingTimeTitles.toString()) < 0
                          : moodleGradingTimeColumns(book, grade).isEmpty();
}

void removeMoodleFeedback(CsvTable &table, const Gradebook &book, const Gradebook::Column &grade)
{
    // In every language, the feedback comes after the maximum grade, unless the teacher has moved it. With several
    // markers, Moodle also imports their numbered columns.
    static const QRegularExpression feedback(uR"(Feedback|피드백|\d)"_s, QRegularExpression::CaseInsensitiveOption);
    const QList<qsizetype> required = moodleGradingTimeColumns(book, grade) << book.idColumn << grade.index;
    QList<qsizetype> kept;
    for (qsizetype column = 0; column < book.columnCount(); ++column) {
        if (required.contains(column) || (column <= grade.index + 1 && !book.title(column).contains(feedback)))
            kept << column;
    }
    table.keepColumns(kept);
}

std::optional<Result<Gradebook>> asMoodleWorksheet(const CsvTable &table)
{
    Gradebook book{table, LearningPlatform::Moodle};
    const bool isTitled = findTitledMoodleHeader(book);
    book.students = moodleParticipants(book);
    if (const qsizetype row = firstMergedRow(book); row >= 0)
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("Row %1 is a single cell, probably because a spreadsheet used another separator. Download "
                                     "the sheet again, and use it without saving it.")
                         .arg(row + 1),
                     {}};
    if (book.students.isEmpty() && isTitled)
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("The worksheet lists no participants. In Moodle, clear the filters above the submissions, "
                                     "and download it again."),
                     {}};
    if (book.students.isEmpty())
        return std::nullopt;
    if (!isTitled)
        book.headerRow = fullestRowAbove(table, book.students.constFirst().row);
    const auto columns = moodleGradeColumns(book);
    if (!columns)
        return columns.error();
    if (columns->isEmpty() && isTitled)
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("Row %1, the header, has no column for the grade. Download the worksheet again.")
                         .arg(book.headerRow + 1),
                     {}};
    if (columns->isEmpty())
        return std::nullopt;
    book.columns = *columns;
    addMoodleNames(book);
    auto student = book.students.cbegin();
    for (qsizetype row = 0; row < table.rowCount(); ++row) {
        if (student != book.students.cend() && student->row == row)
            ++student;
        else if (row != book.headerRow && !table.isBlank(row))
            book.addedRows << row;
    }
    return book;
}

} // namespace retrylab
