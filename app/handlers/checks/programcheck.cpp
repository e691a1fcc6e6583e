#include "handlers/checks/programcheck.h"

#include "support/i18n/contexts.h"

namespace retrylab {

namespace {

struct CheckRow
{
    const char *id;
    const char *title;
    QList<ProgramCheck> prerequisites = {}; ///< For the handler, in addition to NewRequest and Replay.
};

/// In the order of ProgramCheck.
const QList<CheckRow> &checkRows()
{
    using enum ProgramCheck;
    static const QList<CheckRow> rows{
        {"first", QT_TRANSLATE_NOOP("Program", "A new request creates one job")},
        {"replay", QT_TRANSLATE_NOOP("Program", "A retry replays the result")},
        {"other-id", QT_TRANSLATE_NOOP("Program", "Each request ID has its own job")},
        {"other-scope", QT_TRANSLATE_NOOP("Program", "Each scope has its own request IDs"), {OtherId}},
        {"similar-keys", QT_TRANSLATE_NOOP("Program", "Similar keys stay distinct"), {OtherId, OtherScope}},
        {"special-text", QT_TRANSLATE_NOOP("Program", "Empty, long and unusual text is preserved")},
        {"other-payload", QT_TRANSLATE_NOOP("Program", "A different payload is a conflict")},
        {"similar-payloads", QT_TRANSLATE_NOOP("Program", "A similar payload is a conflict too"), {OtherPayload}},
        {"late-retry", QT_TRANSLATE_NOOP("Program", "A retry 23 hours later is replayed"), {OtherId, OtherPayload}},
        {"kill", QT_TRANSLATE_NOOP("Program", "A retry after a crash leaves one job")},
        {"full-disk", QT_TRANSLATE_NOOP("Program", "A write error loses nothing"), {Kill}},
        {"kill-sequences", QT_TRANSLATE_NOOP("Program", "Crashes among other requests are safe"), {OtherId, Kill}},
        {"race", QT_TRANSLATE_NOOP("Program", "Concurrent copies create one job")},
        {"race-payload", QT_TRANSLATE_NOOP("Program", "Concurrent payloads conflict"), {OtherPayload, Race}},
        {"race-other-id", QT_TRANSLATE_NOOP("Program", "Concurrent requests get their own jobs"), {OtherId, Race}},
        {"lock-timeout", QT_TRANSLATE_NOOP("Program", "A lock timeout loses nothing"), {Race}},
        {"slow-worker", QT_TRANSLATE_NOOP("Program", "A worker may stall for an hour"), {Race, LockTimeout}},
        {"random", QT_TRANSLATE_NOOP("Program", "Random mixes of requests and faults are safe")},
        {"power-cut", QT_TRANSLATE_NOOP("Program", "Commits are synced before the reply")},

        {"first", QT_TRANSLATE_NOOP("Program", "A new request gets one job and one email")},
        {"kill", QT_TRANSLATE_NOOP("Program", "A crash in submit() loses no email"), {EmailFirst}},
        {"replay", QT_TRANSLATE_NOOP("Program", "A retry or a conflict sends no email"), {EmailFirst}},
        {"other-keys", QT_TRANSLATE_NOOP("Program", "Each request gets its own email"), {EmailFirst}},
        {"race", QT_TRANSLATE_NOOP("Program", "Concurrent copies get one email"), {EmailReplies}},
        {"submit-outage", QT_TRANSLATE_NOOP("Program", "submit() replies while the service is down"), {EmailFirst}},
        {"relay-kill", QT_TRANSLATE_NOOP("Program", "A crash in the relay leaves one email"), {EmailCrash, SubmitOutage}},
        {"relay-timeout", QT_TRANSLATE_NOOP("Program", "A lost call or reply leaves one email"), {EmailCrash, SubmitOutage}},
        {"relay-outage", QT_TRANSLATE_NOOP("Program", "Emails survive an outage of 12 hours"), {RelayTimeout}},
        {"rejection",
         QT_TRANSLATE_NOOP("Program", "A rejected email is dropped and blocks no other"),
         {EmailCrash, SubmitOutage}},
        {"relay-request", QT_TRANSLATE_NOOP("Program", "A request during a pass gets its email"), {EmailCrash, SubmitOutage}},
        {"two-relays", QT_TRANSLATE_NOOP("Program", "Two relays send one email"), {RelayCrash}},
        {"lock", QT_TRANSLATE_NOOP("Program", "No call holds the write lock"), {EmailFirst}},

        {"first", QT_TRANSLATE_NOOP("Program", "A new request gets one job and one charge")},
        {"kill", QT_TRANSLATE_NOOP("Program", "A retry after a crash leaves one charge"), {ChargeFirst}},
        {"replay", QT_TRANSLATE_NOOP("Program", "A retry or a conflict adds no charge"), {ChargeFirst}},
        {"other-keys", QT_TRANSLATE_NOOP("Program", "Each request gets its own charge"), {ChargeFirst}},
        {"timeout", QT_TRANSLATE_NOOP("Program", "A retry after a timeout leaves one charge"), {ChargeCrash}},
        {"kill-sequences",
         QT_TRANSLATE_NOOP("Program", "Other requests may arrive before the retry"),
         {ChargeTimeout, ChargePerRequest}},
        {"kill-conflict",
         QT_TRANSLATE_NOOP("Program", "A different payload after a fault is a conflict"),
         {ChargeTimeout, ChargeReplies}},
        {"race", QT_TRANSLATE_NOOP("Program", "Concurrent requests are charged once each"), {ChargeConflict, ChargePerRequest}},

        {"first", QT_TRANSLATE_NOOP("Program", "An order returns the ID of its job")},
        {"timeout", QT_TRANSLATE_NOOP("Program", "A lost call or reply leaves one job"), {OrderFirst}},
        {"other-orders", QT_TRANSLATE_NOOP("Program", "Each order has its own key"), {OrderFirst}},
        {"rejection", QT_TRANSLATE_NOOP("Program", "A rejection returns FAILED at once"), {OrderFirst}},
        {"outage", QT_TRANSLATE_NOOP("Program", "Retries continue during an outage"), {OrderTimeout}},
        {"deadline", QT_TRANSLATE_NOOP("Program", "Retries end with UNKNOWN before the key expires"), {OrderTimeout}},
        {"backoff", QT_TRANSLATE_NOOP("Program", "The load on a server that is down falls"), {OrderOutage, OrderDeadline}},
    };
    return rows;
}

} // namespace

QString programCheckId(ProgramCheck check)
{
    return QString::fromLatin1(checkRows()[int(check)].id);
}

QString programCheckTitle(ProgramCheck check)
{
    return ProgramText::tr(checkRows()[int(check)].title);
}

QList<ProgramCheck> prerequisitesOf(ProgramCheck check)
{
    if (check > ProgramCheck::PowerCut)
        return checkRows()[int(check)].prerequisites;
    if (check <= ProgramCheck::Replay)
        return QList<ProgramCheck>(int(check), ProgramCheck::NewRequest);
    return QList{ProgramCheck::NewRequest, ProgramCheck::Replay} + checkRows()[int(check)].prerequisites;
}

bool needsShiftedClock(ProgramCheck check)
{
    return check == ProgramCheck::LateRetry || check == ProgramCheck::SlowWorker;
}

bool needsTracer(ProgramCheck check)
{
    return check >= ProgramCheck::Kill;
}

} // namespace retrylab
