#include "program/programcheck.h"

#include "i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

struct CheckRow
{
    const char *id;
    const char *title;
    const char *lesson;
    QList<ProgramCheck> prerequisites = {}; ///< In addition to NewRequest.
};

/// In the order of ProgramCheck.
const QList<CheckRow> &checkRows()
{
    using enum ProgramCheck;
    static const QList<CheckRow> rows{
        {"first", QT_TRANSLATE_NOOP("Program", "A new request creates one job"), "01-first-request"},
        {"replay", QT_TRANSLATE_NOOP("Program", "A retry replays the result"), "01-first-request"},
        {"other-id", QT_TRANSLATE_NOOP("Program", "Each request ID has its own job"), "01-first-request"},
        {"other-scope", QT_TRANSLATE_NOOP("Program", "Each scope has its own request IDs"), "01-first-request"},
        {"similar-keys", QT_TRANSLATE_NOOP("Program", "Similar keys stay distinct"), "01-first-request", {OtherId, OtherScope}},
        {"special-text", QT_TRANSLATE_NOOP("Program", "Quotes and non-ASCII text are preserved"), "01-first-request"},
        {"other-payload", QT_TRANSLATE_NOOP("Program", "A different payload is a conflict"), "02-other-payload"},
        {"similar-payloads",
         QT_TRANSLATE_NOOP("Program", "A similar payload is a conflict too"),
         "02-other-payload",
         {OtherPayload}},
        {"late-retry",
         QT_TRANSLATE_NOOP("Program", "A retry 23 hours later is replayed"),
         "12-retention",
         {Replay, OtherId, OtherPayload}},
        {"kill", QT_TRANSLATE_NOOP("Program", "A retry after a crash leaves one job"), "07-effect-only"},
        {"full-disk", QT_TRANSLATE_NOOP("Program", "A write error loses nothing"), "09-inside-commit"},
        {"kill-sequences",
         QT_TRANSLATE_NOOP("Program", "Crashes among other requests are safe"),
         "07-effect-only",
         {Replay, OtherId, OtherPayload, Kill}},
        {"race", QT_TRANSLATE_NOOP("Program", "Concurrent copies create one job"), "25-look-up-too-early"},
        {"race-payload",
         QT_TRANSLATE_NOOP("Program", "Concurrent payloads conflict"),
         "25-look-up-too-early",
         {Replay, OtherPayload, Race}},
        {"race-other-id",
         QT_TRANSLATE_NOOP("Program", "Concurrent requests get their own jobs"),
         "04-same-time",
         {Replay, OtherId}},
        {"slow-worker",
         QT_TRANSLATE_NOOP("Program", "A worker may stall for an hour"),
         "51-not-dead-only-slow",
         {Replay, Kill, Race}},
        {"random", QT_TRANSLATE_NOOP("Program", "Random mixes of requests and faults are safe"), "06-killed-after-commit"},
        {"power-cut", QT_TRANSLATE_NOOP("Program", "A power cut loses no acknowledged job"), "10-power-cut"},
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
    if (check == ProgramCheck::NewRequest || check == ProgramCheck::Random)
        return programChecks().first(int(check));
    return QList{ProgramCheck::NewRequest} + checkRows()[int(check)].prerequisites;
}

bool needsShiftedClock(ProgramCheck check)
{
    return check == ProgramCheck::LateRetry || check == ProgramCheck::SlowWorker;
}

QString lessonFor(ProgramCheck check, ProgramFault fault)
{
    if (check == ProgramCheck::Kill || check == ProgramCheck::KillSequences || check == ProgramCheck::WriteError) {
        switch (fault) {
        case ProgramFault::Duplicate: return QStringLiteral("07-effect-only");
        case ProgramFault::Corrupt: return QStringLiteral("09-inside-commit");
        case ProgramFault::Half:
        case ProgramFault::NotApplied:
        case ProgramFault::NoAnswer: return QStringLiteral("28-reserved-for-ever");
        case ProgramFault::Lost:
        case ProgramFault::WrongAnswer:
        case ProgramFault::WrongJob:
            return check == ProgramCheck::WriteError ? QStringLiteral("09-inside-commit") : QStringLiteral("08-record-first");
        }
    }
    const bool isRace = check >= ProgramCheck::Race && check <= ProgramCheck::SlowWorker;
    if (isRace && (fault == ProgramFault::WrongAnswer || fault == ProgramFault::NotApplied))
        return QStringLiteral("04-same-time");
    return QString::fromLatin1(checkRows()[int(check)].lesson);
}

} // namespace retrylab
