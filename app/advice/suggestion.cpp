#include "advice/suggestion.h"

#include "model/experiment/clientmode.h"
#include "model/history/runfacts.h"

#include <QCoreApplication>

#include <tuple>

namespace retrylab {

namespace {

struct SuggestionText
{
    Q_DECLARE_TR_FUNCTIONS(Suggestion)
};

constexpr int kSuggestedTrafficClients = 5;

void switchToTraffic(Experiment &experiment)
{
    experiment.fault = {};
    setClientsWithDefaults(experiment, kSuggestedTrafficClients, ClientMode::Continuous);
}

/// The same kill can be harmless in one run and harmful in another, for example because only one was reconciled.
bool hadKillElsewhere(const Moment &end, const FaultPlace &place)
{
    const auto &kill = end.kill();
    if (end.totals().kills == 0 || !kill)
        return false;
    return killedWhere(end.experiment(), kill->step, kill->op, kill->relay).fault.place != place;
}

bool hadOtherFaultOfClass(const Moment &end, FaultClass fault, const Experiment &counterexample)
{
    switch (fault) {
    case FaultClass::Kill: return hadKillElsewhere(end, counterexample.fault.place);
    case FaultClass::Race: return end.experiment().sharedRequest && end.experiment().clients > 1;
    case FaultClass::PowerCut: return end.hasLostPower();
    default: return false;
    }
}

/// A counterexample can fail without a harm, if its client only gets no result. It must not lead to itself.
bool isRunOf(const Experiment &counterexample, Experiment run)
{
    run.emptyFirst = counterexample.emptyFirst;
    return run == counterexample;
}

std::optional<Suggestion> nextFault(const Moment &end, const GuaranteeTable &table)
{
    const Experiment &run = end.experiment();
    if (table.rows.size() != 1 || table.rows.constFirst().design != run.design || table.settings != GuaranteeSettings::of(run))
        return std::nullopt;
    for (const FaultClass fault : kFaultClasses) {
        const Guarantee &guarantee = table.rows.constFirst().under(fault);
        if (guarantee.state == Guarantee::State::Holds)
            continue;
        if (!guarantee.failure || isRunOf(guarantee.failure->experiment, run))
            return std::nullopt;
        const Experiment &next = guarantee.failure->experiment;
        return Suggestion{Suggestion::Kind::Counterexample, next, {}, fault, hadOtherFaultOfClass(end, fault, next)};
    }
    Experiment traffic;
    traffic.design = run.design;
    table.settings.applyTo(traffic);
    switchToTraffic(traffic);
    return Suggestion{Suggestion::Kind::Traffic, traffic};
}

QString changeText(Fix::Change change, const Experiment &fixed)
{
    switch (change) {
    case Fix::Change::Level: return QStringLiteral("synchronous = %1").arg(synchronousWord(fixed.file.synchronous));
    case Fix::Change::Receiver: return SuggestionText::tr("a receiver that deduplicates");
    case Fix::Change::SameId: return SuggestionText::tr("retry with the same ID");
    case Fix::Change::Backoff: return SuggestionText::tr("exponential backoff");
    case Fix::Change::Design: break;
    }
    return fixed.design.title();
}

QString counterexampleLabel(FaultClass fault, bool isAnother)
{
    switch (fault) {
    case FaultClass::Kill:
        return isAnother ? SuggestionText::tr("Next: another kill breaks it") : SuggestionText::tr("Next: a kill breaks it");
    case FaultClass::Race:
        return isAnother ? SuggestionText::tr("Next: another race breaks it") : SuggestionText::tr("Next: a race breaks it");
    case FaultClass::PowerCut:
        return isAnother ? SuggestionText::tr("Next: another power cut breaks it")
                         : SuggestionText::tr("Next: a power cut breaks it");
    case FaultClass::ReusedId: return SuggestionText::tr("Next: a reused ID breaks it");
    case FaultClass::Expiry: break;
    }
    return SuggestionText::tr("Next: a retry after expiry breaks it");
}

} // namespace

QString Suggestion::label() const
{
    if (kind == Kind::Counterexample)
        return counterexampleLabel(fault, isSameFaultClass);
    if (kind == Kind::Traffic)
        return SuggestionText::tr("All five hold with default clients and retention: try traffic");
    QStringList parts;
    for (const Fix::Change change : changes)
        parts << changeText(change, experiment);
    return SuggestionText::tr("Fix: %1").arg(parts.join(QStringLiteral(" + ")));
}

QString Suggestion::toolTip() const
{
    switch (kind) {
    case Kind::Counterexample: return SuggestionText::tr("Run a failure that the search has found for this design and level");
    case Kind::Traffic: return SuggestionText::tr("Let five clients send continuously while workers are killed at random points");
    case Kind::Fix: break;
    }
    return SuggestionText::tr("Repeat the fault with this change, which a run in the background has already tried");
}

QString Suggestion::origin() const
{
    if (kind == Kind::Traffic)
        return SuggestionText::tr("Traffic");
    return kind == Kind::Counterexample ? SuggestionText::tr("Counterexample") : label();
}

std::optional<Suggestion> suggestionAfter(const Moment &end, const std::optional<Fix> &fix, const GuaranteeTable &guarantees)
{
    if (fix)
        return Suggestion{Suggestion::Kind::Fix, fix->experiment, fix->changes};
    const bool isHarmless = end.hasEnded() && !isBad(end.verdict()) && !end.error() && !hasDelayedMessage(end);
    return isHarmless && !end.experiment().isTraffic() ? nextFault(end, guarantees) : std::nullopt;
}

bool keepsOtherSettings(const Suggestion &suggestion, Experiment settings)
{
    const Experiment &next = suggestion.experiment;
    if (suggestion.kind == Suggestion::Kind::Fix) { // It differs from the run only in its changes, and in the repeated faults.
        const auto withoutControls = [](const Experiment &one) {
            return std::tie(one.script, one.schedule, one.messages, one.cutAfterRequests, one.emptyFirst);
        };
        return withoutControls(settings) == withoutControls(next);
    }
    settings.design = next.design;
    settings.cutOutcome = 0;
    GuaranteeSettings::of(next).applyTo(settings);
    if (suggestion.kind == Suggestion::Kind::Traffic)
        switchToTraffic(settings);
    settings.fault = next.fault;
    return settings == next;
}

} // namespace retrylab
