#include "pages/puzzles/puzzlesidepanel.h"

#include "views/questions/stepguide.h"

#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

PuzzleSidePanel::PuzzleSidePanel()
    : m_history(new QWidget), m_below(new QWidget(this)), m_guide(new StepGuide),
      m_showSql(new QPushButton(QStringLiteral("SQL"), this)), m_showTimeline(new QPushButton(this))
{
    m_showSql->setObjectName(QStringLiteral("puzzleSql"));
    m_showTimeline->setObjectName(QStringLiteral("puzzleTimeline"));
    m_viewer.timelineView()->setObjectName(QStringLiteral("puzzleHistory"));
    for (QWidget *part : std::initializer_list<QWidget *>{m_guide, m_history, m_below})
        part->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_guide->setFocusPolicy(Qt::TabFocus); // After a click, the puzzle's own keys keep working.
    auto *layout = new QVBoxLayout(this), *history = new QVBoxLayout(m_history);
    for (QVBoxLayout *column : {layout, history, new QVBoxLayout(m_below)}) {
        column->setContentsMargins({});
        column->setSpacing(4);
    }
    history->addWidget(m_viewer.timelineView(), 1);
    history->addWidget(m_viewer.slider());
    for (QWidget *part : std::initializer_list<QWidget *>{this, m_history, m_below})
        part->installEventFilter(this);
    layout->addWidget(m_viewer.tables());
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

void PuzzleSidePanel::retranslate()
{
    m_guide->setExperiment(m_viewer.timeline().experiment());
    m_showSql->setToolTip(tr("Show the schema and the SQL of each step instead of the tables"));
    m_showTimeline->setText(tr("Trace"));
    m_showTimeline->setToolTip(tr("Show the trace instead of the tables"));
    arrange();
}

void PuzzleSidePanel::setRecording(const Recording &recording)
{
    m_viewer.showRecording(recording);
    for (QTableView *table : findChildren<QTableView *>())
        table->setFocusPolicy(Qt::TabFocus);
}

std::optional<int> PuzzleSidePanel::compactHeight() const
{
    return m_viewer.timeline().latest().reachesOutside() ? std::nullopt : std::optional(m_viewer.tables()->sizeHint().height());
}

bool PuzzleSidePanel::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        QMetaObject::invokeMethod(this, &PuzzleSidePanel::arrange, Qt::QueuedConnection); // Not in the middle of a layout pass.
    return false;
}

void PuzzleSidePanel::arrange()
{
    constexpr int minHistoryLines = 12; // The slider, and a trace of about five rows.
    const int needed = std::max(m_history->minimumSizeHint().height(), minHistoryLines * fontMetrics().height());
    const bool showsSql = m_showSql->isChecked(), showsOnlyTimeline = m_showTimeline->isChecked();
    const bool isBelow = !showsOnlyTimeline && m_below->height() >= needed;
    const bool fitsBeside = height() >= m_viewer.tables()->sizeHint().height() + layout()->spacing() + needed;
    if (const QWidget *place = isBelow ? m_below : this; m_history->parentWidget() != place)
        static_cast<QVBoxLayout *>(place->layout())->addWidget(m_history, 1);
    m_showTimeline->setVisible(showsOnlyTimeline || (!isBelow && !fitsBeside));
    m_viewer.tables()->setVisible(!showsSql && !showsOnlyTimeline);
    m_history->setVisible(isBelow || (!showsSql && (fitsBeside || showsOnlyTimeline)));
    m_guide->setVisible(showsSql);
}

} // namespace retrylab
