#include "handlers/checks/warningsearch.h"

#include "handlers/checks/textvariants.h"
#include "handlers/tracing/shiftedclock.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <set>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

using WarningSet = std::set<ProgramWarning>;

ProgramWarning refusalWarning(const Request &request)
{
    return hasVeryLongKey(request)               ? ProgramWarning::RefusesLongKey
           : hasEmptyKey(request)                ? ProgramWarning::RefusesEmptyKey
           : request.payload.trimmed().isEmpty() ? ProgramWarning::RefusesEmptyPayload
                                                 : ProgramWarning::RefusesOptionLikeText;
}

bool hasStatement(const ProgramRun &run, const QRegularExpression &pattern)
{
    return std::ranges::any_of(run.end.trace, [&pattern](const TraceEntry &one) {
        return one.kind == TraceEntry::Kind::Statement && one.text.contains(pattern);
    });
}

/// The error that kept one of two concurrent requests from replying, whether or not the program caught it.
void addRaceErrors(const QList<ProgramRun> &runs, WarningSet &warnings)
{
    constexpr auto kAnyCase = QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression locksFirst(uR"(^\s*BEGIN\s+(IMMEDIATE|EXCLUSIVE))"_s, kAnyCase),
        selectsWal(uR"(^\s*PRAGMA\s+(\w+\.)?journal_mode\W+WAL)"_s, kAnyCase);
    const bool triesToWait = std::ranges::any_of(runs, [](const ProgramRun &run) { return hasStatement(run, locksFirst); });
    for (const ProgramRun &run : runs) {
        if (run.exchange.hasResult())
            continue;
        QString errors = QString::fromUtf8(run.end.errorOutput);
        for (const TraceEntry &entry : run.end.trace)
            errors += entry.kind == TraceEntry::Kind::CaughtError ? entry.text : QString();
        const auto last = std::find_if(run.end.trace.crbegin(), run.end.trace.crend(),
                                       [](const TraceEntry &one) { return one.kind == TraceEntry::Kind::Statement; });
        const bool isLocked = errors.contains(u"database is locked");
        if (isLocked && last != run.end.trace.crend() && last->text.contains(selectsWal))
            warnings.insert(ProgramWarning::RaceWalSwitch);
        else if (isLocked)
            warnings.insert(triesToWait ? ProgramWarning::RaceShortTimeout : ProgramWarning::RaceLockError);
        else if (errors.contains(u"constraint failed"))
            warnings.insert(ProgramWarning::RaceConstraintError);
    }
}

/// Whether the key has the scope and the request ID side by side, without quotes, escapes or lengths. Only a scope that
/// contains the usual separators can show that.
bool isJoinedKey(const QString &key, const Request &request)
{
    const QString scope = QRegularExpression::escape(request.scope), rid = QRegularExpression::escape(request.rid);
    const QRegularExpression joined(uR"(^\D*(%1[^'"\x00-\x1f]{1,3}%2|%2[^'"\x00-\x1f]{1,3}%1))"_s.arg(scope, rid));
    return !request.rid.isEmpty() && request.scope.contains(u':') && key.contains(joined);
}

/// Whether the key's only number is the program's Unix time, in any unit.
bool isTimestampKey(QString key, const ServiceCall &call)
{
    constexpr qint64 kSlackSeconds = 7LL * 24 * 3600;
    static const QRegularExpression timestamp(uR"(^\D*(\d{10})\d*(\.\d+)?\D*$)"_s);
    const auto match = timestamp.match(key.remove(call.scope).remove(call.payload));
    return match.hasMatch() && std::abs(match.captured(1).toLongLong() - serviceTestStart().toSecsSinceEpoch()) < kSlackSeconds;
}

void addCallWarnings(const QList<Exchange> &exchanges, WarningSet &warnings)
{
    for (const Exchange &exchange : exchanges) {
        for (const ServiceCall &call : exchange.calls) {
            const QString key = call.key.value_or(QString());
            if (call.holdsWriteLock)
                warnings.insert(ProgramWarning::CallHoldsWriteLock);
            if (call.holdsReadLock)
                warnings.insert(ProgramWarning::CallHoldsReadLock);
            if (std::ranges::any_of(exchanges, [&key](const Exchange &one) { return isJoinedKey(key, one.request); }))
                warnings.insert(ProgramWarning::JoinedKey);
            if (isTimestampKey(key, call))
                warnings.insert(ProgramWarning::ClockKey);
        }
    }
}

/// Whether two passes in a row, with no request between them, both had to deliver emails.
bool relayFallsBehind(const QList<Exchange> &exchanges)
{
    const auto delivers = [](const Exchange &one) {
        return one.entry == EntryPoint::Relay &&
               std::ranges::count(one.calls, ServiceCall::Outcome::New, &ServiceCall::outcome) > 0;
    };
    return std::ranges::adjacent_find(
               exchanges, [&](const Exchange &a, const Exchange &b) { return delivers(a) && delivers(b); }) != exchanges.end();
}

/// Without the beginning and the end that they all share.
QStringList differingPartsOf(QStringList keys)
{
    const auto allShare = [&keys](const auto &characterOf) {
        return std::ranges::all_of(
            keys, [&](const QString &key) { return !key.isEmpty() && characterOf(key) == characterOf(keys[0]); });
    };
    while (allShare([](const QString &key) { return key.front(); }))
        std::ranges::for_each(keys, [](QString &key) { key.remove(0, 1); });
    while (allShare([](const QString &key) { return key.back(); }))
        std::ranges::for_each(keys, [](QString &key) { key.chop(1); });
    return keys;
}

/// An estimate from the length of the parts in which the keys differ, and the characters that they use there.
bool haveFewValues(const QStringList &keys)
{
    constexpr double kEnoughValues = 1e12;
    static const QRegularExpression decimal(uR"(^[\d\W]*$)"_s), hexadecimal(uR"(^[\da-fA-F\W]*$)"_s);
    const QString all = keys.join(QString());
    const double characters = all.contains(decimal) ? 10 : all.contains(hexadecimal) ? 16 : 64;
    return std::pow(characters, double(std::ranges::max(keys, {}, &QString::size).size())) < kEnoughValues;
}

/// Whether they are decimal numbers that neither count up nor lie close together, as row IDs do.
bool areScatteredNumbers(const QStringList &keys)
{
    constexpr qint64 kWidestGap = 10;
    QList<qint64> numbers;
    for (const QString &key : keys) {
        bool isNumber = false;
        numbers << key.toLongLong(&isNumber);
        if (!isNumber)
            return false;
    }
    const auto [least, greatest] = std::ranges::minmax(numbers);
    return !std::ranges::is_sorted(numbers) && !std::ranges::is_sorted(numbers, std::greater()) &&
           double(greatest) - double(least) > double(kWidestGap * numbers.size());
}

/// Whether the keys look like a part of a hash or a UUID. Row IDs are short too, but they never repeat.
bool hasShortHashKeys(const requestfile::Contents &contents)
{
    static const QRegularExpression hexadecimal(u"^[0-9a-f]*[a-f][0-9a-f]*$"_s);
    QStringList keys;
    for (const Effect &effect : contents.effects)
        keys << effect.key.value_or(QString());
    if (keys.size() < 4)
        return false;
    keys = differingPartsOf(keys);
    const bool haveOneLength = std::ranges::count(keys, keys.constFirst().size(), &QString::size) == keys.size();
    return ((haveOneLength && keys.join(QString()).contains(hexadecimal)) || areScatteredNumbers(keys)) && haveFewValues(keys);
}

/// Every history starts at the same time, but with other random numbers. Within a history that passed, the keys differ.
void addOrderKeyWarnings(const std::vector<HistoryResult> &histories, WarningSet &warnings)
{
    QStringList keys;
    for (const HistoryResult &history : histories) {
        for (const Exchange &order : exchangesOf(history.steps))
            keys << order.calls.value(0).key.value_or(QString());
    }
    const auto firstKeyOf = [](const HistoryResult &one) { return exchangesOf(one.steps).value(0).calls.value(0).key; };
    if (histories.size() < 2 || keys.contains(QString()))
        return;
    if (firstKeyOf(histories[0]) == firstKeyOf(histories[1]))
        warnings.insert(ProgramWarning::ClockKey);
    else if (haveFewValues(differingPartsOf(keys)))
        warnings.insert(ProgramWarning::ShortKey);
}

/// The same outage without the change of the clock has passed, so the client then stops before its key expires.
bool outlastsKeyAfterSetback(const HistoryResult &history)
{
    constexpr qint64 kKeyUs = 600'000'000;
    if (history.steps.isEmpty() || !history.steps.constFirst().step.setsClockBack)
        return false;
    const QList<ServiceCall> calls = exchangesOf(history.steps).value(0).calls;
    return !calls.isEmpty() && calls.constLast().startUs - calls.constFirst().startUs > kKeyUs;
}

/// Each history is one order during an outage.
void addBackoffWarnings(const std::vector<HistoryResult> &histories, WarningSet &warnings)
{
    QList<QList<qint64>> runs;
    for (const HistoryResult &history : histories)
        runs << exchangesOf(history.steps).value(0).waitsUs();
    if (runs.size() < 2)
        return;
    const bool hasJitter = runs.count(runs.constFirst()) < runs.size();
    if (!hasJitter)
        warnings.insert(ProgramWarning::NoJitter);
    // With jitter, any one wait can be short, so compare the longest at each position. The deadline may shorten the last wait.
    const qsizetype positions = std::ranges::min(runs, {}, &QList<qint64>::size).size() - 1;
    constexpr qint64 kJitterFactor = 11;
    qint64 peak = 0;
    for (qsizetype i = 0; i < positions; ++i) {
        const qint64 longest = std::ranges::max(runs, {}, [i](const QList<qint64> &waits) { return waits[i]; }).at(i);
        // Waits that are the same in every run may come from a seeded generator. Those do not return to an earlier value.
        const bool startsOver = !hasJitter && longest * 2 <= peak + peak / 10 && runs.constFirst().first(i).contains(longest);
        if (hasJitter ? longest * kJitterFactor < peak : startsOver)
            warnings.insert(ProgramWarning::WaitsShrink);
        peak = std::max(peak, longest);
    }
}

} // namespace

QList<ProgramWarning> findWarnings(ProgramCheck check, const std::vector<HistoryResult> &histories)
{
    using enum ProgramCheck;
    WarningSet warnings;
    for (const HistoryResult &history : histories) {
        const QList<Exchange> exchanges = exchangesOf(history.steps);
        for (const Request &request : history.refused)
            warnings.insert(refusalWarning(request));
        if ((check == Race || check == EmailRace || check == ChargeRace) && !history.steps.isEmpty())
            addRaceErrors(history.steps.constFirst().result.runs, warnings);
        if (check == EmailPerRequest && relayFallsBehind(exchanges))
            warnings.insert(ProgramWarning::RelayFallsBehind);
        if ((check == EmailPerRequest || check == ChargePerRequest) && !history.steps.isEmpty() &&
            hasShortHashKeys(history.steps.constLast().result.contents))
            warnings.insert(ProgramWarning::ShortKey);
        if (outlastsKeyAfterSetback(history))
            warnings.insert(ProgramWarning::WallClockDeadline);
        addCallWarnings(exchanges, warnings);
    }
    if (check == OrderKeys)
        addOrderKeyWarnings(histories, warnings);
    if (check == OrderBackoff)
        addBackoffWarnings(histories, warnings);
    return {warnings.begin(), warnings.end()};
}

} // namespace retrylab
