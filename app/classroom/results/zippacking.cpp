#include "classroom/results/zippacking.h"

#include <memory>
#include <zip.h>

namespace retrylab {

Result<QByteArray> packZip(const QMap<QString, QByteArray> &members)
{
    const Error error{ErrorCode::CannotCreate, QStringLiteral("zip"), {}}; // Only a lack of memory can cause it.
    const std::unique_ptr<zip_source_t, decltype(&zip_source_free)> buffer(zip_source_buffer_create(nullptr, 0, 0, nullptr),
                                                                           &zip_source_free);
    zip_t *archive = buffer ? zip_open_from_source(buffer.get(), ZIP_TRUNCATE, nullptr) : nullptr;
    if (!archive)
        return error;
    zip_source_keep(buffer.get());
    bool isComplete = true;
    for (auto member = members.cbegin(); member != members.cend() && isComplete; ++member) {
        zip_source_t *data = zip_source_buffer(archive, member->constData(), member->size(), 0);
        isComplete = data && zip_file_add(archive, member.key().toUtf8().constData(), data, ZIP_FL_ENC_UTF_8) >= 0;
        if (!isComplete)
            zip_source_free(data);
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

} // namespace retrylab
