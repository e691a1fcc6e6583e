#pragma once

#include "handlers/sandbox/programsandbox.h"

#include <cstdint>

namespace retrylab {

/// The version of the kernel's Landlock interface. Negative, with errno set, if it has none.
int landlockAbi();

/// A sandbox's rules for files and signals; see landlock(7). Built only on Linux.
class LandlockRuleset
{
public:
    explicit LandlockRuleset(const ProgramSandbox &sandbox);
    ~LandlockRuleset();
    Q_DISABLE_COPY_MOVE(LandlockRuleset)

    /// The errno value if the rules are incomplete, or else 0.
    int error() const { return m_error; }
    /// Restricts the calling thread, which must have set PR_SET_NO_NEW_PRIVS.
    bool apply() const;

private:
    void allow(const QStringList &paths, std::uint64_t rights);

    std::uint64_t m_handled = 0;
    int m_descriptor = -1;
    int m_error = 0;
};

} // namespace retrylab
