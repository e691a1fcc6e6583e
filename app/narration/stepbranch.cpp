#include "narration/stepbranch.h"

#include <QCoreApplication>
#include <QStringList>

namespace retrylab {

namespace {

struct BranchText
{
    Q_DECLARE_TR_FUNCTIONS(StepBranch)
};

QString branchPattern(const Design &design, Step step)
{
    if (step == Step::LookUp && design.goesOnFromRecord())
        return BranchText::tr("If a result is found, skip: %1. If the record has no result yet, resume with its job.");
    if (step == Step::LookUp && design.leaseSeconds > 0)
        return BranchText::tr("If a result or an unexpired lease is found, skip: %1.");
    switch (step) {
    case Step::LookUp:
    case Step::LookUpMemory:
    case Step::LookUpCache: return BranchText::tr("If a record is found, skip: %1.");
    case Step::ReserveRecord:
    case Step::InsertKeyedJob: return BranchText::tr("If another attempt has taken the key, skip: %1.");
    case Step::CheckVersion: return BranchText::tr("If the version has changed, skip: %1.");
    case Step::CheckAge: return BranchText::tr("If the request is too old, skip: %1.");
    case Step::PickMessage: return BranchText::tr("If there is no unsent message, skip: %1.");
    default: return {};
    }
}

} // namespace

QList<int> stepsSkippedAfter(const QList<Step> &steps, int at)
{
    QList<int> skipped;
    bool inTransaction = false;
    for (int i = 0; i < steps.size(); ++i) {
        if (steps[i] == Step::Commit && inTransaction)
            inTransaction = false;
        else if (i <= at)
            inTransaction = inTransaction || beginsTransaction(steps[i]);
        else if (steps[i] != Step::Reply)
            skipped << i;
    }
    return skipped;
}

QString branchText(const Design &design, const QList<Step> &steps, int at)
{
    const QString pattern = branchPattern(design, steps[at]);
    QStringList names;
    for (const int skipped : stepsSkippedAfter(steps, at))
        names << stepName(steps, skipped);
    return pattern.isEmpty() || names.isEmpty() ? QString() : pattern.arg(names.join(QStringLiteral(", ")));
}

} // namespace retrylab
