#include "pages/coding/processbar.h"

#include "handlers/report/traceevents.h"
#include "pages/coding/chipbutton.h"
#include "widgets/elidedlabel.h"
#include "widgets/theme.h"

#include <QHBoxLayout>
#include <QPainter>

namespace retrylab {

ProcessBar::ProcessBar(int process) : m_process(process), m_text(new ElidedLabel)
{
    QFont bold;
    bold.setBold(true);
    m_text->setFont(bold);
    m_text->setObjectName(QStringLiteral("tryProcess%1").arg(process + 1));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(8, 3, 3, 3);
    row->setSpacing(4);
    row->addWidget(m_text, 1);
    for (const char *name : {"tryStep", "tryContinue", "tryKill"}) {
        const QByteArray numbered = name + QByteArray::number(process + 1);
        auto *button = new ChipButton(numbered.constData(), ChipButton::Look::Plain);
        connect(button, &QPushButton::clicked, this,
                [this, action = StepAction(m_buttons.size())] { Q_EMIT actionRequested(action); });
        row->addWidget(button);
        m_buttons << button;
    }
    hide();
}

QString ProcessBar::stateText(const InteractiveRun::Attempt &attempt)
{
    switch (attempt.status.state) {
    case SteppedProcess::State::Running: return tr("running");
    case SteppedProcess::State::Paused: return tr("line %1").arg(attempt.line());
    case SteppedProcess::State::Sleeping: return tr("waiting");
    case SteppedProcess::State::Ended: break;
    }
    return attempt.wasKilled()            ? tr("killed")
           : attempt.exchange.hasResult() ? resultLabel(attempt.exchange)
                                          : missingResultLabel(attempt.exchange.entry, attempt.status.end);
}

void ProcessBar::showAttempt(const InteractiveRun::Attempt *attempt)
{
    setVisible(attempt != nullptr);
    if (!attempt)
        return;
    m_hasEnded = attempt->hasEnded();
    const QString name = tr("process %1").arg(attempt->number) +
                         (attempt->exchange.entry == EntryPoint::Relay ? QStringLiteral(" · relay()") : QString());
    const qint64 pid = attempt->status.progress.pid;
    m_text->setText(name + QStringLiteral(" · ") + stateText(*attempt) +
                    (pid > 0 ? QStringLiteral(" · PID %1").arg(pid) : QString()));
    const QStringList texts{tr("Step"), tr("Continue"), tr("Kill")};
    for (int i = 0; i < m_buttons.size(); ++i) {
        m_buttons[i]->setText(texts[i]);
        m_buttons[i]->setAccessibleName(name + QStringLiteral(": ") + texts[i]);
        m_buttons[i]->setEnabled(!m_hasEnded &&
                                 (StepAction(i) == StepAction::Kill || attempt->status.state != SteppedProcess::State::Sleeping));
        m_buttons[i]->setVisible(!m_hasEnded);
    }
    m_text->setMinimumHeight(m_buttons.constFirst()->sizeHint().height()); // So that the other bar stays where it is.
    update();
}

bool ProcessBar::focusStep()
{
    QPushButton &step = *m_buttons[int(StepAction::Step)];
    if (!step.isVisible() || !step.isEnabled())
        return false;
    step.setFocus();
    return true;
}

void ProcessBar::paintEvent(QPaintEvent *)
{
    const Colors &colors = colorsOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_hasEnded ? colors.window : m_process == 0 ? colors.transactionFill : colors.warnFill);
    painter.drawRoundedRect(rect(), 5, 5);
}

} // namespace retrylab
