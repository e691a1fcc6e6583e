#include "classroom/results/ziplayout.h"

#include <QDataStream>
#include <QIODevice>
#include <QtEndian>

#include <algorithm>
#include <istream>

// The records and their field offsets are specified in PKWARE's APPNOTE.TXT, section 4.3.

namespace retrylab {

namespace {

constexpr char kZipLocalSignature[] = "PK\3\4";
constexpr char kZipCentralSignature[] = "PK\1\2";
constexpr char kZipEndSignature[] = "PK\5\6";
constexpr qint64 kZipLocalSize = 30;
constexpr qint64 kZipEndSize = 22;
constexpr qint64 kZip64EndSize = 56;
constexpr qint64 kZip64LocatorSize = 20;
constexpr qint64 kZipTailSize = kZip64LocatorSize + kZipEndSize + 0xffff; ///< With the longest comment.
constexpr qint64 kZipLargestStub = 1 << 20;
constexpr quint32 kZip64Marker = 0xffffffff;
constexpr quint16 kZipEncryptedFlag = 1, kZipDescriptorFlag = 8;
constexpr quint16 kZip64FieldId = 1, kZipUnicodePathFieldId = 0x7075;

/// 0 if the field is outside `bytes`.
template<typename Field>
Field zipField(const QByteArray &bytes, qsizetype offset)
{
    return offset >= 0 && offset + qsizetype(sizeof(Field)) <= bytes.size() ? qFromLittleEndian<Field>(bytes.constData() + offset)
                                                                            : 0;
}

/// Includes the field's ID and length. Empty if there is no such field.
QByteArray zipExtraField(const QByteArray &extra, quint16 id)
{
    for (qsizetype at = 0, size = 0; at + 4 <= extra.size(); at += size) {
        size = 4 + zipField<quint16>(extra, at + 2);
        if (zipField<quint16>(extra, at) == id && at + size <= extra.size())
            return extra.mid(at, size);
    }
    return {};
}

/// Interprets the end record at `position`. Only one that ends the file can follow a prefix or a gap.
std::optional<ZipEnd> zipEndAt(std::istream &stream, qint64 position, bool endsFile)
{
    const QByteArray record = bytesAt(stream, position, kZipEndSize);
    quint64 entries = zipField<quint16>(record, 10), size = zipField<quint32>(record, 12), offset = zipField<quint32>(record, 16);
    if (const QByteArray locator = bytesAt(stream, position - kZip64LocatorSize, kZip64LocatorSize);
        locator.startsWith("PK\6\7")) {
        position -= kZip64LocatorSize + kZip64EndSize;
        if (bytesAt(stream, position, 4) != "PK\6\6") // The record has optional data.
            position = zipField<qint64>(locator, 8);
        const QByteArray record64 = bytesAt(stream, position, kZip64EndSize);
        if (!record64.startsWith("PK\6\6"))
            return {};
        entries = zipField<quint64>(record64, 32);
        size = zipField<quint64>(record64, 40);
        offset = zipField<quint64>(record64, 48);
    } else if (offset == kZip64Marker && endsFile) { // Info-ZIP omits the Zip64 records when it writes to a pipe.
        offset = quint64(position) - size;
    }
    if (record.size() < kZipEndSize || size > quint64(position) || offset > quint64(position) - size)
        return {};
    const auto directory = qint64(offset), unaccounted = position - qint64(size) - directory;
    const auto isDirectoryAt = [&stream](qint64 at) { return bytesAt(stream, at, 4) == kZipCentralSignature; };
    if (unaccounted == 0 && (position == 0 || isDirectoryAt(directory)))
        return ZipEnd{0, directory, entries};
    if (endsFile && isDirectoryAt(unaccounted + directory) && !startsWithZipSignature(bytesAt(stream, 0, 4)))
        return ZipEnd{unaccounted, directory, entries};
    if (endsFile && isDirectoryAt(directory))
        return ZipEnd{0, directory, entries};
    return {};
}

struct ZipEntryExtent
{
    quint32 checksum = 0;
    quint64 compressedSize = 0;
    quint64 size = 0;
    qint64 end = 0; ///< Where the next record starts.
};

/// A streamed entry's sizes follow its data. They end at the next header, and the compressed size equals their distance from
/// `data`. Each size has 4 or 8 bytes, and the signature before them is optional.
std::optional<ZipEntryExtent> findZipDescriptor(std::istream &stream, qint64 data)
{
    constexpr qint64 chunkSize = 4096, longestDescriptor = 24;
    for (qint64 start = data - longestDescriptor;; start += chunkSize) {
        const QByteArray chunk = bytesAt(stream, start, longestDescriptor + chunkSize + 3);
        if (chunk.size() <= longestDescriptor)
            return {};
        for (qsizetype at = chunk.indexOf("PK", longestDescriptor); at >= 0; at = chunk.indexOf("PK", at + 1)) {
            if (const QByteArray next = chunk.mid(at, 4); next != kZipLocalSignature && next != kZipCentralSignature)
                continue;
            for (const int width : {8, 4}) {
                const auto sizeAt = [&](qsizetype offset) {
                    return width == 8 ? zipField<quint64>(chunk, offset) : zipField<quint32>(chunk, offset);
                };
                const qsizetype fields = at - 4 - 2 * width;
                const qint64 distance = start + fields - data;
                const quint64 compressed = sizeAt(fields + 4);
                const bool isSigned = distance >= 4 && chunk.mid(fields - 4, 4) == "PK\7\10";
                if (distance >= 0 && (compressed == quint64(distance) || (isSigned && compressed == quint64(distance - 4))))
                    return ZipEntryExtent{zipField<quint32>(chunk, fields), compressed, sizeAt(at - width), start + at};
            }
        }
    }
}

/// Nothing if the file ends before the entry does.
std::optional<ZipEntryExtent> zipEntryExtent(std::istream &stream, const QByteArray &header, const QByteArray &extra, qint64 data)
{
    if ((zipField<quint16>(header, 6) & kZipDescriptorFlag) != 0)
        return findZipDescriptor(stream, data);
    ZipEntryExtent extent{zipField<quint32>(header, 14), zipField<quint32>(header, 18), zipField<quint32>(header, 22), 0};
    const QByteArray zip64 = zipExtraField(extra, kZip64FieldId);
    if (extent.size == kZip64Marker)
        extent.size = zipField<quint64>(zip64, 4);
    if (extent.compressedSize == kZip64Marker)
        extent.compressedSize = zipField<quint64>(zip64, zip64.size() >= 20 ? 12 : 4);
    const qint64 available = streamSize(stream) - data;
    if (available < 0 || extent.compressedSize > quint64(available))
        return {};
    extent.end = data + qint64(extent.compressedSize);
    return extent;
}

/// Leaves out whatever could make libzip reject the directory, such as a UTF-8 flag on a name in another encoding.
void writeZipCentralHeader(QDataStream &out, const QByteArray &header, const QByteArray &name, const QByteArray &extra,
                           const ZipEntryExtent &extent, quint32 offset)
{
    constexpr quint16 version = 20, aesMethod = 99;
    const QByteArray unicodePath = zipExtraField(extra, kZipUnicodePathFieldId);
    const auto method = zipField<quint16>(header, 8);
    out.writeRawData(kZipCentralSignature, 4);
    out << version << version << quint16(zipField<quint16>(header, 6) & kZipEncryptedFlag)
        << (method == aesMethod ? quint16(0) : method) << zipField<quint32>(header, 10) << extent.checksum
        << quint32(extent.compressedSize) << quint32(std::min<quint64>(extent.size, kZip64Marker - 1)) << quint16(name.size())
        << quint16(unicodePath.size());
    out << quint16(0) << quint16(0) << quint16(0) << quint32(0) << offset; // No comment, disk number or attributes.
    out.writeRawData(name.constData(), int(name.size()));
    out.writeRawData(unicodePath.constData(), int(unicodePath.size()));
}

} // namespace

qint64 streamSize(std::istream &stream)
{
    stream.clear();
    return std::max<qint64>(0, stream.seekg(0, std::ios::end).tellg());
}

QByteArray bytesAt(std::istream &stream, qint64 offset, qint64 size)
{
    if (offset < 0)
        return {};
    QByteArray bytes(size, Qt::Uninitialized);
    stream.clear();
    bytes.truncate(stream.seekg(offset).read(bytes.data(), size).gcount());
    return bytes;
}

bool startsWithZipSignature(const QByteArray &bytes)
{
    return bytes.startsWith(kZipLocalSignature) || bytes.startsWith(kZipEndSignature);
}

std::optional<ZipEnd> findZipEnd(std::istream &stream, bool isKnownZip)
{
    const qint64 size = streamSize(stream), start = std::max<qint64>(0, size - kZipTailSize);
    const QByteArray tail = bytesAt(stream, start, size - start);
    for (qsizetype at = tail.indexOf(kZipEndSignature); at >= 0; at = tail.indexOf(kZipEndSignature, at + 1)) {
        const qsizetype next = at + kZipEndSize + zipField<quint16>(tail, at + 20);
        if (const auto end = zipEndAt(stream, start + at, next == tail.size()))
            return tail.mid(next, 4) == kZipLocalSignature ? std::nullopt : end; // More entries follow.
    }
    if (const qsizetype last = tail.lastIndexOf(kZipEndSignature);
        isKnownZip && last >= 0 && !startsWithZipSignature(bytesAt(stream, 0, 4))) {
        const auto end = zipEndAt(stream, start + last, true);
        // After another entry's header, it would be a zip file inside a truncated one.
        if (end && end->prefix <= kZipLargestStub && !bytesAt(stream, 0, end->prefix).contains(kZipLocalSignature))
            return end;
    }
    return {};
}

RebuiltZipDirectory rebuildZipDirectory(std::istream &stream, qint64 prefix, quint16 entryLimit)
{
    RebuiltZipDirectory rebuilt;
    // The padding keeps the end records of nested zip files out of the range in which libzip looks for one.
    rebuilt.bytes.fill('\0', kZipTailSize);
    QDataStream out(&rebuilt.bytes, QIODevice::Append);
    out.setByteOrder(QDataStream::LittleEndian);
    quint16 count = 0;
    for (; count < entryLimit && !rebuilt.isLastEntryTruncated; ++count) {
        const qint64 start = prefix + rebuilt.dataSize;
        const QByteArray header = bytesAt(stream, start, kZipLocalSize);
        if (header.size() < kZipLocalSize || !header.startsWith(kZipLocalSignature))
            break;
        const qint64 nameSize = zipField<quint16>(header, 26), extraSize = zipField<quint16>(header, 28);
        const QByteArray name = bytesAt(stream, start + kZipLocalSize, nameSize);
        const QByteArray extra = bytesAt(stream, start + kZipLocalSize + nameSize, extraSize);
        const auto extent = zipEntryExtent(stream, header, extra, start + kZipLocalSize + nameSize + extraSize);
        if (name.size() < nameSize || (extent && extent->end - prefix + kZipTailSize >= kZip64Marker))
            break;
        writeZipCentralHeader(out, header, name, extra, extent.value_or(ZipEntryExtent()), quint32(rebuilt.dataSize));
        rebuilt.isLastEntryTruncated = !extent;
        if (extent)
            rebuilt.dataSize = extent->end - prefix;
    }
    const auto directorySize = quint32(rebuilt.bytes.size() - kZipTailSize);
    out.writeRawData(kZipEndSignature, 4);
    out << quint32(0) << count << count << directorySize << quint32(rebuilt.dataSize + kZipTailSize) << quint16(0);
    return rebuilt;
}

} // namespace retrylab
