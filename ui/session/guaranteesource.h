#pragma once

#include "guarantees/guaranteecache.h"
#include "session/failedwork.h"
#include "session/scratchrunner.h"

#include <vector>

namespace retrylab {

/// Fills a table of guarantees in the background. It has no process or file while it is idle.
///
/// It first loads the results in the user's cache folder. All sources share their results and never run the same check at once,
/// so they must live in the GUI thread.
class GuaranteeSource : public QObject
{
    Q_OBJECT
public:
    /// One check at a time leaves a core for a run that the user is watching.
    explicit GuaranteeSource(const QString &workerProgram, int checksAtATime = 1);
    Q_DISABLE_COPY_MOVE(GuaranteeSource)
    ~GuaranteeSource() override;

    /// Sets the designs and settings. A running check continues only if the new table needs it too.
    void setTable(const GuaranteeTable &pending);
    /// From the next table on, the other rows wait until this design's are complete.
    void setUrgentDesign(const QString &id) { m_urgentDesign = id; }
    /// It searches only while it is active. Deactivation emits no signal, because a window also hides its widgets while it is
    /// being destroyed.
    void setActive(bool active);
    const GuaranteeTable &table() const { return m_table; }
    bool isSearching() const { return m_isSearching; }

Q_SIGNALS:
    /// The table or isSearching() may have changed.
    void changed();

private:
    struct Slot
    {
        std::optional<GuaranteeCheck> running;
        std::unique_ptr<ScratchRunner> runner;
    };

    void advance();
    void stop(Slot &slot);
    void releaseCheck(Slot &slot);
    void load();
    bool isRunning(const GuaranteeCheck &check) const;
    void runNext(Slot &slot, const QList<GuaranteeCheck> &missing);
    void run(Slot &slot, const GuaranteeCheck &check);
    void finish(Slot &slot, const Result<GuaranteeCheckResult> &result);

    QString m_workerProgram, m_urgentDesign;
    GuaranteeTable m_table;
    FailedWork m_failure; ///< Stops the search until it is retried, the table changes or the source is activated again.
    bool m_isActive = false, m_isSearching = false;
    bool m_needsLoading = true, m_isLoading = false;
    std::vector<Slot> m_slots;
};

} // namespace retrylab
