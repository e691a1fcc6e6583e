// The explanation of a kill, from the analysis in Moment::Kill.
#include "narration/eventtext.h"
#include "narration/powercuttext.h"
#include "narration/why.h"

namespace retrylab {

namespace {

/// SQLite syncs the WAL after writing the last page of a commit. It also syncs the header of a new WAL, as the second operation.
bool hadWrittenCommitToWal(const Moment::Kill &kill)
{
    return kill.nextOp && kill.nextOp->kind == FileOpKind::Sync && kill.nextOp->role == FileRole::Wal && kill.op > 1;
}

SentenceId stateOfMessage(const Design &design, const Moment::Kill &kill, int failedStep)
{
    const auto did = [&](Step step) { return design.relay.indexOf(step) < (failedStep >= 0 ? failedStep : kill.step); };
    if (did(Step::SendMessage))
        return did(Step::MarkSent) ? SentenceId::MessageDone : SentenceId::MessageSent;
    return did(Step::MarkSent) ? SentenceId::MessageMarked : SentenceId::MessageWaits;
}

/// Which rows of the killed attempt survived.
std::optional<SentenceId> survivingRows(const Moment::Kill &kill, bool carriesKey)
{
    if (*kill.jobKept && !*kill.recordKept && (carriesKey || kill.numberKept))
        return carriesKey ? SentenceId::JobKeptWithKey : SentenceId::JobKeptInCache;
    if (*kill.jobKept)
        return kill.recordInProgress ? SentenceId::JobKeptInProgress
               : *kill.recordKept    ? SentenceId::JobAndRecordKept
                                     : SentenceId::JobKept;
    if (*kill.recordKept)
        return kill.recordInProgress ? SentenceId::KeyReserved : SentenceId::RecordKept;
    return std::nullopt;
}

QList<Claim> journalClaims(const Moment &moment, const Moment::Kill &kill, bool hasWritten)
{
    if (moment.experiment().file.journal == Journal::Wal || !hasWritten || kill.wholeCommit || !kill.files ||
        kill.files->journal() <= 0)
        return {};
    if (kill.repairs.isEmpty() && kill.op < 0 && moment.experiment().file.synchronous == Synchronous::Off)
        return {}; // With OFF the journal is hot at once, so a reader must have blocked the rollback.
    if (kill.repairs.isEmpty())
        return {{SentenceId::ColdJournal}};
    return {{SentenceId::HotJournal}, {SentenceId::Repairs, {describeRepairs(kill.repairs)}}};
}

QList<Claim> powerCutClaims(const Moment &moment, const Moment::Kill &kill)
{
    const Experiment &experiment = moment.experiment();
    Experiment killed = killedWhere(experiment, kill.step, kill.op, kill.relay);
    if (!kill.relay)
        killed.design = experiment.designOfTry(kill.tryNo);
    QList<Claim> claims{{SentenceId::PowerWasCut, {killLabel(killed)}}};
    if (!moment.cut() || !kill.counts)
        return claims;
    const CutEffect effect = moment.cut()->effect();
    if (effect == CutEffect::Corrupt)
        return claims << Claim{SentenceId::CutCorrupted, {cutEffectSentence(effect)}};
    claims << Claim{losesRows(effect) ? SentenceId::CutLostRows : SentenceId::CutKeptRows, {cutEffectSentence(effect)}};
    QList<Claim> external;
    if (kill.mailSent && !kill.relay)
        external << Claim{SentenceId::MailIsOut};
    if (kill.charged)
        external << Claim{SentenceId::ChargeIsOut};
    if (kill.numberKept && !kill.jobKept.value_or(false))
        external << Claim{SentenceId::NumberIsOut};
    if (!external.isEmpty() && moment.clients().size() > 1 && kill.client >= 0) // The cut itself hits every client.
        claims << Claim{SentenceId::OutcomeClient, {QString::number(kill.client + 1)}};
    claims << external;
    if (kill.replied && moment.clients().size() == 1) // With several, the lost commit may be another client's.
        claims << Claim{SentenceId::ReplyHadCome};
    return claims << Claim{SentenceId::LeftInFile, {rowsLeftText(*kill.counts)}};
}

} // namespace

QList<Claim> whatTheKillMet(const Moment &moment, const Moment::Kill &kill)
{
    if (kill.powerCut)
        return powerCutClaims(moment, kill);
    const QString worker = QString::number(kill.worker + 1);
    const Design &design = moment.experiment().designOfTry(kill.tryNo);
    if (kill.relay) {
        const Design &relayed = moment.experiment().design;
        Design relay;
        relay.steps = relayed.relay;
        return {{SentenceId::RelayKilled, {killPointLabel(relay, kill.step)}},
                {stateOfMessage(relayed, kill, moment.workers()[kill.worker].failed)}};
    }
    const bool inside = kill.op >= 0 && kill.step < design.steps.size();
    QList<Claim> claims;
    if (inside) {
        claims << Claim{SentenceId::KilledInside,
                        {worker, stepLine(design.steps[kill.step]), QString::number(kill.op + 1),
                         kill.nextOp ? fileOpLabel(*kill.nextOp) : QString()}};
    } else {
        claims << Claim{SentenceId::Killed, {worker, killPointLabel(design, std::clamp(kill.step, 0, int(design.steps.size())))}};
    }
    if (!kill.counts)
        return claims;
    const auto left = survivingRows(kill, design.hasKeyedJobs());
    const bool inserted = (kill.jobInserted && !*kill.jobKept) || (kill.recordInserted && !*kill.recordKept);
    if (inside)
        claims << Claim{kill.wholeCommit              ? SentenceId::CommitWasWhole
                        : hadWrittenCommitToWal(kill) ? SentenceId::CommitWasOverlooked
                                                      : SentenceId::CommitWasNotWhole};
    if (left == SentenceId::JobKept && design.itemCount() > 1)
        claims << Claim{SentenceId::ItemsKept, {QString::number(kill.itemsKept), QString::number(design.itemCount())}};
    else if (left)
        claims << Claim{*left};
    else if (!inside)
        claims << Claim{inserted ? SentenceId::NeverCommitted : SentenceId::NothingStored};
    claims << journalClaims(moment, kill, inside || (kill.inTransaction && inserted));
    if (kill.mailSent)
        claims << Claim{SentenceId::MailIsOut};
    if (kill.charged)
        claims << Claim{SentenceId::ChargeIsOut};
    if (kill.numberKept && left != SentenceId::JobKeptInCache)
        claims << Claim{SentenceId::NumberIsOut};
    if (kill.replyLost || kill.replied)
        claims << Claim{kill.replyLost ? SentenceId::ReplyWasLost : SentenceId::ReplyHadCome};
    return claims << Claim{SentenceId::LeftInFile, {rowsLeftText(*kill.counts)}};
}

} // namespace retrylab
