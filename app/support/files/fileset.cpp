#include "support/files/fileset.h"

#include "support/files/atomicwrite.h"
#include "support/files/writeerror.h"
#include "support/platform/fileoperations.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>
#include <QUuid>

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <tuple>
#include <utility>
#include <vector>

namespace retrylab {

namespace {

struct FileSetText
{
    Q_DECLARE_TR_FUNCTIONS(FileSet)
};

std::timed_mutex fileSetMutex;
std::atomic<bool> isProcessEnding = false;

QString uniqueFileId()
{
    return QUuid::createUuid().toString(QUuid::Id128).left(12);
}

/// The file that writing to this path changes.
QString resolvedTarget(const QString &path)
{
    const QFileInfo info(path);
    return info.exists() ? info.canonicalFilePath() : info.isSymbolicLink() ? info.symLinkTarget() : info.absoluteFilePath();
}

/// Records each change, so that it can be undone.
class FileTransaction
{
public:
    /// Where possible the file has no name yet, so that even SIGKILL leaves nothing behind.
    Result<> stage(const OutputFile &output, bool createsFolders)
    {
        const QString target = resolvedTarget(output.path);
        const QStringList missing = createsFolders ? missingFoldersOf(target) : QStringList();
        const QDir folder = QFileInfo(missing.value(0, target)).dir();
        Staged &staged = m_staged.emplace_back(
            Staged{output.path, target, folder.filePath(QStringLiteral(".retrylab-") + uniqueFileId())});
        staged.unnamed = openUnnamedFile(folder.path());
        if (!staged.unnamed) {
            const auto written = writeWhole(staged.temporary, output.data);
            return written ? written : Error{ErrorCode::CannotCreate, output.path, written.error().detail};
        }
        if (const QString cause = writeAndSync(*staged.unnamed, output.data); !cause.isEmpty())
            return writeError(output.path, cause);
        return Done{};
    }

    Result<> publish(const QStringList &obsolete)
    {
        for (const Staged &staged : m_staged) {
            if (auto prepared = prepare(staged); !prepared)
                return prepared;
        }
        for (const Staged &staged : m_staged) {
            if (const QString cause = moveAside(staged.target); !cause.isEmpty())
                return writeError(staged.path, cause);
        }
        for (const QString &path : obsolete) {
            if (const QString cause = moveAside(path); !cause.isEmpty())
                return Error{ErrorCode::FileNotWritable, path, cause};
        }
        for (const Staged &staged : m_staged) {
            if (const QString cause = move(staged.temporary, staged.target); !cause.isEmpty())
                return writeError(staged.path, cause);
        }
        syncTargetFolders();
        for (const QString &backup : std::as_const(m_backups))
            QFile::remove(backup);
        return Done{};
    }

    /// Returns the changes that could not be undone.
    QList<Error> rollBack()
    {
        QList<Error> errors;
        while (!m_moves.isEmpty()) {
            const auto [from, to] = m_moves.takeLast();
            if (const QString cause = renameFile(to, from); !cause.isEmpty() && m_backups.contains(to)) {
                const QString detail = FileSetText::tr("%1; the old file was kept as %2");
                errors << Error{ErrorCode::CannotCreate, from, detail.arg(cause, QDir::toNativeSeparators(to))};
            }
        }
        for (const Staged &staged : m_staged)
            QFile::remove(staged.temporary);
        while (!m_folders.isEmpty())
            QDir().rmdir(m_folders.takeLast());
        return errors;
    }

private:
    struct Staged
    {
        QString path; ///< As the user knows it.
        QString target;
        QString temporary;
        std::unique_ptr<QFile> unnamed = {};
    };

    Result<> prepare(const Staged &staged)
    {
        if (const QString cause = staged.unnamed ? nameFile(*staged.unnamed, staged.temporary) : QString(); !cause.isEmpty())
            return writeError(staged.path, cause);
        if (QFile::exists(staged.target)) // Some file systems have no permissions.
            std::ignore = QFile::setPermissions(staged.temporary, QFile::permissions(staged.target));
        const QStringList missing = missingFoldersOf(staged.target);
        m_folders += missing;
        return missing.isEmpty() ? Done{} : createDurableFolder(missing.constLast());
    }

    void syncTargetFolders() const
    {
        QSet<QString> synced;
        for (const Staged &staged : m_staged) {
            if (const QString folder = QFileInfo(staged.target).path(); !synced.contains(folder)) {
                syncFolderOf(staged.target);
                synced << folder;
            }
        }
    }

    /// These two return the system's error message, or nothing.
    QString move(const QString &from, const QString &to)
    {
        QString cause = renameFile(from, to);
        if (cause.isEmpty())
            m_moves.append({from, to});
        return cause;
    }
    QString moveAside(const QString &path)
    {
        const QFileInfo old(path);
        if (!old.isFile())
            return {};
        constexpr qsizetype maxNameLength = 60; // In UTF-8 and with the suffix, a name must fit in 255 bytes.
        m_backups << old.dir().filePath(old.fileName().right(maxNameLength) + QStringLiteral(".old-") + uniqueFileId());
        return move(path, m_backups.constLast());
    }

    std::vector<Staged> m_staged;
    QList<std::pair<QString, QString>> m_moves;
    QStringList m_backups, m_folders;
};

Result<> stageAndPublish(FileTransaction &transaction, const FileSet &set)
{
    for (const OutputFile &file : set.files) {
        if (auto staged = transaction.stage(file, set.createsFolders); !staged)
            return staged;
        if (isProcessEnding)
            return Error{ErrorCode::CannotCreate, file.path, FileSetText::tr("the program was interrupted")};
    }
    return transaction.publish(set.obsolete);
}

} // namespace

QList<Error> refusalsOf(const FileSet &set)
{
    QList<Error> errors;
    QSet<QString> targets;
    for (const OutputFile &file : set.files) {
        const QString target = resolvedTarget(file.path);
        if (const auto allowed = checkReplaceable(file.path, file.data); !allowed)
            errors << allowed.error();
        else if (targets.contains(target))
            errors << Error{ErrorCode::CannotCreate, file.path, FileSetText::tr("it is a link to another file of this export")};
        targets << target;
    }
    return errors;
}

QList<Error> writeFiles(const FileSet &set)
{
    const std::lock_guard lock(fileSetMutex);
    if (set.files.size() == 1 && set.obsolete.isEmpty() && !set.createsFolders) { // One rename is atomic.
        const auto written = writeWhole(set.files.constFirst().path, set.files.constFirst().data);
        return written ? QList<Error>() : QList{written.error()};
    }
    if (QList<Error> refusals = refusalsOf(set); !refusals.isEmpty())
        return refusals;
    FileTransaction transaction;
    const auto written = stageAndPublish(transaction, set);
    return written ? QList<Error>() : QList{written.error()} + transaction.rollBack();
}

void stopWritingFiles()
{
    isProcessEnding = true;
    std::ignore = fileSetMutex.try_lock_for(std::chrono::seconds(10)); // A disk that hangs must not keep the process alive.
}

} // namespace retrylab
