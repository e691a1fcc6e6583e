#pragma once

// Internal to headline*.cpp.
#include "narration/headline.h"

#include <QCoreApplication>

namespace retrylab {

struct HeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(Headline)
};

/// The second line starts with `cause`, which may be empty.
Headline headlineOfVerdict(const Moment &now, const QString &cause);
Headline headlineOfTraffic(const Moment &now);
/// How many clients or requests reached the attempt limit without a result; empty if none did.
QString gaveUpText(const Moment &now);
/// Names the fault that was set and did not act.
QString untestedText(const Moment &now);
/// Leaves out the empty ones.
QString joinedSentences(QStringList sentences);

} // namespace retrylab
