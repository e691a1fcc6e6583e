#pragma once

namespace retrylab {

/// Switches the Windows console's output to UTF-8 until the program exits. Does nothing on other systems.
void useUtf8Console();

} // namespace retrylab
