#include "storage/durability/syncedimages.h"

#include <algorithm>

namespace retrylab {

namespace {

void resizeWithZeros(QByteArray &bytes, qint64 size)
{
    if (size < bytes.size())
        bytes.truncate(size);
    else
        bytes.append(size - bytes.size(), '\0');
}

} // namespace

void SyncedImages::addFile(int file, FileRole role, const QByteArray &bytes)
{
    m_files[file] = {bytes, bytes, {}};
    m_names[std::size_t(role)] = m_syncedNames[std::size_t(role)] = file;
}

void SyncedImages::apply(const FileOp &op)
{
    const auto markUnsynced = [](Image &image, qint64 offset, qint64 bytes) {
        qint64 &length = image.unsynced[offset];
        length = std::max(length, bytes);
    };
    switch (op.kind) {
    case FileOpKind::Create:
        m_files[op.file] = {};
        m_names[std::size_t(op.role)] = op.file;
        break;
    case FileOpKind::Write: {
        Image &image = m_files[op.file];
        resizeWithZeros(image.current, std::max<qint64>(image.current.size(), op.offset + op.data.size()));
        std::ranges::copy(op.data, image.current.begin() + op.offset);
        markUnsynced(image, op.offset, op.data.size());
        break;
    }
    case FileOpKind::Truncate: {
        Image &image = m_files[op.file];
        markUnsynced(image, op.offset, image.current.size() - op.offset); // If the file grows again, these bytes are zero.
        resizeWithZeros(image.current, op.offset);
        break;
    }
    case FileOpKind::Sync:
        if (Image &image = m_files[op.file]; !op.dropped) {
            resizeWithZeros(image.synced, image.current.size());
            for (const auto &[offset, length] : image.unsynced) {
                if (const qint64 bytes = std::min<qint64>(length, image.current.size() - offset); bytes > 0)
                    std::copy_n(image.current.cbegin() + offset, bytes, image.synced.begin() + offset);
            }
            image.unsynced.clear();
        }
        break;
    case FileOpKind::SyncDirectory:
        if (!op.dropped)
            m_syncedNames = m_names;
        forgetUnreachableFiles();
        break;
    case FileOpKind::Delete:
        m_names[std::size_t(op.role)] = -1;
        forgetUnreachableFiles();
        break;
    }
}

DiskState SyncedImages::stateOf(const Names &names, QByteArray Image::*bytes) const
{
    DiskState state;
    for (std::size_t role = 0; role < names.size(); ++role) {
        if (names[role] >= 0)
            state.files[role] = m_files.at(names[role]).*bytes;
    }
    return state;
}

void SyncedImages::forgetUnreachableFiles()
{
    std::erase_if(m_files, [this](const auto &entry) {
        return std::ranges::count(m_names, entry.first) + std::ranges::count(m_syncedNames, entry.first) == 0;
    });
}

} // namespace retrylab
