#pragma once

#include "history/moment.h"

#include <QByteArray>

// Runs as a file, to be kept, shown again and given on: a line that says so, then JSON, compressed in parts.
//
//   retrylab-runs 1
//   {"runs": [{"words": "…", "file": "lab.sqlite", "experiment": {…}, "events": [{"kind": "run-started", …}, …]}, …]}
//
// The fields are those of experimentfields.h and eventfields.h; what is as usual is left out. A web page of runs (webpage/) has
// the same JSON in it, and is read as well.
namespace retrylab {

inline constexpr int runFileVersion = 1;
/// Limits for one file, applied when saving and when opening. The size limit also applies after decompression.
inline constexpr qsizetype maxRunFileBytes = qsizetype(256) << 20;
inline constexpr qsizetype maxRunFileRuns = 10'000, maxRunFileEvents = 500'000, maxRunFileValues = 10'000'000;
/// The largest web page that is read. A browser or editor may have saved it in a longer form.
inline constexpr qsizetype maxOpenedPageBytes = qsizetype(16) << 20;

/// A run that is kept, with a line of words for whoever sees it.
struct SavedRun
{
    Recording recording;
    QString words = {};
};

/// "effect first, record later: killed before INSERT requests", in the present language.
QString nameOf(const Recording &run);
/// The same with how it ended: "…, ×2 duplicate".
QString labelOf(const Recording &run);
/// As much of it as this moment shows.
QString labelOf(const Moment &moment);

/// Of the lab file only the name is kept: the folders are nobody's business.
QByteArray writeRuns(const QList<SavedRun> &runs);
/// As an element of a web page; nothing if the JSON is longer than maxBytes.
std::optional<QByteArray> runsElement(const QList<SavedRun> &runs, qsizetype maxBytes);
/// Refuses what is no such file. path: for the complaint.
Result<QList<SavedRun>> readRuns(const QByteArray &bytes, const QString &path);

/// By its first bytes, which SQLite reads: closing a lab file that is open here would let go of its locks.
bool isRunFile(const QString &path);
/// The same from and to a file.
Result<QList<SavedRun>> loadRuns(const QString &path);
/// Writes nothing unless loadRuns() would accept the file.
Result<> saveRuns(const QList<SavedRun> &runs, const QString &path);

} // namespace retrylab
