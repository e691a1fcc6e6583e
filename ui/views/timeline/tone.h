#pragma once

#include <QtGlobal>

namespace retrylab {

/// The meaning of a shape's colour. Bad shapes are also bold, so that they stand out in greyscale.
enum class Tone : quint8 { Plain, Dim, Faint, Transaction, Good, Warn, Bad };

} // namespace retrylab
