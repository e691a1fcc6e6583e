#include "classroom/gradebook/gradebook.h"

#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

Error gradebookError(const QString &reason)
{
    return {ErrorCode::BadArgument, reason, {}};
}

/// -1 if no header is one of the alternatives in the pattern.
qsizetype columnTitled(const CsvTable &table, const QString &pattern)
{
    const QRegularExpression title(QRegularExpression::anchoredPattern(pattern), QRegularExpression::CaseInsensitiveOption);
    for (qsizetype column = 0; column < table.columnCount(); ++column) {
        if (table.cell(0, column).normalized(QString::NormalizationForm_C).contains(title))
            return column;
    }
    return -1;
}

/// Below the header come the row "Points Possible" and perhaps one about posting, both without an ID.
std::optional<Result<Gradebook>> asCanvasExport(const CsvTable &table)
{
    static const QRegularExpression wholeNumber(uR"(\A(\d+)(?:[.,]0+)?\z)"_s);
    const qsizetype idColumn = columnTitled(table, u"ID"_s);
    if (idColumn < 1 || idColumn > 2 || columnTitled(table, u"Section|섹션|분반|.* \\(\\d+\\)"_s) < 0)
        return std::nullopt;
    Gradebook book{table, LearningPlatform::Canvas, {}, {}};
    for (qsizetype row = 1; row < table.rowCount(); ++row) {
        if (const QString id = table.cell(row, idColumn); !id.isEmpty()) {
            const auto number = wholeNumber.match(id);
            book.students.append({row, number.hasMatch() ? number.captured(1) : id,
                                  table.cell(row, 0) + (idColumn == 2 ? u", "_s + table.cell(row, 1) : QString())});
            continue;
        }
        const bool isPointsRow = book.columns.isEmpty() &&
                                 (book.students.isEmpty() || table.cell(row, 0).contains(u"Points Possible"));
        for (qsizetype column = idColumn + 1; isPointsRow && column < table.columnCount(); ++column) {
            if (const auto maximum = gradebookNumber(table.cell(row, column)); maximum > 0)
                book.columns.append({column, table.cell(0, column), maximum.value_or(0)});
        }
    }
    if (book.columns.isEmpty())
        return gradebookError(
            ProgramText::tr("No assignment has points in the row “Points Possible”, so the scores cannot be scaled."));
    return book;
}

/// The rows whose identifier is a translation of "Participant 101". Empty unless all identifiers have that form.
QList<Gradebook::Student> moodleParticipants(const CsvTable &table)
{
    static const QRegularExpression participant(uR"(\A(\D+)(\d+)\z)"_s);
    const qsizetype idColumn = std::max<qsizetype>(0, columnTitled(table, u"Identifier|식별자"_s));
    const qsizetype nameColumn = columnTitled(table, u"Full name|이름|성명|전체 이름"_s);
    QList<Gradebook::Student> students;
    QString prefix;
    for (qsizetype row = 1; row < table.rowCount(); ++row) {
        const QString identifier = table.cell(row, idColumn);
        const auto match = participant.match(identifier);
        if (identifier.isEmpty())
            continue;
        if (!match.hasMatch() || (!students.isEmpty() && match.captured(1) != prefix))
            return {};
        prefix = match.captured(1);
        students.append({row, match.captured(2), nameColumn < 0 ? identifier : table.cell(row, nameColumn)});
    }
    return students;
}

/// Moodle translates its headers, but in every language the grade is followed by the maximum, which is the same in each row.
std::optional<Result<Gradebook>> asMoodleWorksheet(const CsvTable &table)
{
    Gradebook book{table, LearningPlatform::Moodle, moodleParticipants(table), {}};
    if (book.students.isEmpty())
        return std::nullopt;
    const auto addColumn = [&](qsizetype column, qsizetype maximumColumn) {
        const auto maximum = gradebookNumber(table.cell(book.students.constFirst().row, maximumColumn));
        const auto hasThatMaximum = [&](const Gradebook::Student &student) {
            return gradebookNumber(table.cell(student.row, maximumColumn)) == maximum;
        };
        if (maximum > 0 && std::ranges::all_of(book.students, hasThatMaximum))
            book.columns.append({column, table.cell(0, column), maximum.value_or(0)});
    };
    const qsizetype grade = columnTitled(table, u"Grade|성적"_s);
    const qsizetype maximum = columnTitled(table, u"Maximum grade|최[고대] ?(?:성적|점수)"_s);
    if (grade >= 0)
        addColumn(grade, maximum >= 0 ? maximum : grade + 1);
    for (qsizetype column = 1; grade < 0 && column + 1 < table.columnCount(); ++column) {
        const auto hasScoreOrNothing = [&](const Gradebook::Student &student) {
            const QString cell = table.cell(student.row, column);
            return cell.isEmpty() || cell == u"-" || gradebookNumber(cell);
        };
        if (std::ranges::all_of(book.students, hasScoreOrNothing))
            addColumn(column, column + 1);
    }
    if (!book.columns.isEmpty())
        return book;
    if (grade < 0)
        return std::nullopt;
    return gradebookError(ProgramText::tr("Every row needs the same maximum grade in points. In Moodle, check that the "
                                          "assignment’s grade type is Point, and download the worksheet again."));
}

} // namespace

std::optional<double> gradebookNumber(const QString &text)
{
    static const QRegularExpression number(uR"(\A(\d[\d.,\h]*?)(?:[.,](\d+))?\z)"_s), notDigit(uR"(\D)"_s);
    const auto match = number.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return QString(match.captured(1).remove(notDigit) + u'.' + match.captured(2) + u'0').toDouble();
}

QList<Gradebook::Column> Gradebook::columnsNamed(const QString &name) const
{
    QList<Column> exact, partial;
    for (const Column &column : columns) {
        static const QRegularExpression withId(uR"(\A(.*) \((\d+)\)\z)"_s);
        const auto parts = withId.match(column.title);
        const auto isName = [&name](const QString &text) { return text.compare(name.trimmed(), Qt::CaseInsensitive) == 0; };
        if (isName(column.title))
            exact << column;
        else if (parts.hasMatch() && (isName(parts.captured(1)) || isName(parts.captured(2))))
            partial << column;
    }
    return exact.isEmpty() ? partial : exact;
}

Result<Gradebook> parseGradebook(const QByteArray &bytes)
{
    const auto table = CsvTable::parse(bytes);
    if (!table)
        return table.error();
    if (auto canvas = asCanvasExport(*table))
        return *canvas;
    return asMoodleWorksheet(*table).value_or(gradebookError(
        ProgramText::tr("It is neither the grading worksheet of a Moodle assignment nor a gradebook export from Canvas.")));
}

Result<Gradebook> readGradebook(const QString &path)
{
    constexpr qint64 kMaxMegabytes = 20;
    const QFileInfo info(path);
    QFile file(path);
    if (!info.isFile() || !file.open(QIODevice::ReadOnly))
        return Error{info.isDir()    ? ErrorCode::FileIsFolder
                     : info.exists() ? ErrorCode::FileNotReadable
                                     : ErrorCode::FileMissing,
                     path,
                     {}};
    auto book = info.size() > kMaxMegabytes * 1'000'000
                    ? gradebookError(ProgramText::tr("The file exceeds the limit of %1 MB.").arg(kMaxMegabytes))
                    : parseGradebook(file.readAll());
    if (book)
        return book;
    return gradebookError(ProgramText::tr("%1 cannot be filled in. %2").arg(QDir::toNativeSeparators(path), book.error().text()));
}

} // namespace retrylab
