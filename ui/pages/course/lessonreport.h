#pragma once

#include "course/progress/handin.h"

namespace retrylab {

enum class ReportFormat { Pdf, Html, Markdown };
/// Nothing if the extension is missing or unknown.
std::optional<ReportFormat> reportFormatOf(const QString &path);

/// The whole file that a learner hands in. A PDF shows characters that no installed font can draw as code points, and `notice`
/// then receives a message with their places. The embedded data is always exact.
QByteArray reportFile(const QList<Lesson> &lessons, const HandIn &handIn, ReportFormat format, QString *notice = nullptr);

/// Writes a reportFile() and returns its path. Refuses a file that could not be collected. A name without a known
/// extension gets one, and also a number if that name is taken: the file dialog has not confirmed replacing it.
/// Blocks on the disk.
Result<QString> saveReport(const QString &path, ReportFormat format, const QByteArray &file);

} // namespace retrylab
