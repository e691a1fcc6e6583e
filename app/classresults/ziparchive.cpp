#include "classresults/ziparchive.h"

#include "i18n/contexts.h"

#include <minizip/unzip.h>

#include <algorithm>
#include <array>
#include <istream>

namespace retrylab {

namespace {

zlib_filefunc64_def zipCallbacksFor(std::istream &stream)
{
    zlib_filefunc64_def io{};
    io.opaque = &stream;
    io.zopen64_file = [](void *opaque, const void *, int) { return opaque; };
    io.zread_file = [](void *, void *file, void *buffer, uLong size) {
        return uLong(static_cast<std::istream *>(file)->read(static_cast<char *>(buffer), std::streamsize(size)).gcount());
    };
    io.ztell64_file = [](void *, void *file) { return ZPOS64_T(static_cast<std::istream *>(file)->tellg()); };
    io.zseek64_file = [](void *, void *file, ZPOS64_T offset, int origin) {
        auto &in = *static_cast<std::istream *>(file);
        const auto from = origin == ZLIB_FILEFUNC_SEEK_SET   ? std::ios::beg
                          : origin == ZLIB_FILEFUNC_SEEK_CUR ? std::ios::cur
                                                             : std::ios::end;
        in.clear();
        return in.seekg(std::streamoff(offset), from) ? 0L : -1L;
    };
    io.zclose_file = [](void *, void *) { return 0; };
    io.zerror_file = [](void *, void *file) { return int(static_cast<std::istream *>(file)->fail()); };
    return io;
}

Error damagedZip()
{
    return {ErrorCode::BadArgument, LessonText::tr("The zip file is empty, incomplete or corrupt. Get a new copy."), {}};
}

} // namespace

bool ZipArchive::hasSignature(const QByteArray &start)
{
    return start.startsWith("PK\3\4") || start.startsWith("PK\5\6");
}

ZipArchive::ZipArchive(std::istream &stream)
{
    stream.clear();
    m_size = quint64(stream.seekg(0, std::ios::end).tellg());
    zlib_filefunc64_def io = zipCallbacksFor(stream);
    m_zip = unzOpen2_64("", &io);
}

ZipArchive::~ZipArchive()
{
    if (m_zip)
        unzClose(m_zip);
}

Result<QList<ZipArchive::Entry>> ZipArchive::entries(qsizetype limit)
{
    if (!m_zip)
        return damagedZip();
    QList<Entry> all;
    quint64 unclaimed = m_size;
    for (int status = unzGoToFirstFile(m_zip); status != UNZ_END_OF_LIST_OF_FILE && all.size() < limit;
         status = unzGoToNextFile(m_zip)) {
        unz_file_info64 info{};
        std::array<char, 1025> name{};
        if (status != UNZ_OK ||
            unzGetCurrentFileInfo64(m_zip, &info, name.data(), name.size() - 1, nullptr, 0, nullptr, 0) != UNZ_OK)
            return damagedZip();
        if (info.compressed_size > unclaimed) // Overlapping entries would have the same bytes read again and again.
            return damagedZip();
        unclaimed -= info.compressed_size;
        all.append({QByteArray(name.data()), info.uncompressed_size, info.compressed_size, (info.flag & 1) != 0,
                    info.compression_method == 0 || info.compression_method == Z_DEFLATED, unzGetOffset64(m_zip)});
    }
    return all;
}

Result<QByteArray> ZipArchive::read(const Entry &entry, qsizetype limit)
{
    if (entry.isEncrypted)
        return Error{ErrorCode::BadArgument, LessonText::tr("The file is password-protected. Extract it first."), {}};
    if (!entry.isSupported)
        return Error{
            ErrorCode::BadArgument, LessonText::tr("The file uses an unsupported compression method. Extract it first."), {}};
    if (unzSetOffset64(m_zip, entry.offset) != UNZ_OK || unzOpenCurrentFile(m_zip) != UNZ_OK)
        return damagedZip();
    QByteArray bytes(qsizetype(std::min(entry.size, quint64(limit))), Qt::Uninitialized);
    const int count = unzReadCurrentFile(m_zip, bytes.data(), unsigned(bytes.size()));
    if (unzCloseCurrentFile(m_zip) != UNZ_OK || count != bytes.size())
        return damagedZip();
    return bytes;
}

} // namespace retrylab
