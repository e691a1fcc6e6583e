#include "classroom/gradebook/canvasexport.h"

#include "support/i18n/contexts.h"

#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView kSectionTitles = u"Section|섹션|분반";

bool findCanvasHeader(Gradebook &book)
{
    for (book.headerRow = 0; book.headerRow < CsvTable::maxRowsAboveHeader; ++book.headerRow) {
        book.idColumn = book.columnTitled(u"ID"_s);
        if ((book.idColumn == 1 || book.idColumn == 2) && book.columnTitled(uR"(%1|.* \(\d+\))"_s.arg(kSectionTitles)) >= 0)
            return true;
    }
    return false;
}

QList<Gradebook::Column> columnsWithPoints(const Gradebook &book, qsizetype row)
{
    QList<Gradebook::Column> columns;
    for (qsizetype column = book.idColumn + 1; column < book.columnCount(); ++column) {
        if (const auto maximum = gradebookNumber(book.table.cell(row, column)); maximum > 0)
            columns.append({column, book.title(column), maximum.value_or(0)});
    }
    return columns;
}

/// The row "Points Possible", or else the first row with points above the students. -1 if there is none.
qsizetype pointsRowOf(const Gradebook &book)
{
    for (qsizetype row = book.headerRow + 1; row < book.table.rowCount(); ++row) {
        if (book.table.cell(row, 0).contains(u"Points Possible"))
            return row;
    }
    for (qsizetype row = book.headerRow + 1; row < book.students.constFirst().row; ++row) {
        if (!columnsWithPoints(book, row).isEmpty())
            return row;
    }
    return -1;
}

} // namespace

std::optional<Result<Gradebook>> asCanvasExport(const CsvTable &table)
{
    static const QRegularExpression wholeNumber(uR"(\A(\d+)(?:[.,]0+)?\z)"_s);
    Gradebook book{table, LearningPlatform::Canvas};
    if (!findCanvasHeader(book))
        return std::nullopt;
    QList<qsizetype> otherRows;
    for (qsizetype row = 0; row < table.rowCount(); ++row) {
        const auto id = wholeNumber.match(table.cell(row, book.idColumn));
        if (row > book.headerRow && id.hasMatch())
            book.students.append(
                {row, id.captured(1), table.cell(row, 0) + (book.idColumn == 2 ? u", "_s + table.cell(row, 1) : QString())});
        else if (row != book.headerRow && !table.isBlank(row))
            otherRows << row;
    }
    if (book.students.isEmpty())
        return Error{
            ErrorCode::BadArgument, ProgramText::tr("It is a Canvas export, but no row has a number in the column “ID”."), {}};
    const qsizetype pointsRow = pointsRowOf(book);
    book.columns = columnsWithPoints(book, pointsRow);
    if (book.columns.isEmpty())
        return Error{ErrorCode::BadArgument,
                     ProgramText::tr("No assignment has points in the row “Points Possible”, so the scores cannot be scaled."),
                     {}};
    for (qsizetype column = book.idColumn + 1; column < book.columnCount(); ++column) {
        static const QRegularExpression assignment(uR"(\A(?!Override ).* \(\d+\)\z)"_s);
        const QString points = table.cell(pointsRow, column);
        if (book.title(column).contains(assignment) && (points.isEmpty() || gradebookNumber(points) == 0))
            book.columnsWithoutPoints << book.title(column);
    }
    for (const qsizetype row : std::as_const(otherRows)) {
        const bool isAboutPosting = row > book.headerRow && row < pointsRow && table.cell(row, 0).isEmpty();
        if (row != pointsRow && !isAboutPosting)
            book.addedRows << row;
    }
    return book;
}

QString importableCanvasTitle(const QString &title)
{
    static const QRegularExpression total(u"(?:Current|Final|Override) (Score|Points|Grade|Status)"_s);
    QString importable = title;
    for (auto matches = total.globalMatch(title); matches.hasNext();) {
        const qsizetype initial = matches.next().capturedStart(1);
        importable[initial] = title[initial].toLower();
    }
    return importable;
}

void keepOneCanvasAssignment(CsvTable &table, const Gradebook &book, const Gradebook::Column &assignment)
{
    static const QRegularExpression studentField(uR"(\A(?:SIS .*ID|Integration ID|통합 ID|Root Account)\z)"_s);
    qsizetype section = book.columnTitled(kSectionTitles.toString());
    if (section < 0) { // Without it, the importer rejects the header.
        section = book.columnCount();
        for (qsizetype row = 0; row < table.rowCount(); ++row)
            table.setCell(row, section, row == book.headerRow ? u"Section"_s : QString());
    }
    QList<qsizetype> kept;
    for (qsizetype column = 0; column < section; ++column) {
        if (column <= book.idColumn || book.title(column).contains(studentField))
            kept << column;
    }
    if (const QString title = importableCanvasTitle(assignment.title); title != assignment.title)
        table.setCell(book.headerRow, assignment.index, title);
    table.keepColumns(kept << section << assignment.index);
}

} // namespace retrylab
