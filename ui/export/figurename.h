#pragma once

#include "session/exportable.h"

namespace retrylab {

/// A file name for a figure of these parts, without an extension: "run-effect-first-kill-before-reply". It is valid on every
/// platform, and the same in every language.
QString figureFileName(const FigureContent &content, const QList<FigurePart> &parts);

} // namespace retrylab
