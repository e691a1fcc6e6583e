#pragma once

#include "model/events/event.h"

#include <QStringList>

namespace retrylab {

/// Alternative labels for an event in a diagram, longest first, in the current language. Empty if the event has no label.
QStringList shortLabels(const Event &event, const Experiment &experiment);
/// The row counts after the event, such as "jobs 1 · records 0", longest first. Empty if the file was not read.
QStringList countLabels(const Event &event);
/// What happened to the file, followed by the row counts that it left.
QString changeLabel(const QString &change, const QString &counts);
/// The pages that SQLite copied back from its journal when the file was first read after a crash.
int restoredPages(const Event &event, const Experiment &experiment);
QString recoveryLabel(int restoredPages);

} // namespace retrylab
