// The experiment that the page "Kill a process" is set to: the user's own, or one that is borrowed.
#include "designcode/codepanel.h"
#include "experiment/tellinggap.h"
#include "killpage/choicebar.h"
#include "killpage/designguide.h"
#include "killpage/experimentpanel.h"
#include "killpage/labview.h"
#include "killpage/racebar.h"
#include "killpage/raildeck.h"
#include "killpage/timelinepanel.h"
#include "rail/fileopstrip.h"

#include <QVBoxLayout>

#include <tuple>
#include <utility>

namespace retrylab {

Experiment LabView::usual()
{
    Experiment experiment;
    experiment.design = *findDesign(u"effect-first");
    experiment.killGap = tellingGap(experiment.design);
    return experiment;
}

/// Only when it is opened: its fields would cost every start of the window almost a tenth of its time.
void LabView::fillDrawer()
{
    m_fields = new ExperimentPanel;
    m_fields->setOwnDesigns(m_ownDesigns);
    m_fields->setExperiment(m_experiment);
    auto *layout = new QVBoxLayout(m_drawer);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_fields);
    connect(m_fields, &ExperimentPanel::changed, this, &LabView::takeChange);
}

const Experiment &LabView::ownExperiment() const
{
    return m_own ? m_own->first : m_experiment;
}

void LabView::setExperiment(const Experiment &experiment)
{
    m_experiment = experiment;
    if (m_fields)
        m_fields->setExperiment(experiment);
    m_story->race().setSchedule(experiment.schedule);
    showExperiment(experiment);
}

void LabView::borrow(const Experiment &experiment, const std::function<QString()> &from)
{
    showLive(); // First: the steps are to be those of the experiment, not of the last run.
    borrowSettings(experiment, from);
}

/// The run on the page stays.
void LabView::borrowSettings(const Experiment &experiment, const std::function<QString()> &from)
{
    m_own = {ownExperiment(), from};
    compareWith({}); // What was compared was something else.
    m_choices->setBorrowedFrom(from());
    m_choices->setLeadsToAdvice(false);
    setExperiment(experiment);
}

void LabView::advise()
{
    auto *guide = findChild<DesignGuide *>();
    if (!guide) {
        guide = new DesignGuide(this);
        connect(guide, &DesignGuide::designWanted, this, [this](const Design &design) {
            giveBack();
            change([&design](Experiment &experiment) { changeDesign(experiment, design); });
        });
        connect(guide, &DesignGuide::caseWanted, this, [this, guide](const Experiment &experiment) {
            guide->hide(); // It would cover the run; its answers stay.
            Q_EMIT caseWanted(experiment, [] { return tr("Which design should I use?"); });
            m_choices->setLeadsToAdvice(true);
        });
    }
    guide->show();
    guide->raise();
    guide->activateWindow();
}

void LabView::compareWith(const std::optional<Design> &other)
{
    m_rails->setOther(other);
    m_cases->setOther(other);
    showParts();
}

void LabView::giveBack()
{
    if (!m_own)
        return;
    const Experiment own = std::exchange(m_own, std::nullopt)->first;
    m_choices->setBorrowedFrom({});
    setExperiment(own);
    Q_EMIT experimentChanged(own);
}

void LabView::setOwnDesigns(const QList<Design> &own)
{
    m_ownDesigns = own;
    if (m_fields)
        m_fields->setOwnDesigns(own);
    m_choices->setOwnDesigns(own);
    m_rails->setOwnDesigns(own);
    Experiment now = m_experiment;
    updateDesigns(now, own);
    if (now != m_experiment)
        takeChange(now);
}

bool LabView::isValid() const
{
    return problem().isEmpty();
}

QString LabView::problem() const
{
    return m_fields ? m_fields->problem() : m_experiment.problem();
}

void LabView::showExperiment(const Experiment &experiment)
{
    m_choices->setExperiment(experiment);
    m_rails->setExperiment(experiment);
    m_fileOps->setExperiment(experiment);
    m_code->setExperiment(experiment);
    m_cases->setBase(experiment);
    showHeading();
    showHeadline(shown().at(m_position));
}

void LabView::takeChange(const Experiment &experiment)
{
    // A schedule is of these workers with these steps; in other ones it would have no place.
    const auto key = [](const Experiment &e) {
        return std::tuple(e.design, e.retryDesign, e.clients, e.workers, e.sharedRequest, e.killGap, e.killOp);
    };
    const bool fits = experiment.schedule.isEmpty() || key(experiment) == key(m_experiment);
    m_experiment = experiment;
    if (!fits)
        return dropSchedule();
    if (m_sumsUp && !m_isLive)
        showLive(); // What was summed up is of other settings.
    showExperiment(experiment);
    if (const Moment &now = shown().latest(); now.clients().isEmpty()) // Else it is of a run, and stays.
        showWhy(now);
    Q_EMIT experimentChanged(experiment);
}

void LabView::change(const std::function<void(Experiment &)> &how)
{
    Experiment changed = experiment();
    how(changed);
    if (m_fields)
        m_fields->setExperiment(changed);
    takeChange(changed);
}

void LabView::dropSchedule()
{
    Experiment without = experiment();
    without.forgetSchedule();
    setExperiment(without);
    Q_EMIT experimentChanged(without);
}

void LabView::setKillPoint(std::optional<int> gap, std::optional<int> op)
{
    change([&](Experiment &experiment) {
        experiment.killGap = gap;
        experiment.killOp = op;
        experiment.relayKillGap.reset(); // One death a run.
    });
}

void LabView::setRelayKillPoint(std::optional<int> gap)
{
    change([&](Experiment &experiment) {
        experiment.relayKillGap = gap;
        if (gap) {
            experiment.killGap.reset();
            experiment.killOp.reset();
        }
    });
}

} // namespace retrylab
