#include "pages/lab/settings/targetbutton.h"

#include "narration/scoretext.h"
#include "widgets/choicebutton.h"

#include <QEvent>
#include <QInputDialog>
#include <QMenu>

namespace retrylab {

TargetButton::TargetButton()
{
    setObjectName(QStringLiteral("killTarget"));
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &TargetButton::fillMenu);
    hide();
}

void TargetButton::setExperiment(const Experiment &experiment)
{
    m_target = experiment.target();
    m_requests = experiment.plannedRequests();
    m_isTraffic = experiment.isTraffic();
    m_isAnywhere = experiment.fault.place.isAnywhere();
    setVisible(experiment.fault.place && m_requests > 1);
    retranslate();
}

void TargetButton::fillMenu()
{
    menu()->clear();
    const auto add = [this](const QString &name, const QString &text, bool isChecked) {
        QAction *action = menu()->addAction(text);
        action->setObjectName(QStringLiteral("target-") + name);
        makeExclusive(*action, isChecked);
        return action;
    };
    const auto addChoice = [&](const QString &name, const QString &text, const FaultTarget &target) {
        connect(add(name, text, target == m_target), &QAction::triggered, this, [this, target] { Q_EMIT picked(target); });
    };
    if (m_isTraffic) {
        connect(add(QStringLiteral("anywhere"), tr("At any kill point"), m_isAnywhere), &QAction::triggered, this,
                &TargetButton::anywherePicked);
        menu()->addSeparator();
    }
    addChoice(QStringLiteral("first"), tr("Every first attempt"), {});
    const bool isOne = m_target.kind == FaultTarget::Kind::OneRequest;
    connect(add(QStringLiteral("one"), isOne ? tr("Only request %1…").arg(m_target.request) : tr("Only one request…"), isOne),
            &QAction::triggered, this, &TargetButton::askForRequest);
    menu()->addSeparator();
    for (const int percent : {5, 10, 20, 30, 50}) {
        const FaultTarget share = FaultTarget::share(percent * (FaultTarget::million / 100));
        addChoice(QString::number(percent), targetText(share), share);
    }
}

void TargetButton::askForRequest()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Choose a request"));
    dialog->setLabelText(tr("Hit the first attempt of this request:"));
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setIntRange(1, m_requests);
    dialog->setIntValue(m_target.request);
    connect(dialog, &QInputDialog::intValueSelected, this,
            [this](int number) { Q_EMIT picked(FaultTarget::onlyRequest(number)); });
    dialog->open();
}

void TargetButton::retranslate()
{
    setText((m_isAnywhere ? tr("%1, anywhere") : tr("The crash hits %1")).arg(targetText(m_target)));
    setToolTip(tr("The kill point hits: %1").arg(targetText(m_target)));
    setAccessibleName(toolTip());
}

void TargetButton::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    ChoiceButton::changeEvent(event);
}

} // namespace retrylab
