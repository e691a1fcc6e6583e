#include "program/tracedcommand.h"

namespace retrylab {

Result<ProgramEnd> runHeld(const HeldRun &)
{
    return Error{ErrorCode::CannotHold, {}, QStringLiteral("seccomp: Linux")};
}

} // namespace retrylab
