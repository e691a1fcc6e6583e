#pragma once

#include "model/events/cause.h"

namespace retrylab {

class Moment;

/// How the causes did their harm, as a clause in the current language: "the worker crashed …, so the job was stored again". They
/// must come from model/history/testedcauses.h.
QString causeClause(const QList<Cause> &causes, const Moment &now);

} // namespace retrylab
