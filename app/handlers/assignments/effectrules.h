#pragma once

#include "handlers/checks/specification.h"

// The rules that the outbox and the payment share.

namespace retrylab {

/// Every effect has the scope and payload of a request, and no two effects belong to the same scope and request ID.
std::optional<Violation> atMostOneEffectPerKey(const Specification &requests, const QList<Effect> &effects);

/// A request whose scope and payload break a program that packs them into one text.
Request unusualRequest(const QString &rid);
/// Pairs that get one key if the scope and the request ID are joined without a separator, folded to one case, or truncated.
QList<Request> requestsWithSimilarKeys(const QString &payload);

} // namespace retrylab
