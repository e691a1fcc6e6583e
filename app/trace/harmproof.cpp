#include "trace/harmproof.h"

#include "model/history/requeststate.h"
#include "model/history/safeguards.h"
#include "model/history/testedcauses.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

QString missingEffectWords(Counted effect)
{
    return effect == Counted::Jobs    ? TimelineText::tr("but a job is missing")
           : effect == Counted::Mails ? TimelineText::tr("but the email is missing")
                                      : TimelineText::tr("but the charge is missing");
}

/// An email or a charge may stand in the row of the service's crash, and the record is not the service's.
QString unrecordedEffectWords(Counted effect)
{
    return effect == Counted::Jobs ? TimelineText::tr("without its record") : TimelineText::tr("and the worker never records it");
}

QString safeguardWords(Safeguard::Kind kind, bool isRelay)
{
    switch (kind) {
    case Safeguard::Kind::NothingStored: return TimelineText::tr("it had stored nothing");
    case Safeguard::Kind::RolledBack: return TimelineText::tr("so its job is undone");
    case Safeguard::Kind::KeyTaken:
    case Safeguard::Kind::FoundRecord: return TimelineText::tr("so no duplicate job");
    case Safeguard::Kind::FoundInProgress: return TimelineText::tr("so it does not start");
    case Safeguard::Kind::TookOver: return TimelineText::tr("so the work goes on");
    case Safeguard::Kind::Deduplicated:
        return isRelay ? TimelineText::tr("so no second email") : TimelineText::tr("so no second charge");
    case Safeguard::Kind::SameValue: return TimelineText::tr("the same value again");
    case Safeguard::Kind::StayedInOutbox: break;
    }
    return TimelineText::tr("the email stays in the outbox");
}

QList<HarmProof> safeguardProofs(const QList<Event> &events, const Moment &now, int request)
{
    const RequestHistory &history = now.assessment().history(request);
    QList<HarmProof> proofs;
    for (const Safeguard &safeguard : safeguardsOf(now.assessment(), request)) {
        HarmProof proof{safeguard.event, safeguardWords(safeguard.kind, history.attempts[safeguard.attempt].message.has_value()),
                        now.assessment().eventCount(), true};
        if (events[safeguard.event].powerCut && safeguard.kind == Safeguard::Kind::NothingStored) // The row is everyone's.
            continue;
        if (events[safeguard.event].powerCut && safeguard.kind == Safeguard::Kind::RolledBack) { // The restart shows that.
            proof.event = std::max(history.powerCutAt, safeguard.event);
            proof.words = TimelineText::tr("the uncommitted job is gone");
        }
        proofs << proof;
    }
    return proofs;
}

QString finalStateWords(const RequestAssessment &request)
{
    if (request.verdict() == Verdict::Duplicate)
        return TimelineText::tr("a duplicate");
    if (request.verdict() == Verdict::ReusedId)
        return TimelineText::tr("with a reused ID");
    if (const QList<Counted> missing = missingEffects(request.evidence); !missing.isEmpty())
        return missingEffectWords(missing.constFirst());
    return request.evidence.records == 0 ? TimelineText::tr("without its record") : TimelineText::tr("never completed");
}

/// Describes the events of one cause.
class CauseProof
{
public:
    CauseProof(QList<HarmProof> &proofs, const QList<Event> &events, const RequestHistory &history, const Cause &cause)
        : m_proofs(proofs), m_events(events), m_history(history), m_cause(cause),
          m_provenAt(cause.events().isEmpty() ? 0 : cause.events().constLast() + 1)
    {
    }

    void addRepetition()
    {
        addFault();
        for (const int check : m_cause.racingChecks + QList{m_cause.check}) {
            if (check >= 0 && (m_cause.byRelay || m_events[check].facts->found == false))
                add(check, m_cause.byRelay ? TimelineText::tr("still unsent") : TimelineText::tr("so it looks new"));
            else if (check >= 0 && m_events[check].facts->tookOver)
                add(check, TimelineText::tr("so it runs again"));
        }
        const bool isReuse = m_cause.harm == Verdict::ReusedId;
        add(m_cause.step, isReuse ? TimelineText::tr("with a reused ID") : TimelineText::tr("a duplicate"));
        addExtraEffect();
    }

    void addExtraEffect()
    {
        add(m_cause.observed,
            m_cause.harm == Verdict::ReusedId ? TimelineText::tr("a second operation") : TimelineText::tr("a duplicate"));
    }

    /// `now` is the number of events so far.
    void addLoss(const Evidence &evidence, qsizetype now)
    {
        if (m_cause.fault < 0 && m_cause.observed < 0) // A lookup alone does no harm; only the final state shows it.
            m_provenAt = now;
        addFault();
        if (m_cause.kind == CauseKind::Overwritten) // Its own attempts were right at the time.
            return;
        const bool lacksEffect = !missingEffects(evidence).isEmpty();
        if (m_cause.kind == CauseKind::PayloadNotCompared)
            add(m_cause.check, TimelineText::tr("for a different payload"));
        else if (lacksEffect && !m_cause.byRelay && m_cause.check > m_cause.fault) // A replay is right to rely on the relay.
            add(m_cause.check, TimelineText::tr("so it looks done"));
        if (m_cause.observed < m_cause.fault)
            add(m_cause.observed, TimelineText::tr("success is reported"));
        else if (lacksEffect)
            add(m_cause.observed, missingEffectWords(m_cause.effect));
        // The cause names the last replay. An earlier one made the same false promise.
        for (const RequestHistory::Attempt &attempt : m_history.attempts) {
            if (lacksEffect && !m_cause.byRelay && m_cause.check >= 0 && m_cause.kind != CauseKind::PayloadNotCompared &&
                attempt.check.foundResult && attempt.check.at > m_cause.fault && attempt.check.at < m_cause.check &&
                m_cause.fault >= 0) {
                add(attempt.check.at, TimelineText::tr("so it looks done"));
                add(attempt.repliedAt, missingEffectWords(m_cause.effect));
            }
        }
    }

private:
    void add(int event, const QString &words)
    {
        if (event >= 0)
            m_proofs.append({event, words, std::max<qsizetype>(m_provenAt, event + 1)});
    }

    void addFault()
    {
        switch (m_cause.kind) {
        case CauseKind::RecordDeleted:
        case CauseKind::RecordLostInPowerCut:
        case CauseKind::RecordLostInCache:
            return add(m_cause.fault, m_cause.byRelay ? TimelineText::tr("unsent again") : TimelineText::tr("the key is gone"));
        case CauseKind::NewRequestId: // As an alternative, the old ID would have had the same result.
            return add(m_cause.isAlternative ? -1 : sendingOfAttempt(), TimelineText::tr("a new ID"));
        case CauseKind::CommitLost: return add(m_cause.fault, TimelineText::tr("not durable"));
        case CauseKind::Overwritten: return add(m_cause.fault, TimelineText::tr("replaces the newer value"));
        case CauseKind::MessageIdReused: return add(m_cause.fault, TimelineText::tr("never delivered"));
        case CauseKind::Refunded: return add(m_cause.fault, TimelineText::tr("so the charge is missing"));
        default: return addInterruptedAttempt();
        }
    }

    /// Of the attempt that repeated the effect, or -1.
    int sendingOfAttempt() const
    {
        const auto isSending = [this](const Event &event) {
            return event.kind == EventKind::RequestSent && event.client == m_cause.client && event.tryNo == m_cause.tryNo &&
                   std::ranges::count(m_history.attempts, event.request->rid, &RequestHistory::Attempt::rid) > 0;
        };
        int at = m_cause.step;
        while (at >= 0 && !isSending(m_events[at]))
            --at;
        return at >= 0 && m_events[at].request->rid != m_history.rid ? at : -1;
    }

    /// A power cut ends every process at once, also those that had finished or that the cause does not concern.
    bool isBlamed(const RequestHistory::Attempt &attempt) const
    {
        const bool isLoss = m_cause.harm == Verdict::Lost || m_cause.harm == Verdict::Half;
        const bool isNamed = attempt.client == m_cause.client && attempt.tryNo == m_cause.tryNo;
        return attempt.interruptedAt == m_cause.fault && !attempt.isFinished && attempt.message.has_value() == m_cause.byRelay &&
               (!isLoss || isNamed);
    }

    /// What the attempt that the fault ended had left behind.
    void addInterruptedAttempt()
    {
        for (int index = 0; m_cause.fault >= 0 && index < m_history.attempts.size(); ++index) {
            const RequestHistory::Attempt &attempt = m_history.attempts[index];
            if (!isBlamed(attempt))
                continue;
            if (m_cause.kind == CauseKind::CrashBeforeRecord || m_cause.kind == CauseKind::FailureBeforeRecord)
                addUnrecordedEffect(index);
            else if (m_cause.kind == CauseKind::KeyStuck)
                add(attempt.reservedAt, TimelineText::tr("and it stays reserved"));
            else if (m_cause.harm == Verdict::Lost || m_cause.harm == Verdict::Half)
                add(attempt.recordedAt,
                    attempt.message ? TimelineText::tr("before the email") : TimelineText::tr("before the work is done"));
        }
    }

    void addUnrecordedEffect(int attempt)
    {
        const bool isRelay = m_history.attempts[attempt].message.has_value();
        for (const RequestHistory::Effect &effect : m_history.effects) {
            if (effect.what == m_cause.effect && (isRelay ? effect.relay : effect.attempt) == attempt && effect.causes.isEmpty())
                add(effect.seenAt, isRelay ? TimelineText::tr("not marked as sent") : unrecordedEffectWords(effect.what));
        }
    }

    QList<HarmProof> &m_proofs;
    const QList<Event> &m_events;
    const RequestHistory &m_history;
    const Cause &m_cause;
    qsizetype m_provenAt;
};

} // namespace

QList<HarmProof> harmProofs(const QList<Event> &events, const Moment &now, int request)
{
    const RequestAssessment assessed = now.assessment().at(request);
    const bool isSettled = now.hasEnded() || (now.experiment().isTraffic() && !pendingRequests(now).contains(request));
    QList<HarmProof> proofs;
    if (!isBad(assessed.verdict()) || assessed.verdict() == Verdict::Corrupt)
        return isSettled ? safeguardProofs(events, now, request) : proofs;
    const RequestHistory &history = now.assessment().history(request);
    const bool areTested = !testedCauses(now, request).isEmpty();
    for (const Cause &cause : assessed.causes) {
        CauseProof proof(proofs, events, history, cause);
        if (cause.harm == Verdict::Duplicate || cause.harm == Verdict::ReusedId)
            areTested ? proof.addRepetition() : proof.addExtraEffect();
        else if (areTested && (isSettled || cause.kind == CauseKind::Overwritten))
            proof.addLoss(assessed.evidence, now.assessment().eventCount());
    }
    if (const QList<Counted> missing = missingEffects(assessed.evidence);
        proofs.isEmpty() && isSettled && !missing.isEmpty() && history.acknowledgedAt >= 0)
        proofs.append({history.acknowledgedAt, missingEffectWords(missing.constFirst()), now.assessment().eventCount()});
    if (proofs.isEmpty() && isSettled)
        proofs.append({-1, finalStateWords(assessed), now.assessment().eventCount()});
    return proofs;
}

} // namespace retrylab
