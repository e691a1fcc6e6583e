#include "model/history/commitanalysis.h"

#include <algorithm>

namespace retrylab {

Verdict verdictOfRows(const std::optional<Counts> &rows, bool isAcknowledged)
{
    return rows ? judge({.jobs = rows->jobs, .records = rows->records, .acknowledged = isAcknowledged}) : Verdict::Corrupt;
}

Experiment commitExperiment(const FileSettings &settings)
{
    Experiment experiment;
    experiment.design = *findDesign(u"one-commit");
    experiment.file = settings;
    experiment.fault.kind = Fault::Kind::PowerCut;
    return experiment;
}

CommitCut CommitAnalysis::storedCut(int cut) const
{
    return {settings.journal, settings.synchronous, steps.value(cuts[cut].step).action, cuts[cut].operations};
}

int CommitAnalysis::indexOf(const CommitCut &cut) const
{
    for (int index = 0; index < cuts.size(); ++index) {
        if (const CommitCut own = storedCut(index); own.after == cut.after && own.operations == cut.operations)
            return index;
    }
    return int(std::ranges::find(cuts, true, &AnalysedCut::isAcknowledged) - cuts.begin());
}

int CommitAnalysis::worstCut() const
{
    int worst = indexOf({.after = CommitAction::Reply});
    for (int index = 0; index < cuts.size(); ++index) {
        if (cuts[index].operations == 0 && worse(cuts[worst].worst(), cuts[index].worst()) != cuts[worst].worst())
            worst = index;
    }
    return worst;
}

PowerCutRisk CommitAnalysis::risk() const
{
    PowerCutRisk worst = PowerCutRisk::NothingLost;
    for (const AnalysedCut &cut : cuts) {
        for (const CommitOutcome &outcome : cut.outcomes) {
            if (!outcome.rows || outcome.rows->jobs != outcome.rows->records)
                return PowerCutRisk::Damage;
            if (isBad(outcome.verdict))
                worst = PowerCutRisk::LastLost;
        }
    }
    return worst;
}

int CommitAnalysis::syncCount() const
{
    return int(std::ranges::count_if(
        steps, [](const CommitStep &step) { return step.isSync() && !step.neededLevel && !step.isInCheckpoint(); }));
}

Experiment CommitAnalysis::labExperiment(int cut) const
{
    Experiment experiment = killedWhere(commitExperiment(settings), cuts[cut].labStep, cuts[cut].labOperation, false);
    experiment.file.checkpointsEachCommit = steps.value(cuts[cut].step).isInCheckpoint();
    return experiment;
}

} // namespace retrylab
