#include "export/blocks/durabilityblocks.h"

#include "model/history/timeline.h"
#include "narration/powercuttext.h"
#include "views/durability/commitpicture.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/durability/pagetilesview.h"
#include "views/durability/settingsgrid.h"
#include "widgets/printing.h"

#include <algorithm>

namespace retrylab {

std::unique_ptr<FigureBlock> makeLayersBlock(const FigureLook &look, const StorageLayers &picture)
{
    auto layers = std::make_unique<LayersView>();
    layers->setLayers(picture);
    const auto height = [view = layers.get()] { return view->fullHeight(view->width()); };
    const qreal width = std::clamp(layers->fullWidth(look.font), look.em() * 19, look.em() * 28);
    return std::make_unique<PanelBlock>(look, std::move(layers), height, width);
}

std::unique_ptr<FigureBlock> makeLayersBlock(const FigureLook &look, const Recording &run, qsizetype position, bool listsOutcomes)
{
    Timeline timeline;
    timeline.start(run.experiment);
    for (const Event &event : position < 0 ? run.events : run.events.mid(0, position))
        timeline.append(event);
    const Moment &now = timeline.latest();
    std::vector<std::unique_ptr<FigureBlock>> blocks;
    blocks.push_back(makeLayersBlock(look, storageLayersAt(timeline, timeline.events().size(), now)));
    const QList<CutOutcome> outcomes = cutOutcomesOf(now);
    if (outcomes.size() < 2 || now.cutResults().isRunExtended() || !listsOutcomes)
        return std::move(blocks.front());
    QStringList lines;
    for (int i = 0; i < outcomes.size(); ++i)
        lines << (i == now.cut()->shown ? QStringLiteral("● ") : QStringLiteral("○ ")) + cutOutcomeLabel(outcomes[i]);
    blocks.push_back(std::make_unique<TextBlock>(look, lines.join(u'\n'), TextBlock::Rank::Plain));
    return std::make_unique<RowBlock>(look, std::move(blocks));
}

std::unique_ptr<FigureBlock> makeLevelGridBlock(const FigureLook &look, const LevelGrid &grid)
{
    auto view = std::make_unique<LevelGridView>();
    view->setGrid(grid);
    setBeingPrinted(*view, true);
    const auto height = [view = view.get()] { return view->fullHeight(view->width()); };
    return std::make_unique<PanelBlock>(look, std::move(view), height, look.em() * (7.2 + 4.2 * qreal(grid.rows.size())));
}

std::unique_ptr<FigureBlock> makeCommitBlock(const FigureLook &look, const ShownCommit &commit, bool isOnSlide)
{
    auto picture = std::make_unique<CommitPicture>();
    look.dress(*picture);
    setBeingPrinted(*picture, commit.outcomes == ShownCommit::Outcomes::OfEveryCut);
    if (isOnSlide)
        picture->viewer().tiles()->allowSmallerLabels();
    picture->viewer().show(commit);
    const qreal width = picture->minimumSizeHint().width();
    return std::make_unique<PanelBlock>(look, std::move(picture), nullptr, width);
}

std::unique_ptr<FigureBlock> makeSettingsGridBlock(const FigureLook &look, const QList<SettingResult> &results)
{
    auto grid = std::make_unique<SettingsGrid>();
    look.dress(*grid);
    grid->setResults(results);
    const qreal width = grid->minimumSizeHint().width();
    std::vector<std::unique_ptr<FigureBlock>> blocks;
    blocks.push_back(std::make_unique<PanelBlock>(look, std::move(grid), nullptr, width * 2));
    blocks.push_back(std::make_unique<TextBlock>(look, SettingsGrid::footnote(), TextBlock::Rank::Caption));
    return std::make_unique<RowBlock>(look, std::move(blocks));
}

} // namespace retrylab
