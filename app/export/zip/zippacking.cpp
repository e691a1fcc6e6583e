#include "export/zip/zippacking.h"

#include <QDateTime>

#include <memory>
#include <zip.h>

namespace retrylab {

Result<QByteArray> packZip(const QMap<QString, QByteArray> &members, bool hasDates)
{
    const Error error{ErrorCode::CannotCreate, QStringLiteral("zip"), {}}; // Only a lack of memory can cause it.
    const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> buffer(zip_source_buffer_create(nullptr, 0, 0, nullptr),
                                                                           &zip_source_free);
    zip_t *archive = buffer ? zip_open_from_source(buffer.get(), ZIP_TRUNCATE, nullptr) : nullptr;
    if (!archive)
        return error;
    zip_source_keep(buffer.get());
    bool isComplete = true;
    for (auto member = members.cbegin(); member != members.cend(); ++member) {
        zip_source_t *data = zip_source_buffer(archive, member->constData(), member->size(), 0);
        const zip_int64_t index = data ? zip_file_add(archive, member.key().toUtf8().constData(), data, ZIP_FL_ENC_UTF_8) : -1;
        isComplete = index >= 0;
        if (!isComplete) {
            zip_source_free(data);
            break;
        }
        if (member.key().endsWith(u".png")) // It is compressed already.
            zip_set_file_compression(archive, index, ZIP_CM_STORE, 0);
        if (!hasDates)
            zip_file_set_mtime(archive, index, QDate(1980, 1, 2).startOfDay().toSecsSinceEpoch(), 0);
    }
    if (!isComplete || zip_close(archive) != 0) {
        zip_discard(archive);
        return error;
    }
    zip_stat_t info;
    if (zip_source_stat(buffer.get(), &info) != 0 || zip_source_open(buffer.get()) != 0)
        return error;
    QByteArray bytes(qsizetype(info.size), Qt::Uninitialized);
    if (zip_source_read(buffer.get(), bytes.data(), info.size) != bytes.size())
        return error;
    return bytes;
}

Result<QMap<QString, QByteArray>> unpackZip(const QByteArray &bytes)
{
    constexpr zip_uint64_t maxMemberBytes = 64 << 20;
    const Error error{ErrorCode::FileNotReadable, QStringLiteral("zip"), {}};
    zip_source_t *buffer = zip_source_buffer_create(bytes.constData(), bytes.size(), 0, nullptr);
    const std::unique_ptr<zip_t, decltype(&zip_discard)> archive(
        buffer ? zip_open_from_source(buffer, ZIP_RDONLY, nullptr) : nullptr, &zip_discard);
    if (!archive) {
        zip_source_free(buffer);
        return error;
    }
    QMap<QString, QByteArray> members;
    for (zip_int64_t i = 0; i < zip_get_num_entries(archive.get(), 0); ++i) {
        zip_stat_t info;
        const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(zip_fopen_index(archive.get(), i, 0), &zip_fclose);
        if (!file || zip_stat_index(archive.get(), i, 0, &info) != 0 || info.size > maxMemberBytes)
            return error;
        QByteArray data(qsizetype(info.size), Qt::Uninitialized);
        if (zip_fread(file.get(), data.data(), info.size) != data.size())
            return error;
        members.insert(QString::fromUtf8(info.name), data);
    }
    return members;
}

} // namespace retrylab
