#pragma once

// Internal to headline*.cpp.
#include "narration/headline.h"

#include <QCoreApplication>

namespace retrylab {

struct HeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(Headline)
};

/// Both leave the sentence empty, unless something matters more than the reason.
Headline headlineOfVerdict(const Moment &end);
Headline headlineOfTraffic(const Moment &now);
/// Leaves out the empty ones.
QString joinedSentences(QStringList sentences);

} // namespace retrylab
