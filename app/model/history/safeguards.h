#pragma once

#include "model/history/assessment.h"

namespace retrylab {

/// Something that kept a fault, a retry or a race from harming a request.
struct Safeguard
{
    enum class Kind {
        NothingStored,   ///< The attempt crashed before it had stored anything.
        RolledBack,      ///< It crashed or failed with an uncommitted job.
        KeyTaken,        ///< The same, because a unique key rejected its record.
        FoundRecord,     ///< It found the result of an earlier attempt.
        FoundInProgress, ///< It found the key reserved, and did nothing.
        TookOver,        ///< It took over a key whose lease had expired, and completed the record.
        Deduplicated,    ///< A service ignored its repeated call.
        SameValue,       ///< It set the value that an earlier attempt had set.
        StayedInOutbox,  ///< A relay ended before it had sent or marked the message.
    };

    Kind kind = Kind::RolledBack;
    int attempt = 0; ///< An index into the request's history.
    int event = 0;
};

/// In the order of their events. Empty unless the request took effect once and needed no repair.
QList<Safeguard> safeguardsOf(const Assessment &run, int request);

} // namespace retrylab
