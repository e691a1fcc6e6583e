#include "export/runfile/runfile.h"

#include "export/runfile/runjson.h"
#include "model/design/verdict.h"
#include "model/history/moment.h"
#include "model/history/runfacts.h"
#include "model/history/safety.h"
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
    const bool isCompressed = data.startsWith('"');
    return {version, isCompressed ? QByteArray::fromBase64(data) : data, isCompressed}; // Decoding skips the quotes.
}

RunPayload payloadOfFile(const QByteArray &bytes)
{
    const qsizetype end = bytes.left(runFileMark.size() + 10).indexOf('\n');
    if (end < 0)
        return {};
    return {bytes.mid(runFileMark.size(), end - runFileMark.size()).toInt(), bytes.mid(end + 1)};
}

QByteArray packedParts(const QByteArray &json)
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::Append);
    for (qsizetype at = 0; at < json.size(); at += kPart)
        out << qCompress(json.mid(at, kPart));
    return bytes;
}

QByteArray packedFile(const QByteArray &json)
{
    return runFileMark.toByteArray() + QByteArray::number(runFileVersion) + '\n' + packedParts(json);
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
    if (!kill && moment.firstLostReply())
        return RunFileText::tr("%1: %2").arg(ran.design.title(), lostReplyLabel(ran.design));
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
    const bool namesFault = moment.kill() || moment.firstLostReply();
    return (namesFault ? RunFileText::tr("%1, %2") : RunFileText::tr("%1: %2")).arg(killedText(moment), end);
}

QByteArray writeRuns(const QList<SavedRun> &runs)
{
    return packedFile(runsToJson(runs, std::numeric_limits<qsizetype>::max()).value_or(QByteArray()));
}

QByteArray compressedJson(const QByteArray &json)
{
    return '"' + packedParts(json).toBase64() + '"';
}

QByteArray runsElement(QByteArray json, bool isCompressed)
{
    // Escaping "<" prevents a JSON string from closing the element.
    return kElement.toByteArray() + QByteArray::number(runFileVersion) + "\">" +
           (isCompressed ? compressedJson(json) : json.replace('<', "\\u003c")) + kElementEnd.toByteArray();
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
        auto runs = runsFromJson(*json, found.version);
        if (runs)
            return runs;
        const Result<QString> text = isPage ? decodedText(bytes) : QString();
        return loadError(path, text ? runs.error().text() : text.error().text());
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
    QByteArray bytes = packedFile(*json);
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
