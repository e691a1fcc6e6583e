#include "narration/requestaccount.h"

#include "model/history/safeguards.h"
#include "narration/headlineparts.h"
#include "support/i18n/ordinal.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct AccountText
{
    Q_DECLARE_TR_FUNCTIONS(RequestAccount)
};

QString missingEffectSentence(Counted what)
{
    switch (what) {
    case Counted::Mails: return AccountText::tr("The email is missing.");
    case Counted::Charges: return AccountText::tr("The charge is missing.");
    case Counted::Jobs: break;
    }
    return AccountText::tr("A job is missing.");
}

/// Words the history of one request. An attempt is an index into it, or -1 if it is not known, which gives an empty sentence.
class RequestAccount
{
public:
    RequestAccount(const Moment &moment, int request)
        : m_moment(moment), m_request(moment.assessment().at(request)), m_history(moment.assessment().history(request))
    {
    }

    QString ofCauses(const QList<Cause> &causes) const
    {
        QStringList sentences;
        QList<CauseKind> told;
        for (const Cause &cause : causes) {
            if (told.contains(cause.kind))
                continue;
            told << cause.kind;
            if (cause.harm == Verdict::Lost || cause.harm == Verdict::Half)
                sentences += ofLoss(cause);
            else if (cause.isAlternative && !sentences.isEmpty() && cause.observed == causes.constFirst().observed)
                sentences.insert(sentences.size() - 1, whyRepeated(cause)); // It explains the same effect.
            else if (!cause.isAlternative || sentences.isEmpty())
                sentences += ofRepetition(cause) + otherRacers(cause, causes);
        }
        return joinedSentences(sentences + missingEffectSentences());
    }

    QString ofEffects() const
    {
        constexpr qsizetype maxNamed = 2;
        const QList<Count> repeated = repeatedEffects(m_request.evidence);
        QStringList sentences;
        for (const RequestHistory::Effect &effect : m_history.effects) {
            if (!repeated.isEmpty() && effect.what == repeated.constFirst().what && repeated.constFirst().number == maxNamed &&
                m_request.evidence.items == 1)
                sentences << made(effect, hasResentMessage()) << otherIdSentence(effect.attempt);
        }
        return joinedSentences(sentences + missingStepSentences() + missingEffectSentences());
    }

    /// Attempts with the same safeguard share a sentence.
    QString ofSafeguards(const QList<Safeguard> &safeguards) const
    {
        const auto group = [this](const Safeguard &one) {
            const RequestHistory::Attempt &attempt = m_history.attempts[one.attempt];
            return std::tuple(one.kind, attempt.message.has_value(), one.kind == Safeguard::Kind::RolledBack && attempt.crashed);
        };
        QStringList sentences;
        for (auto one = safeguards.begin(); one != safeguards.end(); ++one) {
            if (std::ranges::find(safeguards, group(*one), group) != one)
                continue;
            const RequestHistory::Attempt &attempt = m_history.attempts[one->attempt];
            const auto count = std::ranges::count(safeguards, group(*one), group);
            const QString several = isQueue() ? AccountText::tr("Several deliveries") : AccountText::tr("Several attempts");
            sentences
                << safeguardSentence(one->kind, attempt).arg(count == 1 || attempt.message ? nameOf(one->attempt) : several);
        }
        return joinedSentences(sentences);
    }

private:
    bool isQueue() const { return m_moment.experiment().design.isQueue(); }

    QString nameOf(int index) const
    {
        const RequestHistory::Attempt &attempt = m_history.attempts[index];
        if (attempt.message)
            return AccountText::tr("A relay");
        if (const Experiment &run = m_moment.experiment(); !run.sharedRequest || run.clients < 2)
            return (isQueue() ? AccountText::tr("Delivery %1") : AccountText::tr("Attempt %1")).arg(ordinal(attempt.tryNo));
        return (isQueue() ? AccountText::tr("Queue %1’s delivery %2") : AccountText::tr("Client %1’s attempt %2"))
            .arg(QString::number(attempt.client + 1), ordinal(attempt.tryNo));
    }

    QString about(int attempt, const QString &sentence) const { return attempt < 0 ? QString() : sentence.arg(nameOf(attempt)); }

    int findAttempt(const auto &matches) const
    {
        const auto found = std::ranges::find_if(m_history.attempts, matches);
        return found == m_history.attempts.end() ? -1 : int(found - m_history.attempts.begin());
    }

    static int makerOf(const RequestHistory::Effect &effect, bool byRelay) { return byRelay ? effect.relay : effect.attempt; }

    bool hasResentMessage() const
    {
        return std::ranges::any_of(m_request.causes,
                                   [](const Cause &one) { return one.byRelay && one.harm == Verdict::Duplicate; });
    }

    /// A power cut interrupts several attempts at once, so the one that left the effect is preferred.
    int interruptedAttempt(const Cause &cause) const
    {
        const auto isInterrupted = [&cause](const RequestHistory::Attempt &one) {
            return cause.fault >= 0 && one.interruptedAt == cause.fault && one.message.has_value() == cause.byRelay;
        };
        if (cause.harm == Verdict::Lost || cause.harm == Verdict::Half) {
            return findAttempt([&](const RequestHistory::Attempt &one) {
                return isInterrupted(one) && one.client == cause.client && one.tryNo == cause.tryNo;
            });
        }
        for (const RequestHistory::Effect &effect : m_history.effects) {
            if (const int maker = makerOf(effect, cause.byRelay); maker >= 0 && isInterrupted(m_history.attempts[maker]))
                return maker;
        }
        return -1;
    }

    QString made(const RequestHistory::Effect &effect, bool byRelay) const
    {
        const int maker = makerOf(effect, byRelay && effect.what == Counted::Mails);
        switch (effect.what) {
        case Counted::Jobs:
            return maker < 0 ? QString() : AccountText::tr("%1 committed job %2.").arg(nameOf(maker)).arg(effect.id);
        case Counted::Charges: return about(m_request.addedCharges > 0 ? -1 : maker, AccountText::tr("%1 made a charge."));
        case Counted::Mails: break;
        }
        return about(maker, effect.relay >= 0 && !byRelay ? AccountText::tr("%1 added an email to the outbox.")
                                                          : AccountText::tr("%1 sent an email."));
    }

    const RequestHistory::Effect *repeatedEffect(const Cause &cause) const
    {
        const auto found = std::ranges::find_if(m_history.effects, [&cause](const RequestHistory::Effect &one) {
            return one.what == cause.effect && one.seenAt == cause.observed;
        });
        return found == m_history.effects.end() ? nullptr : &*found;
    }

    QString otherIdSentence(int attempt) const
    {
        const bool differs = attempt >= 0 && m_history.attempts[attempt].rid != m_history.rid && !hasResentMessage();
        return about(differs ? attempt : -1, AccountText::tr("%1 had a different ID."));
    }

    QStringList otherRacers(const Cause &cause, const QList<Cause> &causes) const
    {
        const auto others = std::ranges::count_if(causes, [&cause](const Cause &one) {
            return one.kind == CauseKind::Race && one.effect == cause.effect && !one.byRelay && one.observed != cause.observed;
        });
        if (cause.kind != CauseKind::Race || others == 0 || m_request.evidence.items > 1)
            return {};
        return {AccountText::tr("%1 more did the same.").arg(others)};
    }

    /// It crashed before the step that would have stored its record.
    bool hasLostItsRecord(int index) const
    {
        const RequestHistory::Attempt &attempt = m_history.attempts[index];
        return attempt.crashed && attempt.recordedAt < 0 && attempt.steps.contains(Step::InsertRecord);
    }

    /// The earlier effect, why it was not noticed, and the repetition. The last entry is always the repetition.
    QStringList ofRepetition(const Cause &cause) const
    {
        const RequestHistory::Effect *repeated = repeatedEffect(cause);
        const int interrupted = interruptedAttempt(cause);
        const auto earlier = std::ranges::find_if(m_history.effects, [&](const RequestHistory::Effect &one) {
            return repeated && &one != repeated && one.what == repeated->what && one.item == repeated->item &&
                   one.seenAt <= repeated->seenAt && (interrupted < 0 || makerOf(one, cause.byRelay) == interrupted);
        });
        const QString first = earlier == m_history.effects.end() ? QString() : made(*earlier, cause.byRelay);
        const QString second = repeated ? made(*repeated, cause.byRelay) : QString();
        const bool isResent = cause.byRelay && repeated;
        const bool addsCrash = cause.kind == CauseKind::NoDeduplication && !first.isEmpty() && hasLostItsRecord(earlier->attempt);
        return {first, addsCrash ? faultSentence(cause.withFault(CauseKind::CrashBeforeRecord)) : QString(), whyRepeated(cause),
                isResent ? AccountText::tr("The same message was sent again.") : second};
    }

    QString whyRepeated(const Cause &cause) const
    {
        const RequestHistory::Effect *repeated = repeatedEffect(cause);
        const int repeater = repeated ? makerOf(*repeated, cause.byRelay) : -1;
        switch (cause.kind) {
        case CauseKind::NoDeduplication:
            return about(repeater, AccountText::tr("%1 did not look for a record before the effect."));
        case CauseKind::NoRecordStored: return AccountText::tr("That left no record for a lookup to find.");
        case CauseKind::RecordElsewhere: return about(repeater, AccountText::tr("%1 looked for the key in a different place."));
        case CauseKind::NewRequestId: return about(repeater, AccountText::tr("%1 had a different ID."));
        case CauseKind::RecordInMemory:
            if (cause.fault >= 0)
                return AccountText::tr("Its process died, and its memory was lost.");
            return about(repeater, AccountText::tr("%1 ran in another process, which has its own memory."));
        case CauseKind::Race:
            if (cause.byRelay)
                return AccountText::tr("Another relay picked the message before it was marked as sent.");
            return about(repeater, AccountText::tr("%1 did its lookup before there was a record to find."));
        case CauseKind::LeaseExpired: return about(repeater, AccountText::tr("%1 took over the key, whose lease had expired."));
        default: return faultSentence(cause);
        }
    }

    /// The faults that can leave an effect without its record.
    QString faultSentence(const Cause &cause) const
    {
        switch (cause.kind) {
        case CauseKind::RecordDeleted: return AccountText::tr("The key expired or was deleted.");
        case CauseKind::RecordLostInCache: return AccountText::tr("The cache lost the key.");
        case CauseKind::RecordLostInPowerCut:
            return cause.byRelay ? AccountText::tr("After the power cut, the message was no longer marked as sent.")
                                 : AccountText::tr("The record did not survive the power cut.");
        case CauseKind::CrashBeforeRecord:
            return cause.byRelay ? AccountText::tr("It crashed before the message was marked as sent.")
                                 : AccountText::tr("It crashed before its work was recorded.");
        case CauseKind::FailureBeforeRecord:
            return cause.byRelay ? AccountText::tr("It got an error before the message was marked as sent.")
                                 : AccountText::tr("It got an error before its work was recorded.");
        default: return {};
        }
    }

    QStringList ofLoss(const Cause &cause) const
    {
        const int replaying = findAttempt([&cause](const RequestHistory::Attempt &one) { return one.check.at == cause.check; });
        switch (cause.kind) {
        case CauseKind::CommitLost: return {ofLostCommit(cause)};
        case CauseKind::Overwritten: return {AccountText::tr("An older request replaced this request’s value.")};
        case CauseKind::Refunded: return {AccountText::tr("Reconciliation refunded the charge.")};
        case CauseKind::MessageIdReused:
            return {AccountText::tr("The receiver had seen the message ID, and discarded the email.")};
        case CauseKind::PayloadNotCompared:
            return {about(cause.check < 0 ? -1 : replaying, AccountText::tr("%1 replayed the result of a different payload."))};
        case CauseKind::RecordDeleted:
        case CauseKind::RecordLostInCache:
        case CauseKind::RecordLostInPowerCut: return {faultSentence(cause)};
        default: break;
        }
        const int interrupted = interruptedAttempt(cause);
        const QString left = interrupted < 0 ? QString() : leftBy(interrupted, cause);
        if (left.isEmpty())
            return {};
        const bool isReplayed = cause.check > cause.fault && cause.kind != CauseKind::KeyStuck;
        return {left,
                m_history.attempts[interrupted].crashed ? AccountText::tr("Then it crashed.")
                                                        : AccountText::tr("Then it got an error."),
                about(isReplayed ? replaying : -1, AccountText::tr("%1 found the record, and replayed its result."))};
    }

    QString leftBy(int index, const Cause &cause) const
    {
        if (cause.kind == CauseKind::KeyStuck)
            return about(index, AccountText::tr("%1 reserved the key."));
        if (cause.kind == CauseKind::RepliedEarly)
            return about(index, isQueue() ? AccountText::tr("%1 sent the ack.") : AccountText::tr("%1 sent a success reply."));
        if (m_history.attempts[index].recordedAt >= 0)
            return about(index, cause.byRelay ? AccountText::tr("%1 marked the message as sent.")
                                              : AccountText::tr("%1 stored the record."));
        const auto effect = std::ranges::find(m_history.effects, index, &RequestHistory::Effect::attempt);
        return effect == m_history.effects.end() ? QString() : made(*effect, false);
    }

    QString ofLostCommit(const Cause &cause) const
    {
        const bool wasAcknowledged = m_history.acknowledgedAt >= 0 && m_history.acknowledgedAt < cause.fault;
        const bool isRolledBack = m_moment.cut() && m_moment.cut()->effect() == CutEffect::RolledBack;
        return joinedSentences(
            {wasAcknowledged ? AccountText::tr("Success was reported before the power cut.") : QString(),
             isRolledBack ? AccountText::tr("The journal was still on disk at the restart, so SQLite rolled a commit back.")
                          : AccountText::tr("A commit did not survive the power cut.")});
    }

    /// With another design for retries, an attempt can succeed without an effect that the request needs.
    QStringList missingStepSentences() const
    {
        QStringList sentences;
        for (const Counted what : m_request.harms().isEmpty() ? QList<Counted>() : missingEffects(m_request.evidence)) {
            const auto makesIt = [what](Step step) {
                return what == Counted::Mails ? step == Step::SendMail || step == Step::InsertOutbox
                                              : writesTo(step, StepTarget::Payments);
            };
            const int without = findAttempt([&](const RequestHistory::Attempt &one) {
                return what != Counted::Jobs && one.repliedAt >= 0 && std::ranges::none_of(one.steps, makesIt);
            });
            sentences << about(without, what == Counted::Mails ? AccountText::tr("%1 used a design that sends no email.")
                                                               : AccountText::tr("%1 used a design that makes no charge."));
        }
        return sentences;
    }

    QStringList missingEffectSentences() const
    {
        QStringList sentences;
        const bool isIncomplete = m_request.harms().contains(Verdict::Lost) || m_request.harms().contains(Verdict::Half);
        for (const Counted what :
             isIncomplete && !m_request.evidence.undone ? missingEffects(m_request.evidence) : QList<Counted>())
            sentences << missingEffectSentence(what);
        if (isIncomplete && m_request.evidence.inProgress > 0)
            sentences << AccountText::tr("The record is still in progress.");
        else if (m_request.verdict() == Verdict::Half && m_request.evidence.records == 0 && sentences.isEmpty())
            sentences << AccountText::tr("The record is missing.");
        return sentences;
    }

    /// %1 stands for the attempts.
    static QString safeguardSentence(Safeguard::Kind kind, const RequestHistory::Attempt &attempt)
    {
        switch (kind) {
        case Safeguard::Kind::NothingStored: return AccountText::tr("%1 crashed before storing anything.");
        case Safeguard::Kind::RolledBack:
            return attempt.crashed ? AccountText::tr("%1 crashed inside a transaction, so SQLite rolled the job back.")
                                   : AccountText::tr("%1 got an error inside a transaction, so the job was rolled back.");
        case Safeguard::Kind::KeyTaken:
            return AccountText::tr("%1 found the unique key taken, so the duplicate job was rolled back.");
        case Safeguard::Kind::FoundRecord: return AccountText::tr("%1 found the record, and inserted no job.");
        case Safeguard::Kind::FoundInProgress:
            return AccountText::tr("%1 found the key in progress, and did not start the work.");
        case Safeguard::Kind::TookOver: return AccountText::tr("%1 took over the expired lease, and finished the work.");
        case Safeguard::Kind::Deduplicated:
            return attempt.message ? AccountText::tr("%1 sent the message again, and the receiver discarded it by its ID.")
                                   : AccountText::tr("%1 called with the same key, so the payment service did not charge again.");
        case Safeguard::Kind::SameValue: return AccountText::tr("%1 set the same value again, which is idempotent.");
        case Safeguard::Kind::StayedInOutbox: break;
        }
        return AccountText::tr("%1 did not get the email sent, so it stayed in the outbox for the next pass.");
    }

    const Moment &m_moment;
    RequestAssessment m_request;
    const RequestHistory &m_history;
};

} // namespace

QString harmAccount(const Moment &moment, int request, const QList<Cause> &causes)
{
    return RequestAccount(moment, request).ofCauses(causes);
}

QString effectAccount(const Moment &moment, int request)
{
    return RequestAccount(moment, request).ofEffects();
}

QString safeguardAccount(const Moment &moment, int request)
{
    return RequestAccount(moment, request).ofSafeguards(safeguardsOf(moment.assessment(), request));
}

} // namespace retrylab
