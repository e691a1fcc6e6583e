#pragma once

#include "export/blocks/figureblock.h"
#include "views/tables/showntable.h"

namespace retrylab {

struct RunTableOptions
{
    int maxRows = 0;
    int request = -1;             ///< See chooseRows().
    QString momentName = {};      ///< Shown after the name of the table.
    bool showsAnnotations = true; ///< The columns in parentheses, which the SQL table does not have.
    bool isOnSlide = false;
};

/// One of a run's tables at a moment.
std::unique_ptr<FigureBlock> makeRunTableBlock(const FigureLook &look, ShownTable::Which which, const Moment &moment,
                                               const RunTableOptions &options);

} // namespace retrylab
