#pragma once

#include "model/history/moment.h"

// What the attempts of one request did, in the current language. Each sentence comes from the request's history. Requests have
// their numbers in the assessment.

namespace retrylab {

/// The events that these causes name. They must come from testedCauses().
QString harmAccount(const Moment &moment, int request, const QList<Cause> &causes);
/// Who made a duplicated effect, and which effects are missing. It gives no reason.
QString effectAccount(const Moment &moment, int request);
/// What kept the request from harm. Empty if it was harmed, or if nothing did.
QString safeguardAccount(const Moment &moment, int request);

} // namespace retrylab
