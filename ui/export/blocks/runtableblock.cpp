#include "export/blocks/runtableblock.h"

#include "export/blocks/rowchoice.h"
#include "export/blocks/tableblock.h"
#include "views/tables/rowsmodel.h"
#include "views/tables/tablepanel.h"

#include <QTableView>

namespace retrylab {

std::unique_ptr<FigureBlock> makeRunTableBlock(const FigureLook &look, ShownTable::Which which, const Moment &moment,
                                               const RunTableOptions &options)
{
    auto panel = std::make_unique<TablePanel>(which);
    look.dress(*panel);
    panel->show(moment);
    QTableView *view = panel->view();
    for (int column = 0; !options.showsAnnotations && column < view->model()->columnCount(); ++column) {
        if (view->model()->headerData(column, Qt::Horizontal).toString().startsWith(u'('))
            view->hideColumn(column);
    }
    auto &model = *qobject_cast<RowsModel *>(view->model());
    if (moment.hasEnded())
        model.unmarkFreshRows();
    const QList<int> rows = chooseRows(model, moment, options.maxRows, options.request);
    const QString title = options.momentName.isEmpty() ? view->objectName()
                                                       : QStringLiteral("%1 (%2)").arg(view->objectName(), options.momentName);
    auto block = std::make_unique<TableBlock>(look, std::move(panel), view, title, rows);
    if (options.isOnSlide)
        block->separateColumns();
    return block;
}

} // namespace retrylab
