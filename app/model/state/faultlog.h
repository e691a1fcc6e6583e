#pragma once

#include "model/state/workerstatus.h"

#include <QSet>

namespace retrylab {

/// The faults and retries of a run: how many there were, and the circumstances of the latest crash.
class FaultLog
{
public:
    /// What the attempt had done when it was killed or lost its power.
    struct Kill
    {
        int worker = -1;
        int client = -1;
        int tryNo = 0;
        int step = -1;
        int op = -1;        ///< Inside the step, before this file operation; -1: before the step.
        bool relay = false; ///< The step is one of Design::relay.
        qint64 pid = 0;
        bool byHand = false;
        bool powerCut = false;
        bool replied = false;   ///< The client had received the reply.
        bool replyLost = false; ///< The reply was sent, but had not arrived.
        bool inTransaction = false;
        bool mailSent = false;
        bool charged = false;
        bool numberKept = false;                      ///< It had stored the key in the cache.
        bool hadWritten = false;                      ///< To the file, committed or not, or to an external service.
        bool hadCommitted = false;                    ///< A transaction with a write, or a write in autocommit mode.
        bool commitsAhead = false;                    ///< Another such commit had not begun yet.
        std::optional<Step> externalEffectAhead = {}; ///< The next step with an external effect.

        /// These four are set when the file is first read after the kill.
        std::optional<Counts> counts = {};
        qint64 mails = 0;
        qint64 charges = 0; ///< Without the refunded ones.
        Judgement judgement = {};
    };
    /// An attempt whose reply the experiment's fault has dropped.
    struct LostReply
    {
        int client = -1;
        int tryNo = 0;
        Request request;
    };
    struct Totals
    {
        int kills = 0; ///< Of workers and relays. A power cut is not a kill.
        int retries = 0;
        int killsAtKillPoint = 0, killsAtRelayKillPoint = 0; ///< These include a power cut.
        int killsAfterSkipping = 0;                          ///< At the kill point, of attempts that had skipped the work.
        int messageFaults = 0;                               ///< Lost or duplicated requests and replies.
        int lostReplies = 0;                                 ///< Those of them that the experiment's fault has dropped.
        int failedCalls = 0;
        int serviceCrashes = 0;
        int lockTimeouts = 0; ///< Steps that failed because the file was locked.
        int expiries = 0;     ///< How often keys expired: in the table, the cache or a worker's memory.
        int resends = 0;      ///< Retries by a client that had finished: by hand or in a script.
        int deletions = 0;    ///< How often the records were deleted, even if there were none.
        int delays = 0;       ///< Messages that were held back, and timers that were made to expire early.
        /// With kills anywhere: the (is relay, step) of each crash, except in attempts that had skipped the work.
        QSet<std::pair<bool, int>> killPointsHit;
    };

    /// `worker` is the event's worker before the event.
    void apply(const Event &event, const Experiment &experiment, const WorkerStatus &worker);
    void countResend() { ++m_totals.resends; }
    bool needsStateAfterKill() const { return m_kill && !m_kill->counts; }
    void setStateAfterKill(const Counts &counts, qint64 mails, qint64 charges, const Judgement &judgement);

    const Totals &totals() const { return m_totals; }
    const std::optional<Kill> &lastKill() const { return m_kill; }
    const std::optional<LostReply> &firstLostReply() const { return m_firstLostReply; }
    bool wasRetriedAfterKill() const { return m_wasRetried; }
    /// The server may not have restarted yet.
    bool hasLostPower() const { return m_cut.has_value() || (m_kill && m_kill->powerCut); }
    /// Set once the server has restarted after a power cut.
    const Boxed<PowerCutReport> &cut() const { return m_cut; }

private:
    void countKill(const Event &event, const Experiment &experiment, const WorkerStatus &worker);
    void countLostReply(const Event &event, const Experiment &experiment);

    Totals m_totals;
    std::optional<Kill> m_kill;
    std::optional<LostReply> m_firstLostReply;
    Boxed<PowerCutReport> m_cut;
    bool m_wasRetried = false;
};

} // namespace retrylab
