#pragma once

#include "export/runfile/runfile.h"

// The JSON inside run files and web pages. Errors give only the reason; the caller adds the file name.
namespace retrylab {

/// Stops and returns nothing as soon as the text is longer than maxBytes.
std::optional<QByteArray> runsToJson(const QList<SavedRun> &runs, qsizetype maxBytes);
/// Checks the limits before parsing, and returns only runs that are safe to display.
Result<QList<SavedRun>> runsFromJson(const QByteArray &json, int version = runFileVersion);
/// Fails where runsFromJson() would, but needs no memory for the events.
Result<> checkRunsJson(const QByteArray &json);

} // namespace retrylab
