#pragma once

#include <functional>

namespace retrylab {

struct Sheet;

/// Reads a sheet again from its source, and passes it to the callback later.
using SheetReload = std::function<void(const std::function<void(const Sheet &)> &)>;

} // namespace retrylab
