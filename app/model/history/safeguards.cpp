#include "model/history/safeguards.h"

#include <algorithm>

namespace retrylab {

namespace {

bool hasMadeEffect(const RequestHistory &history, int attempt, std::optional<Counted> what = {})
{
    return std::ranges::any_of(history.effects, [=](const RequestHistory::Effect &effect) {
        return (effect.attempt == attempt || effect.relay == attempt) && effect.what == what.value_or(effect.what);
    });
}

bool hasStoredNothing(const RequestHistory &history, int index)
{
    const RequestHistory::Attempt &attempt = history.attempts[index];
    return attempt.writes.isEmpty() && attempt.reservedAt < 0 && attempt.recordedAt < 0 && attempt.deduplicatedAt < 0 &&
           !hasMadeEffect(history, index);
}

bool wasSentBefore(const RequestHistory &history, int event)
{
    return std::ranges::any_of(history.effects, [event](const RequestHistory::Effect &effect) {
        return effect.what == Counted::Mails && effect.seenAt <= event;
    });
}

bool hasSetValue(const RequestHistory::Attempt &attempt)
{
    return attempt.steps.contains(Step::SetValue) && !attempt.writes.isEmpty() && !attempt.hasUncommittedJob;
}

/// Whether another attempt had set the value before this one did.
bool repeatsValue(const RequestHistory &history, const RequestHistory::Attempt &attempt)
{
    return hasSetValue(attempt) && std::ranges::any_of(history.attempts, [&attempt](const RequestHistory::Attempt &other) {
               return hasSetValue(other) && other.writes.constFirst().at < attempt.writes.constFirst().at;
           });
}

std::optional<Safeguard::Kind> safeguardOfCheck(const RequestHistory &history, int index)
{
    const RequestHistory::Attempt &attempt = history.attempts[index];
    if (attempt.check.foundResult && std::ranges::count(attempt.writes, Counted::Jobs, &RequestHistory::Write::what) == 0)
        return Safeguard::Kind::FoundRecord;
    if (attempt.check.foundInProgress && hasStoredNothing(history, index) && (attempt.interruptedAt < 0 || attempt.isFinished))
        return Safeguard::Kind::FoundInProgress;
    if (attempt.check.tookOver && attempt.recordedAt >= 0)
        return Safeguard::Kind::TookOver;
    return std::nullopt;
}

std::optional<Safeguard::Kind> safeguardOfInterruption(const RequestHistory &history, int index)
{
    const RequestHistory::Attempt &attempt = history.attempts[index];
    if (attempt.interruptedAt < 0 || attempt.isFinished)
        return std::nullopt;
    if (attempt.hasUncommittedJob && !hasMadeEffect(history, index, Counted::Jobs))
        return attempt.wasKeyTaken ? Safeguard::Kind::KeyTaken : Safeguard::Kind::RolledBack;
    if (!hasStoredNothing(history, index) || attempt.check.foundResult || attempt.check.foundInProgress)
        return std::nullopt;
    if (attempt.message)
        return wasSentBefore(history, attempt.interruptedAt) ? std::nullopt : std::optional(Safeguard::Kind::StayedInOutbox);
    return attempt.crashed ? std::optional(Safeguard::Kind::NothingStored) : std::nullopt;
}

} // namespace

QList<Safeguard> safeguardsOf(const Assessment &run, int request)
{
    const RequestAssessment own = run.at(request);
    if (!tookEffectOnce(own.verdict()) || own.judgement.qualifier != Qualifier::None || own.awaitsRelay())
        return {};
    const RequestHistory &history = run.history(request);
    QList<Safeguard> safeguards;
    for (int index = 0; index < history.attempts.size() && history.changedByOthersAt < 0; ++index) {
        const RequestHistory::Attempt &attempt = history.attempts[index];
        if (const auto kind = safeguardOfCheck(history, index))
            safeguards.append({*kind, index, attempt.check.at});
        if (repeatsValue(history, attempt))
            safeguards.append({Safeguard::Kind::SameValue, index, attempt.writes.constFirst().at});
        if (attempt.deduplicatedAt >= 0)
            safeguards.append({Safeguard::Kind::Deduplicated, index, attempt.deduplicatedAt});
        if (const auto kind = safeguardOfInterruption(history, index))
            safeguards.append({*kind, index, attempt.interruptedAt});
    }
    std::ranges::stable_sort(safeguards, {}, &Safeguard::event);
    return safeguards;
}

} // namespace retrylab
