#include "storage/labfile/scratchfolder.h"

#include "support/files/ownfolder.h"
#include "support/files/writeerror.h"
#include "support/platform/fileoperations.h"
#include "support/platform/termination.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QSet>

#include <chrono>
#include <mutex>
#include <system_error>
#include <thread>

#ifdef Q_OS_UNIX
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
#include <tuple>
#include <unistd.h>
#else
#include <windows.h>
#endif

namespace retrylab {

namespace {

struct Register
{
    std::timed_mutex mutex; ///< Held while a folder is made or removed.
    QSet<QString> paths;
};

/// Never destroyed: the thread that removes may outlive main().
Register &folders()
{
    static auto *all = new Register;
    return *all;
}

constexpr QStringView kRandomPart = u"XXXXXX";

QString unusedPathFor(const QString &nameTemplate)
{
    constexpr QStringView characters = u"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    QString path = nameTemplate;
    do {
        for (qsizetype i = path.size() - kRandomPart.size(); i < path.size(); ++i)
            path[i] = characters[QRandomGenerator::system()->bounded(characters.size())];
    } while (QFileInfo::exists(path));
    return path;
}

/// Renames the folder first, so that a process that is still ending cannot create new files in it.
void removeWhole(const QString &path)
{
    std::ignore = markOwnFolder(path); // An unconfined program can delete the marker.
    const QString gone = path + QStringLiteral("-gone");
    removeOwnFolder(QDir().rename(path, gone) ? gone : path);
}

#ifdef Q_OS_UNIX
/// -1 if another process has it.
int lockFolder(const QString &path)
{
    const int folder = open(QFile::encodeName(path).constData(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (folder >= 0 && flock(folder, LOCK_EX | LOCK_NB) != 0) {
        close(folder);
        return -1;
    }
    return folder;
}

void unlockFolder(int lock)
{
    close(lock);
}

bool belongsToUser(const QFileInfo &folder)
{
    return folder.ownerId() == geteuid();
}
#else
/// Returns -1 if another process holds the lock. A named mutex exists until its last handle is closed.
int lockFolder(const QString &path)
{
    const QString name = QStringLiteral("Global\\") + QFileInfo(path).fileName();
    const HANDLE mutex = CreateMutexW(nullptr, FALSE, reinterpret_cast<LPCWSTR>(name.utf16()));
    if (mutex && GetLastError() == ERROR_ALREADY_EXISTS) {
        CloseHandle(mutex);
        return -1;
    }
    return mutex ? HandleToLong(mutex) : -1; // Kernel handles have 32 significant bits.
}

void unlockFolder(int lock)
{
    CloseHandle(LongToHandle(lock));
}

/// Each user has a private temporary folder, but a junction may lead out of it.
bool belongsToUser(const QFileInfo &folder)
{
    return !folder.isJunction();
}
#endif

/// Those that nobody holds any more. A new one may not be locked yet.
void removeWhatWasLeft()
{
    const QDateTime lately = QDateTime::currentDateTime().addSecs(-60);
    const QDir all(QDir::tempPath(), QStringLiteral("retrylab-work-*"), QDir::NoSort, QDir::Dirs | QDir::NoSymLinks);
    for (const QFileInfo &info : all.entryInfoList()) {
        if (!belongsToUser(info) || info.lastModified() > lately)
            continue;
        if (const int folder = lockFolder(info.filePath()); folder >= 0) {
            removeOwnFolder(info.filePath());
            unlockFolder(folder);
        }
    }
}

/// Leaves the mutex locked so that no new folder is created. The wait is limited, as removing a large folder takes long.
void removeAllBeforeExit()
{
    if (folders().mutex.try_lock_for(std::chrono::seconds(1))) {
        for (const QString &path : std::as_const(folders().paths))
            removeWhole(path);
    }
}

} // namespace

ScratchFolder::ScratchFolder(const QString &nameTemplate)
{
    const QString pattern = nameTemplate.isEmpty() ? QDir::temp().filePath(QStringLiteral("retrylab-work-XXXXXX")) : nameTemplate;
    Q_ASSERT(pattern.endsWith(kRandomPart));
    const std::lock_guard lock(folders().mutex);
    static std::once_flag once;
    std::call_once(once, removeWhatWasLeft);
    const QString root = unusedPathFor(pattern), path = root + QStringLiteral("/files");
    if (const auto created = createOwnFolder(root); !created) {
        m_error = Error{created.error().code, pattern, created.error().detail};
        return;
    }
    if (const QString cause = createDirectory(path, FolderAccess::Private); !cause.isEmpty()) {
        m_error = writeError(pattern, cause);
        removeOwnFolder(root);
        return;
    }
    m_root = root;
    m_path = path;
    folders().paths.insert(root);
    m_lock = lockFolder(root);
}

ScratchFolder::~ScratchFolder()
{
    if (!isValid())
        return;
    const std::lock_guard lock(folders().mutex);
    folders().paths.remove(m_root);
    removeWhole(m_root);
    if (m_lock >= 0)
        unlockFolder(m_lock);
}

#ifdef Q_OS_UNIX

namespace {

/// Whatever thread a signal meets, it may hold any lock, that of the heap too: so none is met, and this thread waits
/// for them (sigwait(3)). The others go on meanwhile, but are heard no more.
void removeThenDie(sigset_t signals)
{
    int number = 0;
    while (sigwait(&signals, &number) != 0) {
    }
    runInterruptReport();
    if (const int nowhere = open("/dev/null", O_WRONLY); nowhere >= 0) {
        dup2(nowhere, STDOUT_FILENO);
        dup2(nowhere, STDERR_FILENO);
    }
    runTerminationHandler();
    removeAllBeforeExit();
    signal(number, SIG_DFL);
    pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    kill(getpid(), number);
    for (;;)
        pause();
}

} // namespace

void ScratchFolder::goWithSignals()
{
    sigset_t signals;
    sigemptyset(&signals);
    for (int number : {SIGINT, SIGTERM, SIGHUP}) {
        struct sigaction present = {};
        sigaction(number, nullptr, &present);
        if (present.sa_handler != SIG_IGN) // As under nohup.
            sigaddset(&signals, number);
    }
    pthread_sigmask(SIG_BLOCK, &signals, nullptr); // Here and in all threads to come.
    try {
        std::thread(removeThenDie, signals).detach();
    } catch (const std::system_error &) { // There may be no more threads. Then they end the program as they always do.
        pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    }
}

#else

void ScratchFolder::goWithSignals()
{
    // Runs in its own thread. Windows cannot delete files that are still open; a later start removes those.
    const auto cleanUp = [](DWORD) -> BOOL {
        runInterruptReport();
        runTerminationHandler();
        removeAllBeforeExit();
        return FALSE; // The default handler ends the process.
    };
    SetConsoleCtrlHandler(cleanUp, TRUE);
}

#endif

} // namespace retrylab
