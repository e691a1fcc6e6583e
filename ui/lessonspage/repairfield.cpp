#include "lessonspage/repairfield.h"

#include "lessons/repairmoves.h"
#include "lessons/tasks.h"
#include "rail/raileditor.h"
#include "rail/steppalette.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace retrylab {

RepairField::RepairField(const Design &broken, const Task &task, QWidget *parent)
    : QWidget(parent), m_broken(broken), m_now(broken), m_fewest(task.fewest), m_rail(new RailEditor), m_count(new QLabel),
      m_keys(new QLabel), m_undo(new QPushButton)
{
    m_count->setObjectName(QStringLiteral("moves"));
    m_undo->setObjectName(QStringLiteral("asItWas"));
    m_count->setWordWrap(true);
    m_keys->setObjectName(QStringLiteral("repairKeys"));
    m_keys->setWordWrap(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    if (!task.offered.isEmpty()) {
        QList<Step> offered = task.offered;
        std::ranges::sort(offered); // The order must not tell the solution from the decoys.
        m_palette = new StepPalette(offered);
        layout->addWidget(m_palette);
        connect(m_palette, &StepPalette::added, m_rail, &RailEditor::add);
        connect(m_palette, &StepPalette::dragged, m_rail,
                [this](Step step, const QPoint &at) { m_rail->dragOver(step, m_rail->mapFromGlobal(at)); });
        connect(m_palette, &StepPalette::dropped, m_rail, [this](const QPoint &at) { m_rail->drop(m_rail->mapFromGlobal(at)); });
    }
    m_rail->setFocusPolicy(Qt::StrongFocus);
    layout->addWidget(m_rail);
    layout->addWidget(m_keys);
    auto *row = new QHBoxLayout;
    row->addWidget(m_count, 1);
    row->addWidget(m_undo);
    layout->addLayout(row);
    connect(m_rail, &RailEditor::edited, this, [this](const QList<Step> &steps) { take(withReplacement(m_now.steps, steps)); });
    connect(m_undo, &QPushButton::clicked, this, [this] {
        take(m_broken.steps);
        m_rail->setFocus();
    });
    take(m_broken.steps);
}

void RepairField::take(const QList<Step> &steps)
{
    m_now.setSteps(steps);
    m_moves = movesBetween(m_broken.steps, steps);
    m_rail->setDraft(m_now);
    retranslate();
    Q_EMIT changed();
}

QString RepairField::answer() const
{
    return m_moves > 0 && !problemOf(m_now) ? stepsText(m_now.steps) : QString();
}

QString RepairField::draft() const
{
    return m_now.steps == m_broken.steps ? QString() : stepsText(m_now.steps);
}

void RepairField::setAnswer(const QString &answer)
{
    const QList<Step> steps = stepsFromText(answer);
    take(steps.isEmpty() ? m_broken.steps : steps);
}

void RepairField::setAsked(const QString &question)
{
    m_rail->setAsked(question);
}

void RepairField::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    QWidget::changeEvent(event);
}

void RepairField::retranslate()
{
    const auto problem = problemOf(m_now);
    const QString moves = m_fewest > 0 ? tr("Moves: %1 (bonus for %2)").arg(m_moves).arg(m_fewest) : tr("Moves: %1").arg(m_moves);
    m_count->setText(problem ? moves + QStringLiteral(" · ") + problem->text() : moves);
    m_count->setToolTip(tr("Any correct repair passes. Moving, adding, removing or replacing one step counts as one move."));
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_keys->setPalette(ink);
    m_keys->setText(tr("Drag a step, or use the keys: arrows select · Ctrl+arrow moves · Delete removes"));
    ink.setColor(QPalette::WindowText, !problem ? colorsOf(palette()).dim : colorsOf(palette()).bad);
    m_count->setPalette(ink);
    m_undo->setText(tr("Revert"));
    m_undo->setEnabled(m_now.steps != m_broken.steps);
}

} // namespace retrylab
