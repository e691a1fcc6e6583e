#include "pages/lab/bars/deliverybar.h"

#include "support/i18n/ordinal.h"

#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace retrylab {

DeliveryBar::DeliveryBar(QWidget *parent)
    : QWidget(parent), m_what(new QLabel), m_which(new QComboBox), m_drop(new QPushButton), m_duplicate(new QPushButton),
      m_delay(new QPushButton), m_deliver(new QPushButton)
{
    m_which->setObjectName(QStringLiteral("whichMessage"));
    m_which->setMinimumWidth(80); // Qt would keep the width that it measured in a presentation's larger font.
    m_drop->setObjectName(QStringLiteral("loseMessage"));
    m_duplicate->setObjectName(QStringLiteral("doubleMessage"));
    m_delay->setObjectName(QStringLiteral("holdMessage"));
    m_deliver->setObjectName(QStringLiteral("letMessageArrive"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    for (QWidget *part : std::initializer_list<QWidget *>{m_what, m_which, m_drop, m_duplicate, m_delay, m_deliver})
        row->addWidget(part);
    connect(m_which, &QComboBox::currentIndexChanged, this, &DeliveryBar::retranslate);
    connect(m_drop, &QPushButton::clicked, this, [this] { Q_EMIT chosen(choiceOf(Choice::Kind::Loss)); });
    connect(m_duplicate, &QPushButton::clicked, this, [this] { Q_EMIT chosen(choiceOf(Choice::Kind::Copy)); });
    connect(m_deliver, &QPushButton::clicked, this, [this] { Q_EMIT chosen(choiceOf(Choice::Kind::Arrival)); });
    connect(m_delay, &QPushButton::clicked, this, [this] { Q_EMIT heldBack(choiceOf(Choice::Kind::Arrival)); });
    hide();
    retranslate();
}

void DeliveryBar::setMessages(const QList<Moment::OnItsWay> &messages, bool canArrive)
{
    if (messages.isEmpty() && m_messages.isEmpty() && isHidden()) // Each update would be reported to a screen reader.
        return;
    const int chosen = m_messages.size() == messages.size() ? m_which->currentIndex() : int(messages.size()) - 1;
    m_messages = messages;
    m_which->clear();
    for (const Moment::OnItsWay &message : messages)
        m_which->addItem(nameOf(message));
    m_which->setCurrentIndex(chosen);
    m_which->setVisible(messages.size() > 1);
    m_what->setVisible(messages.size() < 2); // A small window has no room for both the label and the list.
    m_deliver->setVisible(canArrive);
    retranslate();
    setVisible(!messages.isEmpty());
}

/// Identifies the selected message as Run does: by its index among the messages of its kind.
Choice DeliveryBar::choiceOf(Choice::Kind kind) const
{
    const Moment::OnItsWay message = m_messages.value(std::max(0, m_which->currentIndex()));
    const auto before = m_messages.first(std::max(0, m_which->currentIndex()));
    const auto isLike = [&message](const Moment::OnItsWay &one) {
        return one.client == message.client && one.isReply == message.isReply;
    };
    return {kind, message.client, -1, message.isReply, int(std::count_if(before.begin(), before.end(), isLike))};
}

QString DeliveryBar::nameOf(const Moment::OnItsWay &message) const
{
    return (message.isReply ? tr("reply to client %1, attempt %2") : tr("client %1 request, attempt %2"))
        .arg(message.client + 1)
        .arg(ordinal(message.tryNo));
}

void DeliveryBar::retranslate()
{
    for (int i = 0; i < m_which->count(); ++i)
        m_which->setItemText(i, nameOf(m_messages[i]));
    m_which->setAccessibleName(tr("Message in flight"));
    const Moment::OnItsWay one = m_messages.value(std::max(0, m_which->currentIndex()));
    m_delay->setEnabled(!one.isHeld);
    m_what->setText(m_messages.size() > 1       ? tr("In flight:")
                    : one.isHeld && one.isReply ? tr("Reply delayed:")
                    : one.isHeld                ? tr("Request delayed:")
                    : one.isReply               ? tr("Reply in flight:")
                                                : tr("Request in flight:"));
    m_drop->setText(tr("Drop"));
    m_drop->setToolTip(tr("The message never arrives."));
    m_duplicate->setText(tr("Duplicate"));
    m_duplicate->setToolTip(tr("The message arrives twice, as can happen on a real network."));
    m_delay->setText(tr("Delay"));
    m_delay->setToolTip(
        tr("The message stays in flight until you deliver it, for example after the retry or after the record expires."));
    m_deliver->setText(tr("Deliver"));
    m_deliver->setToolTip(tr("The message arrives now."));
    for (QPushButton *button : {m_drop, m_duplicate, m_delay, m_deliver}) // Each button names the message that it acts on.
        button->setAccessibleDescription(m_what->text() + u' ' + button->toolTip());
}

void DeliveryBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

} // namespace retrylab
