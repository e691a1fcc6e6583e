#include "handlers/tracing/workingdirectory.h"

#include "support/files/writeerror.h"
#include "support/platform/startfailure.h"

#include <QDir>
#include <QDirIterator>
#include <QOperatingSystemVersion>
#include <QRegularExpression>

namespace retrylab {

namespace {

/// Unlike QFile::copy(), it does not sync. Returns the system's error message, or an empty string.
QString copySourceFile(const QString &from, const QString &to)
{
    QFile source(from), copy(to);
    if (!source.open(QIODevice::ReadOnly))
        return source.errorString();
    const auto mode = QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered;
    const bool isCopied = copy.open(mode, source.permissions()) && writeAll(copy, source.readAll());
    return isCopied ? QString() : copy.errorString();
}

/// Never replaces an entry from an earlier folder. Returns the system's error message, or an empty string.
QString addSourceEntry(const QFileInfo &entry, const QString &target, bool canLink)
{
    constexpr qint64 kLargestCopy = 100'000;
    // A build's link may lead to a file that the program must not read, and the temporary folder may forbid executables.
    const bool prefersLink = entry.isSymbolicLink() || entry.isExecutable();
    if (entry.isFile() && entry.size() <= kLargestCopy && !(canLink && prefersLink))
        return copySourceFile(entry.absoluteFilePath(), target);
    QFile source(entry.absoluteFilePath());
    return canLink && !source.link(target) ? source.errorString() : QString();
}

} // namespace

Result<> createWorkingDirectory(const ProgramSandbox &sandbox, const QStringList &sourceFolders)
{
    static const QRegularExpression database(QStringLiteral("\\.(db|sqlite)3?(-journal|-wal|-shm)?\\z"),
                                             QRegularExpression::CaseInsensitiveOption);
    constexpr int kMaxEntriesPerFolder = 1000;
    constexpr bool kHasLinks = QOperatingSystemVersion::currentType() != QOperatingSystemVersion::Windows;
    if (auto created = sandbox.createFolders(); !created)
        return created;
    const bool canLink = kHasLinks && (sandbox.isConfined() || sandbox.trust != ProgramSandbox::Trust::Own);
    for (const QString &folder : sourceFolders) {
        QDirIterator entries(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
        for (int count = 0; count < kMaxEntriesPerFolder && entries.hasNext(); ++count) {
            const QFileInfo entry = entries.nextFileInfo();
            if (entry.fileName().contains(database))
                continue;
            const QString target = sandbox.workingDirectory() + u'/' + entry.fileName();
            if (const QString cause = addSourceEntry(entry, target, canLink); !cause.isEmpty() && blamesMachine(cause))
                return writeError(target, cause);
        }
    }
    return Done{};
}

} // namespace retrylab
