#include "views/steps/addstepbutton.h"

#include "views/steps/stepeditor.h"

#include <QEvent>
#include <QHash>
#include <QMenu>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {
constexpr int kMostStepsWithoutSubmenus = 8;
}

AddStepButton::AddStepButton(StepEditor &editor, QList<Step> steps) : m_editor(editor), m_steps(std::move(steps))
{
    setObjectName(u"addStep"_s);
    setMenu(new QMenu(this));
    menu()->setToolTipsVisible(true);
    // The order in which a puzzle offers them must not give its solution away.
    std::ranges::stable_sort(m_steps, {}, [](Step step) { return std::pair(purposeOf(step), step); });
    retranslate();
}

AddStepButton::Purpose AddStepButton::purposeOf(Step step)
{
    switch (targetOf(step)) {
    case StepTarget::Transaction: return Purpose::Transaction;
    case StepTarget::Clock: return Purpose::Check;
    case StepTarget::Jobs: return isRead(step) ? Purpose::Check : Purpose::Effect;
    case StepTarget::Records:
    case StepTarget::Cache:
    case StepTarget::Memory: return isRead(step) ? Purpose::Check : Purpose::Record;
    case StepTarget::Outbox:
    case StepTarget::Email:
    case StepTarget::Payments: return Purpose::External;
    case StepTarget::Client: break;
    }
    return Purpose::Reply;
}

void AddStepButton::retranslate()
{
    setText(tr("Add step"));
    setToolTip(tr("Insert a step after the selected one"));
    const QStringList titles{tr("Transaction"), tr("Check the request"), tr("Do the work"), tr("Record the request"),
                             tr("Email and payment")};
    qDeleteAll(menu()->findChildren<QMenu *>());
    menu()->clear();
    QHash<int, QMenu *> submenus;
    for (const Step step : std::as_const(m_steps)) {
        const int purpose = int(purposeOf(step));
        if (m_steps.size() > kMostStepsWithoutSubmenus && purpose < titles.size() && !submenus.contains(purpose)) {
            submenus[purpose] = menu()->addMenu(titles[purpose]);
            submenus[purpose]->setToolTipsVisible(true);
        }
        QAction *action = submenus.value(purpose, menu())->addAction(stepLine(step), this, [this, step] {
            m_editor.setFocus();
            m_editor.add(step);
        });
        action->setObjectName(u"add-"_s + stepId(step));
        action->setToolTip(stepDescription(step));
    }
}

void AddStepButton::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QPushButton::changeEvent(event);
}

} // namespace retrylab
