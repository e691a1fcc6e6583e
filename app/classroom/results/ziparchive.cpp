#include "classroom/results/ziparchive.h"

#include "support/i18n/contexts.h"

#include <QStringList>

#include <zip.h>

#include <algorithm>
#include <memory>
#include <utility>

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

/// libzip converts a name from CP437 unless it is UTF-8: with ZIP_FL_ENC_STRICT, unless it is declared as such.
bool isUtf8InZip(zip_t *archive, qint64 index, zip_flags_t rule)
{
    return qstrcmp(zip_get_name(archive, index, ZIP_FL_ENC_RAW), zip_get_name(archive, index, rule)) == 0;
}

} // namespace

bool startsWithZipSignature(const QByteArray &bytes)
{
    return bytes.startsWith("PK\3\4") || bytes.startsWith("PK\5\6") || bytes.startsWith("PK\7\10");
}

ZipArchive::ZipArchive(const std::filesystem::path &path)
    : m_zip(zip_open(reinterpret_cast<const char *>(path.u8string().c_str()), ZIP_RDONLY, nullptr))
{
    std::error_code ignored;
    m_size = std::filesystem::file_size(path, ignored);
}

ZipArchive::ZipArchive(QByteArray bytes) : m_bytes(std::move(bytes)), m_size(m_bytes.size())
{
    zip_error_t error;
    zip_error_init(&error);
    zip_source_t *source = zip_source_buffer_create(m_bytes.constData(), m_size, 0, &error);
    m_zip = source ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    if (!m_zip)
        zip_source_free(source);
    zip_error_fini(&error);
}

ZipArchive::~ZipArchive()
{
    if (m_zip)
        zip_discard(m_zip);
}

qint64 ZipArchive::entryCount() const
{
    return m_zip ? zip_get_num_entries(m_zip, 0) : 0;
}

QList<ZipArchive::Entry> ZipArchive::entries(NameEncoding encoding) const
{
    bool isAllUtf8 = true;
    for (qint64 index = 0; index < entryCount(); ++index)
        isAllUtf8 &= isUtf8InZip(m_zip, index, ZIP_FL_ENC_GUESS);
    QList<Entry> all;
    // Overlapping entries would have the same bytes read again and again. The slack lets one wrong size affect no other entry.
    quint64 unclaimed = 2 * m_size;
    for (qint64 index = 0; index < entryCount(); ++index) {
        zip_stat_t info;
        zip_stat_init(&info);
        const bool isValid = zip_stat_index(m_zip, index, ZIP_FL_ENC_RAW, &info) == 0 &&
                             info.comp_size <= std::min(m_size, unclaimed);
        unclaimed -= isValid ? info.comp_size : 0;
        const QByteArray bytes = QByteArray(info.name).replace('\\', '/');
        const bool isUtf8 = isAllUtf8 || isUtf8InZip(m_zip, index, ZIP_FL_ENC_STRICT);
        const QString decoded = isUtf8 ? QString::fromUtf8(bytes) : decodePath(bytes, encoding);
        const QString name = decoded.left(kZipNameLimit).normalized(QString::NormalizationForm_C);
        all << (isValid ? Entry{name, info.size, info.comp_size, zipEntryProblem(info), quint64(index), info.crc}
                        : Entry{name, 0, 0, damagedZipEntryText(), quint64(index)});
        all.last().undecodedName = isUtf8 ? QByteArray() : bytes;
    }
    return all;
}

Result<QByteArray> ZipArchive::read(const Entry &entry, qsizetype limit) const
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
