#pragma once

#include "handlers/checks/historyrunner.h"
#include "handlers/checks/programcheck.h"
#include "handlers/checks/textvariants.h"

namespace retrylab {

/// Generates the histories of each check. Faults are placed by observing the program, so planning also runs it.
class HistoryPlanner
{
public:
    struct Setup
    {
        Request request; ///< The example from which all requests are derived.
        quint32 seed = 1;
        bool canWait = false;
        const Assignment *assignment = &handlerAssignment();
    };
    HistoryPlanner(HistoryRunner &runner, const Setup &setup);

    /// The histories avoid what the `broken` checks test, since they would fail for that reason alone. Not for the power cut.
    Result<QList<PlannedHistory>> historiesFor(ProgramCheck check, const QList<ProgramCheck> &broken);
    /// The requests during which the power is cut, in order. The first may run setup code that later ones skip.
    QList<Request> powerCutRequests(const QList<ProgramCheck> &broken);
    /// The broken checks that made the last call leave something out.
    const QList<ProgramCheck> &limitedBy() const { return m_limitedBy; }

    // For Assignment::histories.

    /// Variants of the example's scope, request ID and payload.
    Request request(int scope, int rid, int payload) const;
    /// Null after an error, which historiesFor() then returns.
    std::shared_ptr<const Observation> observeStep(const ProgramHistory &prefix, const ProgramStep &step);
    /// Whether none of the checks is broken. Records the first that is.
    bool canUse(const QList<ProgramCheck> &checks);
    /// Whether the history runs without a violation.
    bool passes(const ProgramHistory &history);
    /// Empty after an error.
    HistoryResult resultOf(const ProgramHistory &history);
    /// What the program prints in a step that is not judged.
    QByteArray outputOf(const ProgramStep &step);
    QList<PlannedHistory> handlerHistories(ProgramCheck check);

private:
    bool worksAlone(const Request &sent);
    std::shared_ptr<const Observation> observe(const ProgramHistory &prefix, const Request &sent);
    /// One kill for each class of crash states.
    QList<ProgramStep> killsAfter(const ProgramHistory &prefix, const Request &sent);

    QList<PlannedHistory> similarKeys() const;
    QList<PlannedHistory> specialTexts() const;
    QList<PlannedHistory> similarPayloads();
    QList<PlannedHistory> lateRetries() const;
    QList<PlannedHistory> kills();
    QList<PlannedHistory> writeErrors();
    QList<PlannedHistory> killSequences();
    QList<PlannedHistory> races(const ProgramHistory &prefix, ProgramStep::Kind kind, const Request &rival);
    QList<PlannedHistory> slowWorkers();
    QList<PlannedHistory> lockTimeouts();
    QList<PlannedHistory> pathsAfterTimeouts(int point);
    QList<PlannedHistory> randomHistories();

    HistoryRunner &m_runner;
    Setup m_setup;
    TextVariants m_scopes, m_ids, m_payloads;
    QList<ProgramCheck> m_broken, m_limitedBy;
    std::optional<Error> m_error;
};

} // namespace retrylab
