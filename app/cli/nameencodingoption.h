#pragma once

#include "classroom/results/nameencoding.h"
#include "cli/invocation.h"
#include "support/base/error.h"

namespace retrylab {

/// The value of --name-encoding, or else the zip format's default.
NameEncoding nameEncodingOf(const Invocation &call);

/// Fails if the names need --name-encoding and it is missing. The error shows them in each encoding.
Result<> checkNameEncoding(const Invocation &call, const UndecodedNames &names);

} // namespace retrylab
