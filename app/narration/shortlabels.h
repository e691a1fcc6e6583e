#pragma once

#include "history/event.h"

#include <QStringList>

namespace retrylab {

/// What a mark in a diagram says of its event, in the present language: one or a few words, the longest first. Empty for events
/// that have no words of their own.
QStringList shortLabels(const Event &event, const Experiment &experiment);
/// What the file held after it: "jobs 1 · records 0", and shorter. Empty where nobody has looked.
QStringList countLabels(const Event &event);

} // namespace retrylab
