#pragma once

#include "export/blocks/figureblock.h"

namespace retrylab {

/// A part on screen (see shownpart.h) as a block of a figure, with the moment and the selection that it shows. The part must
/// outlive the block and must not change meanwhile. Null if there is nothing to draw.
std::unique_ptr<FigureBlock> makeShownBlock(const FigureLook &look, QWidget &part);

} // namespace retrylab
