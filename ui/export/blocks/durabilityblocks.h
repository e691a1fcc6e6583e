#pragma once

#include "export/blocks/figureblock.h"
#include "session/showncommit.h"
#include "simulation/search/levelgrid.h"

namespace retrylab {

struct StorageLayers;

std::unique_ptr<FigureBlock> makeLayersBlock(const FigureLook &look, const StorageLayers &picture);
/// The storage layers of the run after `position` events, or at its end if that is negative, and the outcomes of its power cut.
std::unique_ptr<FigureBlock> makeLayersBlock(const FigureLook &look, const Recording &run, qsizetype position,
                                             bool listsOutcomes);
std::unique_ptr<FigureBlock> makeLevelGridBlock(const FigureLook &look, const LevelGrid &grid);
std::unique_ptr<FigureBlock> makeCommitBlock(const FigureLook &look, const ShownCommit &commit, bool isOnSlide = false);
std::unique_ptr<FigureBlock> makeSettingsGridBlock(const FigureLook &look, const QList<SettingResult> &results);

} // namespace retrylab
