#pragma once

#include "export/lecture/manualactions.h"

namespace retrylab {

class Timeline;

/// What the presenter has done to the live run by hand, and the words for how a what-if differs from its slide.
class WhatIfLog
{
public:
    struct News
    {
        bool hasFirstAction = false;
        bool hasLostPower = false;
    };

    /// Reads the events that it has not seen yet.
    News update(const Timeline &live);
    /// The manual actions in one line. Empty if there were none.
    QString actionsText() const;
    /// One entry for each setting of `tried` that differs from `plan`.
    static QStringList changes(const Experiment &plan, Experiment tried);

private:
    ManualActionLog m_log;
    QStringList m_actions;
    bool m_hasLostPower = false;
};

} // namespace retrylab
