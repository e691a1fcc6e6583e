#pragma once

#include "model/history/moment.h"

#include <algorithm>

namespace retrylab {

/// How many records have this one's key. A retry with another ID leaves a second record, but no copy.
inline qint64 copiesOfRecord(const RecordRow &record, const Moment &moment)
{
    if (moment.experiment().design.recordKey || moment.assessment().recordsOf(record) < 2)
        return 1;
    return std::ranges::count_if(moment.records(), [&record](const Moment::Record &other) {
        return other.row.rid == record.rid && other.row.scope == record.scope;
    });
}

} // namespace retrylab
