#include "pages/coding/servicebar.h"

#include "support/i18n/contexts.h"

#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace retrylab {

using namespace Qt::StringLiterals;

ServiceBar::ServiceBar() : m_run(new QPushButton), m_step(new QPushButton), m_label(new QLabel), m_mode(new QComboBox)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    for (const auto &[button, name] : {std::pair(m_run, u"tryRelay"_s), std::pair(m_step, u"tryRelayAndStep"_s)}) {
        button->setObjectName(name);
        button->setAutoDefault(true); // Enter presses it while it has the focus.
        row->addWidget(button);
    }
    m_mode->setObjectName(u"tryService"_s);
    m_mode->addItems(QStringList(int(ServiceMode::Down) + 1));
    m_mode->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_label->setBuddy(m_mode);
    row->addWidget(m_label);
    row->addWidget(m_mode, 1);

    connect(m_run, &QPushButton::clicked, this, [this] { Q_EMIT relayRequested(false); });
    connect(m_step, &QPushButton::clicked, this, [this] { Q_EMIT relayRequested(true); });
    connect(m_mode, &QComboBox::activated, this, [this](int index) { Q_EMIT modeChosen(ServiceMode(index)); });
}

void ServiceBar::setAssignment(const Assignment &assignment)
{
    m_assignment = &assignment;
    setVisible(assignment.service.has_value());
    m_run->setVisible(assignment.hasRelay);
    m_step->setVisible(assignment.hasRelay);
    retranslate();
}

void ServiceBar::showMode(ServiceMode mode)
{
    m_mode->setCurrentIndex(int(mode));
}

void ServiceBar::setCanStart(bool canStart)
{
    m_run->setEnabled(canStart);
    m_step->setEnabled(canStart);
}

void ServiceBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QWidget::changeEvent(event);
}

void ServiceBar::retranslate()
{
    m_run->setText(tr("Run relay"));
    m_run->setToolTip(tr("Run one pass of relay() in a new process"));
    m_step->setText(tr("Step relay"));
    m_step->setToolTip(tr("Start a pass of relay() and pause it before each statement"));
    m_label->setText(m_assignment->service ? ProgramText::tr(m_assignment->service->name) : QString());
    m_mode->setAccessibleName(m_label->text());
    m_mode->setToolTip(tr("How the service treats the next calls. A call that gets no reply raises services.Timeout."));
    const QStringList modes{tr("works"), tr("loses the next reply"), tr("down")};
    for (int i = 0; i < modes.size(); ++i)
        m_mode->setItemText(i, modes[i]);
}

} // namespace retrylab
