#pragma once

#include "views/timeline/scene.h"
#include "views/timeline/sequence.h"

namespace retrylab {

/// The space for a sequence diagram, in scene units.
struct SequenceFrame
{
    qreal width = 0; ///< Items that do not fit wrap into a further band.
    qreal titleWidth = 0;
    qreal extraGap = 0;                  ///< Added to the minimum distance between lanes.
    qreal divergenceX = 0;               ///< The divergence line is at least this far right.
    bool keepsTransactionsWhole = false; ///< A band ends before a transaction that would fit into the next one.
};

struct SequenceLayout
{
    Scene scene;
    int bandCount = 1;
    qreal bandHeight = 0; ///< Including the distance to the next band.
    qreal usedWidth = 0;
    qreal divergenceX = -1;
    bool splitsTransaction = false;
};

qreal laneTitleWidth(const Sequence &sequence, const SceneFont &font);
/// Places the items from left to right, in order and not to scale. Each item moves right until its labels have room, so no
/// label is ever dropped, covered or crossed by an arrow.
SequenceLayout layOutSequence(const Sequence &sequence, const SceneFont &font, const SequenceFrame &frame);

} // namespace retrylab
