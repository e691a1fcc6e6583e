#pragma once

#include "views/durability/commitsteplist.h"
#include "views/durability/outcomecards.h"
#include "views/durability/pagetilesview.h"

namespace retrylab {

/// Keeps the three parts of the picture of a commit in step, and lets the user move the cut and choose an outcome. Its owner must
/// give each part a parent.
class CommitViewer : public QObject
{
    Q_OBJECT
public:
    /// See CommitStepList.
    explicit CommitViewer(bool namesSettings);

    CommitStepList *steps() const { return m_steps; }
    PageTilesView *tiles() const { return m_tiles; }
    OutcomeCards *outcomes() const { return m_outcomes; }

    const ShownCommit &shown() const { return m_tiles->shown(); }
    void show(const ShownCommit &shown);
    void setCut(int cut);
    /// Returns to the start of the commit, and keeps the cut for its end.
    void rewind();
    /// Shows the next (1) or the previous (-1) of commitFrames(). Returns false if there is none.
    bool turnFrame(int by);
    /// Without them, a cut inside a step moves to the end of that step.
    void setListsOperations(bool lists);

Q_SIGNALS:
    void changed();

private:
    void showMoment(std::optional<int> moment);

    CommitStepList *m_steps;
    PageTilesView *m_tiles;
    OutcomeCards *m_outcomes;
};

} // namespace retrylab
