#include "pages/puzzles/puzzlesidepanel.h"

#include "pages/puzzles/puzzlehistory.h"
#include "pages/puzzles/puzzletables.h"
#include "views/questions/stepguide.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace retrylab {

PuzzleSidePanel::PuzzleSidePanel()
    : m_tables(new PuzzleTables), m_history(new PuzzleHistory(QStringLiteral("puzzleSideHistory"))), m_guide(new StepGuide),
      m_showSql(new QPushButton(QStringLiteral("SQL"), this)), m_showTimeline(new QPushButton(this))
{
    m_showSql->setObjectName(QStringLiteral("puzzleSql"));
    m_showTimeline->setObjectName(QStringLiteral("puzzleTimeline"));
    m_guide->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_guide->setFocusPolicy(Qt::TabFocus); // After a click, the puzzle's own keys keep working.
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_tables);
    layout->addWidget(m_history, 1);
    layout->addWidget(m_guide, 1);
    for (const auto &[button, other] : {std::pair(m_showSql, m_showTimeline), {m_showTimeline, m_showSql}}) {
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, other, [unpressed = other] { unpressed->setChecked(false); });
        connect(button, &QPushButton::toggled, this, &PuzzleSidePanel::arrange);
    }
    arrange();
}

void PuzzleSidePanel::reset()
{
    m_showSql->setChecked(false);
    m_showTimeline->setChecked(false);
}

void PuzzleSidePanel::setMoment(const Moment &moment)
{
    m_tables->setMoment(moment);
    m_guide->setExperiment(moment.experiment());
    m_showSql->setToolTip(tr("Show the schema and the SQL of each step instead of the tables"));
    m_showTimeline->setText(tr("Timeline"));
    m_showTimeline->setToolTip(tr("Show the timeline instead of the tables"));
    arrange();
}

void PuzzleSidePanel::setRecording(const Recording &recording)
{
    m_history->setRecording(recording);
}

void PuzzleSidePanel::setNeedsTimeline(bool needsTimeline)
{
    if (std::exchange(m_needsTimeline, needsTimeline) != needsTimeline)
        arrange();
}

std::optional<int> PuzzleSidePanel::compactHeight() const
{
    return m_tables->compactHeight();
}

void PuzzleSidePanel::resizeEvent(QResizeEvent *)
{
    arrange();
}

void PuzzleSidePanel::arrange()
{
    const int tables = m_tables->neededHeight();
    const bool showsBoth = m_needsTimeline && height() >= tables + layout()->spacing() + m_history->neededHeight();
    const bool showsSql = m_showSql->isChecked(), showsOnlyTimeline = m_showTimeline->isChecked();
    m_showTimeline->setVisible(showsOnlyTimeline || (m_needsTimeline && !showsBoth));
    m_tables->setMinimumHeight(showsBoth ? tables : 0);
    m_tables->setMaximumHeight(showsBoth ? tables : QWIDGETSIZE_MAX);
    m_tables->setVisible(!showsSql && !showsOnlyTimeline);
    m_history->setVisible(!showsSql && (showsBoth || showsOnlyTimeline));
    m_guide->setVisible(showsSql);
}

} // namespace retrylab
