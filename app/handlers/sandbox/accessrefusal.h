#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <optional>

namespace retrylab {

/// Something that a program tried, and that its sandbox does not allow.
struct AccessRefusal
{
    QString path = {}; ///< Empty for a socket, or if it is unknown.
    bool isSocket = false;
    bool isOfClass = false;

    /// What was refused, and the rule. Two sentences.
    QString text() const;
};

/// runner/retrylab_runner/attempts.py has the same numbers.
enum class AccessKind {
    Write,  ///< Opens a file for writing, and may create it.
    Create, ///< Needs a name that is free.
    Remove, ///< Needs a name that exists.
    Socket,
};

/// What a sandbox refuses of the calls that a tracer sees in one run.
class RefusalLog
{
public:
    void noteAttempt(const ProgramSandbox &sandbox, AccessKind kind, const QString &path);

    /// Calls that fail for another reason, or only fill a cache, do not count.
    const std::optional<AccessRefusal> &first() const { return m_first; }
    /// Python could not cache several modules, so it will compile them in every run.
    bool lacksBytecode() const;

private:
    std::optional<AccessRefusal> m_first;
    int m_uncachedModules = 0;
};

/// For the calls that no tracer sees: the refusal that a program's error messages report.
std::optional<AccessRefusal> refusalReportedIn(const ProgramSandbox &sandbox, const QString &errors);

/// Whether changes to this file say nothing about a program's state.
bool isSystemFileOrCache(const QString &path, const ProgramSandbox &sandbox);

} // namespace retrylab
