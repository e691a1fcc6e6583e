#pragma once

#include <QLoggingCategory>

namespace retrylab {

// Silent unless enabled, for example with QT_LOGGING_RULES="retrylab.*=true". Never log answers, code or payloads.
const QLoggingCategory &workerLog();
const QLoggingCategory &fileLog();
const QLoggingCategory &checkerLog();

/// Drops the Qt warnings that the user cannot act on.
void hideHarmlessWarnings();

} // namespace retrylab
