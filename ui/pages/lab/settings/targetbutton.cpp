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
    m_experiment = experiment;
    setVisible(experiment.fault.isSet() && experiment.plannedRequests() > 1);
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
    const FaultTarget current = m_experiment.target();
    const auto addChoice = [&](const QString &name, const FaultTarget &target) {
        Experiment aimed = m_experiment;
        aimed.fault.target = target;
        QString text = targetText(aimed);
        text[0] = text[0].toUpper();
        connect(add(name, text, target == current), &QAction::triggered, this, [this, target] { Q_EMIT picked(target); });
    };
    if (m_experiment.isTraffic() && m_experiment.fault.place) {
        connect(add(QStringLiteral("anywhere"), tr("At any kill point"), m_experiment.fault.place.isAnywhere()),
                &QAction::triggered, this, &TargetButton::anywherePicked);
        menu()->addSeparator();
    }
    addChoice(QStringLiteral("first"), {});
    const bool isOne = current.kind == FaultTarget::Kind::OneRequest;
    const QString one = isOne ? tr("Only %1…").arg(targetText(m_experiment)) : tr("Only one, by its number…");
    connect(add(QStringLiteral("one"), one, isOne), &QAction::triggered, this, &TargetButton::askForRequest);
    menu()->addSeparator();
    for (const int percent : {5, 10, 20, 30, 50})
        addChoice(QString::number(percent), FaultTarget::share(percent * (FaultTarget::million / 100)));
}

void TargetButton::askForRequest()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Choose a target"));
    dialog->setLabelText(m_experiment.fault.place.relayStep()
                             ? tr("Aim at this pass of the relay:")
                             : tr("Aim at the first attempt of this request, in sending order:"));
    dialog->setInputMode(QInputDialog::IntInput);
    dialog->setIntRange(1, m_experiment.plannedRequests());
    dialog->setIntValue(m_experiment.target().request);
    connect(dialog, &QInputDialog::intValueSelected, this,
            [this](int number) { Q_EMIT picked(FaultTarget::onlyRequest(number)); });
    dialog->open();
}

void TargetButton::retranslate()
{
    const QString target = targetText(m_experiment);
    setText((m_experiment.fault.place.isAnywhere() ? tr("%1, anywhere") : tr("Target: %1")).arg(target));
    setAccessibleName(tr("Target: %1").arg(target));
    QString effect = tr("A target is killed if it reaches the kill point.");
    if (!m_experiment.fault.place)
        effect = tr("A target’s reply is lost.");
    else if (m_experiment.fault.cutsPower())
        effect = tr("The power is cut once, when a target reaches the kill point.");
    setToolTip(accessibleName() + u'\n' + effect);
}

void TargetButton::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    ChoiceButton::changeEvent(event);
}

} // namespace retrylab
