#include "classroom/gradebook/gradebookreader.h"

#include "classroom/gradebook/canvasexport.h"
#include "classroom/gradebook/moodleworksheet.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

Error gradebookError(const QString &reason)
{
    return {ErrorCode::BadArgument, reason, {}};
}

Error wrongKindOfFile(const QString &kind)
{
    return gradebookError(kind + u' ' +
                          ProgramText::tr("For Moodle, use “Download grading worksheet” in the assignment. For Canvas, use "
                                          "“Export” in Grades."));
}

/// Nothing if the file may be CSV.
std::optional<Error> otherFormatError(const QByteArray &bytes)
{
    const bool isZip = bytes.startsWith("PK\3\4");
    if (bytes.startsWith("\xD0\xCF\x11\xE0") ||
        (isZip && (bytes.contains("xl/workbook") || bytes.first(std::min<qsizetype>(100, bytes.size())).contains("spreadsheet"))))
        return gradebookError(
            ProgramText::tr("It is an office document, not a CSV file. In your spreadsheet, save it as CSV UTF-8."));
    if (isZip)
        return wrongKindOfFile(ProgramText::tr("It is a zip file, not a CSV file."));
    if (bytes.startsWith("%PDF-"))
        return wrongKindOfFile(ProgramText::tr("It is a PDF, not a CSV file."));
    static const QRegularExpression markup(uR"(\A\x{FEFF}?\s*<(?:!doctype|html|\?xml|results)\b)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    if (QString::fromUtf8(bytes.left(200)).contains(markup))
        return wrongKindOfFile(ProgramText::tr("It is a web page or XML, not a CSV file."));
    if (bytes.trimmed().isEmpty())
        return wrongKindOfFile(ProgramText::tr("It is empty."));
    return std::nullopt;
}

/// In every language, the last column of that export is the time of the download, in seconds.
bool isMoodleCourseExport(const Gradebook &sheet)
{
    static const QRegularExpression timestamp(uR"(\A[12]\d{9}\z)"_s);
    const qsizetype last = sheet.columnCount() - 1;
    return sheet.columnTitled(u"Course total.*|Last downloaded from this course"_s) >= 0 ||
           (last > 2 && sheet.table.cell(1, last).contains(timestamp) &&
            (sheet.table.rowCount() == 2 || sheet.table.cell(2, last) == sheet.table.cell(1, last)));
}

Error unknownTableError(const Gradebook &sheet)
{
    if (sheet.title(0) == u"student" && sheet.columnTitled(u"score"_s) >= 0)
        return wrongKindOfFile(ProgramText::tr("It is Retry Lab’s own table of grades."));
    if (sheet.title(0) == u"Last Name" && sheet.title(2) == u"Username")
        return gradebookError(ProgramText::tr("It is a Blackboard gradebook. Only Moodle’s and Canvas’s sheets are supported."));
    QStringList titles;
    for (qsizetype column = 0; column < std::min<qsizetype>(4, sheet.columnCount()); ++column)
        titles << sheet.title(column);
    return wrongKindOfFile(ProgramText::tr("Row 1 begins with “%1”, which is the header of neither Moodle’s grading worksheet "
                                           "nor Canvas’s gradebook export.")
                               .arg(inOneLine(titles.join(u", "_s), 80)));
}

} // namespace

Result<Gradebook> parseGradebook(const QByteArray &bytes)
{
    if (const auto error = otherFormatError(bytes))
        return *error;
    const auto table = CsvTable::parse(bytes);
    if (!table)
        return table.error();
    if (auto canvas = asCanvasExport(*table))
        return *canvas;
    const Gradebook sheet{*table};
    if (sheet.columnTitled(u"Identifier|식별자"_s) < 0 && isMoodleCourseExport(sheet))
        return wrongKindOfFile(
            ProgramText::tr("It is an export of Moodle’s course gradebook, which has no participant numbers."));
    if (auto moodle = asMoodleWorksheet(*table))
        return *moodle;
    return unknownTableError(sheet);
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
