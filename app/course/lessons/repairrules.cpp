#include "course/lessons/repairrules.h"

#include "course/lessons/repairmoves.h"
#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr QStringView kLeaseSuffix = u",lease";

bool addsLease(const Design &given, const Design &repaired)
{
    return given.leaseSeconds == 0 && repaired.leaseSeconds > 0;
}

bool callsServiceUnderLock(const Design &design)
{
    bool isLocked = false, isInTransaction = false;
    for (const Step step : design.steps) {
        isInTransaction = beginsTransaction(step) || (isInTransaction && step != Step::Commit);
        isLocked = isInTransaction && (isLocked || step == Step::BeginImmediate || writesFile(step));
        if (isLocked && (writesTo(step, StepTarget::Payments) || writesTo(step, StepTarget::Email)))
            return true;
    }
    return false;
}

/// The long part of a job runs after its reservation is committed and before the job is inserted.
bool commitsReservationFirst(const Design &design)
{
    const qsizetype reservation = design.steps.indexOf(Step::ReserveRecord);
    return std::ranges::any_of(design.commitGroups(), [&](const CommitGroup &group) {
        return group.first <= reservation && reservation <= group.last && group.last < design.firstJob();
    });
}

} // namespace

int offeredLease(const Task &task)
{
    const LessonRun &solution = task.solution;
    return solution.mends && addsLease(*solution.mends, solution.experiment.design) ? solution.experiment.design.leaseSeconds : 0;
}

QString repairAnswer(const Design &given, const Design &repaired)
{
    return stepsText(repaired.steps) + (addsLease(given, repaired) ? kLeaseSuffix.toString() : QString());
}

Design repairedDesign(const Design &given, const Task &task, const QString &answer)
{
    Design design = given;
    if (answer.endsWith(kLeaseSuffix) && offeredLease(task) > 0)
        design.leaseSeconds = offeredLease(task);
    design.setSteps(stepsFromText(answer));
    return design;
}

int repairMoves(const Design &given, const Design &repaired)
{
    return movesBetween(given.steps, repaired.steps) + (addsLease(given, repaired) ? 1 : 0);
}

std::optional<LockMisuse> lockMisuseIn(const Task &task, const Design &repaired)
{
    if (!task.solution.mends)
        return std::nullopt;
    const Design &solution = task.solution.experiment.design;
    if (offeredLease(task) > 0 && commitsReservationFirst(solution) && !commitsReservationFirst(repaired))
        return LockMisuse::LongJob;
    if (callsServiceUnderLock(repaired) && !callsServiceUnderLock(solution))
        return LockMisuse::ExternalCall;
    return std::nullopt;
}

QString lockMisuseText(LockMisuse misuse)
{
    return misuse == LockMisuse::LongJob
               ? LessonText::tr("The reservation is not committed before the job, so the write lock would be held for the whole "
                                "long job. Every other request would have to wait.")
               : LessonText::tr(
                     "This design calls an external service while it holds the write lock, so a slow call blocks every "
                     "other request. To earn the star, make the call outside the transaction.");
}

} // namespace retrylab
