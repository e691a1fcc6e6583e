#pragma once

#include "model/events/cause.h"

namespace retrylab {

class Moment;

/// A noun phrase: "a crash before the record was stored".
QString causeLabel(CauseKind kind, bool isQueue);
QString causeLabel(const Cause &cause, bool isQueue);
/// The labels with their counts: "a race condition (2); a deleted record (1)". A single kind needs no count.
QString causeList(const QList<CauseCount> &counts, bool isQueue);
/// For the requests of a run that have this verdict.
QString causeList(const Moment &moment, Verdict verdict);

} // namespace retrylab
