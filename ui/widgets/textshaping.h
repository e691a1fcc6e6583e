#pragma once

namespace retrylab {

/// Makes text shaping independent of the system's locale. Call it once, before any text is measured.
///
/// Under a Korean locale, CJK fonts replace digits and punctuation with variants that have no code point, so text that is copied
/// from a PDF would lose them.
void useNeutralTextShaping();

} // namespace retrylab
