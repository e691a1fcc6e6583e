#include "pages/crash/settings/clientsbutton.h"

#include <QEvent>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace retrylab {

ClientsButton::ClientsButton()
{
    setObjectName(QStringLiteral("clientMode"));
    setFocusPolicy(Qt::TabFocus);
    setMenu(new QMenu(this));
    menu()->setToolTipsVisible(true);
    connect(menu(), &QMenu::aboutToShow, this, &ClientsButton::fillMenu);
}

void ClientsButton::setExperiment(const Experiment &experiment)
{
    m_count = experiment.clients;
    m_mode = clientModeOf(experiment);
    updateText();
}

void ClientsButton::setBrief(bool isBrief)
{
    if (std::exchange(m_isBrief, isBrief) != isBrief)
        updateText();
}

QString ClientsButton::textOf(int count, ClientMode mode, bool isBrief)
{
    if (mode == ClientMode::Continuous)
        return (isBrief ? tr("traffic (%1)") : tr("%1, continuously")).arg(count);
    if (count == 1)
        return tr("1 client");
    if (mode == ClientMode::SameRequest)
        return (isBrief ? tr("%1 racing") : tr("%1, same request")).arg(count);
    return (isBrief ? tr("%1 different") : tr("%1, different requests")).arg(count);
}

void ClientsButton::fillMenu()
{
    menu()->clear();
    const auto add = [this](const QString &name, const QString &text, bool isChecked, int count, ClientMode mode) {
        QAction *action = menu()->addAction(text, this, [this, count, mode] { Q_EMIT picked(count, mode); });
        action->setObjectName(QStringLiteral("clients-") + name);
        makeExclusive(*action, isChecked);
        return action;
    };
    const bool isSingle = m_count == 1 && m_mode != ClientMode::Continuous;
    const auto addMode = [&](const QString &name, const QString &text, ClientMode mode, int usualCount) {
        return add(name, text, !isSingle && mode == m_mode, m_count == 1 ? usualCount : m_count, mode);
    };
    add(QStringLiteral("single"), tr("One client"), isSingle, 1, ClientMode::DifferentRequests);
    addMode(QStringLiteral("different"), tr("Different requests"), ClientMode::DifferentRequests, 3)
        ->setToolTip(tr("Each client sends an order with its own ID and payload"));
    addMode(QStringLiteral("same"), tr("The same request (a race)"), ClientMode::SameRequest, 2)
        ->setToolTip(tr("All clients send one request at once. Each gets its own worker, up to %1.").arg(maxRacingWorkers));
    addMode(QStringLiteral("continuous"), tr("Continuously (live traffic)"), ClientMode::Continuous, 5)
        ->setToolTip(tr("Each client sends its next order when it has finished the last one, until you click Stop"));
    menu()->addSeparator();
    for (const int count : {2, 3, 5, 10, 20, 50, limits::clients.high})
        add(QString::number(count), tr("%1 clients").arg(count), count == m_count, count, m_mode);
}

void ClientsButton::updateText()
{
    setText(textOf(m_count, m_mode, m_isBrief));
    setAccessibleName(tr("Clients: %1").arg(textOf(m_count, m_mode, false)));
    int widest = 0;
    for (const ClientMode mode : {ClientMode::DifferentRequests, ClientMode::SameRequest, ClientMode::Continuous})
        widest = std::max(widest, fontMetrics().horizontalAdvance(textOf(std::max(m_count, 10), mode, m_isBrief)));
    setTextWidth(widest);
}

void ClientsButton::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        updateText();
    ChoiceButton::changeEvent(event);
}

} // namespace retrylab
