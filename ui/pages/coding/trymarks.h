#pragma once

#include "pages/coding/editor/linemark.h"

#include <QList>

namespace retrylab {

struct InteractiveRun;

/// Where the current processes are in this file, what their lines did, and where the last kill was.
QList<LineMark> tryMarks(const InteractiveRun &run, const QString &code, const QString &fileName);

} // namespace retrylab
