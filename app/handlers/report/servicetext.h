#pragma once

#include "handlers/checks/programreport.h"

// How calls to a service and their effects are described, in the current language.

namespace retrylab {

/// "email", "charge" or "job".
QString effectName(const Assignment &assignment);
/// "1:05", from simulated time.
QString clockText(qint64 microseconds);
/// "1.5 s".
QString simulatedSecondsText(qint64 microseconds);
/// Without its middle, if it is long.
QString shortKey(const QString &key);
/// "key “…”", shortened, or "no key".
QString serviceKeyText(const std::optional<QString> &key);

/// What the service did with a call, in a few words.
QString callOutcomeText(const ServiceCall &call, const Assignment &assignment);
/// The call, its key and its outcome. If keys expire, it begins with the time.
QString serviceCallText(const ServiceCall &call, const Assignment &assignment);
QString effectListText(const QList<Effect> &effects, const Assignment &assignment);

/// What the step does to the service, as sentences.
QStringList serviceFaultLines(const ServiceFault &fault);
/// "A lost reply", "An outage", …
QString serviceFaultPhrase(const ServiceFault &fault);

} // namespace retrylab
