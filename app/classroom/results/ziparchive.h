#pragma once

#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <iosfwd>
#include <memory>

struct zip;

namespace retrylab {

inline bool isZipName(QStringView name)
{
    return name.endsWith(u".zip", Qt::CaseInsensitive);
}

/// Reads members of a zip file into memory, using libzip. Nothing is extracted to disk.
/// Errors give only the reason; the caller names the file.
class ZipArchive
{
public:
    struct Entry
    {
        QString name; ///< In NFC, with "/" as the separator. Truncated to 1,024 characters.
        quint64 size = 0;
        quint64 compressedSize = 0;
        QString problem; ///< Why the entry cannot be read, as far as the directory shows.
        quint64 index = 0;
        quint32 crc = 0;
    };

    /// Judges by content. Also true for a damaged zip file, and for one behind other data, such as a self-extracting program.
    static bool isZip(std::istream &stream, bool hasZipExtension);

    /// The stream must be seekable and outlive the archive.
    ZipArchive(std::istream &stream, quint16 entryLimit);
    ~ZipArchive();
    Q_DISABLE_COPY_MOVE(ZipArchive)

    /// If so, the entries are not listed.
    bool exceedsEntryLimit() const { return m_exceedsEntryLimit; }
    /// Whether entries may be missing, as after an interrupted download. Those before the damage are listed.
    bool isIncomplete() const { return m_isIncomplete; }
    /// Includes folders. Empty if the zip file is empty or unreadable.
    const QList<Entry> &entries() const { return m_entries; }
    /// The first `limit` bytes of an entry. The checksum is verified if that is all of it.
    Result<QByteArray> read(const Entry &entry, qsizetype limit);

private:
    struct Source;

    bool open();
    void listEntries();

    std::unique_ptr<Source> m_source;
    zip *m_zip = nullptr;
    QList<Entry> m_entries;
    bool m_exceedsEntryLimit = false;
    bool m_isIncomplete = false;
};

} // namespace retrylab
