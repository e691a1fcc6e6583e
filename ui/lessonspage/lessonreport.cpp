#include "lessonspage/lessonreport.h"

#include "files/atomicwrite.h"
#include "i18n/contexts.h"
#include "progress/handinfile.h"
#include "progress/report.h"

#include <QBuffer>
#include <QDir>
#include <QFileInfo>
#include <QPageSize>
#include <QPdfWriter>
#include <QTextDocument>

namespace retrylab {

namespace {

QString unusedReportPath(const QString &stem, ReportFormat format)
{
    const QString extension = format == ReportFormat::Pdf    ? QStringLiteral(".pdf")
                              : format == ReportFormat::Html ? QStringLiteral(".html")
                                                             : QStringLiteral(".md");
    QString path = stem + extension;
    for (int copy = 2; QFileInfo::exists(path); ++copy)
        path = stem + QStringLiteral(" (%1)").arg(copy) + extension;
    return path;
}

/// The page on A4 paper, with the data as an attached file.
QByteArray pdfOf(const QString &html, const HandIn &handIn)
{
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setPageSize(QPageSize(QPageSize::A4));
    writer.setPageMargins({15, 15, 15, 15}, QPageLayout::Millimeter);
    writer.setCreator(QStringLiteral("Retry Lab"));
    writer.addFileAttachment(QString::fromLatin1(kHandInAttachment), handIn.toJson(), QStringLiteral("application/json"));
    QTextDocument document;
    document.setDefaultStyleSheet(QStringLiteral("body, td, th, p { color: black }")); // Independent of the theme.
    document.setHtml(html);
    document.print(&writer);
    return buffer.data();
}

} // namespace

std::optional<ReportFormat> reportFormatOf(const QString &path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    if (suffix == u"pdf")
        return ReportFormat::Pdf;
    if (suffix == u"html" || suffix == u"htm")
        return ReportFormat::Html;
    return suffix == u"md" ? std::optional(ReportFormat::Markdown) : std::nullopt;
}

QByteArray reportFile(const QList<Lesson> &lessons, const HandIn &handIn, ReportFormat format)
{
    if (format == ReportFormat::Markdown)
        return reportMarkdown(lessons, handIn).toUtf8();
    const QString html = reportHtml(lessons, handIn);
    return format == ReportFormat::Html ? html.toUtf8() : pdfOf(html, handIn);
}

Result<QString> saveReport(const QString &path, ReportFormat format, const QByteArray &file)
{
    const QString target = reportFormatOf(path) ? path : unusedReportPath(path, format);
    if (file.size() > kHandInSizeLimit) {
        return Error{ErrorCode::BadArgument,
                     LessonText::tr("%1 was not saved because it would exceed %2 MB. Shorten your written answers.")
                         .arg(QDir::toNativeSeparators(target), QString::number(kHandInSizeLimit / 1'000'000)),
                     {}};
    }
    if (const auto readBack = readHandIn(file, target); !readBack)
        return Error{ErrorCode::CannotCreate, target, readBack.error().text()};
    if (const auto written = writeWhole(target, file); !written)
        return written.error();
    return target;
}

} // namespace retrylab
