#pragma once

#include "model/design/request.h"
#include "model/design/verdict.h"
#include "storage/labfile/rows.h"

#include <QMap>

#include <optional>

namespace retrylab {

/// What the theory says of a kill point, written down by hand: (jobs, records) just after the kill and after the retry.
struct Expected
{
    const char *killPoint;
    Counts afterKill;
    Counts afterRetry;
    Verdict verdict;
    ReplyKind reply;
    /// Mails sent or charges made by then; none with a design that does neither.
    std::optional<qint64> outsideAfterKill = {};
    std::optional<qint64> outsideAfterRetry = {};
};

/// By the design's id, in the order of killPointCases().
const QMap<QString, QList<Expected>> &theory();

} // namespace retrylab
