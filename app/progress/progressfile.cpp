#include "progress/progressfile.h"

#include "i18n/contexts.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// A process killed while creating the lock leaves a file with no process ID, which only its age shows to be stale.
/// QLockFile does not remove a lock that a running process holds.
constexpr int kStaleProgressLockMs = 2'000;

Error progressLockError(const QLockFile &lock, const QString &path)
{
    const QString text = lock.error() == QLockFile::LockFailedError
                             ? LessonText::tr(
                                   "Your answers are not saved yet: another Retry Lab window has locked %1. Close that window.")
                             : LessonText::tr(
                                   "Your answers cannot be saved to %1. Check the folder's permissions and the free disk space.");
    return {ErrorCode::BadArgument, text.arg(QDir::toNativeSeparators(path)), {}};
}

} // namespace

void appendEdit(QList<ProgressEdit> &edits, const ProgressEdit &edit)
{
    if (!edit.field.isEmpty() && !edits.isEmpty() && edits.constLast().field == edit.field)
        edits.removeLast();
    edits.append(edit);
}

ProgressFile::ProgressFile(QString path, int lockWaitMs) : m_path(std::move(path)), m_lockWaitMs(lockWaitMs) {}

ProgressFile::State ProgressFile::sync(const QList<ProgressEdit> &edits)
{
    for (const ProgressEdit &edit : edits)
        appendEdit(m_unsaved, edit);
    if (m_unsaved.isEmpty()) { // The file is replaced atomically, so reading needs no lock.
        if (!QFileInfo::exists(m_path))
            return {m_saved, std::nullopt};
        if (const auto loaded = Progress::load(m_path)) {
            m_saved = *loaded;
            return {m_saved, std::nullopt};
        }
    }
    const auto error = readAndWrite();
    return {withUnsavedEdits(), error};
}

std::optional<Error> ProgressFile::readAndWrite()
{
    QDir().mkpath(QFileInfo(m_path).absolutePath());
    QLockFile lock(m_path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kStaleProgressLockMs);
    if (!lock.tryLock(m_lockWaitMs))
        return progressLockError(lock, m_path);

    std::optional<Error> damage;
    const auto loaded = Progress::loadOrPutAside(m_path, damage);
    if (!loaded && std::none_of(m_unsaved.cbegin(), m_unsaved.cend(), std::mem_fn(&ProgressEdit::discardsFile)))
        return loaded.error();
    if (loaded && QFileInfo::exists(m_path)) // A deleted or damaged file is rebuilt from the last good copy.
        m_saved = *loaded;

    const Progress merged = withUnsavedEdits();
    if (const auto saved = merged.save(m_path); !saved)
        return saved.error();
    m_saved = merged;
    m_unsaved.clear();
    return damage;
}

Progress ProgressFile::withUnsavedEdits() const
{
    Progress progress = m_saved;
    for (const ProgressEdit &edit : m_unsaved)
        edit.apply(progress);
    return progress;
}

} // namespace retrylab
