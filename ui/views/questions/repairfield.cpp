#include "views/questions/repairfield.h"

#include "course/lessons/repairmoves.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "support/i18n/duration.h"
#include "views/steps/addstepbutton.h"
#include "views/steps/stepeditor.h"
#include "widgets/theme.h"

#include <QCheckBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace retrylab {

RepairField::RepairField(const Design &broken, const Task &task, QWidget *parent)
    : QWidget(parent), m_broken(broken), m_now(broken), m_task(task), m_editor(new StepEditor), m_lease(new QCheckBox),
      m_missingKey(new QLabel), m_count(new QLabel), m_keys(new QLabel), m_undo(new QPushButton)
{
    m_count->setObjectName(QStringLiteral("moves"));
    m_undo->setObjectName(QStringLiteral("asItWas"));
    m_count->setWordWrap(true);
    m_keys->setObjectName(QStringLiteral("repairKeys"));
    m_keys->setWordWrap(true);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    m_missingKey->setObjectName(QStringLiteral("missingKey"));
    m_missingKey->setWordWrap(true);
    layout->addWidget(m_missingKey);
    m_missingKey->setVisible(!broken.recordKey);
    layout->addWidget(m_editor);
    if (!task.offered.isEmpty())
        layout->addWidget(new AddStepButton(*m_editor, task.offered), 0, Qt::AlignLeft);
    m_lease->setObjectName(QStringLiteral("repairLease"));
    layout->addWidget(m_lease);
    m_lease->setVisible(offeredLease(task) > 0);
    layout->addWidget(m_keys);
    auto *row = new QHBoxLayout;
    row->addWidget(m_count, 1);
    row->addWidget(m_undo);
    layout->addLayout(row);
    connect(m_editor, &StepEditor::edited, this, [this](const QList<Step> &steps) {
        Design edited = m_now;
        edited.setSteps(withReplacement(m_now.steps, steps));
        take(edited);
    });
    connect(m_lease, &QCheckBox::clicked, this, [this](bool isChecked) {
        Design edited = m_now;
        edited.leaseSeconds = isChecked ? offeredLease(m_task) : 0;
        take(edited);
    });
    connect(m_undo, &QPushButton::clicked, this, [this] {
        take(m_broken);
        m_editor->setFocus();
    });
    take(m_broken);
}

void RepairField::take(const Design &design)
{
    m_now = repairedDesign(m_broken, m_task, repairAnswer(m_broken, design)); // Exactly what would be tested.
    m_moves = repairMoves(m_broken, m_now);
    m_lease->setChecked(m_now.leaseSeconds > 0);
    m_lease->setEnabled(m_now.steps.contains(Step::ReserveRecord));
    m_editor->setDesign(m_now);
    retranslate();
    Q_EMIT changed();
}

QString RepairField::answer() const
{
    return m_moves > 0 && !problemOf(m_now) ? repairAnswer(m_broken, m_now) : QString();
}

QString RepairField::draft() const
{
    return m_moves == 0 ? QString() : repairAnswer(m_broken, m_now);
}

void RepairField::setAnswer(const QString &answer)
{
    take(stepsFromText(answer).isEmpty() ? m_broken : repairedDesign(m_broken, m_task, answer));
}

void RepairField::setAsked(const QString &question)
{
    m_asked = question;
    retranslate();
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
    const QString moves = m_task.fewest > 0 ? tr("Moves: %1 (★ for at most %2)").arg(m_moves).arg(m_task.fewest)
                                            : tr("Moves: %1").arg(m_moves);
    m_count->setText(problem ? moves + QStringLiteral(" · ") + problem->text() : moves);
    m_count->setToolTip(tr("Any correct repair passes. Moving, adding, removing or replacing one step counts as one move."));
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, colorsOf(palette()).dim);
    m_keys->setPalette(ink);
    m_keys->setText(tr("Drag a step, or use the keys: arrows select · Ctrl+arrow moves · Delete removes"));
    m_missingKey->setText(m_broken.recordKey ? QString() : tr("The requests table has no primary key, and you cannot add one."));
    m_editor->setQuestion(QStringList{m_asked, m_missingKey->text(), m_keys->text() + u'.'}.join(u' ').simplified());
    m_lease->setText(tr("Add a lease of %1").arg(durationText(offeredLease(m_task) * qint64(1000))));
    m_lease->setToolTip(tr("The reservation expires after this time, and another attempt can take it over. Counts as one move."));
    ink.setColor(QPalette::WindowText, !problem ? colorsOf(palette()).dim : colorsOf(palette()).bad);
    m_count->setPalette(ink);
    m_undo->setText(tr("Revert"));
    m_undo->setEnabled(m_moves > 0);
}

} // namespace retrylab
