#include "model/history/trafficscore.h"

#include <array>

namespace retrylab {

QSet<int> pendingRequests(const Moment &moment)
{
    QSet<int> pending;
    if (moment.hasEnded())
        return pending;
    const Assessment &assessment = moment.assessment();
    for (const Moment::Client &client : moment.clients()) {
        const bool isTrying = client.state == Moment::Client::State::Waiting || client.state == Moment::Client::State::BackingOff;
        const int index = isTrying ? assessment.indexOf(client.request) : -1;
        if (index >= 0 && assessment.at(index).verdict() != Verdict::Duplicate)
            pending << index;
    }
    for (int worker = 0; worker < moment.workers().size(); ++worker) {
        const WorkerStatus::Phase phase = moment.workers()[worker].phase;
        const int index = phase == WorkerStatus::Phase::AtStep || phase == WorkerStatus::Phase::Blocked
                              ? assessment.indexOfWorker(worker)
                              : -1;
        if (index < 0)
            continue;
        if (const Verdict verdict = assessment.at(index).verdict(); !tookEffectOnce(verdict) && verdict != Verdict::Duplicate)
            pending << index;
    }
    for (const Moment::Message &message : moment.outbox()) {
        const int index = message.row.sentAt ? -1 : assessment.indexOf({message.origin.scope, message.origin.rid, {}});
        if (index >= 0 && tookEffectOnce(assessment.at(index).verdict()))
            pending << index;
    }
    return pending;
}

bool isAcknowledgement(const Event &event)
{
    return event.kind == EventKind::Replied && event.reply->acknowledges() && !event.late && !event.lost;
}

TrafficScore scoreOf(const Moment &moment)
{
    const Assessment &assessment = moment.assessment();
    std::array<int, kVerdicts> counts{};
    const auto countOf = [&counts](Verdict verdict) -> int & { return counts[std::size_t(verdict)]; };
    if (moment.verdict() == Verdict::Corrupt) {
        countOf(Verdict::Corrupt) = assessment.requestCount();
    } else {
        for (const Verdict verdict : kAllVerdicts)
            countOf(verdict) = assessment.count(verdict);
        for (const int index : pendingRequests(moment))
            --countOf(assessment.at(index).verdict());
    }
    TrafficScore score{.once = countOf(Verdict::Once) + countOf(Verdict::OnceNoRecord),
                       .duplicate = countOf(Verdict::Duplicate),
                       .lost = countOf(Verdict::Lost),
                       .kills = moment.totals().kills,
                       .retries = moment.totals().retries,
                       .fsyncs = moment.totals().fsyncs,
                       .hasLostPower = moment.hasLostPower()};
    for (const Verdict verdict : kAllVerdicts) {
        if (countOf(verdict) > 0)
            score.verdict = score.requests == 0 ? verdict : worse(score.verdict, verdict);
        score.requests += countOf(verdict);
    }
    score.other = score.requests - score.once - score.duplicate - score.lost;
    return score;
}

} // namespace retrylab
