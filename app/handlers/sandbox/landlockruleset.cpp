#include "handlers/sandbox/landlockruleset.h"

#include "support/platform/startfailure.h"

#include <QFile>

#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace retrylab {

namespace {

/// From <linux/landlock.h>, which may be missing or older than the kernel.
namespace landlock {

constexpr long kCreateRuleset = 444, kAddRule = 445, kRestrictSelf = 446;
constexpr unsigned kQueryVersion = 1, kRulePathBeneath = 1;
constexpr std::uint64_t kExecute = 1 << 0, kWriteFile = 1 << 1, kReadFile = 1 << 2, kReadDir = 1 << 3, kRemoveDir = 1 << 4,
                        kRemoveFile = 1 << 5, kMakeChar = 1 << 6, kMakeDir = 1 << 7, kMakeReg = 1 << 8, kMakeSock = 1 << 9,
                        kMakeFifo = 1 << 10, kMakeBlock = 1 << 11, kMakeSym = 1 << 12, kRefer = 1 << 13, kTruncate = 1 << 14;
constexpr std::uint64_t kScopeSignal = 1 << 1;

struct RulesetAttributes
{
    std::uint64_t handledFileAccess = 0;
    std::uint64_t handledNetworkAccess = 0;
    std::uint64_t scoped = 0;
};

struct [[gnu::packed]] PathBeneath
{
    std::uint64_t allowedAccess = 0;
    std::int32_t descriptor = -1;
};

constexpr std::uint64_t kReading = kExecute | kReadFile | kReadDir;
constexpr std::uint64_t kWriting = kWriteFile | kRemoveDir | kRemoveFile | kMakeDir | kMakeReg | kMakeSock | kRefer | kTruncate;
/// The checker, which is not confined, opens a program's files. A link could lead it elsewhere, and a FIFO would block it.
constexpr std::uint64_t kBuilding = kMakeSym | kMakeFifo;
constexpr std::uint64_t kRightsOfFiles = kExecute | kWriteFile | kReadFile | kTruncate;

} // namespace landlock

} // namespace

int landlockAbi()
{
    return int(syscall(landlock::kCreateRuleset, nullptr, 0, landlock::kQueryVersion));
}

LandlockRuleset::LandlockRuleset(const ProgramSandbox &sandbox)
{
    using namespace landlock;
    const int abi = landlockAbi();
    const bool confinesReads = sandbox.trust == ProgramSandbox::Trust::Class;
    m_handled = kWriting | kBuilding | kMakeChar | kMakeBlock | (confinesReads ? kReading : 0);
    if (abi < 2)
        m_handled &= ~kRefer;
    if (abi < 3)
        m_handled &= ~kTruncate;
    const RulesetAttributes attributes{.handledFileAccess = m_handled, .scoped = abi >= 6 ? kScopeSignal : 0};
    m_descriptor = int(syscall(kCreateRuleset, &attributes, sizeof attributes, 0));
    if (m_descriptor < 0) {
        m_error = errno;
        return;
    }
    allow(sandbox.writablePaths(), kWriting | (sandbox.isBuild ? kBuilding : 0));
    if (!confinesReads)
        return;
    allow(sandbox.readablePaths(), kReading);
    allow({QStringLiteral("/proc")}, kReadFile); // Runtimes read about themselves, but ps and pkill must find no process.
}

LandlockRuleset::~LandlockRuleset()
{
    if (m_descriptor >= 0)
        close(m_descriptor);
}

void LandlockRuleset::allow(const QStringList &paths, std::uint64_t rights)
{
    for (const QString &path : paths) {
        const int file = open(QFile::encodeName(path).constData(), O_PATH | O_CLOEXEC);
        if (file < 0) {
            m_error = isMachineErrno(errno) ? errno : m_error;
            continue;
        }
        struct stat status = {};
        const bool isFolder = fstat(file, &status) == 0 && S_ISDIR(status.st_mode);
        const landlock::PathBeneath rule{rights & m_handled & (isFolder ? rights : landlock::kRightsOfFiles), file};
        if (syscall(landlock::kAddRule, m_descriptor, landlock::kRulePathBeneath, &rule, 0) != 0)
            m_error = errno;
        close(file);
    }
}

bool LandlockRuleset::apply() const
{
    return syscall(landlock::kRestrictSelf, m_descriptor, 0) == 0;
}

} // namespace retrylab
