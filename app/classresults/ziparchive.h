#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QList>

#include <iosfwd>

namespace retrylab {

/// Reads members of a zip file into memory, using minizip. Nothing is extracted to disk.
/// Errors give only the reason; the caller names the file.
class ZipArchive
{
public:
    struct Entry
    {
        QByteArray name; ///< As stored, in any encoding. Truncated to 1,024 bytes.
        quint64 size = 0;
        quint64 compressedSize = 0;
        bool isEncrypted = false;
        bool isSupported = false; ///< Stored or deflated.
        quint64 offset = 0;       ///< In the central directory.
    };

    static constexpr qsizetype kSignatureSize = 4;
    static bool hasSignature(const QByteArray &start);

    /// The stream must be seekable and outlive the archive.
    explicit ZipArchive(std::istream &stream);
    ~ZipArchive();
    Q_DISABLE_COPY_MOVE(ZipArchive)

    /// The first `limit` entries, including folders.
    Result<QList<Entry>> entries(qsizetype limit);
    /// The first `limit` bytes of an entry. The checksum is verified if that is all of it.
    Result<QByteArray> read(const Entry &entry, qsizetype limit);

private:
    void *m_zip = nullptr;
    quint64 m_size = 0;
};

} // namespace retrylab
