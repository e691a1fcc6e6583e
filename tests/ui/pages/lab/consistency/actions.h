#pragma once

#include <QRandomGenerator>
#include <QStringList>

namespace retrylab::consistency {

/// One thing that a user does, as text: "run", or "design=one-commit".
using Action = QString;

/// Draws the actions of one session, whether or not the page offers them. Each session favours some kinds and omits others
/// (swarm testing), which reaches rare combinations sooner than fixed weights do.
class ActionSource
{
public:
    explicit ActionSource(QRandomGenerator &random);

    /// The first one chooses a design.
    Action next();

private:
    QRandomGenerator &m_random;
    QList<int> m_limits; ///< The cumulative weights of the kinds.
    bool m_isFirst = true;
};

/// The names of all kinds of action.
QStringList actionNames();
/// A run with 2 to 10 clients and some settings under More, and then one later action.
QList<Action> runWithSeveralClients(QRandomGenerator &random);
/// Whether it adds to the shown run instead of starting another.
bool isFollowUp(const Action &action);

} // namespace retrylab::consistency
