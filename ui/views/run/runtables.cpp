#include "views/run/runtables.h"

#include "views/tables/tablepanel.h"
#include "widgets/card.h"
#include "widgets/style.h"

#include <QEvent>
#include <QTableView>

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr std::array kRowScales{1.2, 1.1, 1.0};           ///< A column and a pair always use the last.
constexpr int kMaxExpectedRows = 10, kMaxCompactRows = 4; ///< A longer table scrolls, and keeps its text size.
constexpr int kWidthForAllColumns = 15;                   ///< In lines of text, for each table.

bool mayWrite(const Experiment &experiment, StepTarget table)
{
    const auto writes = [table](Step step) { return writesTo(step, table); };
    return std::ranges::any_of(experiment.design.steps + experiment.designOfTry(2).steps, writes);
}

/// Rows of one attempt belong together, and so do a record and the job that it names. The IDs of uncommitted rows are reused.
bool belongsTo(const ShownTable::Row &row, const ShownTable::Row &other)
{
    if (row.origin.client >= 0 && row.origin.client == other.origin.client && row.origin.tryNo == other.origin.tryNo &&
        row.origin.rid == other.origin.rid)
        return true;
    const auto *record = std::get_if<RecordRow>(&other.facts);
    return record && std::holds_alternative<JobRow>(row.facts) && row.ghostOf < 0 && other.ghostOf < 0 &&
           record->result == row.key;
}
} // namespace

RunTables::RunTables(Arrangement arrangement)
    : m_isCompact(arrangement != Arrangement::Column), m_isPaired(arrangement == Arrangement::Paired)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

TablePanel &RunTables::panelAt(int place)
{
    if (TablePanel *known = m_panels.value(place))
        return *known;
    auto *panel = new TablePanel(std::min(ShownTable::Which(place), ShownTable::Which::Custom), this);
    panel->layout()->setSizeConstraint(QLayout::SetNoConstraint);
    panel->view()->setProperty(kFramelessProperty, property(kFramelessProperty));
    if (const auto at = m_panels.insert(place, panel); at != m_panels.begin())
        setTabOrder((*std::prev(at))->view(), panel->view());
    connect(panel, &TablePanel::rowSelected, this,
            [this, panel](const std::optional<ShownTable::Row> &row) { select(*panel, row); });
    if (!m_expectedRun.events.isEmpty())
        panel->setExpectedRun(m_expectedRun);
    return *panel;
}

void RunTables::setSlideQuestion(std::optional<Counted> counted)
{
    m_slideQuestion = counted;
    m_isCompact = counted.has_value();
    m_arranged.clear();
}

void RunTables::setExpectedRun(const Recording &run)
{
    m_expectedRun = run;
    findVaryingColumns(run);
    for (TablePanel *panel : std::as_const(m_panels))
        panel->setExpectedRun(run);
    arrange();
}

void RunTables::showMoment(const Moment &moment)
{
    m_used.clear();
    for (const ShownTable::Which which : ShownTable::askedAbout(m_slideQuestion.value_or(Counted::Jobs), moment))
        m_used.emplace_back(&table(which))->show(moment);
    m_requestCount = moment.experiment().design.steps.isEmpty() ? 0 : moment.experiment().plannedRequests();
    const Experiment &experiment = moment.experiment();
    m_clientsHaveOwnScopes = experiment.clients > 1 && !experiment.sendsOrders() &&
                             experiment.requestOf(0).scope != experiment.requestOf(1).scope;
    markUnused(m_requestCount > 0 ? experiment : m_next);
}

void RunTables::showData(const QList<TableData> &tables)
{
    m_used.clear();
    for (int i = 0; i < tables.size(); ++i)
        m_used.emplace_back(&panelAt(int(ShownTable::Which::Custom) + i))->show(tables[i]);
    arrange();
}

void RunTables::setNextExperiment(const Experiment &experiment)
{
    m_next = experiment;
    if (m_requestCount == 0)
        markUnused(experiment);
}

void RunTables::markUnused(const Experiment &experiment)
{
    const bool isKnown = !experiment.design.steps.isEmpty();
    table(ShownTable::Which::Jobs).setUnused(isKnown && !mayWrite(experiment, StepTarget::Jobs));
    table(ShownTable::Which::Requests).setUnused(isKnown && !mayWrite(experiment, StepTarget::Records));
    arrange();
}

void RunTables::findVaryingColumns(const Recording &run)
{
    const auto varies = [&run](QString Request::*field) {
        return std::ranges::any_of(run.events, [&](const Event &event) {
            return event.kind == EventKind::RequestSent && (*event.request).*field != run.experiment.request.*field;
        });
    };
    m_scopesVary = varies(&Request::scope);
    m_payloadsVary = varies(&Request::payload);
}

void RunTables::select(TablePanel &source, const std::optional<ShownTable::Row> &selected)
{
    std::function<bool(const ShownTable::Row &)> isRelated;
    if (selected)
        isRelated = [own = *selected](const ShownTable::Row &row) { return belongsTo(own, row) || belongsTo(row, own); };
    for (TablePanel *panel : std::as_const(m_panels)) {
        if (panel != &source)
            panel->clearSelection();
        panel->setHighlight(panel == &source ? nullptr : isRelated);
    }
    Q_EMIT rowSelected(selected ? selected->origin : Origin());
}

void RunTables::highlight(const std::function<bool(const Origin &)> &matches)
{
    const std::function isRelated = [matches](const ShownTable::Row &row) { return matches(row.origin); };
    for (TablePanel *panel : std::as_const(m_panels)) {
        panel->clearSelection();
        panel->setHighlight(matches ? isRelated : nullptr);
    }
}

void RunTables::scrollToNewest()
{
    for (const TablePanel *panel : std::as_const(m_used))
        panel->view()->scrollToBottom();
}

void RunTables::setAnimated(bool animated)
{
    table(ShownTable::Which::Jobs).setAnimated(animated);
    table(ShownTable::Which::Requests).setAnimated(animated);
}

/// Judged by the requests to come, so that the text rarely changes its size during a run.
int RunTables::expectedRows(const TablePanel &panel) const
{
    const int rows = std::max(panel.rowCount(), panel.expectedRowCount());
    return m_isCompact && !m_slideQuestion ? std::clamp(rows, 2, kMaxCompactRows)
                                           : std::clamp(std::max(rows, 2 * m_requestCount), 2, kMaxExpectedRows);
}

QList<RunTables::Line> RunTables::lines(qreal scale) const
{
    QList<Line> result;
    int room = 0;
    for (TablePanel *panel : m_used) {
        if (panel->isHidden())
            continue;
        if (result.isEmpty() || !m_isCompact || m_slideQuestion || panel->widthFor(scale) > room) {
            result.emplace_back();
            room = width();
        }
        result.last() << panel;
        room -= panel->widthFor(scale) + kPageSpacing;
    }
    return result;
}

int RunTables::heightOf(const QList<Line> &lines, qreal scale, bool isMinimum) const
{
    int total = -kPageSpacing;
    for (const Line &line : lines) {
        int highest = 0;
        for (const TablePanel *panel : line)
            highest = std::max(highest,
                               panel->heightFor(isMinimum ? std::clamp(panel->rowCount(), 1, 2) : expectedRows(*panel), scale));
        total += highest + kPageSpacing;
    }
    return std::max(0, total);
}

/// Chooses one text size for all tables, and shares the room among them.
void RunTables::arrange()
{
    const bool isNarrow = m_isCompact && width() < kWidthForAllColumns * 2 * fontMetrics().height();
    if (TablePanel *records = m_panels.value(int(ShownTable::Which::Requests)))
        records->setOmitted(isNarrow && !m_scopesVary && !m_clientsHaveOwnScopes, isNarrow && !m_payloadsVary);
    QList<int> inputs{width(), height()};
    int widest = 0;
    for (TablePanel *panel : std::as_const(m_panels)) {
        panel->setVisible(m_used.contains(panel) && !(m_isCompact && panel->isCollapsed()));
        const int needed = panel->isHidden() ? -1 : panel->widthFor(1);
        inputs += {needed, panel->heightFor(expectedRows(*panel), 1), std::min(panel->rowCount(), 2)};
        widest = std::max(widest, needed);
    }
    if (std::exchange(m_arranged, inputs) == inputs)
        return;

    const qreal scale = *std::find_if(kRowScales.begin(), kRowScales.end() - 1, [this](qreal tried) {
        const auto fitsWidth = [&](const TablePanel *panel) { return panel->widthFor(tried) <= width(); };
        return m_isCompact && !m_isPaired && std::ranges::all_of(m_used, fitsWidth) && heightOf(lines(tried), tried) <= height();
    });
    place(lines(scale), scale);
    m_minHeight = heightOf(lines(1), 1, true);
    const QSize before = std::exchange(m_wanted, {widest, heightOf(lines(1), 1)});
    updateGeometry();
    if (before.width() != widest)
        Q_EMIT wantedSizeChanged();
}

/// Each line gets its minimum, and a share of the rest by the rows that it expects.
void RunTables::place(const QList<Line> &lines, qreal scale)
{
    const bool hasRoom = heightOf(lines, scale) <= height();
    const auto weightOf = [&](const Line &line) {
        return line.constFirst()->isCollapsed() ? 0 : heightOf({line}, scale) - (hasRoom ? 0 : heightOf({line}, scale, true));
    };
    int spare = std::max(0, height() - heightOf(lines, scale, !hasRoom)), weights = 0, y = 0;
    for (const Line &line : lines)
        weights += weightOf(line);
    for (const Line &line : lines) {
        const int extra = spare * weightOf(line) / std::max(1, weights), lineHeight = heightOf({line}, scale, !hasRoom) + extra;
        spare -= extra;
        weights -= weightOf(line);
        int widths = 0, x = 0;
        for (const TablePanel *panel : line)
            widths += panel->widthFor(scale) + kPageSpacing;
        for (TablePanel *panel : line) {
            const int share = (width() + kPageSpacing) * (panel->widthFor(scale) + kPageSpacing) / std::max(1, widths);
            panel->setRowScale(scale);
            panel->setGeometry(x, y, share - kPageSpacing, lineHeight);
            x += share;
        }
        y += lineHeight + kPageSpacing;
    }
}

bool RunTables::event(QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        arrange();
    return QWidget::event(event);
}

} // namespace retrylab
