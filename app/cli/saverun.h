#pragma once

#include "runfile/runfile.h"

#include <QCommandLineOption>

namespace retrylab {

/// --save-run: the runs behind the rows that a verb prints.
QCommandLineOption saveRunOption();
/// Why nothing can be kept there, before anything is run; empty if it can, or where no file was given.
QString problemOfSaveRun(const QString &typedPath);
/// Into one file, under exactly the name that was given; nothing where none was. A web page if it is called so. False, and it
/// has said why: they could not be kept.
bool saveRuns(const QString &typedPath, const QList<SavedRun> &runs);
bool saveRuns(const QString &typedPath, const QList<Recording> &runs);
bool isPageName(const QString &typedPath);

} // namespace retrylab
