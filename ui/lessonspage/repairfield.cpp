#include "lessonspage/repairfield.h"

#include "lessons/tasks.h"
#include "rail/raileditor.h"
#include "rail/steppalette.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace retrylab {

RepairField::RepairField(const Design &broken, const Task &task, QWidget *parent)
    : QWidget(parent), m_broken(broken), m_now(broken), m_mostMoves(task.mostMoves), m_rail(new RailEditor), m_count(new QLabel),
      m_undo(new QPushButton)
{
    m_count->setObjectName(QStringLiteral("moves"));
    m_undo->setObjectName(QStringLiteral("asItWas"));
    m_count->setWordWrap(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    if (!task.offered.isEmpty()) {
        m_palette = new StepPalette(task.offered);
        layout->addWidget(m_palette);
        connect(m_palette, &StepPalette::added, m_rail, &RailEditor::add);
        connect(m_palette, &StepPalette::dragged, m_rail,
                [this](Step step, const QPoint &at) { m_rail->dragOver(step, m_rail->mapFromGlobal(at)); });
        connect(m_palette, &StepPalette::dropped, m_rail, [this](const QPoint &at) { m_rail->drop(m_rail->mapFromGlobal(at)); });
    }
    m_rail->setFocusPolicy(Qt::StrongFocus);
    layout->addWidget(m_rail);
    auto *row = new QHBoxLayout;
    row->addWidget(m_count, 1);
    row->addWidget(m_undo);
    layout->addLayout(row);
    connect(m_rail, &RailEditor::edited, this, &RepairField::take);
    connect(m_undo, &QPushButton::clicked, this, [this] {
        take(m_broken.steps);
        m_rail->setFocus();
    });
    take(m_broken.steps);
}

void RepairField::take(const QList<Step> &steps)
{
    m_now.setSteps(steps);
    m_moves = movesBetween(m_broken.steps, steps, m_mostMoves);
    m_rail->setDraft(m_now);
    retranslate();
    Q_EMIT changed();
}

QString RepairField::answer() const
{
    return m_moves.value_or(0) > 0 && !problemOf(m_now) ? stepsText(m_now.steps) : QString();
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
    const QString moves = m_moves ? tr("Moves: %1 of %2").arg(*m_moves).arg(m_mostMoves)
                                  : tr("Too many moves (limit: %1)").arg(m_mostMoves);
    m_count->setText(problem ? moves + QStringLiteral(" · ") + problem->text() : moves);
    m_count->setToolTip(tr("Moving, adding, removing or replacing one step counts as one move."));
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, m_moves && !problem ? colorsOf(palette()).dim : colorsOf(palette()).bad);
    m_count->setPalette(ink);
    m_undo->setText(tr("Revert"));
    m_undo->setEnabled(m_now.steps != m_broken.steps);
}

} // namespace retrylab
