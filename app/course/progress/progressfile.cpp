#include "course/progress/progressfile.h"

#include "support/files/atomicwrite.h"
#include "support/files/damagedfile.h"
#include "support/files/filelock.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>
#include <QRegularExpression>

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

/// Reads only the version, which comes first, because the rest may be beyond what this release can parse.
bool isNewerProgressFile(const QString &path)
{
    constexpr qint64 headBytes = 200;
    static const QRegularExpression format(QStringLiteral(R"("format":\s*(\d+))"));
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return false;
    return format.match(QString::fromLatin1(file.read(headBytes))).captured(1).toInt() > kProgressFormat;
}

Result<Progress> loadUnlessNewer(const QString &path)
{
    return isNewerProgressFile(path) ? Error{ErrorCode::NewerLabFile, path, {}} : Progress::load(path);
}

bool isDamagedProgress(const Result<Progress> &read)
{
    return !read && read.error().code == ErrorCode::BadArgument;
}

/// The caller holds the lock, so that no window replaces the backup with older progress.
Result<> backUpProgress(const Progress &progress, const QString &path)
{
    const QString backup = backupPathOf(path);
    if (isNewerProgressFile(backup)) {
        if (const auto kept = keepOriginal(backup, u"newer"); !kept)
            return kept.error();
    }
    return writeWhole(backup, progress.toJson());
}

/// `keptAs` is empty if the damaged file is still in place.
Error progressDamageReport(const Error &reason, bool hasBackup, const QString &keptAs)
{
    QString text = hasBackup ? LessonText::tr("Your progress file was damaged, so its backup was loaded.")
                             : LessonText::tr("Your progress file was damaged and has no intact backup. Answers may be missing.");
    if (!keptAs.isEmpty())
        text += u' ' + LessonText::tr("The damaged original is kept as %1.").arg(QDir::toNativeSeparators(keptAs));
    return {ErrorCode::BadArgument, text, reason.text()};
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
        if (const auto read = Progress::load(m_path)) {
            m_saved = *read;
            if (!std::exchange(m_hasTriedBackup, true))
                refreshBackup();
            return {m_saved, m_saved, false, std::nullopt, std::nullopt};
        }
    }
    std::optional<Error> damage;
    const QList<Error> errors = readAndWrite(damage);
    return {withUnsavedEdits(), m_saved, !m_unsaved.isEmpty(), joinedProgressErrors(errors), damage};
}

/// The file may have been copied here, or saved by a process that was killed before it wrote the backup.
void ProgressFile::refreshBackup() const
{
    QLockFile lock(m_path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kStaleProgressLockMs);
    if (!tryLockFile(lock, 0))
        return;
    if (const auto read = Progress::load(m_path))
        static_cast<void>(backUpProgress(*read, m_path)); // Reading works without a backup.
}

QList<Error> ProgressFile::readAndWrite(std::optional<Error> &damage)
{
    QList<Error> errors;
    static_cast<void>(createDurableFolder(QFileInfo(m_path).absolutePath())); // Locking reports a failure.
    QLockFile lock(m_path + QStringLiteral(".lock"));
    lock.setStaleLockTime(kStaleProgressLockMs);
    if (!tryLockFile(lock, m_lockWaitMs))
        errors << progressLockError(lock, m_path);

    // A deleted file is rebuilt from memory, and so is a damaged one without an intact backup.
    const auto file = QFileInfo::exists(m_path) ? loadUnlessNewer(m_path) : m_saved;
    const QString backup = backupPathOf(m_path);
    const bool usesBackup = isDamagedProgress(file) && QFileInfo::exists(backup);
    const auto read = usesBackup ? loadUnlessNewer(backup) : file;
    const bool isUnreadable = !read && !isDamagedProgress(read);
    if (read)
        m_saved = *read;
    else if (isUnreadable && std::none_of(m_unsaved.cbegin(), m_unsaved.cend(), std::mem_fn(&ProgressEdit::discardsFile)))
        errors << read.error();

    QString keptAs;
    if (errors.isEmpty()) {
        if (usesBackup && isDamagedProgress(read)) // It may have answers that the file has lost.
            QFile::rename(backup, unusedPathBeside(backup, u"damaged"));
        const bool isNewer = !file && file.error().code == ErrorCode::NewerLabFile;
        if (const auto kept = write(isDamagedProgress(file) ? QStringView(u"damaged")
                                    : isNewer               ? QStringView(u"newer")
                                                            : QStringView());
            !kept)
            errors << kept.error();
        else
            keptAs = *kept;
    }
    if (errors.isEmpty()) {
        if (const auto backedUp = backUpProgress(m_saved, m_path); !backedUp)
            errors << backedUp.error();
    }
    if (isDamagedProgress(file) && !isUnreadable)
        damage = progressDamageReport(file.error(), bool(read), keptAs);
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
    m_saved = merged;
    m_unsaved.clear();
    return kept;
}

Progress ProgressFile::withUnsavedEdits() const
{
    Progress progress = m_saved;
    for (const ProgressEdit &edit : m_unsaved)
        edit.apply(progress);
    return progress;
}

} // namespace retrylab
