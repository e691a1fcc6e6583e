#include "export/sheet/commitsheet.h"

#include "export/sheet/labsheets.h"

namespace retrylab {

namespace {

Outcome outcomeForSheet(const CommitOutcome &own, bool isAcknowledged)
{
    Outcome outcome;
    outcome.afterKill = own.rows;
    outcome.verdictAfterKill = verdictOfRows(own.rows, isAcknowledged);
    outcome.afterRetry = own.rowsAfterRetry;
    outcome.verdict = own.verdict;
    outcome.lastReply = own.reply;
    return outcome;
}

} // namespace

Sheet commitSheet(const CommitAnalysis &commit)
{
    QList<Case> rows;
    QHash<int, Outcome> outcomes;
    for (int index = 1; index < commit.cuts.size(); ++index) {
        const AnalysedCut &cut = commit.cuts[index];
        const Experiment experiment = commit.labExperiment(index);
        const bool isListed = !rows.isEmpty() && rows.constLast().experiment == experiment;
        if (cut.operations > 0 || isListed)
            continue;
        const Design &design = experiment.design;
        const QString id = cut.labOperation < 0
                               ? killPointId(design, cut.labStep)
                               : QStringLiteral("in-%1-%2").arg(stepId(design.steps[cut.labStep])).arg(cut.labOperation + 1);
        for (const CommitOutcome &outcome : cut.outcomes) {
            outcomes.insert(int(rows.size()), outcomeForSheet(outcome, cut.isAcknowledged));
            rows.append({id, experiment});
        }
    }
    return casesSheet(QStringLiteral("outcomes"), rows, outcomes, commit.settings);
}

} // namespace retrylab
