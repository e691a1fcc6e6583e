#include "narration/causetext.h"

#include <QCoreApplication>
#include <QStringList>

namespace retrylab {

namespace {

struct CauseText
{
    Q_DECLARE_TR_FUNCTIONS(Cause)
};

QString labelOfKind(CauseKind kind, bool isQueue)
{
    switch (kind) {
    case CauseKind::NoDeduplication: return CauseText::tr("no check for duplicates before the effect");
    case CauseKind::NoRecordStored: return CauseText::tr("work committed without its record");
    case CauseKind::RecordElsewhere: return CauseText::tr("a lookup in a place where the design stores no key");
    case CauseKind::NewRequestId:
        return isQueue ? CauseText::tr("a redelivery with a new message ID") : CauseText::tr("a retry with a new request ID");
    case CauseKind::RecordDeleted: return CauseText::tr("a deleted or expired record");
    case CauseKind::RecordLostInPowerCut: return CauseText::tr("a record lost in the power cut");
    case CauseKind::RecordLostInCache: return CauseText::tr("a key lost from the cache");
    case CauseKind::RecordInMemory: return CauseText::tr("keys looked up only in one process’s memory");
    case CauseKind::Race: return CauseText::tr("a race condition");
    case CauseKind::LeaseExpired: return CauseText::tr("a lease that expired while its holder was still running");
    case CauseKind::CrashBeforeRecord: return CauseText::tr("a crash between an effect and its record");
    case CauseKind::FailureBeforeRecord: return CauseText::tr("an error between an effect and its record");
    case CauseKind::CrashAfterRecord: return CauseText::tr("a crash between the record and its effect");
    case CauseKind::FailureAfterRecord: return CauseText::tr("an error between the record and its effect");
    case CauseKind::RepliedEarly:
        return isQueue ? CauseText::tr("an ack sent before the work was finished")
                       : CauseText::tr("a reply sent before the work was finished");
    case CauseKind::KeyStuck: return CauseText::tr("a reserved key that was never completed");
    case CauseKind::CommitLost: return CauseText::tr("a commit lost in the power cut");
    case CauseKind::Overwritten: return CauseText::tr("a late write of an older value");
    case CauseKind::PayloadNotCompared: return CauseText::tr("a lookup that does not compare the payload");
    case CauseKind::ServiceDown: return CauseText::tr("a record stored before the external call had succeeded");
    case CauseKind::SkippedByDesign: return CauseText::tr("steps that skip an effect even without a fault");
    case CauseKind::MessageIdReused:
        return CauseText::tr("a message ID reused after the power cut, which the receiver took for a duplicate");
    case CauseKind::Refunded: return CauseText::tr("a refund by reconciliation");
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: break;
    }
    return CauseText::tr("not identified");
}

/// Empty if the usual label fits a relay too.
QString labelForRelay(CauseKind kind)
{
    switch (kind) {
    case CauseKind::CrashBeforeRecord: return CauseText::tr("a crash between sending a message and marking it as sent");
    case CauseKind::FailureBeforeRecord: return CauseText::tr("an error between sending a message and marking it as sent");
    case CauseKind::CrashAfterRecord: return CauseText::tr("a crash between marking a message as sent and sending it");
    case CauseKind::FailureAfterRecord: return CauseText::tr("a message marked as sent before sending it failed");
    case CauseKind::RecordLostInPowerCut: return CauseText::tr("a message’s sent status lost in the power cut");
    default: return {};
    }
}

QString causeLabel(const CauseCount &cause, bool isQueue)
{
    const QString label = cause.byRelay ? labelForRelay(cause.kind) : QString();
    return label.isEmpty() ? labelOfKind(cause.kind, isQueue) : label;
}

} // namespace

QString causeList(const QList<CauseCount> &counts, bool isQueue)
{
    QStringList labels;
    for (const CauseCount &one : counts)
        labels << causeLabel(one, isQueue);
    return labels.join(CauseText::tr("; "));
}

QString causeSentence(const QList<CauseCount> &counts, bool isQueue, const QString &request)
{
    if (counts.isEmpty())
        return {};
    const QString list = causeList(counts, isQueue);
    if (request.isEmpty())
        return (counts.size() == 1 ? CauseText::tr("Cause: %1.") : CauseText::tr("Causes: %1.")).arg(list);
    return (counts.size() == 1 ? CauseText::tr("Cause for %1: %2.") : CauseText::tr("Causes for %1: %2.")).arg(request, list);
}

} // namespace retrylab
