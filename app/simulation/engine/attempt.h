#pragma once

#include "model/design/request.h"

namespace retrylab {

/// One attempt of a client at one request, or one round of the relay.
struct Attempt
{
    int client = -1;      ///< -1 for the relay.
    int requestIndex = 0; ///< Among the client's requests, from 0.
    int number = 0;       ///< From 1.
    Request request;
    qint64 firstSentSeconds = 0; ///< When the request's first attempt was sent, on the clock of stored_at.
    QString previousRid = {};    ///< The ID of the client's previous request.
    int serial = 0;              ///< Of the request among those of all clients, from 0.

    bool isVeryFirst() const { return requestIndex == 0 && number == 1; }
};

} // namespace retrylab
