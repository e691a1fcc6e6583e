#pragma once

#include "model/experiment/retention.h"
#include "narration/headline.h"

#include <QMap>

namespace retrylab {

/// The two periods, and the time of one retry.
struct RetentionSettings
{
    Retention periods = {};
    qint64 retrySeconds = 3LL * 3600; ///< After the first attempt.

    /// The chosen retry, the last allowed one, and the allowed ones just before and at the expiry of the record. A retry's result
    /// can change only at that moment, so these stand for every allowed retry. In ascending order.
    QList<qint64> retriesToTest() const;
    /// The shortest retention period with which every allowed retry finds its record.
    qint64 coveringSeconds() const { return periods.windowSeconds + 1; }
    bool operator==(const RetentionSettings &) const = default;
};

/// The runs for one set of settings.
struct RetentionResult
{
    RetentionSettings settings = {};
    QMap<qint64, Outcome> outcomes = {}; ///< For each of retriesToTest(). Empty if nothing was run.
    Recording run = {};                  ///< Of the chosen retry.
};

/// What the chosen retry did, and whether every allowed retry is safe. The result must have its outcomes.
Headline retentionHeadline(const RetentionResult &result);
/// For example "30 min: REPLAY, 1 job".
QString testedRetryText(qint64 seconds, const Outcome &outcome);

} // namespace retrylab
