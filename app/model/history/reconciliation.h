#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// Something that the payment service's list and our own do not agree on.
struct Difference
{
    enum class Kind {
        ChargedNotRecorded, ///< No record of the request that it was made for: to be paid back.
        ChargedTwice,       ///< The request was charged before: to be paid back.
        RecordedNotCharged, ///< To be charged, with the request's own key.
    };
    Kind kind = Kind::ChargedNotRecorded;
    std::optional<ChargeRow> charge; ///< Not with RecordedNotCharged.
    Request request;
    bool operator==(const Difference &) const = default;
};

/// Compares all charges that were not paid back with all completion records, by the requests' numbers as the service has
/// them. What is mended is no difference any more, so that to mend all of them twice is to mend them once.
QList<Difference> reconciliationOf(const Moment &moment);
/// One sentence, in the present language.
QString describe(const Difference &difference);

} // namespace retrylab
