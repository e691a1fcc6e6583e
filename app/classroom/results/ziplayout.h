#pragma once

#include <QByteArray>

#include <iosfwd>
#include <optional>

// What libzip does not do: find a zip file behind other data, and read one whose central directory is missing or invalid.

namespace retrylab {

qint64 streamSize(std::istream &stream);
/// Shorter than `size` at the end of the stream, or if reading fails.
QByteArray bytesAt(std::istream &stream, qint64 offset, qint64 size);

/// The content of a zip file's end record.
struct ZipEnd
{
    qint64 prefix = 0;    ///< The bytes before the zip file that its offsets do not count.
    qint64 directory = 0; ///< The offset of the central directory, after the prefix.
    quint64 entries = 0;
};

bool startsWithZipSignature(const QByteArray &bytes);
/// Ignores the end records of stored zip files inside this one, and anything in a comment that resembles one.
/// Data on both sides is accepted only if `isKnownZip`, because a tar or PDF file that contains a zip file looks the same.
std::optional<ZipEnd> findZipEnd(std::istream &stream, bool isKnownZip);

/// A new central directory, made from the local headers.
struct RebuiltZipDirectory
{
    qint64 dataSize = 0; ///< Of the complete entries, after the prefix.
    QByteArray bytes;    ///< Appending these to the complete entries gives a valid zip file.
    bool isLastEntryTruncated = false;
};

/// Follows the local headers from `prefix` until one is missing, or there are `entryLimit` entries, or 4 GB of data.
RebuiltZipDirectory rebuildZipDirectory(std::istream &stream, qint64 prefix, quint16 entryLimit);

} // namespace retrylab
