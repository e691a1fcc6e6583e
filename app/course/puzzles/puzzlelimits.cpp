#include "course/puzzles/puzzlelimits.h"

#include "export/lecture/settingstext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"

namespace retrylab {

namespace {

QStringList clientLimits(const Experiment &given)
{
    const bool isQueue = given.design.isQueue();
    QStringList limits;
    if (given.clients > 1) // See givenFor().
        limits << LessonText::tr("%1 clients send the same request, with the same request ID.").arg(given.clients);
    if (given.policy.tries == 1)
        limits << (isQueue ? LessonText::tr("The queue never redelivers.") : LessonText::tr("A client never retries."));
    else if (isQueue)
        limits << LessonText::tr("The queue makes up to %1 deliveries.").arg(given.policy.tries);
    else if (given.clients > 1)
        limits << LessonText::tr("Each makes up to %1 attempts.").arg(given.policy.tries);
    else
        limits << LessonText::tr("One client makes up to %1 attempts.").arg(given.policy.tries);
    if (given.requestsEach > 1)
        limits << LessonText::tr("That applies to each of %1 requests, which are sent in turn.").arg(given.requestsEach);
    return limits;
}

QStringList serverLimits(const Experiment &given)
{
    const Design &design = given.design;
    QStringList limits;
    if (given.workers == 1)
        limits << (design.isQueue() ? LessonText::tr("One consumer runs at a time.")
                                    : LessonText::tr("One worker runs at a time."));
    else
        limits << (design.isQueue() ? LessonText::tr("At most %1 consumers run at a time.")
                                    : LessonText::tr("At most %1 workers run at a time."))
                      .arg(given.workers);
    if (design.hasOutbox()) {
        limits << (given.relays == 1 ? LessonText::tr("One relay runs at a time.")
                                     : LessonText::tr("At most %1 relays run at a time.").arg(given.relays));
    }
    if (given.keepSeconds)
        limits << LessonText::tr("Records expire after %1.").arg(durationText(*given.keepSeconds * 1000));
    if (design.steps.contains(Step::CheckAge))
        limits << LessonText::tr("A request is too old after %1.").arg(durationText(design.maxAgeSeconds * 1000));
    if (design.leaseSeconds > 0)
        limits << LessonText::tr("A lease lasts %1.").arg(durationText(design.leaseSeconds * 1000LL));
    return limits;
}

/// The settings that differ from their defaults and have no sentence of their own.
QStringList unusualSettings(const Experiment &given)
{
    Experiment usual = given;
    const Experiment defaults;
    usual.retryDesign.reset();
    usual.fault.place = {};
    usual.service = defaults.service;
    usual.receiverRecognises = defaults.receiverRecognises;
    usual.retryAfterSeconds.reset();
    usual.firstTryDelayMs = defaults.firstTryDelayMs;
    usual.policy = defaults.policy;
    usual.policy.tries = given.policy.tries;
    usual.file = defaults.file;
    usual.script = defaults.script;
    return differingSettings(given, usual);
}

QString faultPermission(FaultKind kind, const Puzzle &puzzle)
{
    switch (kind) {
    case FaultKind::Kill:
        return puzzle.given.fault.cutsPower() ? LessonText::tr("cut the power once, then kill processes")
                                              : LessonText::tr("kill a process");
    case FaultKind::Clients: return LessonText::tr("add a client with the same request, as your first move");
    case FaultKind::Turns: return LessonText::tr("switch between processes");
    case FaultKind::Messages:
        return puzzle.task.duplicates ? LessonText::tr("drop, delay or duplicate a message")
                                      : LessonText::tr("drop or delay a message");
    case FaultKind::Clock:
        return puzzle.given.keepSeconds ? LessonText::tr("force a timeout or advance the clock")
                                        : LessonText::tr("force a timeout");
    case FaultKind::Deletion: break;
    }
    return LessonText::tr("delete the records");
}

QString permissionsText(const Puzzle &puzzle, const PuzzleState &state)
{
    QStringList permissions;
    for (const FaultKind kind : puzzle.task.means) {
        const QString permission = faultPermission(kind, puzzle);
        const auto left = puzzle.remaining(kind, state);
        permissions << (left ? LessonText::tr("%1 (%2 left)").arg(permission).arg(*left) : permission);
    }
    return LessonText::tr("You may: %1.").arg(permissions.join(u", "));
}

} // namespace

QStringList puzzleLimits(const Puzzle &puzzle, const PuzzleState &state)
{
    const Experiment &given = state.moment.experiment(); // The player may have added a client.
    QStringList limits = clientLimits(given) + serverLimits(given);
    if (puzzle.task.means.contains(FaultKind::Kill))
        limits << LessonText::tr("A killed process is replaced.");
    return limits << unusualSettings(puzzle.given) << permissionsText(puzzle, state);
}

} // namespace retrylab
