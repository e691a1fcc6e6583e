#include "model/history/moment.h"

#include <atomic>
#include <utility>

namespace retrylab {

namespace {
std::atomic<quint64> lastFoldId = 0;
}

Moment::Moment(Experiment experiment) : Moment(std::move(experiment), ++lastFoldId) {}

Moment::Moment(Experiment experiment, quint64 fold)
    : m_experiment(std::move(experiment)), m_fold(fold), m_assessment(m_experiment)
{
}

void Moment::apply(const Event &event)
{
    if (event.kind == EventKind::RunStarted)
        *this = Moment(std::exchange(m_experiment, {}), m_fold);
    m_cutResults.before(event, *this);
    m_status.apply(event);
    applyToProcesses(event);
    applyToRows(event);
    assess(event);
    m_cutResults.after(event, *this);
}

/// The network and the workers come last, because the other parts read their state before the event.
void Moment::applyToProcesses(const Event &event)
{
    const WorkerStatus &worker = m_workers.at(event.worker);
    const WorkerStatus *sender = m_network.senderOf(event);
    m_assessment.ledger().apply(event, eventCount(), worker);
    m_faults.apply(event, m_experiment, worker);
    if (event.kind == EventKind::RequestSent && event.tryNo > 1) {
        const Client::State state = clients().value(event.client).state;
        if (state == Client::State::Answered || state == Client::State::GaveUp)
            m_faults.countResend();
    }
    m_files.apply(event, eventCount(), m_experiment, worker);
    m_clients.apply(event, m_experiment, sender ? *sender : worker);
    m_network.apply(event, m_experiment, worker,
                    event.kind == EventKind::RequestSent ? m_assessment.ledger().operationOf(*event.request) : -1);
    m_workers.apply(event, m_experiment, m_network, m_lostRows);
}

void Moment::applyToRows(const Event &event)
{
    RequestLedger &ledger = m_assessment.ledger();
    m_lostRows.apply(event, m_experiment);
    m_tables.apply(event, eventCount(), m_experiment, ledger, m_lostRows);
    m_services.apply(event, eventCount(), m_tables, m_workers.all(), ledger);
    if (event.kind == EventKind::RunStarted)
        m_services.attributeEarlierRows(m_tables, m_experiment.design, ledger);
}

void Moment::assess(const Event &event)
{
    m_assessment.apply(event, *this, m_status.isIntact && !damage().any());
    if (event.kind == EventKind::RunStarted || m_assessment.haveRowMarksChanged())
        m_lastChangeToMarks = eventCount();
    if (event.kind == EventKind::FileRead && m_faults.needsStateAfterKill())
        m_faults.setStateAfterKill(counts(), mails().size(), chargeCount(), m_assessment.judgement());
}

} // namespace retrylab
