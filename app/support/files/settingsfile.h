#pragma once

#include "support/base/error.h"

#include <functional>

namespace retrylab {

/// Call this before reading any setting: QSettings reports damage only to the first reader.
bool areSettingsDamaged();

/// Call this before writing any setting. Runs `upgrade`, then resets damaged settings by moving their file aside.
/// If a step fails, the file stays unchanged, and this process uses the default settings and saves none.
/// Returns what the user must be told, which includes a reset.
Result<> prepareSettings(bool areDamaged, const std::function<Result<>()> &upgrade);

} // namespace retrylab
