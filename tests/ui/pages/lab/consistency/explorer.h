#pragma once

#include "ui/pages/lab/consistency/pagedriver.h"
#include "ui/pages/lab/consistency/rules.h"

namespace retrylab::consistency {

/// A violation, and the actions that lead to it from a new window.
struct Finding
{
    Violation violation;
    QList<Action> actions;
    int foundAfter = 0; ///< The number of actions in all sessions until then.

    QString report() const;
};

/// Plays sessions in new windows, and checks the page after every action.
class Explorer
{
public:
    /// Unless `findsAll` is set, the first finding ends the exploration.
    explicit Explorer(bool findsAll = false) : m_findsAll(findsAll) {}

    /// Each session begins with `opening`, if there is one.
    void explore(quint32 seed, int actions, const Action &opening = {});
    /// Skips the actions that the page does not offer, and returns how many it performed.
    int replay(const QList<Action> &actions);
    /// Removes actions for as long as the same kind of violation remains.
    Finding shrink(Finding finding);

    /// One for each kind of violation.
    const QList<Finding> &findings() const { return m_findings; }
    const QMap<Rule, int> &uses() const { return m_uses; }
    /// The kinds of action that the page has never offered.
    const QStringList &unusedActions() const { return m_unusedActions; }

private:
    using Visitor = std::function<bool(const QList<Violation> &, const QList<Action> &done)>;
    /// Performs what `next` supplies until it returns an empty action, or `visit` returns false.
    void play(const std::function<Action()> &next, const Visitor &visit);
    bool record(const QList<Violation> &violations, const QList<Action> &done);

    bool m_findsAll;
    FreshRuns m_fresh;
    QMap<Rule, int> m_uses;
    QList<Finding> m_findings;
    QStringList m_unusedActions = actionNames();
    int m_actionCount = 0, m_sessionCount = 0;
};

} // namespace retrylab::consistency
