#include "narration/commitframes.h"

#include "narration/committext.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct CommitFrameText
{
    Q_DECLARE_TR_FUNCTIONS(CommitFrame)
};

Headline stepHeadline(const CommitAnalysis &commit, int step)
{
    constexpr auto kind = Headline::Kind::Progress;
    if (step < 0)
        return {kind, CommitFrameText::tr("The worker calls COMMIT."), CommitFrameText::tr("A page is a block of the file.")};
    const auto number = std::count_if(commit.steps.begin(), commit.steps.begin() + step + 1,
                                      [](const CommitStep &each) { return !each.neededLevel; });
    const CommitStep &own = commit.steps[step];
    return {kind, CommitFrameText::tr("Step %1: %2.").arg(number).arg(commitStepText(own)), commitStepPurpose(own)};
}

} // namespace

CommitFrame healthyFrame(const CommitAnalysis &commit, int cut)
{
    const int step = commit.cuts[cut].step;
    CommitFrame frame{cut, step, false, commitScene(commit, cut), stepHeadline(commit, step)};
    frame.scene.cache.note.clear(); // They say what the power cut does to each layer.
    frame.scene.disk.note.clear();
    return frame;
}

QList<CommitFrame> commitFrames(const CommitAnalysis &commit, int cut, bool hasEachOperation)
{
    QList<CommitFrame> frames;
    for (int moment = 0; moment <= cut; ++moment) {
        if (hasEachOperation || moment == cut || commit.cuts[moment].operations == 0)
            frames << healthyFrame(commit, moment);
    }
    frames.append({cut, commit.cuts[cut].step, true, commitScene(commit, cut), commitHeadline(commit, cut)});
    return frames;
}

} // namespace retrylab
