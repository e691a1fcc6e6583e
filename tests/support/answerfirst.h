#pragma once

#include "model/design/design.h"

#include <algorithm>

namespace retrylab {

/// Custom designs whose server replies before it has finished its work.
inline const QList<Design> &designsThatAnswerFirst()
{
    using enum Step;
    static const QList<Design> designs{
        {QStringLiteral("answer-first"), {Reply, BeginImmediate, LookUp, InsertJob, InsertRecord, Commit}},
        {QStringLiteral("answer-before-commit"), {BeginImmediate, LookUp, InsertJob, InsertRecord, Reply, Commit}},
        {QStringLiteral("answer-between-commits"), {LookUp, InsertRecord, Reply, InsertJob}},
        {QStringLiteral("accepted"), {LookUp, ReserveRecord, Reply, BeginImmediate, InsertJob, FinishRecord, Commit}},
        {QStringLiteral("mail-after-answer"), {BeginImmediate, LookUp, InsertJob, InsertRecord, Commit, Reply, SendMail}},
    };
    return designs;
}

/// Finds a built-in design or one of the above by ID.
inline Design anyDesign(const QString &id)
{
    const QList<Design> all = builtInDesigns() + designsThatAnswerFirst();
    const auto found = std::find_if(all.begin(), all.end(), [&id](const Design &design) { return design.id == id; });
    return found == all.end() ? Design() : *found;
}

} // namespace retrylab
