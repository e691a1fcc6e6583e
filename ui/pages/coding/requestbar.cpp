#include "pages/coding/requestbar.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace retrylab {

using namespace Qt::StringLiterals;

RequestBar::RequestBar() : m_send(new QPushButton), m_step(new QPushButton), m_empty(new QPushButton)
{
    auto *fields = new QHBoxLayout;
    for (const auto &[name, value] :
         {std::pair(u"scope"_s, u"reader-1"_s), std::pair(u"rid"_s, u"request-7"_s), std::pair(u"payload"_s, u"report"_s)}) {
        QLineEdit *field = m_fields.emplace_back(new QLineEdit(value));
        field->setObjectName(u"try-"_s + name);
        field->setAccessibleName(name);
        connect(field, &QLineEdit::returnPressed, m_send, &QPushButton::click);
        fields->addWidget(m_labels.emplace_back(new QLabel(name)));
        fields->addWidget(field, 1);
    }
    auto *buttons = new QHBoxLayout;
    for (const auto &[button, name] :
         {std::pair(m_send, u"trySend"_s), std::pair(m_step, u"trySendAndStep"_s), std::pair(m_empty, u"tryEmpty"_s)}) {
        button->setObjectName(name);
        button->setAutoDefault(true); // Enter presses it while it has the focus.
        buttons->addWidget(button);
    }
    buttons->insertStretch(2);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(4);
    layout->addLayout(fields);
    layout->addLayout(buttons);
    connect(m_send, &QPushButton::clicked, this, [this] { Q_EMIT sendRequested(false); });
    connect(m_step, &QPushButton::clicked, this, [this] { Q_EMIT sendRequested(true); });
    connect(m_empty, &QPushButton::clicked, this, &RequestBar::emptyingRequested);
    retranslate();
}

void RequestBar::setAssignment(const Assignment &assignment)
{
    m_labels[1]->setVisible(assignment.entry == EntryPoint::Submit);
    m_fields[1]->setVisible(assignment.entry == EntryPoint::Submit);
}

Request RequestBar::request() const
{
    return {m_fields[0]->text(), m_fields[1]->text(), m_fields[2]->text()};
}

void RequestBar::setCanSend(bool canSend)
{
    m_send->setEnabled(canSend);
    m_step->setEnabled(canSend);
}

void RequestBar::focusSend()
{
    m_send->setFocus(Qt::ShortcutFocusReason);
}

void RequestBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void RequestBar::retranslate()
{
    m_send->setText(tr("Send"));
    m_send->setToolTip(tr("Run your code with this request in a new process"));
    m_step->setText(tr("Send and step"));
    m_step->setToolTip(tr("Start a process and pause it before each statement. Two can exist at a time."));
    m_empty->setText(tr("Empty tables"));
    m_empty->setToolTip(tr("End the processes and start again with a new database"));
}

} // namespace retrylab
