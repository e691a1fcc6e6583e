#pragma once

#include "support/files/atomicwrite.h"

// The names of the files that an export of a lecture derives.
namespace retrylab {

QString answerKeyPath(const QString &worksheetPath);
/// "run-01.png", or "run-01-steps.png" with a part. `number` counts from 1.
QString figureFileName(qsizetype number, qsizetype count, const QString &format, const QString &part = {});
/// Whether the export with this value of --as is a folder.
bool exportsFolder(const QString &kind);
/// The files in the folder that are named like figures of a lecture but are not among `files`. Blocks on the disk.
QStringList staleFigures(const QString &folder, const QList<OutputFile> &files);

} // namespace retrylab
