#pragma once

#include <QStringList>

namespace retrylab {

struct Recording;

/// The faults and manual actions of a run that its settings do not mention, such as "Lost replies: 1". A class needs them to
/// predict the result.
QStringList interventionsIn(const Recording &run);

} // namespace retrylab
