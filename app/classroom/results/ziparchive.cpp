#include "classroom/results/ziparchive.h"

#include "classroom/results/filenames.h"
#include "classroom/results/ziplayout.h"
#include "support/i18n/contexts.h"

#include <QStringList>

#include <zip.h>

#include <algorithm>
#include <cstring>
#include <istream>

namespace retrylab {

namespace {

constexpr qsizetype kZipNameLimit = 1024;

QString damagedZipEntryText()
{
    return LessonText::tr("The file's data in the zip file is incomplete or corrupt. Get a new copy.");
}

/// Every package supports the same methods, whichever others its libzip has.
QString zipEntryProblem(const zip_stat_t &info)
{
    QStringList problems;
    if (info.encryption_method != ZIP_EM_NONE)
        problems << LessonText::tr("The file is password-protected. Extract it first.");
    if (info.comp_method != ZIP_CM_STORE && info.comp_method != ZIP_CM_DEFLATE)
        problems << LessonText::tr("The file uses an unsupported compression method. Extract it first.");
    return problems.join(u' ');
}

} // namespace

/// What libzip reads: a part of the stream, followed by a rebuilt directory if there is one.
struct ZipArchive::Source
{
    std::istream &stream;
    qint64 start = 0;
    qint64 size = 0;
    QByteArray appended = {};
    qint64 position = 0;
    zip_error_t error = {};

    qint64 totalSize() const { return size + appended.size(); }

    zip_int64_t read(char *buffer, qint64 wanted)
    {
        const QByteArray bytes = position < size ? bytesAt(stream, start + position, std::min(wanted, size - position))
                                                 : appended.mid(position - size, wanted);
        std::memcpy(buffer, bytes.constData(), std::size_t(bytes.size()));
        position += bytes.size();
        return bytes.size();
    }

    zip_int64_t seek(void *arguments, zip_uint64_t length)
    {
        const zip_int64_t target = zip_source_seek_compute_offset(position, totalSize(), arguments, length, &error);
        if (target < 0)
            return -1;
        position = target;
        return 0;
    }

    static zip_int64_t execute(void *self, void *data, zip_uint64_t length, zip_source_cmd_t command)
    {
        Source &source = *static_cast<Source *>(self);
        switch (command) {
        case ZIP_SOURCE_SUPPORTS: return ZIP_SOURCE_SUPPORTS_SEEKABLE;
        case ZIP_SOURCE_OPEN: source.position = 0; return 0;
        case ZIP_SOURCE_READ: return source.read(static_cast<char *>(data), qint64(length));
        case ZIP_SOURCE_SEEK: return source.seek(data, length);
        case ZIP_SOURCE_TELL: return source.position;
        case ZIP_SOURCE_STAT:
            static_cast<zip_stat_t *>(data)->size = source.totalSize();
            static_cast<zip_stat_t *>(data)->valid |= ZIP_STAT_SIZE;
            return sizeof(zip_stat_t);
        case ZIP_SOURCE_ERROR: return zip_error_to_data(&source.error, data, length);
        case ZIP_SOURCE_CLOSE:
        case ZIP_SOURCE_FREE: return 0;
        default: zip_error_set(&source.error, ZIP_ER_OPNOTSUPP, 0); return -1;
        }
    }
};

bool ZipArchive::isZip(std::istream &stream, bool hasZipExtension)
{
    return startsWithZipSignature(bytesAt(stream, 0, 4)) || findZipEnd(stream, hasZipExtension);
}

ZipArchive::ZipArchive(std::istream &stream, quint16 entryLimit) : m_source(new Source{stream})
{
    const std::optional<ZipEnd> end = findZipEnd(stream, true);
    m_exceedsEntryLimit = end && end->entries > entryLimit;
    if (m_exceedsEntryLimit)
        return;
    m_source->start = end ? end->prefix : 0;
    m_source->size = streamSize(stream) - m_source->start;
    bool isLastEntryTruncated = false;
    if (!end || !open()) {
        const RebuiltZipDirectory rebuilt = rebuildZipDirectory(stream, m_source->start, entryLimit + 1);
        m_source->size = rebuilt.dataSize;
        m_source->appended = rebuilt.bytes;
        isLastEntryTruncated = rebuilt.isLastEntryTruncated;
        m_isIncomplete = !open() || !end || end->directory != rebuilt.dataSize;
    }
    m_exceedsEntryLimit = m_zip && zip_get_num_entries(m_zip, 0) > entryLimit;
    if (m_zip && !m_exceedsEntryLimit)
        listEntries();
    if (isLastEntryTruncated && !m_entries.isEmpty()) {
        QString &problem = m_entries.last().problem;
        problem = (damagedZipEntryText() + u' ' + problem).trimmed();
    }
}

ZipArchive::~ZipArchive()
{
    if (m_zip)
        zip_discard(m_zip);
}

bool ZipArchive::open()
{
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t *source = zip_source_function_create(&Source::execute, m_source.get(), &error);
    m_zip = source ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    if (!m_zip)
        zip_source_free(source);
    zip_error_fini(&error);
    return m_zip != nullptr;
}

void ZipArchive::listEntries()
{
    QList<QByteArray> undeclared;
    QList<qsizetype> undeclaredIndices;
    // Overlapping entries would have the same bytes read again and again. The slack lets one wrong size affect no other entry.
    const auto size = quint64(m_source->size);
    quint64 unclaimed = 2 * size;
    for (qint64 index = 0, count = zip_get_num_entries(m_zip, 0); index < count; ++index) {
        zip_stat_t info;
        zip_stat_init(&info);
        const bool isValid = zip_stat_index(m_zip, index, ZIP_FL_ENC_RAW, &info) == 0 &&
                             info.comp_size <= std::min(size, unclaimed);
        // libzip has applied field 0x7075. In strict mode, it converts every name that is not ASCII or declared as UTF-8.
        QByteArray name(info.name);
        const bool isDeclared = name == zip_get_name(m_zip, index, ZIP_FL_ENC_STRICT);
        name.replace('\\', '/');
        if (!isDeclared) {
            undeclared << name;
            undeclaredIndices << index;
        }
        unclaimed -= isValid ? info.comp_size : 0;
        m_entries << (isValid ? Entry{QString::fromUtf8(name), info.size, info.comp_size, zipEntryProblem(info), quint64(index),
                                      info.crc}
                              : Entry{QString::fromUtf8(name), 0, 0, damagedZipEntryText(), quint64(index)});
    }
    const QStringList decoded = decodeFileNames(undeclared, FileNameOrigin::Zip);
    for (qsizetype i = 0; i < decoded.size(); ++i)
        m_entries[undeclaredIndices[i]].name = decoded[i];
    for (Entry &entry : m_entries)
        entry.name = entry.name.left(kZipNameLimit).normalized(QString::NormalizationForm_C);
}

Result<QByteArray> ZipArchive::read(const Entry &entry, qsizetype limit)
{
    const auto refuse = [](const QString &reason) { return Error{ErrorCode::BadArgument, reason, {}}; };
    if (!entry.problem.isEmpty())
        return refuse(entry.problem);
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t *)> file(zip_fopen_index(m_zip, entry.index, 0), zip_fclose);
    QByteArray bytes(qsizetype(std::min(entry.size, quint64(limit))), Qt::Uninitialized);
    if (!file || zip_fread(file.get(), bytes.data(), bytes.size()) != bytes.size())
        return refuse(damagedZipEntryText());
    // libzip verifies the checksum when a read reaches the end.
    if (char beyond = 0; entry.size > quint64(limit) || zip_fread(file.get(), &beyond, 1) == 0)
        return bytes;
    if (zip_error_code_zip(zip_file_get_error(file.get())) == ZIP_ER_CRC)
        return refuse(LessonText::tr("The file is corrupt: its checksum in the zip file does not match. Get a new copy."));
    return refuse(damagedZipEntryText());
}

} // namespace retrylab
