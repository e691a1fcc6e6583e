#pragma once

#include "model/history/requesttracer.h"

#include <QMap>
#include <QSet>

#include <array>

namespace retrylab {

/// What became of one request, and why.
struct RequestAssessment
{
    Request request; ///< As it was first sent.
    Evidence evidence = {};
    Counts rows = {}; ///< Its jobs, of all items, and its records.
    Judgement judgement = {};
    /// One for each extra effect of a duplicate; at most one for a lost or half-done request; none otherwise.
    QList<Cause> causes = {};
    int refunds = 0;                 ///< Made by reconciliation.
    int addedCharges = 0;            ///< Made by reconciliation.
    bool wasRetried = false;         ///< A client sent it again with the same ID and payload.
    bool reusedId = false;           ///< A client sent its ID with another payload.
    bool hasMixedPayloads = false;   ///< More than one of those payloads took effect.
    bool wasLost = false;            ///< It was lost when its clients had finished. Only an intervention can have changed that.
    bool hasUnguardedEffect = false; ///< An attempt made one without a durable check for duplicates.
    bool hasUnrecordedJob = false;   ///< A crash has left its job without the record that the design stores.
    bool wasKilled = false;          ///< A worker or relay was killed while handling it.
    bool hasGivenUp = false;         ///< Its client has used all its attempts.
                                     /// An earlier run left a job or email that looks like one of its own, but has no request ID.
    bool matchesUntracedRow = false;

    Verdict verdict() const { return judgement.verdict; }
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

    /// The worst verdict of the run's requests.
    Verdict verdict() const;
    /// The same with its qualifier and number of copies. This is what people are shown.
    Judgement judgement() const;

    /// The requests that clients have sent, numbered in that order. Clients that send the same key share a request.
    int requestCount() const { return int(m_requests.size()); }
    /// -1 if no client has sent it. A new request ID that a retry used finds the original request.
    int indexOf(const Request &request) const { return m_tracer.indexOf(m_ledger.originalKey({request.scope, request.rid})); }
    /// The request on which a worker or relay worked last, or -1.
    int indexOfWorker(int worker) const { return m_tracer.requestOf(worker); }
    RequestAssessment at(int index) const;
    /// Unlike at(), this does not take a corrupt file into account.
    const QList<RequestAssessment> &requests() const { return m_requests; }
    const RequestTrace &trace(int index) const { return m_tracer.trace(index); }
    /// How many entries of the run's list of events it has seen.
    int eventCount() const { return m_eventIndex + 1; }
    /// Also assesses a request that was not sent, from the rows of earlier runs.
    RequestAssessment of(const Request &request) const;
    /// The first request that has the run's verdict.
    RequestAssessment worst() const;
    /// The requests that the last event reassessed.
    const QList<int> &changedRequests() const { return m_changed; }
    /// The duplicate effects that appeared with the last event.
    const QList<Repetition> &repetitions() const { return m_tracer.repetitions(); }

    /// How many requests have a verdict. A corrupt file is not taken into account.
    int count(Verdict verdict) const { return int(m_byVerdict[std::size_t(verdict)].size()); }
    /// The causes of the requests that have a verdict, most frequent first.
    QList<CauseCount> causeCounts(Verdict verdict) const;
    /// How many jobs, emails or charges the request of a row has; 0 if its request is not known.
    int copiesOf(Counted what, const Origin &origin) const;
    /// How many rows of the requests table have this key.
    qint64 recordsOf(const QString &scope, const QString &rid) const { return m_ledger.tally({scope, rid}).records; }
    /// Whether a request of this run has an in-progress record that no worker can complete.
    bool isAbandoned(const QString &scope, const QString &rid) const;
    /// See RequestAssessment::hasUnrecordedJob.
    bool isUnrecorded(const Origin &job) const;
    /// Whether the last event changed either of these for some request, or whether it is lost.
    bool haveRowMarksChanged() const { return m_haveRowMarksChanged; }
    int refunds() const { return m_refunds; }
    int addedCharges() const { return m_addedCharges; }
    /// Some request was sent again with the same ID and payload.
    bool hadRetry() const { return m_retried > 0; }
    bool hadReusedId() const { return m_reusedIds > 0; }
    bool hasUnguardedEffect() const { return m_unguarded > 0; }

private:
    RequestAssessment assess(RequestAssessment request, const RequestLedger::Tally &tally, bool mayComplete) const;
    int track(const RequestKey &key, const Event &event, const Moment &now);
    void noteAttempt(const Event &event, const Moment &now);
    void findUntracedRows(const Moment &now);
    bool matchesUntracedRow(const Request &request, const Moment &now) const;
    void reassess(int index);
    void addToTotals(int index, int sign);

    RequestLedger m_ledger;
    bool m_isServiceDown;
    RequestTracer m_tracer;
    QList<RequestAssessment> m_requests;
    QList<int> m_changed;
    int m_eventIndex = -1;
    bool m_isIntact = true;
    bool m_haveRowMarksChanged = false;
    QSet<QString> m_untracedJobs;                      ///< By payload.
    QSet<std::pair<QString, QString>> m_untracedMails; ///< By recipient and text.

    std::array<QMap<int, bool>, kVerdicts> m_byVerdict; ///< Ordered sets of request numbers, implicitly shared.
    std::array<std::array<int, kCauseKinds>, kVerdicts> m_causeCounts{};
    QMap<int, int> m_duplicatesByCopies;
    int m_refunds = 0;
    int m_addedCharges = 0;
    int m_recoveredLosses = 0;
    int m_uncertain = 0;
    int m_unguarded = 0;
    int m_unrecorded = 0;
    int m_retried = 0;
    int m_reusedIds = 0;
};

} // namespace retrylab
