#pragma once

#include "export/runfile/slideoptions.h"
#include "guarantees/guarantee.h"
#include "model/events/event.h"
#include "model/history/commitanalysis.h"
#include "support/files/filekind.h"

#include <QByteArray>

// The file format of saved runs: a header line, then JSON, compressed in parts.
//
//   retrylab-runs 13
//   {"runs": [{"words": "…", "file": "lab.sqlite", "experiment": {…}, "events": [{"kind": "run-started", …}, …]}, …]}
//
// experimentjson.h and eventjson.h list the fields; default values are omitted. A web page (webpage/) embeds the same JSON
// and can be opened too. A comparison is two entries, of which the first has "comparedWithNext": true.
namespace retrylab {

class Moment;

inline constexpr int runFileVersion = 13;
/// Limits for one file, applied when saving and when opening. The size limit also applies after decompression.
inline constexpr qsizetype maxRunFileBytes = qsizetype(256) << 20;
inline constexpr qsizetype maxRunFileRuns = 10'000, maxRunFileEvents = 500'000, maxRunFileValues = 10'000'000;

/// One step of a lecture: a recorded run and its texts, or a slide with only text. Empty texts have defaults; see slideOf().
struct SavedRun
{
    Recording recording;
    QString words = {}; ///< The caption, or the body of a text slide.
    QString conclusion = {};
    QString scenario = {}; ///< The ID of the scenario that it ran, if any.
    QString name = {};
    QString question = {};
    std::optional<SlideOptions> options = {};
    std::optional<Recording> comparedRun = {}; ///< The other run of a comparison, shown first. Traffic has a baseline instead.
    /// The results on a slide with the table of guarantees. They are searched for each export, and never saved.
    std::optional<GuaranteeTable> guarantees = {};
    QString answerTitle = {};
    std::optional<CommitCut> commitCut = {}; ///< Adds the picture of a commit to a text slide.
    /// The contents of that picture. They are computed for each export, and never saved.
    std::shared_ptr<const CommitAnalysis> commit = {};

    bool isText() const { return recording.events.isEmpty(); }
    bool isGuaranteeTable() const { return isText() && scenario == u"guarantees"; }
};

/// "effect first, record later: killed before INSERT requests", in the current language.
QString nameOf(const Recording &run);
/// The name and the outcome: "…, ×2 duplicate".
QString labelOf(const Recording &run);
/// The part of the label that is known at this moment.
QString labelOf(const Moment &moment);

/// For privacy, stores the lab file's name without its folder.
QByteArray writeRuns(const QList<SavedRun> &runs);
/// For a web page: the JSON as a JSON string with its compressed parts in Base64. Each part has its length and its uncompressed
/// length, as 32-bit big-endian numbers, and a zlib stream. The first length includes the second.
QByteArray compressedJson(const QByteArray &json);
/// The runs as a script element for a web page. `json` is the result of runsToJson().
QByteArray runsElement(QByteArray json, bool isCompressed);
/// Accepts a run file or a web page. path is used only in error messages.
Result<QList<SavedRun>> readRuns(const QByteArray &bytes, const QString &path);

/// Reads the first bytes through SQLite, because closing a descriptor of an open lab file would release its POSIX locks.
bool isRunFile(const QString &path);
Result<QList<SavedRun>> loadRuns(const QString &path);
/// Like writeRuns(), but fails unless loadRuns() would accept the result. path is used only in error messages.
Result<QByteArray> runFileData(const QList<SavedRun> &runs, const QString &path);
/// Writes runFileData().
Result<> saveRuns(const QList<SavedRun> &runs, const QString &path);

} // namespace retrylab
