#include "guarantees/guaranteecache.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The checks of one column. Some are added only if another column holds, because they would otherwise repeat its failure.
struct ColumnPlan
{
    QList<CheckKind> checks;
    std::optional<FaultClass> ifHolds = {};
    QList<CheckKind> furtherChecks = {};
};

ColumnPlan planOf(FaultClass fault, const Design &design)
{
    using enum CheckKind;
    const auto only = [](bool applies, CheckKind kind) { return applies ? QList{kind} : QList<CheckKind>(); };
    const bool hasRelay = !design.relay.isEmpty();
    switch (fault) {
    case FaultClass::Kill: return {{Kills}, FaultClass::Race, only(hasRelay, KillsInRelayRace) << KillsInWorkerRace};
    case FaultClass::Race:
        return {only(hasRelay, RelayRace) << WorkerRace << only(design.steps.contains(Step::SetValue), DelayedValue)};
    case FaultClass::ReusedId: return {{Reuse}, FaultClass::Kill, {ReuseAfterKill}};
    case FaultClass::PowerCut: return {{PowerCuts}};
    case FaultClass::Expiry: break;
    }
    return {{Expiry}};
}

} // namespace

QList<GuaranteeSettings> possibleCures(const DesignGuarantees &row, const GuaranteeSettings &settings, FaultClass fault)
{
    QList<GuaranteeSettings> cures;
    const bool mayChangeReceiver = row.design.hasOutbox() && !row.receiverDeduplicates.has_value();
    for (const bool deduplicates : {false, true}) {
        if (deduplicates != settings.receiverDeduplicates && !(deduplicates && mayChangeReceiver))
            continue;
        for (const Synchronous level : allSynchronous()) {
            const bool isDurable = level >= std::max(settings.synchronous, durableLevel(settings.journal));
            if (fault == FaultClass::PowerCut ? isDurable : level == settings.synchronous)
                cures.append({settings.journal, level, deduplicates});
        }
    }
    cures.removeOne(settings);
    return cures;
}

QList<GuaranteeCheck> GuaranteeCache::fill(GuaranteeTable &table) const
{
    QList<GuaranteeCheck> forCells, forCures;
    for (DesignGuarantees &row : table.rows) {
        if (const auto problem = problemOf(row.design)) {
            row.cells.fill({.state = Guarantee::State::Incomplete, .problem = problem->text()});
            continue;
        }
        const GuaranteeSettings settings = table.settingsOf(row);
        for (const FaultClass fault : kFaultClasses) {
            Guarantee &cell = row.cells[std::size_t(fault)] = compose(row.design, settings, fault, forCells);
            if (cell.failure)
                cell.cure = findCure(row, settings, fault, forCures);
        }
    }
    for (QList<GuaranteeCheck> *checks : {&forCells, &forCures})
        std::ranges::stable_sort(*checks, {}, &GuaranteeCheck::kind);
    return forCells + forCures;
}

Guarantee GuaranteeCache::compose(const Design &design, const GuaranteeSettings &settings, FaultClass fault,
                                  QList<GuaranteeCheck> &missing) const
{
    const ColumnPlan plan = planOf(fault, design);
    Guarantee cell{Guarantee::State::Holds};
    applyChecks(cell, plan.checks, design, settings, missing);
    if (!plan.ifHolds || cell.state != Guarantee::State::Holds)
        return cell;
    const Guarantee::State other = compose(design, settings, *plan.ifHolds, missing).state;
    if (other == Guarantee::State::Holds)
        applyChecks(cell, plan.furtherChecks, design, settings, missing);
    else if (other != Guarantee::State::Fails)
        cell.state = other;
    return cell;
}

/// Stops at the first check that has failed or has not run.
void GuaranteeCache::applyChecks(Guarantee &cell, const QList<CheckKind> &kinds, const Design &design,
                                 const GuaranteeSettings &settings, QList<GuaranteeCheck> &missing) const
{
    for (const CheckKind kind : kinds) {
        const GuaranteeCheck check = GuaranteeCheck::of(kind, design, settings);
        const auto result = m_results.constFind(check);
        if (result == m_results.cend()) {
            cell.state = Guarantee::State::Pending;
            missing << check;
            return;
        }
        cell.checks << kind;
        cell.runs += result->runs;
        cell.isSampled |= result->isSampled;
        cell.failure = result->failure;
        if (cell.failure) {
            cell.state = Guarantee::State::Fails;
            cell.failure->experiment.design = design;
            settings.applyTo(cell.failure->experiment);
            return;
        }
        if (!result->isComplete)
            cell.state = Guarantee::State::Incomplete;
    }
}

std::optional<GuaranteeSettings> GuaranteeCache::findCure(const DesignGuarantees &row, const GuaranteeSettings &settings,
                                                          FaultClass fault, QList<GuaranteeCheck> &missing) const
{
    for (const GuaranteeSettings &cure : possibleCures(row, settings, fault)) {
        const Guarantee::State state = compose(row.design, cure, fault, missing).state;
        if (state == Guarantee::State::Holds)
            return cure;
        if (state == Guarantee::State::Pending)
            break;
    }
    return std::nullopt;
}

} // namespace retrylab
