#include "pages/lab/state/experimentmodel.h"

#include "model/experiment/clientmode.h"
#include "model/experiment/tellinggap.h"

#include <tuple>
#include <utility>

namespace retrylab {

Experiment ExperimentModel::defaults()
{
    Experiment experiment;
    experiment.design = *findDesign(u"effect-first");
    experiment.fault.place = FaultPlace::beforeStep(tellingGap(experiment.design));
    return experiment;
}

void ExperimentModel::set(const Experiment &experiment)
{
    m_current = experiment;
    Q_EMIT changed(m_current);
}

void ExperimentModel::edit(const std::function<void(Experiment &)> &change)
{
    Experiment next = m_current;
    change(next);
    next.cutOutcome = 0;
    if (next.fault.place || !next.fault.losesReply) // A saved run can combine faults, but the controls choose one.
        next.fault = next.fault.crashAt(next.fault.place);
    if (next.fault.target == m_current.fault.target && m_current.fault.target == defaultTarget(m_current))
        next.fault.target = defaultTarget(next);
    // A schedule names particular workers and steps, so it is only valid while these stay the same.
    const auto shape = [](const Experiment &e) {
        return std::tie(e.design, e.retryDesign, e.clients, e.workers, e.sharedRequest, e.fault.place, e.fault.losesReply);
    };
    if (!next.schedule.isEmpty() && shape(next) != shape(m_current))
        next.forgetSchedule();
    set(next);
    Q_EMIT edited(m_current);
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the menu that owns the design may be rebuilt.
void ExperimentModel::chooseDesign(Design design)
{
    if (isTryingOut())
        goBack();
    edit([&design](Experiment &experiment) { changeDesign(experiment, design); });
}

void ExperimentModel::dropSchedule()
{
    edit([](Experiment &experiment) { experiment.forgetSchedule(); });
}

void ExperimentModel::setOwnDesigns(const QList<Design> &designs)
{
    const bool staysEmpty = m_ownDesigns.isEmpty() && designs.isEmpty(); // The usual start, which need not refill the menus.
    m_ownDesigns = designs;
    if (!staysEmpty)
        Q_EMIT ownDesignsChanged(designs);
    Experiment updated = m_current;
    updateDesigns(updated, designs);
    if (updated != m_current)
        edit([&updated](Experiment &experiment) { experiment = updated; });
}

void ExperimentModel::borrow(const Experiment &experiment, const Origin &origin)
{
    m_loan = Loan{own(), origin};
    Q_EMIT originChanged();
    set(experiment);
}

void ExperimentModel::tryOut(const Experiment &experiment, const Origin &origin)
{
    if (isTryingOut())
        m_loan->origin = origin;
    else
        m_loan = Loan{own(), origin, m_current, m_loan ? m_loan->origin : Origin()};
    Q_EMIT originChanged();
    set(experiment);
}

void ExperimentModel::goBack()
{
    if (!hasBorrowedBefore())
        return giveBack();
    const Loan loan = *m_loan;
    borrow(*loan.earlier, loan.earlierOrigin);
}

void ExperimentModel::giveBack()
{
    const std::optional<Loan> loan = std::exchange(m_loan, std::nullopt);
    if (!loan)
        return;
    Q_EMIT originChanged();
    set(loan->own);
    Q_EMIT edited(m_current);
}

} // namespace retrylab
