#pragma once

#include "handlers/checks/programcheck.h"

#include <atomic>

namespace retrylab {

/// Only for tests that need a report, but not every history behind it. While an instance exists, each check in this process
/// runs only its last history, unless it is listed as complete. The power cut is never abridged.
class AbridgedChecks
{
public:
    explicit AbridgedChecks(const QList<ProgramCheck> &complete = {}) : m_previous(abridged())
    {
        quint64 mask = ~bitOf(ProgramCheck::PowerCut);
        for (const ProgramCheck check : complete)
            mask &= ~bitOf(check);
        abridged() = mask;
    }
    ~AbridgedChecks() { abridged() = m_previous; }
    Q_DISABLE_COPY_MOVE(AbridgedChecks)

    static bool appliesTo(ProgramCheck check) { return (abridged() & bitOf(check)) != 0; }

private:
    static_assert(int(ProgramCheck::OrderBackoff) < 64);
    static quint64 bitOf(ProgramCheck check) { return quint64(1) << int(check); }
    static std::atomic<quint64> &abridged()
    {
        static std::atomic<quint64> mask = 0;
        return mask;
    }

    quint64 m_previous;
};

} // namespace retrylab
