#include "pages/designs/designstore.h"

#include "model/design/designfile.h"
#include "support/files/atomicwrite.h"
#include "support/files/filelock.h"
#include "support/files/writeerror.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QMultiMap>
#include <QRandomGenerator>

#include <algorithm>
#include <atomic>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

Result<QByteArray> storedDesignBytes(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::BadArgument, file.errorString(), {}};
    return file.read(maxDesignFileBytes + 1);
}

} // namespace

QString DesignStore::newId()
{
    static std::atomic<qint64> lastNumber = 0; // Orders the designs by creation, also within one millisecond.
    const qint64 number = std::max(lastNumber + 1, QDateTime::currentMSecsSinceEpoch());
    lastNumber = number;
    return u"own-%1-%2"_s.arg(number).arg(QRandomGenerator::system()->generate(), 0, 16);
}

DesignStore::Contents DesignStore::load()
{
    QMultiMap<qint64, Design> byNumber;
    QStringList unreadable;
    for (const QFileInfo &file : m_folder.entryInfoList({u"own-*.json"_s}, QDir::Files | QDir::CaseSensitive)) {
        const auto bytes = storedDesignBytes(file.filePath());
        auto design = bytes ? readDesign(*bytes) : bytes.error();
        if (!design) {
            unreadable << u"%1: %2"_s.arg(file.fileName(), design.error().text());
            continue;
        }
        design->id = file.completeBaseName();
        byNumber.insert(design->id.section(u'-', 1, 1).toLongLong(), *design);
        m_lastSeen.insert(design->id, *bytes);
    }
    if (unreadable.isEmpty())
        return {byNumber.values(), std::nullopt};
    constexpr qsizetype maxListed = 30;
    const QString
        text = tr("%1 of your designs could not be read. Nothing was deleted: you can repair or remove each file in %2.")
                   .arg(QString::number(unreadable.size()), QDir::toNativeSeparators(m_folder.path()));
    return {byNumber.values(), Error{ErrorCode::BadArgument, text + u'\n' + unreadable.mid(0, maxListed).join(u'\n'), {}}};
}

DesignStore::Unsaved DesignStore::update(const QList<Design> &before, const QList<Design> &after)
{
    for (const Design &old : before) {
        if (std::ranges::find(after, old.id, &Design::id) == after.end())
            m_pending.insert(old.id, std::nullopt);
    }
    for (const Design &design : after) {
        if (!before.contains(design))
            m_pending.insert(design.id, design);
    }
    std::optional<Error> error;
    for (const QString &id : m_pending.keys()) {
        if (const auto replaced = replace(id, m_pending.value(id)))
            m_pending.remove(id);
        else
            error = {ErrorCode::BadArgument, tr("Your designs have not been saved.") + u' ' + replaced.error().text(), {}};
    }
    return {m_pending.keys(), error};
}

QString DesignStore::pathOf(const QString &id) const
{
    return m_folder.filePath(id + u".json"_s);
}

Result<> DesignStore::replace(const QString &id, const std::optional<Design> &design)
{
    constexpr int kLockWaitMs = 5'000;
    QFile file(pathOf(id));
    if (!design && !file.exists())
        return Done{};
    if (auto created = createDurableFolder(m_folder.path()); !created)
        return created;
    QLockFile lock(m_folder.filePath(u"designs.lock"_s));
    lock.setStaleLockTime(kLockWaitMs);
    // If the lock cannot be created, as on a full disk, deleting must still work, and writing reports the cause.
    if (!tryLockFile(lock, kLockWaitMs) && lock.error() == QLockFile::LockFailedError)
        return writeError(file.fileName(), tr("another program is using it"));

    const QByteArray json = design ? writeDesign(*design) : QByteArray();
    const auto stored = storedDesignBytes(file.fileName());
    const bool isChangedElsewhere = stored && *stored != m_lastSeen.value(id) && *stored != json;
    if (isChangedElsewhere && !QFile::rename(file.fileName(), pathOf(newId())))
        return writeError(file.fileName(), causeOfWriteFailure(file.fileName(), json.size()));
    if (design) {
        if (auto saved = saveDesign(*design, file.fileName()); !saved)
            return saved;
    } else if (file.exists() && !file.remove()) {
        return writeError(file.fileName(), file.errorString());
    } else {
        syncFolderOf(file.fileName());
    }
    m_lastSeen.insert(id, json);
    return Done{};
}

} // namespace retrylab
