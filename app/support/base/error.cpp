#include "support/base/error.h"

#include <QCoreApplication>
#include <QDir>

namespace retrylab {

namespace {
struct ErrorText { Q_DECLARE_TR_FUNCTIONS(Error) };

/// SQLite never translates its messages.
bool isIoError(const QString &sqliteMessage)
{
    return sqliteMessage.startsWith(u"disk I/O error");
}
}

bool Error::isMachineProblem() const
{
    switch (code) {
    case ErrorCode::CannotCreate:
    case ErrorCode::DiskFull:
    case ErrorCode::FileNotReadable:
    case ErrorCode::FileNotWritable:
    case ErrorCode::NoFileLocks:
    case ErrorCode::WorkerDied:
    case ErrorCode::WorkerMissing:
    case ErrorCode::WorkerVersion: return true;
    case ErrorCode::Sql:
        return isIoError(detail) || detail.startsWith(u"out of memory") || detail.startsWith(u"unable to open database file") ||
               detail.startsWith(u"attempt to write a readonly database");
    default: return false;
    }
}

QString Error::text() const
{
    const QString what = QDir::toNativeSeparators(subject);
    QString sentence;
    switch (code) {
    case ErrorCode::NoLabFile:
        sentence = ErrorText::tr("No lab file is open. Open one or create a new one.");
        break;
    case ErrorCode::FileMissing:
        sentence = ErrorText::tr("%1 does not exist.").arg(what);
        break;
    case ErrorCode::FileExists:
        sentence = ErrorText::tr("%1 cannot be created: the file already exists.").arg(what);
        break;
    case ErrorCode::FileIsFolder:
        sentence = ErrorText::tr("%1 is a folder, not a lab file.").arg(what);
        break;
    case ErrorCode::FileReplaced:
        sentence = ErrorText::tr("%1 was replaced by another file while it was open. Open it again.").arg(what);
        break;
    case ErrorCode::FileNotReadable:
        sentence = ErrorText::tr("%1 cannot be read: permission denied.").arg(what);
        break;
    case ErrorCode::FileNotWritable:
        sentence = ErrorText::tr("%1 cannot be written: the file or its folder is read-only.").arg(what);
        break;
    case ErrorCode::DanglingLink:
        sentence = ErrorText::tr("%1 is a link to a file that does not exist.").arg(what);
        break;
    case ErrorCode::NotADatabase:
        sentence = ErrorText::tr("%1 is not an SQLite database. It was not changed.").arg(what);
        break;
    case ErrorCode::NotALabFile:
        sentence = ErrorText::tr("%1 is an SQLite database that belongs to another program. It was not changed.").arg(what);
        break;
    case ErrorCode::NewerLabFile:
        sentence = ErrorText::tr("%1 was created by a newer Retry Lab. It was not changed.").arg(what);
        break;
    case ErrorCode::Corrupt:
        sentence = ErrorText::tr("%1 is corrupt and SQLite cannot read it. Open another lab file or create a new one.").arg(what);
        break;
    case ErrorCode::CannotCreate:
        sentence = ErrorText::tr("%1 cannot be created.").arg(what);
        break;
    case ErrorCode::CannotHold:
        sentence = ErrorText::tr("To test a program, Retry Lab must pause it before each file change. This requires a Linux "
                                 "system that permits it.");
        break;
    case ErrorCode::CannotStart:
        sentence = ErrorText::tr("%1 could not be started.").arg(what);
        break;
    case ErrorCode::CannotPrint:
        sentence = ErrorText::tr("The output could not be written.");
        break;
    case ErrorCode::DiskFull:
        sentence = ErrorText::tr("The disk that holds %1 is full, so the last write failed. Free some space and try again.").arg(what);
        break;
    case ErrorCode::Locked:
        sentence = ErrorText::tr("%1 is locked by another program. Nothing was changed; try again.").arg(what);
        break;
    case ErrorCode::NoFileLocks:
        sentence = ErrorText::tr("%1 cannot be locked, because its file system does not support file locks.").arg(what);
        break;
    case ErrorCode::Sql:
        if (isIoError(detail)) {
            sentence = ErrorText::tr("The disk failed to read or write %1.").arg(what);
            break;
        }
        // What is registered in one copy of SQLite is not known in another.
        sentence = detail.startsWith(u"no such vfs")
            ? ErrorText::tr("This Qt build bundles its own SQLite. Retry Lab requires a build that uses the system SQLite, "
                            "such as Debian's.")
            : ErrorText::tr("SQLite reported an error for %1.").arg(what);
        break;
    case ErrorCode::DuplicateKeys:
        sentence = ErrorText::tr("Cannot add a primary key: the requests table contains duplicate keys. Empty the tables first.");
        break;
    case ErrorCode::WorkerMissing:
        if (detail == u"EMFILE")
            return ErrorText::tr("Cannot start a worker: too many open files. Use fewer workers or raise the limit (ulimit -n).");
        if (detail == u"EAGAIN")
            return ErrorText::tr("Cannot start a worker: too many processes. Close other programs or raise the limit (ulimit -u).");
        if (detail == u"ENOMEM" || detail == u"ENFILE")
            return ErrorText::tr("Cannot start a worker: the system is out of memory or file handles. Close other programs. (%1)").arg(detail);
        sentence = ErrorText::tr("The worker program %1 could not be started. It must be in the same folder as Retry Lab.").arg(what);
        break;
    case ErrorCode::WorkerVersion:
        sentence = ErrorText::tr("The worker program %1 is from a different version of Retry Lab. Install both from the same version.").arg(what);
        break;
    case ErrorCode::WorkerSilent:
        return ErrorText::tr("A worker did not respond for %n s and was killed.", nullptr, subject.toInt());
    case ErrorCode::WorkerDied:
        sentence = ErrorText::tr("Worker %1 ended unexpectedly. The computer may be out of memory.").arg(what);
        break;
    case ErrorCode::Protocol:
        sentence = ErrorText::tr("Worker %1 sent an invalid message.").arg(what);
        break;
    case ErrorCode::ScheduleMismatch:
        return ErrorText::tr("The schedule %1 is not valid for this experiment: entry %2 is not possible. Expected one of: %3.")
            .arg(subject, detail.section(u' ', 0, 0), detail.section(u' ', 1).replace(u' ', QStringLiteral(", ")));
    case ErrorCode::BadArgument:
        sentence = what;
        break;
    case ErrorCode::UnknownFormat:
        return ErrorText::tr("%1: the file extension must be one of: %2.").arg(what, detail);
    case ErrorCode::LettersMissing:
        return ErrorText::tr("Cannot export characters that no installed font can draw (%1). Replace them, or install a font. On "
                             "Debian, fonts-noto-cjk has Korean and fonts-noto-color-emoji has emoji.").arg(subject);
    }
    return detail.isEmpty() ? sentence : ErrorText::tr("%1 (%2)").arg(sentence, detail);
}

} // namespace retrylab
