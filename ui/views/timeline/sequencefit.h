#pragma once

#include "views/timeline/sequencelayout.h"

#include <functional>

namespace retrylab {

/// Lays out sequence diagrams as legibly as the space allows, by choosing among step details, scales and numbers of bands.
/// Several diagrams each get the full space and share their scale, title column and divergence line.
///
/// If the height is limited and no legible layout exists, SceneOptions::overflow applies.
QList<SequenceLayout> fitSequences(const QList<SequenceSource> &sources, const SceneFont &font, const SceneOptions &options);

/// Builds diagrams at a level of detail.
using SequenceFactory = std::function<QList<Sequence>(StepDetail)>;
/// The same for diagrams that do not come from a TimelineModel.
QList<SequenceLayout> fitSequences(const SequenceFactory &build, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
