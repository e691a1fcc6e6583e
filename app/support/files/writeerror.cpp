#include "support/files/writeerror.h"

#include "support/base/logging.h"
#include "support/platform/fileoperations.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>

#include <cerrno>
#include <filesystem>

namespace retrylab {

namespace {

struct WriteErrorText
{
    Q_DECLARE_TR_FUNCTIONS(WriteError)
};

/// Qt reports only the message, not the number. Windows has its own messages, which are already in the user's language.
QString explanationOf(const QString &path, const QString &systemMessage)
{
#ifdef Q_OS_UNIX
    const auto is = [&systemMessage](int number) { return systemMessage == qt_error_string(number); };
    if (is(ENOSPC) || is(EDQUOT))
        return WriteErrorText::tr("the disk is full");
    if (is(EFBIG))
        return WriteErrorText::tr("the file is larger than the system allows");
    if (is(EACCES) || is(EPERM) || is(EROFS))
        return WriteErrorText::tr("the file or its folder is read-only");
#else
    Q_UNUSED(systemMessage)
#endif
    const QString folder = QFileInfo(path).absolutePath();
    return QFileInfo(folder).isDir() ? QString()
                                     : WriteErrorText::tr("the folder %1 does not exist").arg(QDir::toNativeSeparators(folder));
}

} // namespace

Error writeError(const QString &path, const QString &systemMessage)
{
    qCDebug(fileLog) << "cannot write" << path << systemMessage;
    const QString explanation = explanationOf(path, systemMessage);
    return {ErrorCode::CannotCreate, path,
            explanation.isEmpty() ? systemMessage : QStringLiteral("%1: %2").arg(explanation, systemMessage)};
}

Error ioError(const QString &path, const QString &systemMessage)
{
    const QString message = QStringLiteral("disk I/O error");
    return {ErrorCode::Sql, path, systemMessage.isEmpty() ? message : QStringLiteral("%1: %2").arg(message, systemMessage)};
}

bool isDiskNearlyFull(const QString &folder)
{
    constexpr std::uintmax_t kReserveBytes = 1 << 20;
    std::error_code error;
    const auto space = std::filesystem::space(folder.toStdU16String(), error);
    return !error && space.capacity > 0 && space.available < kReserveBytes;
}

bool writeAll(QIODevice &file, const QByteArray &data)
{
    for (qsizetype done = 0; done < data.size();) {
        const qint64 written = file.write(data.constData() + done, data.size() - done);
        if (written <= 0)
            return false;
        done += written;
    }
    return true;
}

QString causeOfWriteFailure(const QString &path, qsizetype size)
{
    QFileInfo target(path);
    while (!QFileInfo::exists(target.absolutePath()) && target.absolutePath() != target.absoluteFilePath())
        target.setFile(target.absolutePath()); // The folder could not be created, so try in its parent.
    QSaveFile probe(target.filePath());        // Never committed.
    if (!probe.open(QIODevice::WriteOnly | QIODevice::Unbuffered))
        return writeError(target.filePath(), probe.errorString()).detail;
    if (writeAll(probe, QByteArray(size, ' ')))
        return {};
    return writeError(target.filePath(), probe.errorString()).detail;
}

Result<> createFolder(const QString &path)
{
    if (QDir().mkpath(path))
        return Done{};
    // Qt does not report why, so repeat the step that failed.
    const QString absolute = QFileInfo(path).absoluteFilePath();
    const QString cause = createDirectory(missingFoldersOf(absolute).value(0, absolute));
    return cause.isEmpty() && QDir().mkpath(path) ? Result<>(Done{}) : writeError(path, cause);
}

QStringList missingFoldersOf(const QString &path)
{
    QStringList missing;
    for (QFileInfo folder(QFileInfo(path).path()); !folder.exists() && !missing.contains(folder.filePath());
         folder = QFileInfo(folder.path()))
        missing.prepend(folder.filePath());
    return missing;
}

} // namespace retrylab
