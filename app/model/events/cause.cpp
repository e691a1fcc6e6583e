#include "model/events/cause.h"

#include <algorithm>

namespace retrylab {

QList<int> Cause::events() const
{
    QList<int> all = racingChecks + QList<int>{fault, check, step, observed};
    all.removeAll(-1);
    std::ranges::sort(all);
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

void CauseTotals::add(const Cause &cause, int by)
{
    const bool concernsMark = cause.kind == CauseKind::RecordLostInPowerCut ||
                              (cause.kind >= CauseKind::CrashBeforeRecord && cause.kind <= CauseKind::FailureAfterRecord);
    const std::tuple key(cause.kind, cause.byRelay && concernsMark, cause.isAlternative, cause.harm);
    if ((m_counts[key] += by) == 0)
        m_counts.remove(key);
}

QList<CauseCount> CauseTotals::counts(std::optional<Verdict> harm) const
{
    QList<CauseCount> counts;
    for (auto entry = m_counts.cbegin(); entry != m_counts.cend(); ++entry) {
        const auto [kind, byRelay, isAlternative, ownHarm] = entry.key();
        if (ownHarm != harm.value_or(ownHarm))
            continue;
        if (counts.isEmpty() || counts.constLast().kind != kind || counts.constLast().byRelay != byRelay)
            counts.append({kind, 0, byRelay, isAlternative});
        if (counts.constLast().isAlternative == isAlternative) // No effect is counted twice among the main causes.
            counts.last().count += *entry;
    }
    std::ranges::stable_sort(counts, {}, [](const CauseCount &one) { return std::pair(one.isAlternative, -one.count); });
    return counts;
}

QList<CauseCount> countCauses(const QList<Cause> &causes)
{
    CauseTotals totals;
    for (const Cause &cause : causes)
        totals.add(cause, 1);
    return totals.counts();
}

std::optional<CauseKind> causeFromId(QStringView id)
{
    for (int kind = 0; kind < kCauseKinds; ++kind) {
        if (causeId(CauseKind(kind)) == id)
            return CauseKind(kind);
    }
    return std::nullopt;
}

QString causeId(CauseKind kind)
{
    switch (kind) {
    case CauseKind::NoDeduplication: return QStringLiteral("no-deduplication");
    case CauseKind::NoRecordStored: return QStringLiteral("no-record-stored");
    case CauseKind::RecordElsewhere: return QStringLiteral("record-elsewhere");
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
    case CauseKind::PayloadNotCompared: return QStringLiteral("payload-not-compared");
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
