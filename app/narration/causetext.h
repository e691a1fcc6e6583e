#pragma once

#include "model/history/cause.h"

namespace retrylab {

/// A noun phrase: "a crash before the record was stored".
QString causeLabel(CauseKind kind, bool isQueue);
/// The labels with their counts: "a race condition (2); a deleted record (1)". A single kind needs no count.
QString causeList(const QList<CauseCount> &counts, bool isQueue);

} // namespace retrylab
