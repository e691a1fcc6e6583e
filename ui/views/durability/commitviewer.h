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
    /// To a neighbouring cut point of the list. Returns false if there is none.
    bool moveCut(int by);
    /// Without them, a cut inside a step moves to the end of that step.
    void setListsOperations(bool lists);

Q_SIGNALS:
    void changed();

private:
    CommitStepList *m_steps;
    PageTilesView *m_tiles;
    OutcomeCards *m_outcomes;
};

} // namespace retrylab
