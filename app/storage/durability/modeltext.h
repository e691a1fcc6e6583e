#pragma once

#include <QString>

namespace retrylab {

/// One sentence to stand under every result.
QString powerCutDisclaimer();

} // namespace retrylab
