#pragma once

#include "model/events/cause.h"

namespace retrylab {

/// A noun phrase: "a crash between an effect and its record".
QString causeLabel(const CauseCount &cause, bool isQueue);
/// Whether they all explain the same effects, and each would have been enough.
bool areAlternatives(const QList<CauseCount> &counts);
/// The labels with their counts: "a race condition (2); a deleted record (1)". One kind, or alternatives, need no counts.
QString causeList(const QList<CauseCount> &counts, bool isQueue);
/// "Cause: …." or its plural. Empty if there is no cause.
QString causeSentence(const QList<CauseCount> &counts, bool isQueue);

} // namespace retrylab
