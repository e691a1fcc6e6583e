#include "design/error.h"

#include <QCoreApplication>
#include <QDir>

namespace retrylab {

namespace {
struct ErrorText { Q_DECLARE_TR_FUNCTIONS(Error) };
}

QString Error::text() const
{
    const QString what = QDir::toNativeSeparators(subject);
    QString sentence;
    switch (code) {
    case ErrorCode::NoLabFile:
        sentence = ErrorText::tr("No lab file is open: open one, or make a new one.");
        break;
    case ErrorCode::FileMissing:
        sentence = ErrorText::tr("%1 does not exist.").arg(what);
        break;
    case ErrorCode::FileExists:
        sentence = ErrorText::tr("%1 cannot be created: there is a file of that name.").arg(what);
        break;
    case ErrorCode::FileIsFolder:
        sentence = ErrorText::tr("%1 is a folder, not a lab file.").arg(what);
        break;
    case ErrorCode::FileReplaced:
        sentence = ErrorText::tr("%1 was replaced by another file while it was open. Open it again.").arg(what);
        break;
    case ErrorCode::FileNotReadable:
        sentence = ErrorText::tr("%1 cannot be read: you have no permission.").arg(what);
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
        sentence = ErrorText::tr("%1 is an SQLite database of another program. It was not changed.").arg(what);
        break;
    case ErrorCode::NewerLabFile:
        sentence = ErrorText::tr("%1 was made by a newer Retry Lab. It was not changed.").arg(what);
        break;
    case ErrorCode::Corrupt:
        sentence = ErrorText::tr("%1 is damaged: SQLite cannot read it. Open another lab file, or make a new one.").arg(what);
        break;
    case ErrorCode::CannotCreate:
        sentence = ErrorText::tr("%1 cannot be created.").arg(what);
        break;
    case ErrorCode::CannotHold:
        sentence = ErrorText::tr("To attack a program, Retry Lab must hold it before it changes a file. That takes a Linux that allows it.");
        break;
    case ErrorCode::CannotStart:
        sentence = ErrorText::tr("%1 could not be started.").arg(what);
        break;
    case ErrorCode::CannotPrint:
        sentence = ErrorText::tr("The output could not be written.");
        break;
    case ErrorCode::DiskFull:
        sentence = ErrorText::tr("The disk that holds %1 is full. Nothing was stored.").arg(what);
        break;
    case ErrorCode::Locked:
        sentence = ErrorText::tr("Another program keeps %1 locked. Nothing was done; try again.").arg(what);
        break;
    case ErrorCode::Sql:
        // What is registered in one copy of SQLite is not known in another.
        sentence = detail.startsWith(u"no such vfs")
            ? ErrorText::tr("This Qt has an SQLite of its own. Retry Lab needs a Qt that uses the system's, as Debian's does.")
            : ErrorText::tr("SQLite refused to work on %1.").arg(what);
        break;
    case ErrorCode::DuplicateKeys:
        sentence = ErrorText::tr("The requests table holds two records with one key, so it cannot get a primary key. "
                            "Empty the tables first.");
        break;
    case ErrorCode::WorkerMissing:
        if (detail == u"EMFILE")
            return ErrorText::tr("Cannot start a worker: too many open files. Use fewer workers or raise the limit (ulimit -n).");
        if (detail == u"EAGAIN")
            return ErrorText::tr("Cannot start a worker: too many processes. Close other programs or raise the limit (ulimit -u).");
        if (detail == u"ENOMEM" || detail == u"ENFILE")
            return ErrorText::tr("Cannot start a worker: the system is out of memory or file handles. Close other programs. (%1)").arg(detail);
        sentence = ErrorText::tr("The worker program %1 could not be started. It belongs next to Retry Lab.").arg(what);
        break;
    case ErrorCode::WorkerVersion:
        sentence = ErrorText::tr("The worker program %1 is of another version of Retry Lab. Install both together.").arg(what);
        break;
    case ErrorCode::WorkerSilent:
        return ErrorText::tr("A worker gave no sign of life for %n seconds and was ended.", nullptr, subject.toInt());
    case ErrorCode::Protocol:
        sentence = ErrorText::tr("Worker %1 sent a message that cannot be understood.").arg(what);
        break;
    case ErrorCode::ScheduleMismatch:
        return ErrorText::tr("The schedule %1 does not fit this experiment: its choice %2 cannot be made. There it could be one of: %3.")
            .arg(subject, detail.section(u' ', 0, 0), detail.section(u' ', 1).replace(u' ', QStringLiteral(", ")));
    case ErrorCode::BadArgument:
        sentence = what;
        break;
    case ErrorCode::UnknownFormat:
        return ErrorText::tr("%1: the name must end with one of these formats: %2.").arg(what, detail);
    case ErrorCode::LettersMissing:
        return ErrorText::tr("No font here has these letters: %1 (on Debian, fonts-noto-cjk has the Korean ones). Nothing was "
                             "drawn.").arg(subject);
    }
    return detail.isEmpty() ? sentence : ErrorText::tr("%1 (%2)").arg(sentence, detail);
}

} // namespace retrylab
