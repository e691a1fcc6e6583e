#pragma once

namespace retrylab {

/// Works around a Wine bug that stops QProcess from reading a child's output after a long idle period.
void keepPipeNotifiersActive();

} // namespace retrylab
