#include "course/progress/progressfile.h"

#include "course/progress/progressrecovery.h"
#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// A process killed while creating the lock leaves a file with no process ID, which only its age shows to be stale.
/// A lock that a running process holds is never stale.
constexpr int kStaleProgressLockMs = 2'000;

Error progressLockError(const QLockFile &lock, const QString &path)
{
    // A lock left in a folder that has become read-only cannot be removed, and looks like another window's.
    const QString cause = causeOfWriteFailure(path, 1'000);
    const QString text = lock.error() == QLockFile::LockFailedError && cause.isEmpty()
                             ? LessonText::tr(
                                   "Your answers are not saved yet: another Retry Lab window has locked %1. Close that window.")
                             : LessonText::tr("Your answers cannot be saved to %1.");
    return {ErrorCode::BadArgument, text.arg(QDir::toNativeSeparators(path)), cause};
}

/// `keptAs` is empty if the damaged file is still in place.
Error progressDamageReport(const ProgressDamage &damage, const QString &keptAs)
{
    QString text = LessonText::tr("Your progress file was damaged.") + u' ' + damage.text();
    if (!keptAs.isEmpty())
        text += u' ' + LessonText::tr("The damaged original is kept as %1.").arg(QDir::toNativeSeparators(keptAs));
    return {ErrorCode::BadArgument, text, damage.reason.text()};
}

std::optional<Error> joinedProgressErrors(const QList<Error> &errors)
{
    if (errors.size() < 2)
        return errors.isEmpty() ? std::nullopt : std::optional(errors.constFirst());
    QStringList texts;
    for (const Error &error : errors)
        texts << error.text();
    return Error{ErrorCode::BadArgument, texts.join(u'\n'), {}};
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
            return {m_saved, m_saved, false, std::nullopt, std::nullopt};
        if (const auto read = recoverProgress(m_path); read && !read->damage) {
            m_saved = m_lastGood = read->progress;
            if (!m_hasTriedBackup) // An older release may have written the file. Reading works without a copy.
                static_cast<void>(backUp());
            return {m_saved, m_saved, false, std::nullopt, std::nullopt};
        }
    }
    std::optional<Error> damage;
    const QList<Error> errors = readAndWrite(damage);
    return {withUnsavedEdits(), m_saved, !m_unsaved.isEmpty(), joinedProgressErrors(errors), damage};
}

QList<Error> ProgressFile::readAndWrite(std::optional<Error> &damage)
{
    QList<Error> errors;
    static_cast<void>(createDurableFolder(QFileInfo(m_path).absolutePath())); // Locking reports a failure.
    QLockFile lock(m_path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kStaleProgressLockMs);
    if (!tryLockFile(lock, m_lockWaitMs))
        errors << progressLockError(lock, m_path);

    // A deleted file is rebuilt from memory.
    const auto read = QFileInfo::exists(m_path) ? recoverProgress(m_path, m_lastGood) : RecoveredProgress{m_saved, std::nullopt};
    if (read)
        m_saved = read->progress;
    else if (std::none_of(m_unsaved.cbegin(), m_unsaved.cend(), std::mem_fn(&ProgressEdit::discardsFile)))
        errors << read.error();

    const std::optional<ProgressDamage> found = read ? read->damage : std::nullopt;
    QString keptAs;
    if (errors.isEmpty()) {
        const bool isNewer = !read && read.error().code == ErrorCode::NewerLabFile;
        if (const auto kept = write(found ? QStringView(u"damaged") : isNewer ? QStringView(u"newer") : QStringView()); !kept)
            errors << kept.error();
        else
            keptAs = *kept;
    }
    if (errors.isEmpty()) {
        if (const auto backedUp = backUp(); !backedUp)
            errors << backedUp.error();
    }
    if (found)
        damage = progressDamageReport(*found, keptAs);
    return errors;
}

/// With a label, first keeps the present file under that label, and returns the path of that copy.
Result<QString> ProgressFile::write(QStringView originalLabel)
{
    auto kept = originalLabel.isEmpty() ? QString() : keepOriginal(m_path, originalLabel);
    if (!kept)
        return kept;
    const Progress merged = withUnsavedEdits();
    if (const auto saved = merged.save(m_path); !saved) {
        if (!kept->isEmpty() && QFileInfo::exists(m_path)) // The next attempt copies it again.
            QFile::remove(*kept);
        return saved.error();
    }
    m_saved = m_lastGood = merged;
    m_unsaved.clear();
    return kept;
}

Result<> ProgressFile::backUp()
{
    const QString path = backupPathOf(m_path);
    m_hasTriedBackup = true;
    if (isNewerProgressFile(path)) {
        if (const auto kept = keepOriginal(path, u"newer"); !kept)
            return kept.error();
    }
    return writeWhole(path, m_saved.toJson());
}

Progress ProgressFile::withUnsavedEdits() const
{
    Progress progress = m_saved;
    for (const ProgressEdit &edit : m_unsaved)
        edit.apply(progress);
    return progress;
}

} // namespace retrylab
