#include "views/durability/commitviewer.h"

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
    next.outcome = -1;
    show(next);
}

bool CommitViewer::moveCut(int by)
{
    const int cut = m_steps->cuts().value(m_steps->currentItem() + by, -1);
    if (cut >= 0)
        setCut(cut);
    return cut >= 0;
}

void CommitViewer::setListsOperations(bool lists)
{
    ShownCommit next = shown();
    next.listsOperations = lists;
    while (!lists && next.analysis && next.analysis->cuts[next.cut].operations > 0) {
        ++next.cut;
        next.outcome = -1;
    }
    show(next);
}

} // namespace retrylab
