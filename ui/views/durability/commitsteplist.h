#pragma once

#include "session/showncommit.h"
#include "views/steps/steplistview.h"

namespace retrylab {

/// The steps or the single file operations of a commit. Each cut point has its worst outcome as its note. While the
/// commit plays, a box marks its current step instead.
class CommitStepList : public StepListView
{
    Q_OBJECT
public:
    /// Outside the Durability page, the list's title names the journal mode and the level.
    explicit CommitStepList(bool namesSettings);

    void setCommit(const ShownCommit &shown);
    /// For each cut point, its index in CommitAnalysis::cuts.
    const QList<int> &cuts() const { return m_cuts; }

Q_SIGNALS:
    void cutPicked(int cut);

protected:
    void changeEvent(QEvent *event) override;

private:
    void addCut(StepList::Section &section, int cut);
    void addStep(StepList::Section &section, int step);
    void showList();

    bool m_namesSettings;
    ShownCommit m_shown;
    QList<int> m_cuts;
};

} // namespace retrylab
