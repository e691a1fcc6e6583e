#include "narration/innerkillpoints.h"

#include "narration/committext.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct InnerKillText
{
    Q_DECLARE_TR_FUNCTIONS(CommitText)
};

/// A crash is placed halfway through these, and before any other.
bool writesNewPages(CommitAction action)
{
    return action == CommitAction::WriteDatabase || action == CommitAction::AppendToWal || action == CommitAction::Checkpoint;
}

} // namespace

QString InnerKillPoint::label() const
{
    if (!writesNewPages(part.action))
        return InnerKillText::tr("%1: before “%2”").arg(stepLine(step), commitStepText(part));
    return (part.action == CommitAction::AppendToWal ? InnerKillText::tr("%1: while appending to the WAL")
                                                     : InnerKillText::tr("%1: while writing the database"))
        .arg(stepLine(step));
}

QList<InnerKillPoint> innerKillPoints(const Experiment &experiment, const QList<QList<FileOp>> &stepOps)
{
    QList<InnerKillPoint> points;
    for (int step = 0; step < std::min(stepOps.size(), experiment.design.steps.size()); ++step) {
        int first = 0;
        for (const CommitStep &part : groupIntoSteps(stepOps[step], experiment.file.journal)) {
            const int offset = writesNewPages(part.action) ? int(part.ops.size()) / 2 : 0;
            if (part.action != CommitAction::CopyToJournal && part.ops[offset].isOwnCall())
                points.append({FaultPlace::insideStep(step, first + offset), experiment.design.steps[step], part});
            first += int(part.ops.size());
        }
    }
    return points;
}

} // namespace retrylab
