#pragma once

#include "model/history/historybuilder.h"

#include <QMap>
#include <QSet>

#include <array>

namespace retrylab {

/// What became of one operation, and why. Results call each operation a request.
struct RequestAssessment
{
    Request request; ///< As it was first sent.
    int client = -1; ///< Who sent it first.
    Evidence evidence = {};
    Counts rows = {}; ///< Its jobs, of all items, and its records.
    Judgement judgement = {};
    /// One for each extra effect, at most one for what is missing, and one for a reused ID. Each is followed by its alternatives.
    QList<Cause> causes = {};
    int refunds = 0;               ///< Made by reconciliation.
    int addedCharges = 0;          ///< Made by reconciliation.
    bool wasRetried = false;       ///< A client has sent it again.
    bool wasLost = false;          ///< It was lost when its clients had finished. Only an intervention can have changed that.
    bool hasUnrecordedJob = false; ///< A crash has left its job without the record that the design stores.
    bool wasKilled = false;        ///< A worker or relay was killed while handling it.
    bool hasGivenUp = false;       ///< Its client has used all its attempts.
                                   /// An earlier run left a job or email that looks like one of its own, but has no request ID.
    bool matchesUnattributedRow = false;

    Verdict verdict() const { return judgement.verdict; }
    /// Starting with the verdict.
    QList<Verdict> harms() const
    {
        return isBad(verdict()) ? QList{verdict()} + judgement.otherHarms.values() : QList<Verdict>();
    }
    QList<Cause> causesOf(Verdict harm) const;
    /// It reused the key of another operation, and was refused with nothing done.
    bool isCorrectlyRefused() const { return verdict() == Verdict::Nothing && evidence.sharesKey && evidence.toldOfConflict; }
    /// A retry was told PAYLOAD_CONFLICT by the request's own rows, because its JSON was written differently.
    bool isRetryRefused() const { return evidence.toldOfConflict && !evidence.sharesKey && wasRetried; }
    /// It is complete, except that its email is still in the outbox.
    bool awaitsRelay() const { return tookEffectOnce(verdict()) && evidence.unsent > 0; }
    bool isRecoveredLoss() const { return wasLost && tookEffectOnce(verdict()); }
};

/// The verdicts, counts and causes of a run after some of its events. Views format it and diagnose nothing themselves.
///
/// It is part of a Moment. An event reassesses only the requests that it concerns, and the summaries are running totals.
class Assessment
{
public:
    explicit Assessment(const Experiment &experiment)
        : m_ledger(experiment), m_isServiceDown(experiment.service == ServiceFate::Down)
    {
    }

    /// Moment enters the rows and replies of an event here before it calls apply().
    RequestLedger &ledger() { return m_ledger; }
    const RequestLedger &ledger() const { return m_ledger; }
    /// `now` already includes the event.
    void apply(const Event &event, const Moment &now, bool isIntact);

    /// The worst verdict of the run's requests, except those that were correctly refused.
    Verdict verdict() const;
    /// The same with its qualifier, number of copies and other harms. This is what people are shown.
    Judgement judgement() const;

    /// The requests that clients have sent, numbered in that order. See OperationIndex for what counts as one.
    int requestCount() const { return int(m_requests.size()); }
    /// The same without those that were correctly refused.
    int judgedCount() const { return requestCount() - m_refused; }
    /// -1 if no client has sent it. A new request ID that a retry used finds the original request.
    int indexOf(const Request &request) const { return m_histories.indexOf(m_ledger.operationOf(request)); }
    int indexOfOperation(int operation) const { return m_histories.indexOf(operation); }
    /// The request that a row belongs to, or -1.
    int indexOf(const Origin &row) const { return m_histories.indexOf(m_ledger.operationOf(row)); }
    /// The request on which a worker or relay worked last, or -1.
    int indexOfWorker(int worker) const { return m_histories.requestOf(worker); }
    RequestAssessment at(int index) const;
    /// Unlike at(), this does not take a corrupt file into account.
    const QList<RequestAssessment> &requests() const { return m_requests; }
    const RequestHistory &history(int index) const { return m_histories.history(index); }
    /// How many entries of the run's list of events it has seen.
    int eventCount() const { return m_eventIndex + 1; }
    /// Also assesses a request that was not sent, from the rows of earlier runs.
    RequestAssessment of(const Request &request) const;
    /// The first request that has the run's verdict.
    RequestAssessment worst() const;
    /// The requests that the last event reassessed.
    const QList<int> &changedRequests() const { return m_changed; }
    /// The duplicate effects that appeared with the last event.
    const QList<Repetition> &repetitions() const { return m_histories.repetitions(); }

    /// How many requests have a verdict, without the correctly refused ones. A corrupt file is not taken into account.
    int count(Verdict verdict) const { return int(m_byVerdict[std::size_t(verdict)].size()); }
    /// How many requests have suffered a harm, whether or not it is their verdict.
    int harmCount(Verdict harm) const { return m_harmCounts[std::size_t(harm)]; }
    /// The requests for which the function of the same name in RequestAssessment is true.
    int awaitingRelay() const { return m_awaitingRelay; }
    /// The requests that were done once, but never got a success reply.
    int unanswered() const { return m_unanswered; }
    /// The causes of one harm, or of all.
    QList<CauseCount> causeCounts(std::optional<Verdict> harm = {}) const;
    /// How many jobs, emails or charges the request of a row has; 0 if its request is not known.
    int copiesOf(Counted what, const Origin &origin) const;
    /// How many rows of the requests table the record's request has.
    qint64 recordsOf(const RecordRow &record) const;
    /// Whether a request of this run has an in-progress record that no worker can complete.
    bool isAbandoned(const RecordRow &record) const;
    /// See RequestAssessment::hasUnrecordedJob.
    bool isUnrecorded(const Origin &job) const;
    /// Whether the last event changed either of these for some request, or whether it is lost.
    bool haveRowMarksChanged() const { return m_haveRowMarksChanged; }
    int refunds() const { return m_refunds; }
    int addedCharges() const { return m_addedCharges; }

private:
    RequestAssessment assess(RequestAssessment request, const RequestLedger::Tally &tally, bool mayComplete) const;
    QList<Cause> diagnose(int index) const;
    QList<Cause> causesOfReuse(int index) const;
    int track(int operation, const Event &event, const Moment &now);
    void noteAttempt(const Event &event, const Moment &now);
    void findUnattributedRows(const Moment &now);
    bool matchesUnattributedRow(const Request &request, const Moment &now) const;
    void reassess(int index);
    void addToTotals(int index, int sign);

    RequestLedger m_ledger;
    bool m_isServiceDown;
    HistoryBuilder m_histories;
    QList<RequestAssessment> m_requests;
    QList<int> m_changed;
    int m_eventIndex = -1;
    bool m_isIntact = true;
    bool m_haveRowMarksChanged = false;
    QSet<QString> m_unattributedJobs;                      ///< By payload.
    QSet<std::pair<QString, QString>> m_unattributedMails; ///< By recipient and text.

    std::array<QMap<int, bool>, kVerdicts> m_byVerdict; ///< Ordered sets of request numbers, implicitly shared.
    std::array<int, kVerdicts> m_harmCounts{};
    CauseTotals m_causes;
    QMap<int, int> m_duplicatesByCopies;
    int m_refunds = 0;
    int m_addedCharges = 0;
    int m_recoveredLosses = 0;
    int m_uncertain = 0;
    int m_unrecorded = 0;
    int m_refused = 0;
    int m_awaitingRelay = 0;
    int m_unanswered = 0;
};

} // namespace retrylab
