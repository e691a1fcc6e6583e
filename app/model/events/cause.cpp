#include "model/events/cause.h"

#include <algorithm>
#include <functional>

namespace retrylab {

QList<int> Cause::events() const
{
    QList<int> all = racingChecks + QList<int>{fault, check, step, observed};
    all.removeAll(-1);
    std::ranges::sort(all);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

QList<CauseCount> countCauses(const QList<Cause> &causes)
{
    QList<CauseCount> counts;
    for (int kind = 0; kind < kCauseKinds; ++kind) {
        if (const auto count = std::ranges::count(causes, CauseKind(kind), &Cause::kind); count > 0)
            counts.append({CauseKind(kind), int(count)});
    }
    std::ranges::stable_sort(counts, std::greater(), &CauseCount::count);
    return counts;
}

QString causeId(CauseKind kind)
{
    switch (kind) {
    case CauseKind::NoDeduplication: return QStringLiteral("no-deduplication");
    case CauseKind::NoRecordStored: return QStringLiteral("no-record-stored");
    case CauseKind::NewRequestId: return QStringLiteral("new-request-id");
    case CauseKind::RecordDeleted: return QStringLiteral("record-deleted");
    case CauseKind::RecordLostInPowerCut: return QStringLiteral("record-lost-in-power-cut");
    case CauseKind::RecordLostInCache: return QStringLiteral("record-lost-in-cache");
    case CauseKind::RecordInMemory: return QStringLiteral("record-in-memory");
    case CauseKind::Race: return QStringLiteral("race");
    case CauseKind::LeaseExpired: return QStringLiteral("lease-expired");
    case CauseKind::CrashBeforeRecord: return QStringLiteral("crash-before-record");
    case CauseKind::FailureBeforeRecord: return QStringLiteral("failure-before-record");
    case CauseKind::CrashAfterRecord: return QStringLiteral("crash-after-record");
    case CauseKind::FailureAfterRecord: return QStringLiteral("failure-after-record");
    case CauseKind::RepliedEarly: return QStringLiteral("replied-early");
    case CauseKind::KeyStuck: return QStringLiteral("key-stuck");
    case CauseKind::CommitLost: return QStringLiteral("commit-lost");
    case CauseKind::Overwritten: return QStringLiteral("overwritten");
    case CauseKind::ServiceDown: return QStringLiteral("service-down");
    case CauseKind::SkippedByDesign: return QStringLiteral("skipped-by-design");
    case CauseKind::MessageIdReused: return QStringLiteral("message-id-reused");
    case CauseKind::Refunded: return QStringLiteral("refunded");
    case CauseKind::EarlierRun: return QStringLiteral("earlier-run");
    case CauseKind::OtherProgram: return QStringLiteral("other-program");
    case CauseKind::Unknown: break;
    }
    return QStringLiteral("unknown");
}

} // namespace retrylab
