#pragma once

#include "views/timeline/scene.h"

// The table of traffic runs: one row for each, with the shown run last.
namespace retrylab {

/// The height of one row or of the header, in lines of text.
inline constexpr qreal scoreboardPitch = 1.3;

void addScoreboard(Scene &scene, const QRectF &area, const QList<ScoreRow> &rows, const SceneFont &font);
/// One row as a sentence, for tooltips and screen readers.
QString describeScore(const ScoreRow &row, const QList<ScoreRow> &all);

} // namespace retrylab
