#include "pages/lecture/presenting/whatiflog.h"

#include "export/lecture/settingstext.h"
#include "model/history/timeline.h"
#include "pages/lab/presentation/captionbar.h"

namespace retrylab {

WhatIfLog::News WhatIfLog::update(const Timeline &live)
{
    const bool wasPlanned = m_actions.isEmpty();
    m_actions = m_log.update(live.experiment(), live.events());
    const bool hadLostPower = std::exchange(m_hasLostPower, live.latest().hasLostPower());
    return {.hasFirstAction = wasPlanned && !m_actions.isEmpty(), .hasLostPower = m_hasLostPower && !hadLostPower};
}

QString WhatIfLog::actionsText() const
{
    return m_actions.isEmpty() ? QString() : CaptionBar::tr("Manually: %1").arg(actionSequenceText(m_actions));
}

QStringList WhatIfLog::changes(const Experiment &plan, Experiment tried)
{
    tried.emptyFirst = plan.emptyFirst;
    QStringList changes = changedSettings(plan, tried);
    if (changes.isEmpty())
        changes = differingSettings(tried, plan);
    if (changes.isEmpty() && tried.cutOutcome != plan.cutOutcome)
        changes << CaptionBar::tr("Another outcome of the power cut");
    if (takesMessages(plan.schedule) && tried.schedule.isEmpty()) // Another design or fault drops the schedule.
        changes << CaptionBar::tr("Without the slide’s message faults");
    return changes;
}

} // namespace retrylab
