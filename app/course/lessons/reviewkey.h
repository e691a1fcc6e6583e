#pragma once

#include "course/lessons/answerrecord.h"
#include "guarantees/guarantee.h"
#include "simulation/search/faultplan.h"

#include <QHash>

namespace retrylab {

/// What marks a code review: the handler's guarantees, and the runs that show them.
struct ReviewKey
{
    DesignGuarantees guarantees;
    /// By the IDs of the cases of planOfReview(). A kill point that no attempt reaches has no run.
    QHash<QString, Recording> runs = {};

    QStringList harmfulKillPoints() const;
    AnswerRecord mark(FaultClass fault, const QString &answer) const;
    /// The run that shows the result. After a harmless kill point, that is a harmful one, if there is one.
    Recording runFor(FaultClass fault, const QString &answer) const;
};

/// A kill at each kill point, and for each fault its counterexample, or an example that the handler survives.
FaultPlan planOfReview(const Experiment &handler, const DesignGuarantees &guarantees);

} // namespace retrylab
