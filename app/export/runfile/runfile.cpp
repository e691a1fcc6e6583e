#include "export/runfile/runfile.h"

#include "export/runfile/runjson.h"
#include "model/design/verdict.h"
#include "model/history/moment.h"
#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/trafficscore.h"
#include "support/files/atomicwrite.h"
#include "support/files/filekind.h"
#include "support/files/textfile.h"

#include <QCoreApplication>
#include <QDataStream>
#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <zlib.h>

#include <algorithm>
#include <limits>
#include <new>
#include <utility>

namespace retrylab {

namespace {

struct RunFileText
{
    Q_DECLARE_TR_FUNCTIONS(RunFile)
};

constexpr QByteArrayView kElement = pageRunsMark, kElementEnd{"</script>"};
/// Bytes in one part, before and after compression.
constexpr qsizetype kPart = 256 * 1024, kLongestPart = kPart + 1024;
constexpr int kCompressedPageVersion = 11;
constexpr qsizetype kMaxParts = maxRunFileBytes / kPart;

Error loadError(const QString &path, const QString &why)
{
    return {ErrorCode::BadArgument, RunFileText::tr("Cannot load runs from %1: %2").arg(path, why), {}};
}

QString sizeLimitText(qsizetype bytes)
{
    return RunFileText::tr("it exceeds the limit of %1 MiB of uncompressed data").arg(bytes >> 20);
}

/// The format version, and the data that follows it.
struct RunPayload
{
    int version = 0;
    QByteArray data = {};
    bool isCompressed = true;
};

RunPayload payloadOfPage(const QByteArray &page)
{
    const auto decoded = textOf(page);
    const QByteArray bytes = decoded ? decoded->toUtf8() : page; // The invalid bytes may be outside the element.
    const qsizetype from = bytes.indexOf(kElement) + kElement.size();
    const qsizetype text = bytes.indexOf("\">", from), to = bytes.indexOf(kElementEnd, text);
    if (from < kElement.size() || text < 0 || to < 0)
        return {};
    const int version = bytes.mid(from, text - from).toInt();
    const QByteArray data = bytes.mid(text + 2, to - text - 2);
    const bool isCompressed = version >= kCompressedPageVersion && data.startsWith('"');
    return {version, isCompressed ? QByteArray::fromBase64(data) : data, isCompressed}; // Decoding skips the quotes.
}

RunPayload payloadOfFile(const QByteArray &bytes)
{
    const qsizetype end = bytes.left(runFileMark.size() + 10).indexOf('\n');
    if (end < 0)
        return {};
    return {bytes.mid(runFileMark.size(), end - runFileMark.size()).toInt(), bytes.mid(end + 1)};
}

bool storesMissingEvidence(const Event &event)
{
    return event.cut &&
           std::ranges::any_of(event.cut->outcomes, [](const CutOutcome &one) { return one.missingEvidence != Qualifier::None; });
}

bool storesHarmsOfCut(const Event &event)
{
    return event.cut && std::ranges::any_of(event.cut->outcomes, [](const CutOutcome &one) {
               return !one.causes.isEmpty() || !one.otherHarms.isEmpty() || one.result.verdict == Verdict::ReusedId ||
                      one.result.verdictAfterKill == Verdict::ReusedId;
           });
}

bool baselineHas(const Recording &run, const QList<RequestState> &states)
{
    return run.baseline &&
           std::ranges::any_of(states, [&run](RequestState state) { return run.baseline->score.count(state) > 0; });
}

bool needsVersion8(const Recording &run)
{
    return std::ranges::any_of(run.events, storesHarmsOfCut) ||
           baselineHas(run, {RequestState::ReusedId, RequestState::DuplicatedAndLost, RequestState::Unanswered});
}

bool needsVersion9(const Recording &run)
{
    return run.experiment.script.followUps.contains(FollowUp::RetryAlone) || run.experiment.file.checkpointsEachCommit;
}

/// Version 3 added orders, traffic and the fault's target. Version 4 added text slides, names, questions and slide options.
/// Version 5 added the missing evidence of power-cut outcomes. Version 6 added kills anywhere and the baseline of traffic.
/// Version 7 added comparisons and the selected request. Version 8 added the causes of power-cut outcomes, and reused IDs and
/// several harms in those and in a baseline, which can also have unanswered requests. Version 9 added the follow-up
/// "retry-alone", a checkpoint after each commit, and the slide with the table of guarantees. Version 10 added repaired,
/// uncertain and deleted requests in a baseline. Version 11 added the title of an answer, and compression in a web page.
/// Version 12 added the picture of a commit.
QByteArray versionFor(const QList<SavedRun> &runs)
{
    int version = 2;
    for (const SavedRun &run : runs) {
        const Experiment &experiment = run.recording.experiment;
        if (run.commitCut)
            version = 12;
        else if (!run.answerTitle.isEmpty())
            version = std::max(version, 11);
        else if (baselineHas(run.recording, {RequestState::Repaired, RequestState::Uncertain, RequestState::Deleted}))
            version = std::max(version, 10);
        else if (run.isGuaranteeTable() || needsVersion9(run.recording) || (run.comparedRun && needsVersion9(*run.comparedRun)))
            version = std::max(version, 9);
        else if (needsVersion8(run.recording) || (run.comparedRun && needsVersion8(*run.comparedRun)))
            version = std::max(version, 8);
        else if (run.comparedRun || (run.options && run.options->request != -1))
            version = std::max(version, 7);
        else if (experiment.fault.place.isAnywhere() || run.recording.baseline)
            version = std::max(version, 6);
        else if (std::ranges::any_of(run.recording.events, storesMissingEvidence))
            version = std::max(version, 5);
        else if (run.isText() || run.options || !run.name.isEmpty() || !run.question.isEmpty())
            version = std::max(version, 4);
        else if (experiment.workload != ClientWorkload::Copies || experiment.fault.target != FaultTarget() ||
                 experiment != withoutTraffic(experiment))
            version = std::max(version, 3);
    }
    return QByteArray::number(version);
}

QByteArray packedParts(const QByteArray &json)
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::Append);
    for (qsizetype at = 0; at < json.size(); at += kPart)
        out << qCompress(json.mid(at, kPart));
    return bytes;
}

QByteArray packedFile(const QByteArray &json, const QByteArray &version)
{
    return runFileMark.toByteArray() + version + '\n' + packedParts(json);
}

/// False unless the stream has exactly this size. qUncompress() would grow its buffer without limit, and print warnings.
bool inflateExactly(QByteArrayView compressed, char *into, qsizetype size)
{
    z_stream stream{};
    stream.next_in = reinterpret_cast<Bytef *>(const_cast<char *>(compressed.data()));
    stream.avail_in = uInt(compressed.size());
    stream.next_out = reinterpret_cast<Bytef *>(into);
    stream.avail_out = uInt(size);
    const bool isComplete = inflateInit(&stream) == Z_OK && inflate(&stream, Z_FINISH) == Z_STREAM_END && stream.avail_out == 0;
    inflateEnd(&stream);
    return isComplete;
}

/// Each part has its length, its uncompressed length and a zlib stream. All lengths are checked before decompressing.
Result<QByteArray> unpacked(QByteArrayView rest, const QString &path)
{
    constexpr qsizetype kPrefix = sizeof(quint32);
    const auto prefixOf = [](QByteArrayView bytes) -> qsizetype {
        return bytes.size() < kPrefix ? 0 : qFromBigEndian<quint32>(bytes.data());
    };
    const Error damaged = loadError(path, RunFileText::tr("the file is corrupt"));
    QList<QByteArrayView> parts;
    qsizetype total = 0;
    while (const qsizetype length = prefixOf(rest)) { // Zero padding ends the file.
        if (length <= kPrefix || length > std::min(kLongestPart, rest.size() - kPrefix))
            return damaged;
        parts.append(rest.sliced(kPrefix, length));
        rest = rest.sliced(kPrefix + length);
        total += prefixOf(parts.constLast());
        if (total > maxRunFileBytes || parts.size() > kMaxParts)
            return loadError(path, sizeLimitText(maxRunFileBytes));
    }
    QByteArray json(total, Qt::Uninitialized);
    char *into = json.data();
    for (const QByteArrayView part : std::as_const(parts)) {
        if (!inflateExactly(part.sliced(kPrefix), into, prefixOf(part)))
            return damaged;
        into += prefixOf(part);
    }
    return json;
}

/// The design and the actual kill point, which differs from the planned one after a manual kill.
QString killedText(const Moment &moment)
{
    const Experiment &ran = moment.experiment();
    const auto &kill = moment.kill();
    if (ran.isTraffic())
        return (kill && kill->powerCut ? RunFileText::tr("%1: traffic with a simulated power cut")
                                       : RunFileText::tr("%1: traffic"))
            .arg(ran.design.title());
    if (!kill || kill->step < 0)
        return ran.design.title();
    return (kill->powerCut ? RunFileText::tr("%1: simulated power cut %2") : RunFileText::tr("%1: killed %2"))
        .arg(ran.design.title(), killLabel(killedWhere(ran, kill->step, kill->op, kill->relay)));
}

} // namespace

QString nameOf(const Recording &run)
{
    return killedText(endOf(run));
}

QString labelOf(const Recording &run)
{
    return labelOf(endOf(run));
}

QString labelOf(const Moment &moment)
{
    if (!moment.hasEnded())
        return killedText(moment);
    QString end = verdictLabel(judgementOf(moment));
    if (moment.deletedRecords() > 0) // Otherwise the kill would seem to be the cause.
        end = RunFileText::tr("records deleted, %1").arg(end);
    return moment.kill() ? RunFileText::tr("%1, %2").arg(killedText(moment), end)
                         : RunFileText::tr("%1: %2").arg(killedText(moment), end);
}

QByteArray writeRuns(const QList<SavedRun> &runs)
{
    return packedFile(runsToJson(runs, std::numeric_limits<qsizetype>::max()).value_or(QByteArray()), versionFor(runs));
}

QByteArray compressedJson(const QByteArray &json)
{
    return '"' + packedParts(json).toBase64() + '"';
}

QByteArray runsElement(const QList<SavedRun> &runs, QByteArray json, bool isCompressed)
{
    const QByteArray version = isCompressed ? QByteArray::number(std::max(kCompressedPageVersion, versionFor(runs).toInt()))
                                            : versionFor(runs);
    // Escaping "<" prevents a JSON string from closing the element.
    return kElement.toByteArray() + version + "\">" + (isCompressed ? compressedJson(json) : json.replace('<', "\\u003c")) +
           kElementEnd.toByteArray();
}

Result<QList<SavedRun>> readRuns(const QByteArray &bytes, const QString &path)
{
    const bool isPage = !bytes.startsWith(runFileMark);
    if (isPage && bytes.size() > maxOpenedPageBytes)
        return loadError(path, sizeLimitText(maxOpenedPageBytes));
    try {
        const RunPayload found = isPage ? payloadOfPage(bytes) : payloadOfFile(bytes);
        if (found.version < 1)
            return loadError(path, RunFileText::tr("not a file of saved runs"));
        if (found.version > runFileVersion)
            return Error{ErrorCode::NewerLabFile, path, {}};
        const Result<QByteArray> json = found.isCompressed ? unpacked(found.data, path) : Result<QByteArray>(found.data);
        if (!json)
            return json.error();
        auto runs = runsFromJson(*json);
        if (!runs)
            return loadError(path, runs.error().text());
        return runs;
    } catch (const std::bad_alloc &) { // A file close to the limits needs several hundred MB.
        return loadError(path, RunFileText::tr("there is not enough memory to open it"));
    }
}

bool isRunFile(const QString &path)
{
    if (const FileKind kind = kindOfFile(path); kind != FileKind::Other && kind != FileKind::Page)
        return kind == FileKind::Runs;
    QFile page(path);
    return QFileInfo(path).isFile() && page.open(QIODevice::ReadOnly) && mayBePage(page.peek(4096)) &&
           payloadOfPage(page.read(maxOpenedPageBytes)).version > 0;
}

Result<QList<SavedRun>> loadRuns(const QString &path)
{
    if (!QFileInfo::exists(path))
        return Error{ErrorCode::FileMissing, path, {}};
    const Error otherKind = loadError(path, RunFileText::tr("not a file of saved runs"));
    if (!QFileInfo(path).isFile() || kindOfFile(path) == FileKind::Database)
        return otherKind;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::FileNotReadable, path, file.errorString()};
    const QByteArray start = file.peek(4096);
    if (!start.startsWith(runFileMark) && !mayBePage(start))
        return otherKind;
    const qsizetype limit = start.startsWith(runFileMark) ? maxRunFileBytes : maxOpenedPageBytes;
    const qint64 size = file.size();
    if (size > limit)
        return loadError(path, sizeLimitText(limit));
    return readRuns(file.read(size), path);
}

Result<QByteArray> runFileData(const QList<SavedRun> &runs, const QString &path)
{
    const auto notSaved = [&path](const QString &why) {
        return Error{ErrorCode::BadArgument,
                     RunFileText::tr("%1 was not saved, because it would be impossible to reopen: %2.").arg(path, why),
                     {}};
    };
    auto json = runsToJson(runs, maxRunFileBytes);
    if (!json)
        return notSaved(sizeLimitText(maxRunFileBytes));
    QByteArray bytes = packedFile(*json, versionFor(runs));
    if (const auto readable = checkRunsJson(*json); !readable)
        return notSaved(readable.error().text());
    return bytes;
}

Result<> saveRuns(const QList<SavedRun> &runs, const QString &path)
{
    const auto bytes = runFileData(runs, path);
    return bytes ? writeWhole(path, *bytes) : bytes.error();
}

} // namespace retrylab
