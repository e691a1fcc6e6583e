#include "course/lessons/handlerdraw.h"

#include <algorithm>
#include <array>
#include <random>

namespace retrylab {

namespace {

// These are listed, because a new built-in design must not change what a seed draws. Those that set a value are left out, since a
// repeat is no harm there. Safe designs are drawn twice as often, because most variations break them.
constexpr auto kSafeDesigns = std::to_array<QStringView>({u"one-commit", u"deferred-begin", u"claim-first", u"job-with-key",
                                                          u"lookup-outside", u"in-progress-lease", u"queue-inbox", u"outbox",
                                                          u"payment-with-key", u"payment-phases"});
constexpr auto kUnsafeDesigns = std::to_array<QStringView>({u"effect-only", u"effect-first", u"record-first", u"memory-only",
                                                            u"in-progress-key", u"queue-done-first", u"cache-before-commit",
                                                            u"cache-after-commit", u"mail-before-commit", u"mail-after-commit",
                                                            u"outbox-mark-first", u"payment-no-key", u"payment-after-commit"});

/// DELETE with EXTRA is left out, because it is durable on Linux but not on Windows.
constexpr auto kDrawnLevels = std::to_array<std::pair<Journal, Synchronous>>({{Journal::Wal, Synchronous::Full},
                                                                              {Journal::Wal, Synchronous::Full},
                                                                              {Journal::Wal, Synchronous::Full},
                                                                              {Journal::Wal, Synchronous::Full},
                                                                              {Journal::Wal, Synchronous::Normal},
                                                                              {Journal::Delete, Synchronous::Full}});

qsizetype lookupIndex(const Design &design)
{
    const auto lookup = std::ranges::find_if(design.steps, isRead);
    return lookup == design.steps.end() ? -1 : lookup - design.steps.begin();
}

void lookUpBeforeBegin(Design &design)
{
    if (lookupIndex(design) == 1)
        design.steps.swapItemsAt(0, 1);
}

void commitEarlier(Design &design)
{
    if (const qsizetype commit = design.steps.indexOf(Step::Commit); commit > 0)
        design.steps.swapItemsAt(commit - 1, commit);
}

void dropTransaction(Design &design)
{
    design.steps.removeIf([](Step step) { return targetOf(step) == StepTarget::Transaction; });
}

/// Only where that shows in the code.
void ignorePayload(Design &design)
{
    const QList<Step> &steps = design.steps;
    design.anyPayload = steps.contains(Step::LookUp) || steps.contains(Step::LookUpMemory) || design.claimsFirst() ||
                        steps.contains(Step::InsertKeyedJob);
}

void refuseOldRequests(Design &design)
{
    if (const qsizetype lookup = lookupIndex(design); lookup >= 0)
        design.steps.insert(lookup + 1, Step::CheckAge);
}

} // namespace

/// The standard fixes what mt19937 generates, but not what a distribution makes of it.
Experiment drawHandler(quint32 seed)
{
    std::mt19937 random(seed);
    const auto oneOf = [&random](const auto &list) { return list[random() % list.size()]; };
    const auto oneIn = [&random](unsigned count) { return random() % count == 0; };
    Experiment handler;
    Design &design = handler.design = *findDesign(oneIn(3) ? oneOf(kUnsafeDesigns) : oneOf(kSafeDesigns));
    design.id = QStringLiteral("server");
    design.vocabulary = Vocabulary::RequestReply;
    if (oneIn(3))
        lookUpBeforeBegin(design);
    else if (oneIn(6))
        commitEarlier(design);
    else if (oneIn(8))
        dropTransaction(design);
    if (oneIn(3))
        design.recordKey = !design.steps.contains(Step::InsertRecord);
    if (oneIn(4))
        ignorePayload(design);
    if (oneIn(2))
        refuseOldRequests(design);
    std::tie(handler.file.journal, handler.file.synchronous) = oneOf(kDrawnLevels);
    if (design.goesOnFromRecord()) // If a power cut undoes only its last commit, the lab reports a failure, but every effect is
                                   // right.
        std::tie(handler.file.journal, handler.file.synchronous) = kDrawnLevels.front();
    handler.receiverRecognises = design.hasOutbox() && !oneIn(3);
    return handler;
}

} // namespace retrylab
