#pragma once

#include "classroom/results/nameencoding.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <filesystem>

struct zip;

namespace retrylab {

inline bool isZipName(QStringView name)
{
    return name.endsWith(u".zip", Qt::CaseInsensitive);
}

inline constexpr qsizetype kZipSignatureSize = 4;
bool startsWithZipSignature(const QByteArray &bytes);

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
        QByteArray undecodedName = {}; ///< Empty if the name is UTF-8.
    };

    explicit ZipArchive(const std::filesystem::path &path);
    explicit ZipArchive(QByteArray bytes);
    ~ZipArchive();
    Q_DISABLE_COPY_MOVE(ZipArchive)

    /// False if the zip file is incomplete or corrupt.
    bool isOpen() const { return m_zip != nullptr; }
    qint64 entryCount() const;
    /// Includes folders. If libzip finds a name that is not UTF-8, `encoding` applies to all that are not declared as UTF-8.
    QList<Entry> entries(NameEncoding encoding) const;
    /// The first `limit` bytes of an entry. The checksum is verified if that is all of it.
    Result<QByteArray> read(const Entry &entry, qsizetype limit) const;

private:
    QByteArray m_bytes;
    quint64 m_size = 0;
    zip *m_zip = nullptr;
};

} // namespace retrylab
