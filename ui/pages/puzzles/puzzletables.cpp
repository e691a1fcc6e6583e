#include "pages/puzzles/puzzletables.h"

#include <QHeaderView>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kHeadingLines = 2, kReservedRows = 2, kMaxCompactTables = 2;
}

PuzzleTables::PuzzleTables()
{
    using enum ShownTable::Which;
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    for (const RowsModel::Table table : {Jobs, Requests, Outbox, Mails, Charges, Numbers}) {
        auto *panel = new TablePanel(table);
        layout->addWidget(panel, 1);
        panel->setShowsWorker(false);
        panel->setAnimated(false); // An undo rebuilds every row.
        panel->view()->setFocusPolicy(Qt::TabFocus);
        m_tables.insert(table, panel);
    }
    for (const int column : {kRequestScopeColumn, kRequestPayloadColumn}) // The ID and the result need the room.
        m_tables[Requests]->view()->hideColumn(column);
}

std::optional<int> PuzzleTables::compactHeight() const
{
    const auto count = std::ranges::count_if(m_tables, [](const TablePanel *panel) { return !panel->isHidden(); });
    return count <= kMaxCompactTables ? std::optional(neededHeight()) : std::nullopt;
}

int PuzzleTables::neededHeight() const
{
    int height = 0;
    for (const TablePanel *panel : m_tables) {
        if (panel->isHidden())
            continue;
        const int rows = std::max(kReservedRows, panel->view()->model()->rowCount());
        height += panel->minimumSizeHint().height() + rows * panel->view()->verticalHeader()->defaultSectionSize();
    }
    return height;
}

void PuzzleTables::setMoment(const Moment &moment)
{
    QList<RowsModel::Table> used = ShownTable::outsideOf(moment);
    used << RowsModel::Table::Jobs;
    if (moment.experiment().design.uses(StepTarget::Records))
        used << RowsModel::Table::Requests;
    for (auto it = m_tables.cbegin(); it != m_tables.cend(); ++it) {
        (*it)->setVisible(used.contains(it.key()));
        if (!used.contains(it.key()))
            continue;
        (*it)->show(moment);
        const int lines = kHeadingLines + std::max(kReservedRows, (*it)->view()->model()->rowCount());
        static_cast<QVBoxLayout *>(layout())->setStretchFactor(*it, lines);
    }
}

} // namespace retrylab
