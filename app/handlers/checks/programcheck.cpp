#include "handlers/checks/programcheck.h"

#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

struct CheckRow
{
    const char *id;
    const char *title;
    QList<ProgramCheck> prerequisites = {}; ///< In addition to NewRequest and Replay.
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
    };
    return rows;
}

} // namespace

QList<ProgramCheck> programChecks()
{
    QList<ProgramCheck> all;
    for (qsizetype i = 0; i < checkRows().size(); ++i)
        all << ProgramCheck(i);
    return all;
}

QList<ProgramCheck> programChecksInRunOrder()
{
    using enum ProgramCheck;
    QList<ProgramCheck> all = programChecks();
    std::stable_partition(all.begin(), all.end(),
                          [](ProgramCheck check) { return check <= Replay || check == OtherPayload || check == Kill; });
    return all;
}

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
    if (check <= ProgramCheck::Replay)
        return programChecks().first(int(check));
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
