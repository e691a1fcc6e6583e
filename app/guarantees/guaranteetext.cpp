#include "guarantees/guaranteetext.h"

#include "support/i18n/duration.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

struct GuaranteeText
{
    Q_DECLARE_TR_FUNCTIONS(Guarantee)
};

bool lacksOnlyResult(const Counterexample &failure)
{
    return failure.harm.qualifier == Qualifier::Unanswered;
}

QString guaranteeWord(const Guarantee &cell)
{
    if (cell.failure && cell.failure->harm == Judgement(Verdict::ReusedId)) // The column says what.
        return GuaranteeText::tr("accepted");
    if (cell.failure)
        return lacksOnlyResult(*cell.failure) ? GuaranteeText::tr("no result") : verdictWord(cell.failure->harm);
    if (!cell.problem.isEmpty())
        return GuaranteeText::tr("not tested");
    return cell.state == Guarantee::State::Holds        ? GuaranteeText::tr("holds")
           : cell.state == Guarantee::State::Incomplete ? GuaranteeText::tr("incomplete")
                                                        : GuaranteeText::tr("searching");
}

QString coveredByCheck(CheckKind kind)
{
    switch (kind) {
    case CheckKind::Expiry: return GuaranteeText::tr("a retry after the keys in requests, the cache and memory have expired");
    case CheckKind::Reuse: return GuaranteeText::tr("the ID of a completed request with another payload");
    case CheckKind::Kills: return GuaranteeText::tr("one kill at each kill point");
    case CheckKind::RelayRace: return GuaranteeText::tr("every interleaving of two relays");
    case CheckKind::WorkerRace: return GuaranteeText::tr("every interleaving of two workers");
    case CheckKind::DelayedValue: return GuaranteeText::tr("an old request that arrives after a newer one");
    case CheckKind::ReuseAfterKill: return GuaranteeText::tr("the same after a kill at each kill point");
    case CheckKind::PowerCuts: return GuaranteeText::tr("a simulated power cut at each kill point and inside each commit");
    case CheckKind::KillsInRelayRace: return GuaranteeText::tr("one kill in every interleaving of two relays");
    case CheckKind::KillsInWorkerRace: break;
    }
    return GuaranteeText::tr("one kill in every interleaving of two workers");
}

QString notCoveredBy(const Guarantee &cell, FaultClass fault)
{
    switch (fault) {
    case FaultClass::Kill:
        return cell.checks.contains(CheckKind::KillsInWorkerRace) ? GuaranteeText::tr("a second kill")
                                                                  : GuaranteeText::tr("a second kill, or a kill during a race");
    case FaultClass::Race: return GuaranteeText::tr("a third worker");
    case FaultClass::ReusedId:
        return cell.checks.contains(CheckKind::ReuseAfterKill) ? GuaranteeText::tr("reuse during a race")
                                                               : GuaranteeText::tr("reuse after a kill or during a race");
    case FaultClass::PowerCut: return GuaranteeText::tr("a cut during a race");
    case FaultClass::Expiry: break;
    }
    return GuaranteeText::tr("the expiry of keys on jobs or at external services");
}

QString faultOfCounterexample(CheckKind kind, const Experiment &run)
{
    switch (kind) {
    case CheckKind::Expiry:
        return GuaranteeText::tr("the reply is lost, and the client retries after %1, when the keys expire")
            .arg(durationText(run.keepSeconds.value_or(0) * 1000));
    case CheckKind::Kills: return GuaranteeText::tr("a kill %1").arg(killLabel(run));
    case CheckKind::ReuseAfterKill:
        return GuaranteeText::tr("a kill %1, then the same ID with another payload").arg(killLabel(run));
    case CheckKind::RelayRace: return GuaranteeText::tr("two relays at the same time");
    case CheckKind::WorkerRace: return GuaranteeText::tr("two workers with the same request");
    case CheckKind::KillsInRelayRace: return GuaranteeText::tr("two relays at the same time, and one kill");
    case CheckKind::KillsInWorkerRace: return GuaranteeText::tr("two workers with the same request, and one kill");
    case CheckKind::PowerCuts: {
        const QString cut = run.fault.place ? GuaranteeText::tr("a simulated power cut %1").arg(killLabel(run))
                                            : GuaranteeText::tr("a simulated power cut inside the relay’s commit");
        return run.file.checkpointsEachCommit ? GuaranteeText::tr("%1, with a WAL checkpoint after each commit").arg(cut) : cut;
    }
    case CheckKind::Reuse:
    case CheckKind::DelayedValue: break;
    }
    return coveredByCheck(kind);
}

bool hasChangedRequestId(const Moment &run)
{
    const RetryAs retryAs = run.experiment().policy.retryAs;
    if (retryAs == RetryAs::NewNumber || retryAs == RetryAs::UpperCase)
        return true;
    const Assessment &assessment = run.assessment();
    for (int request = 0; !run.experiment().isTraffic() && request < assessment.requestCount(); ++request) {
        const RequestHistory &history = assessment.history(request);
        const auto hasOtherId = [&history](const RequestHistory::Attempt &one) { return !one.message && one.rid != history.rid; };
        if (std::ranges::any_of(history.attempts, hasOtherId))
            return true;
    }
    return false;
}

} // namespace

QString faultClassTitle(FaultClass fault)
{
    switch (fault) {
    case FaultClass::Kill: return GuaranteeText::tr("Kill");
    case FaultClass::Race: return GuaranteeText::tr("Race");
    case FaultClass::ReusedId: return GuaranteeText::tr("Reused ID");
    case FaultClass::PowerCut: return GuaranteeText::tr("Power cut");
    case FaultClass::Expiry: break;
    }
    return GuaranteeText::tr("Expiry");
}

QString faultClassSubtitle(FaultClass fault, const GuaranteeSettings &settings)
{
    switch (fault) {
    case FaultClass::Kill: return GuaranteeText::tr("at any step");
    case FaultClass::PowerCut: return u"%1, %2"_s.arg(journalWord(settings.journal), synchronousWord(settings.synchronous));
    case FaultClass::Race: return GuaranteeText::tr("two at once");
    case FaultClass::ReusedId: return GuaranteeText::tr("another payload");
    case FaultClass::Expiry: break;
    }
    return GuaranteeText::tr("the record is gone");
}

Judgement guaranteeTone(const Guarantee &cell)
{
    return cell.failure ? Verdict::Lost : cell.state == Guarantee::State::Holds ? Verdict::Once : Verdict::Nothing;
}

QString guaranteeSign(const Guarantee &cell)
{
    if (cell.failure)
        return verdictSign(cell.failure->harm);
    return cell.state == Guarantee::State::Holds ? u"✓"_s : cell.state == Guarantee::State::Incomplete ? u"–"_s : u"…"_s;
}

QString guaranteeLabel(const Guarantee &cell)
{
    return guaranteeSign(cell) + u' ' + guaranteeWord(cell);
}

QString cureText(const Guarantee &cell, const GuaranteeSettings &settings)
{
    if (!cell.cure)
        return {};
    if (cell.cure->synchronous == settings.synchronous)
        return GuaranteeText::tr("holds if the receiver deduplicates");
    return (cell.cure->receiverDeduplicates == settings.receiverDeduplicates
                ? GuaranteeText::tr("holds with %1")
                : GuaranteeText::tr("holds with %1 if the receiver deduplicates"))
        .arg(synchronousWord(cell.cure->synchronous));
}

QString guaranteeRowTitle(const GuaranteeTable &table, const DesignGuarantees &row)
{
    QString assumption;
    if (row.design.hasOutbox())
        assumption = table.settingsOf(row).receiverDeduplicates ? GuaranteeText::tr("receiver deduplicates by key")
                                                                : GuaranteeText::tr("receiver does not deduplicate");
    else if (row.design.steps.contains(Step::ChargeWithKey))
        assumption = GuaranteeText::tr("service deduplicates by key");
    return assumption.isEmpty() ? row.design.title() : u"%1\n(%2)"_s.arg(row.design.title(), assumption);
}

QString primaryKeyText(const DesignGuarantees &withKey, const DesignGuarantees &withoutKey)
{
    QStringList faults;
    for (const FaultClass fault : kFaultClasses) {
        if (withKey.under(fault).state == Guarantee::State::Holds && withoutKey.under(fault).failure)
            faults << faultClassTitle(fault);
    }
    return faults.isEmpty() ? QString() : GuaranteeText::tr("Holds only because of the primary key: %1.").arg(faults.join(u", "));
}

QString guaranteeSummary(const Guarantee &cell, FaultClass fault, const GuaranteeSettings &settings)
{
    if (!cell.failure)
        return u"%1: %2."_s.arg(faultClassTitle(fault), guaranteeWord(cell));
    if (!cell.cure)
        return GuaranteeText::tr("%1: fails (%2).").arg(faultClassTitle(fault), guaranteeWord(cell));
    return GuaranteeText::tr("%1: fails (%2); %3.").arg(faultClassTitle(fault), guaranteeWord(cell), cureText(cell, settings));
}

QString guaranteeBounds(const Guarantee &cell, FaultClass fault)
{
    if (cell.failure)
        return GuaranteeText::tr("Counterexample: %1.")
            .arg(faultOfCounterexample(cell.checks.constLast(), cell.failure->experiment));
    if (!cell.problem.isEmpty())
        return GuaranteeText::tr("The search could not run: %1").arg(cell.problem);
    if (cell.state == Guarantee::State::Pending)
        return GuaranteeText::tr("The search is running in the background.");
    if (cell.state == Guarantee::State::Incomplete)
        return GuaranteeText::tr("No failure was found, but a search reached its run limit or left an email unsent.");
    QStringList covered;
    for (const CheckKind kind : cell.checks)
        covered << coveredByCheck(kind);
    QStringList sentences{GuaranteeText::tr("Tested: %1.").arg(covered.join(u"; ")),
                          GuaranteeText::tr("Runs: %L1.").arg(cell.runs)};
    if (cell.isSampled)
        sentences << GuaranteeText::tr("The disk states were sampled.");
    sentences << GuaranteeText::tr("Not tested: %1.").arg(notCoveredBy(cell, fault));
    return sentences.join(u' ');
}

QString guaranteeSettingsText(const GuaranteeSettings &settings)
{
    return u"journal %1, synchronous %2"_s.arg(journalWord(settings.journal), synchronousWord(settings.synchronous));
}

QString guaranteeLegend(const GuaranteeTable &table)
{
    QStringList sentences{GuaranteeText::tr("“Holds” means that the search found no failure under that fault, if the client "
                                            "retries with the same ID until it has a result."),
                          GuaranteeText::tr("Power cuts are simulated, with %1.").arg(guaranteeSettingsText(table.settings))};
    if (std::ranges::any_of(table.rows, [](const DesignGuarantees &row) { return row.under(FaultClass::PowerCut).isSampled; }))
        sentences << GuaranteeText::tr("The disk states were sampled.");
    const auto usesCommonReceiver = [](const DesignGuarantees &row) {
        return row.design.hasOutbox() && !row.receiverDeduplicates;
    };
    if (std::ranges::any_of(table.rows, usesCommonReceiver)) {
        sentences << (table.settings.receiverDeduplicates ? GuaranteeText::tr("The receiver deduplicates emails from the outbox.")
                                                          : GuaranteeText::tr("The receiver does not deduplicate emails."));
    }
    return sentences.join(u' ');
}

QString uncoveredFaultsText(const Moment &run)
{
    const Experiment &experiment = run.experiment();
    QStringList faults;
    if (experiment.designOfTry(2) != experiment.design)
        faults << GuaranteeText::tr("another design for retries");
    if (hasChangedRequestId(run))
        faults << GuaranteeText::tr("a changed request ID");
    if (experiment.policy.retryAs == RetryAs::OtherOrder)
        faults << GuaranteeText::tr("reordered JSON fields");
    if (run.totals().failedCalls + run.totals().serviceCrashes > 0)
        faults << GuaranteeText::tr("a failing service");
    return faults.isEmpty() ? QString() : GuaranteeText::tr("Not covered: %1").arg(faults.join(u", "));
}

} // namespace retrylab
