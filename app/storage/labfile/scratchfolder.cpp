#include "storage/labfile/scratchfolder.h"

#include "support/files/fileset.h"
#include "support/files/writeerror.h"
#include "support/platform/termination.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <chrono>
#include <mutex>
#include <system_error>
#include <thread>

#ifdef Q_OS_UNIX
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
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

/// Elsewhere first, so that a process that is still ending there creates nothing anew meanwhile.
void removeWhole(const QString &path)
{
    const QString gone = path + QStringLiteral("-gone");
    QDir(QDir().rename(path, gone) ? gone : path).removeRecursively();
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
            QDir(info.filePath()).removeRecursively();
            unlockFolder(folder);
        }
    }
}

/// Leaves the mutex locked so that no new folder is created. The wait is limited, as removing a large folder takes long.
void removeAllBeforeExit()
{
    stopWritingFiles();
    if (folders().mutex.try_lock_for(std::chrono::seconds(1))) {
        for (const QString &path : std::as_const(folders().paths))
            removeWhole(path);
    }
}

} // namespace

ScratchFolder::ScratchFolder(const QString &nameTemplate)
    : m_template(nameTemplate.isEmpty() ? QDir(QDir::tempPath()).filePath(QStringLiteral("retrylab-work-XXXXXX")) : nameTemplate)
{
    const std::lock_guard lock(folders().mutex);
    static std::once_flag once;
    std::call_once(once, removeWhatWasLeft);
    m_folder = std::make_unique<QTemporaryDir>(m_template);
    if (!isValid())
        return;
    folders().paths.insert(path());
    m_lock = lockFolder(path());
}

Error ScratchFolder::error() const
{
    return writeError(m_template, m_folder->errorString());
}

ScratchFolder::~ScratchFolder()
{
    const std::lock_guard lock(folders().mutex);
    folders().paths.remove(path());
    m_folder->setAutoRemove(false);
    if (isValid())
        removeWhole(path());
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
