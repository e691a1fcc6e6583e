#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace retrylab {

/// Collects the versions, folders and recent errors for a bug report, and passes them to `done` unless `window` is gone by then.
/// The labels are not translated, so that reports can be compared. The text contains no answers or code.
void collectDiagnostics(QWidget &window, const std::function<void(const QString &)> &done);

} // namespace retrylab
