#pragma once

#include "cli/commandtable.h"

// Renders the command table as --help and as the man page.
namespace retrylab {

/// How an option appears in a usage line: "DESIGN", "-o FILE".
QString usageOf(const Option &option);

/// Wrapped for the terminal. For the default command, this is an overview of the main commands.
QString helpText(const CommandSpec &command);

} // namespace retrylab
