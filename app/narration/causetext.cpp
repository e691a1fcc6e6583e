#include "narration/causetext.h"

#include "model/history/moment.h"

#include <QCoreApplication>
#include <QStringList>

namespace retrylab {

namespace {
struct CauseText
{
    Q_DECLARE_TR_FUNCTIONS(Cause)
};
} // namespace

QString causeLabel(CauseKind kind, bool isQueue)
{
    switch (kind) {
    case CauseKind::NoDeduplication: return CauseText::tr("no check for duplicates before the effect");
    case CauseKind::NoRecordStored: return CauseText::tr("a lookup in a place where the design stores no key");
    case CauseKind::NewRequestId:
        return isQueue ? CauseText::tr("a redelivery with a new message ID") : CauseText::tr("a retry with a new request ID");
    case CauseKind::RecordDeleted: return CauseText::tr("a deleted record");
    case CauseKind::RecordLostInPowerCut: return CauseText::tr("a record lost in the power cut");
    case CauseKind::RecordLostInCache: return CauseText::tr("a key lost from the cache");
    case CauseKind::RecordInMemory: return CauseText::tr("deduplication in memory, which processes do not share");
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
    case CauseKind::ServiceDown: return CauseText::tr("a record stored before the external call had succeeded");
    case CauseKind::SkippedByDesign: return CauseText::tr("steps that skip an effect even without a fault");
    case CauseKind::MessageIdReused:
        return CauseText::tr("a message ID reused after the power cut, which the receiver took for a duplicate");
    case CauseKind::Refunded: return CauseText::tr("a refund by reconciliation");
    case CauseKind::EarlierRun: return CauseText::tr("rows left by an earlier run");
    case CauseKind::OtherProgram: return CauseText::tr("a change by another program");
    case CauseKind::Unknown: break;
    }
    return CauseText::tr("not identified");
}

QString causeLabel(const Cause &cause, bool isQueue)
{
    if (cause.byRelay && cause.kind == CauseKind::CrashBeforeRecord)
        return CauseText::tr("a crash between sending a message and marking it as sent");
    if (cause.byRelay && cause.kind == CauseKind::FailureBeforeRecord)
        return CauseText::tr("an error between sending a message and marking it as sent");
    return causeLabel(cause.kind, isQueue);
}

QString causeList(const Moment &moment, Verdict verdict)
{
    const QList<CauseCount> counts = moment.assessment().causeCounts(verdict);
    const bool isQueue = moment.experiment().design.isQueue();
    if (verdict != Verdict::Duplicate || !(moment.wantsMail() || moment.wantsCharge()))
        return causeList(counts, isQueue);
    // Only one kind of effect is counted for each request, so the numbers could be too low.
    const QList<Cause> examples = moment.assessment().worst().causes;
    QStringList labels;
    for (const CauseCount &one : counts) {
        const auto example = std::ranges::find(examples, one.kind, &Cause::kind);
        labels << causeLabel(example == examples.end() ? Cause{one.kind} : *example, isQueue);
    }
    return labels.join(CauseText::tr("; "));
}

QString causeList(const QList<CauseCount> &counts, bool isQueue)
{
    if (counts.size() == 1)
        return causeLabel(counts.constFirst().kind, isQueue);
    QStringList parts;
    for (const CauseCount &one : counts)
        parts << CauseText::tr("%1 (%2)").arg(causeLabel(one.kind, isQueue), QString::number(one.count));
    return parts.join(CauseText::tr("; "));
}

} // namespace retrylab
