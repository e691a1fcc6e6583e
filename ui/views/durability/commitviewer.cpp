#include "views/durability/commitviewer.h"

#include "narration/commitframes.h"

#include <algorithm>

namespace retrylab {

CommitViewer::CommitViewer(bool namesSettings)
    : m_steps(new CommitStepList(namesSettings)), m_tiles(new PageTilesView), m_outcomes(new OutcomeCards)
{
    connect(m_steps, &CommitStepList::cutPicked, this, &CommitViewer::setCut);
    connect(m_outcomes, &OutcomeCards::picked, this, [this](int outcome) {
        ShownCommit next = shown();
        next.outcome = outcome;
        show(next);
    });
}

void CommitViewer::show(const ShownCommit &shown)
{
    m_steps->setCommit(shown);
    m_outcomes->setCommit(shown);
    m_tiles->setCommit(shown);
    Q_EMIT changed();
}

void CommitViewer::setCut(int cut)
{
    ShownCommit next = shown();
    next.cut = cut;
    next.moment.reset();
    next.outcome = -1;
    show(next);
}

void CommitViewer::showMoment(std::optional<int> moment)
{
    ShownCommit next = shown();
    next.moment = moment;
    next.outcome = -1;
    show(next);
}

void CommitViewer::rewind()
{
    showMoment(0);
}

bool CommitViewer::turnFrame(int by)
{
    if (!shown().analysis)
        return false;
    const auto momentOf = [](const CommitFrame &frame) { return frame.isPowerCut ? std::nullopt : std::optional(frame.cut); };
    const QList<CommitFrame> frames = commitFrames(*shown().analysis, shown().cut, shown().listsOperations);
    const qsizetype next = std::ranges::find(frames, shown().moment, momentOf) - frames.begin() + by;
    if (next < 0 || next >= frames.size())
        return false;
    showMoment(momentOf(frames[next]));
    return true;
}

void CommitViewer::setListsOperations(bool lists)
{
    ShownCommit next = shown();
    next.listsOperations = lists;
    next.moment.reset();
    while (!lists && next.analysis && next.analysis->cuts[next.cut].operations > 0) {
        ++next.cut;
        next.outcome = -1;
    }
    show(next);
}

} // namespace retrylab
