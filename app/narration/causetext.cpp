#include "narration/causetext.h"

#include "model/history/moment.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace retrylab {

namespace {

struct CauseText
{
    Q_DECLARE_TR_FUNCTIONS(Cause)
};

/// A cause names the effect that was made only if it has been repeated. Otherwise it names the one that is missing.
QString crashBeforeRecord(const Cause &cause)
{
    if (cause.harm != Verdict::Duplicate)
        return CauseText::tr("the worker crashed between an effect and its record");
    switch (cause.effect) {
    case Counted::Mails: return CauseText::tr("the worker crashed after sending the email but before committing its record");
    case Counted::Charges: return CauseText::tr("the worker crashed after the charge but before committing its record");
    case Counted::Jobs: break;
    }
    return CauseText::tr("the worker crashed after committing the job but before saving its record");
}

QString removedRecord(const Moment &now)
{
    if (now.totals().expiries == 0)
        return CauseText::tr("the record had been deleted");
    return now.totals().deletions == 0 && !now.interfered() ? CauseText::tr("the record had expired")
                                                            : CauseText::tr("the record had expired or been deleted");
}

QString premiseOfWorker(const Cause &cause, const Moment &now)
{
    const bool isQueue = now.experiment().design.isQueue();
    switch (cause.kind) {
    case CauseKind::NoDeduplication: return CauseText::tr("nothing checked the ID before the effect");
    case CauseKind::NoRecordStored: return CauseText::tr("the work had been committed without a record");
    case CauseKind::RecordElsewhere: return CauseText::tr("the lookup searched a place where the key was never stored");
    case CauseKind::NewRequestId:
        return isQueue ? CauseText::tr("the redelivery had a different message ID")
                       : CauseText::tr("the retry had a different request ID");
    case CauseKind::RecordDeleted: return removedRecord(now);
    case CauseKind::RecordLostInPowerCut: return CauseText::tr("the effect survived the power cut but its record did not");
    case CauseKind::RecordLostInCache: return CauseText::tr("the cache restarted and lost the key");
    case CauseKind::RecordInMemory: return CauseText::tr("each worker looks for the key only in its own memory");
    case CauseKind::Race: return CauseText::tr("one worker looked for the record before another had saved it");
    case CauseKind::LeaseExpired:
        return CauseText::tr("another worker took over an expired lease whose holder was still running");
    case CauseKind::CrashBeforeRecord: return crashBeforeRecord(cause);
    case CauseKind::FailureBeforeRecord: return CauseText::tr("an error stopped the worker between an effect and its record");
    case CauseKind::CrashAfterRecord: return CauseText::tr("the worker crashed after saving the record but before the effect");
    case CauseKind::FailureAfterRecord: return CauseText::tr("an error stopped the worker between the record and its effect");
    case CauseKind::RepliedEarly:
        return isQueue ? CauseText::tr("the worker sent the ack before it had finished the work")
                       : CauseText::tr("the worker reported success before it had finished the work");
    case CauseKind::KeyStuck: return CauseText::tr("the worker that reserved the key never completed it");
    case CauseKind::CommitLost: return CauseText::tr("the power cut undid a commit");
    case CauseKind::Overwritten: return CauseText::tr("an older write arrived late");
    case CauseKind::PayloadNotCompared: return CauseText::tr("the lookup matched the ID without comparing the payload");
    case CauseKind::ServiceDown: return CauseText::tr("the record was saved before the call to the service had succeeded");
    case CauseKind::SkippedByDesign: return CauseText::tr("these steps skip an effect even without a fault");
    case CauseKind::MessageIdReused: return CauseText::tr("the power cut freed a message ID that the receiver had already seen");
    case CauseKind::Refunded: return CauseText::tr("reconciliation refunded the charge");
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: break; // These are never tested.
    }
    return {};
}

QString premiseOf(const Cause &cause, const Moment &now)
{
    switch (cause.byRelay ? cause.kind : CauseKind::Unknown) {
    case CauseKind::CrashBeforeRecord:
        return CauseText::tr("the relay crashed after sending the email but before marking it as sent");
    case CauseKind::FailureBeforeRecord: return CauseText::tr("an error kept the relay from marking the email as sent");
    case CauseKind::CrashAfterRecord:
        return CauseText::tr("the relay crashed after marking the email as sent but before sending it");
    case CauseKind::FailureAfterRecord:
    case CauseKind::ServiceDown: return CauseText::tr("the relay marked the email as sent before sending had succeeded");
    case CauseKind::RecordLostInPowerCut: return CauseText::tr("the power cut undid the commit that marked the email as sent");
    case CauseKind::Race: return CauseText::tr("two relays picked the message before either had marked it as sent");
    default: return premiseOfWorker(cause, now);
    }
}

QString repetitionOf(Counted effect)
{
    switch (effect) {
    case Counted::Mails: return CauseText::tr("the email was sent again");
    case Counted::Charges: return CauseText::tr("the charge was made again");
    case Counted::Jobs: break;
    }
    return CauseText::tr("the job was inserted again");
}

QString lossOf(const Cause &cause, bool isQueue)
{
    const bool followsRecord = cause.kind == CauseKind::CrashAfterRecord || cause.kind == CauseKind::FailureAfterRecord;
    if (cause.kind == CauseKind::Overwritten)
        return CauseText::tr("it replaced the newer value");
    if (followsRecord && !cause.byRelay && cause.check > cause.fault)
        return isQueue ? CauseText::tr("the redelivery skipped the work") : CauseText::tr("the retry skipped the work");
    switch (cause.effect) {
    case Counted::Mails: return CauseText::tr("the email is missing");
    case Counted::Charges: return CauseText::tr("the charge is missing");
    case Counted::Jobs: break;
    }
    return CauseText::tr("the job is missing");
}

/// Empty if the headline says all of it.
QString consequenceOf(const Cause &cause, bool isQueue)
{
    switch (cause.harm) {
    case Verdict::Duplicate: return repetitionOf(cause.effect);
    case Verdict::ReusedId: return CauseText::tr("a different payload was processed under the same ID");
    case Verdict::Lost: return lossOf(cause, isQueue);
    default: return {};
    }
}

} // namespace

QString causeClause(const QList<Cause> &causes, const Moment &now)
{
    QStringList premises, consequences;
    QList<std::pair<CauseKind, bool>> told;
    for (const Cause &cause : causes) {
        if (!told.contains(std::pair(cause.kind, cause.byRelay)))
            premises << premiseOf(cause, now);
        told.append({cause.kind, cause.byRelay});
        consequences << consequenceOf(cause, now.experiment().design.isQueue());
    }
    consequences.removeDuplicates();
    if (consequences.size() > 1 && std::ranges::count(causes, Verdict::Duplicate, &Cause::harm) == causes.size())
        consequences = {CauseText::tr("the work was repeated")};
    QString premise = premises.value(0);
    for (const QString &other : premises.mid(1))
        premise = CauseText::tr("%1, and %2").arg(premise, other);
    const bool hasOneConsequence = premises.size() == 1 && consequences.size() == 1 && !consequences.constFirst().isEmpty();
    //: A cause and its consequence. Each is a whole clause.
    return hasOneConsequence ? CauseText::tr("%1, so %2").arg(premise, consequences.constFirst()) : premise;
}

} // namespace retrylab
