#pragma once

#include "model/design/design.h"

namespace retrylab {

/// Designs that store the record before the job, one for each way of storing a job.
inline QList<Design> designsThatRecordFirst()
{
    using enum Step;
    const auto own = [](const char *id, const QList<Step> &steps) {
        return Design{.id = QString::fromLatin1(id), .steps = steps, .ownTitle = QString::fromLatin1(id)};
    };
    return {*findDesign(u"record-first"),
            own("two-items", {LookUp, InsertRecord, InsertJob, InsertJob, Reply}),
            own("keyed", {LookUp, InsertRecord, InsertKeyedJob, Reply}),
            own("value", {LookUp, InsertRecord, SetValue, Reply}),
            own("two-commits", {BeginImmediate, LookUp, InsertRecord, Commit, BeginImmediate, InsertJob, Commit, Reply}),
            own("value-in-one-commit", {BeginImmediate, LookUp, InsertRecord, SetValue, Commit, Reply})};
}

} // namespace retrylab
