#pragma once

#include <QFont>

namespace retrylab {

/// Adapts a font so that text can be copied from a PDF. Ligatures and the regional variants of digits and punctuation in CJK
/// fonts have no code point.
QFont documentFont(QFont font);

} // namespace retrylab
