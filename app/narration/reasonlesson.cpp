// Which lesson has the general rule behind a reason.
#include "narration/reason.h"

#include "model/history/moment.h"

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

QString lessonOfPowerCut(const Experiment &experiment)
{
    return experiment.file.journal == Journal::Wal ? u"11-wal"_s : u"10-power-cut"_s;
}

/// A gap between an effect and its record has other remedies if the effect is outside the database.
QString lessonOfGap(const Cause &cause, const QString &forJobs)
{
    return cause.byRelay ? u"14-outbox"_s : cause.effect == Counted::Jobs ? forJobs : u"13-mail-and-payment"_s;
}

QString lessonOfCause(const Cause &cause, const Experiment &experiment)
{
    switch (cause.kind) {
    case CauseKind::NoDeduplication: return experiment.design.isQueue() ? u"16-queues"_s : u"01-first-request"_s;
    case CauseKind::NoRecordStored: return u"80-where-did-it-crash"_s;
    case CauseKind::NewRequestId:
    case CauseKind::SkippedByDesign: return u"01-first-request"_s;
    case CauseKind::RecordElsewhere:
    case CauseKind::RecordLostInCache: return u"17-keys-in-a-cache"_s;
    case CauseKind::RecordDeleted: return u"12-retention"_s;
    case CauseKind::RecordLostInPowerCut:
    case CauseKind::CommitLost: return lessonOfPowerCut(experiment);
    case CauseKind::RecordInMemory: return u"23-forgetful-server"_s;
    case CauseKind::Race: return cause.byRelay ? u"14-outbox"_s : u"25-look-up-too-early"_s;
    case CauseKind::LeaseExpired:
    case CauseKind::KeyStuck: return experiment.design.charges() ? u"13-mail-and-payment"_s : u"28-reserved-for-ever"_s;
    case CauseKind::CrashBeforeRecord:
    case CauseKind::FailureBeforeRecord:
        return lessonOfGap(cause, experiment.design.usesCache() ? u"17-keys-in-a-cache"_s : u"80-where-did-it-crash"_s);
    case CauseKind::CrashAfterRecord:
    case CauseKind::FailureAfterRecord:
    case CauseKind::ServiceDown:
        return lessonOfGap(cause, experiment.design.usesCache() ? u"17-keys-in-a-cache"_s : u"08-record-first"_s);
    case CauseKind::RepliedEarly: return u"16-queues"_s;
    case CauseKind::Overwritten: return u"20-setting-a-value"_s;
    case CauseKind::PayloadNotCompared: return u"02-other-payload"_s;
    case CauseKind::Refunded: return u"15-reconciliation"_s;
    case CauseKind::MessageIdReused: return u"14-outbox"_s;
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: break;
    }
    return {};
}

/// For a run whose reason has no lesson of its own.
QString lessonOfExperiment(const Moment &now)
{
    const Experiment &experiment = now.experiment();
    const Design &design = experiment.design;
    if (now.hasLostPower() && (!isBad(now.verdict()) || now.verdict() == Verdict::Corrupt))
        return lessonOfPowerCut(experiment);
    if (design.hasOutbox())
        return u"14-outbox"_s;
    if (design.sendsMail() || design.charges())
        return u"13-mail-and-payment"_s;
    if (design.isQueue())
        return u"16-queues"_s;
    if (design.steps.contains(Step::SetValue))
        return u"20-setting-a-value"_s;
    if (experiment.sharedRequest)
        return u"04-same-time"_s;
    return experiment.fault.losesReply ? u"01-first-request"_s : u"80-where-did-it-crash"_s;
}

} // namespace

QString lessonFor(const RunReason &reason, const Moment &now)
{
    switch (reason.kind) {
    case RunReason::Kind::EarlierRows: return {};
    case RunReason::Kind::Causes: return lessonOfCause(reason.causes.constFirst(), now.experiment());
    case RunReason::Kind::AlreadyDone:
    case RunReason::Kind::OtherScope: return u"01-first-request"_s;
    case RunReason::Kind::Reconciled: return u"15-reconciliation"_s;
    case RunReason::Kind::Expired: return u"12-retention"_s;
    case RunReason::Kind::PayloadConflict:
    case RunReason::Kind::RetryRejected: return u"02-other-payload"_s;
    case RunReason::Kind::GaveUp:
    case RunReason::Kind::RetriesWithoutCrash: return u"81-retry-storm"_s;
    default: break;
    }
    // A cause that cannot be stated, because another fault might do the same, still points to the right lesson.
    const QList<Cause> causes = isBad(now.verdict()) ? now.assessment().worst().causes : QList<Cause>();
    const QString ofCause = causes.isEmpty() ? QString() : lessonOfCause(causes.constFirst(), now.experiment());
    return ofCause.isEmpty() ? lessonOfExperiment(now) : ofCause;
}

} // namespace retrylab
