#include "program/tracedcommand.h"

namespace retrylab {

Result<ProgramEnd> runTraced(const TracedCommand &)
{
    return Error{ErrorCode::CannotHold, {}, QStringLiteral("seccomp: Linux")};
}

} // namespace retrylab
