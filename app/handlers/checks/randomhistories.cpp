#include "handlers/checks/randomhistories.h"

#include <QRandomGenerator>

namespace retrylab {

namespace {

class RandomHistoryGenerator
{
public:
    explicit RandomHistoryGenerator(const RandomHistorySetup &setup) : m_setup(setup), m_random(setup.seed)
    {
        if (setup.killPoints > 0)
            m_kinds << Kind::Kill << Kind::Kill;
        if (setup.writes > 0)
            m_kinds << Kind::WriteError;
        if (setup.preemptions > 0)
            m_kinds << Kind::Race;
        m_kinds << Kind::Send;
        if (setup.waits)
            m_kinds << Kind::Wait;
    }

    ProgramHistory next()
    {
        constexpr int kSteps = 3;
        m_sent.clear();
        ProgramHistory steps;
        for (int i = 0; i < kSteps; ++i)
            steps += anyStepsFor(anyRequest());
        return steps + ProgramHistory{{Kind::Send, m_sent.constFirst()}, {Kind::Send, m_sent.at(below(m_sent.size()))}};
    }

private:
    using Kind = ProgramStep::Kind;

    int below(qsizetype limit) { return m_random.bounded(int(limit)); }

    Request anyRequest()
    {
        const int scope = below(m_setup.variesScopes ? 2 : 1), rid = below(m_setup.variesIds ? 2 : 1);
        const int payload = m_setup.hasConflicts ? below(2) : rid;
        Request chosen = !m_sent.isEmpty() && below(3) == 0 ? m_sent[below(m_sent.size())] : m_setup.request(scope, rid, payload);
        if (!m_sent.contains(chosen))
            m_sent << chosen;
        return chosen;
    }

    ProgramHistory anyStepsFor(const Request &request)
    {
        switch (const Kind kind = m_kinds[below(m_kinds.size())]) {
        case Kind::Kill:
            return {ProgramStep{.kind = kind, .request = request, .point = below(m_setup.killPoints), .isReplyLost = true}};
        case Kind::WriteError: return {ProgramStep{kind, request, below(m_setup.writes)}};
        case Kind::Race: return {ProgramStep{kind, request, below(m_setup.preemptions), anyRequest()}};
        case Kind::Wait: return {ProgramStep{kind, {}, 1}, ProgramStep{Kind::Send, request}};
        default: return {ProgramStep{Kind::Send, request}};
        }
    }

    const RandomHistorySetup &m_setup;
    QRandomGenerator m_random;
    QList<Kind> m_kinds;
    QList<Request> m_sent;
};

} // namespace

QList<PlannedHistory> generateRandomHistories(const RandomHistorySetup &setup)
{
    constexpr int kHistories = 4;
    RandomHistoryGenerator generator(setup);
    QList<PlannedHistory> all;
    while (setup.killPoints + setup.writes + setup.preemptions > 0 && all.size() < kHistories)
        all.append({generator.next()});
    return all;
}

} // namespace retrylab
