#include "widgets/verdictpainting.h"

#include "widgets/theme.h"

namespace retrylab {

std::pair<QColor, QColor> verdictColors(const Judgement &verdict, const Colors &c)
{
    switch (verdictTone(verdict)) {
    case VerdictTone::Good: return {c.good, c.goodFill};
    case VerdictTone::Neutral: return {c.dim, c.base};
    case VerdictTone::Warning: return {c.warn, c.warnFill};
    case VerdictTone::Bad: break;
    }
    return {c.bad, c.badFill};
}

} // namespace retrylab
