#include "handlers/sandbox/accessrefusal.h"

#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

std::optional<AccessRefusal> refusalOf(const ProgramSandbox &sandbox, AccessKind kind, const QString &path)
{
    const bool isOfClass = sandbox.trust == ProgramSandbox::Trust::Class;
    if (kind == AccessKind::Socket)
        return isOfClass ? std::optional(AccessRefusal{.isSocket = true, .isOfClass = true}) : std::nullopt;
    if (isSystemFileOrCache(path + u'/', sandbox) || sandbox.mayWrite(path))
        return std::nullopt;
    const QFileInfo file(path);
    const bool isPossible = file.exists() ? kind != AccessKind::Create
                                          : kind != AccessKind::Remove && QFileInfo(file.path()).isDir();
    if (!isPossible)
        return std::nullopt;
    return AccessRefusal{.path = file.exists() ? file.canonicalFilePath() : path, .isOfClass = isOfClass};
}

} // namespace

QString AccessRefusal::text() const
{
    if (isSocket)
        return ProgramText::tr("The program was refused a socket. A graded program can use no sockets, so it cannot be a server "
                               "or use the network.");
    const QString refused = path.isEmpty() ? ProgramText::tr("The program was refused an access.")
                                           : ProgramText::tr("The program was refused access to %1.").arg(inOneLine(path));
    if (!isOfClass)
        return refused + u' ' +
               ProgramText::tr("A tested program can write only beside the database and in its private folders.");
    if (path.isEmpty())
        return refused + u' ' + ProgramText::tr("A graded program can use only its own files, and no sockets.");
    return refused + u' ' + ProgramText::tr("A graded program can use only its own files.");
}

void RefusalLog::noteAttempt(const ProgramSandbox &sandbox, AccessKind kind, const QString &path)
{
    const bool isPlainlyAllowed = isWithin(path, sandbox.writable) && !path.contains(u"/..");
    if (isPlainlyAllowed) // Most calls are, and resolving a path is slow.
        return;
    if (path.contains(u"/__pycache__") && !sandbox.mayWrite(path))
        ++m_uncachedModules;
    if (!m_first)
        m_first = refusalOf(sandbox, kind, path);
}

bool RefusalLog::lacksBytecode() const
{
    constexpr int kFewModules = 3; // Compiling these in each run is faster than filling a new cache.
    return m_uncachedModules > kFewModules;
}

std::optional<AccessRefusal> refusalReportedIn(const ProgramSandbox &sandbox, const QString &errors)
{
    static const QRegularExpression absolutePath(uR"((?<=['"‘])/[^'"’]+|(?<=\s|\()/[^\s:,)]+)"_s);
    const qsizetype denial = errors.lastIndexOf(u"permission denied", Qt::CaseInsensitive);
    if (denial < 0 || !sandbox.isConfined())
        return std::nullopt;
    AccessRefusal refusal{.isOfClass = sandbox.trust == ProgramSandbox::Trust::Class};
    const QString line = errors.sliced(errors.lastIndexOf(u'\n', denial) + 1).section(u'\n', 0, 0);
    for (const auto &match : absolutePath.globalMatch(line)) {
        if (!sandbox.mayWrite(match.captured()))
            refusal.path = match.captured();
    }
    return refusal;
}

bool isSystemFileOrCache(const QString &path, const ProgramSandbox &sandbox)
{
    // The temporary folder may itself be in /dev/shm or in a cache.
    const QString inside = isWithin(path, {sandbox.privateFolder}) ? path.sliced(sandbox.privateFolder.size()) : path;
    return inside.startsWith(u"/dev/") || inside.startsWith(u"/proc/") || inside.startsWith(u"/sys/") ||
           inside.contains(u"/__pycache__/") || inside.contains(u"/.cache/");
}

} // namespace retrylab
