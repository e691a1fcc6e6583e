#pragma once

#include "model/design/step.h"

namespace retrylab {

/// The edit distance between two step lists, where one move relocates, adds, removes or replaces a step. For very long lists
/// that have little in common, it may return an upper bound.
int movesBetween(const QList<Step> &from, const QList<Step> &to);
/// Every distinct list that is one move away, using the offered steps.
QList<QList<Step>> movedOnce(const QList<Step> &from, const QList<Step> &offered);
/// A design has one charge and one email. If `after` adds a second one to `before`, returns `before` with that step replaced.
QList<Step> withReplacement(const QList<Step> &before, const QList<Step> &after);

} // namespace retrylab
