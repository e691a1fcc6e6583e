#pragma once

#include <QString>

namespace retrylab {

/// Opens a file in a text editor, and returns whether one was started. It never uses the program associated with the file's
/// extension, which may run the file. Blocks.
bool openInTextEditor(const QString &path);

} // namespace retrylab
