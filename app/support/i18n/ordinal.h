#pragma once

#include <QString>

namespace retrylab {

/// The number in "attempt 2". English uses the digit, but some languages need an ordinal word: 두 번째.
QString ordinal(int number);

} // namespace retrylab
