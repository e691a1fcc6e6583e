#pragma once

#include <QStringList>

namespace retrylab {

struct Headline;
struct Recording;

/// What the settings of a run do not mention: its initial rows, interleaving, message faults and manual actions, such as
/// "Lost replies: 1". A class needs them to predict the result.
QStringList interventionsIn(const Recording &run);

/// Replaces a verdict in the middle of a recording, where manual actions are still to come.
Headline interimHeadline(const Headline &verdict);

} // namespace retrylab
