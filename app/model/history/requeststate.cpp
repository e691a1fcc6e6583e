#include "model/history/requeststate.h"

#include "model/history/moment.h"

#include <QBitArray>

#include <algorithm>

namespace retrylab {

namespace {

/// By RequestState. A duplicate is stored as its number of copies instead, and Rejected as NotDone.
constexpr QStringView kCellCodes = u"osfqapwunndgrhi2lbc";
static_assert(kCellCodes.size() == requestStateCount);

bool isTrying(const Moment::Client &client)
{
    return client.state == Moment::Client::State::Waiting || client.state == Moment::Client::State::BackingOff;
}

/// Whether a crash has left an effect that a retry cannot recognise, or a record that promises a missing effect.
bool isAtRisk(const Evidence &evidence, const RequestHistory &history, const Experiment &experiment)
{
    if (evidence.isWedged())
        return true;
    if (evidence.unsent > 0 && history.hasCrashedAfter(Counted::Mails) && !experiment.receiverRecognises)
        return true;
    if (evidence.records > evidence.inProgress) {
        const bool isUpToRelay = experiment.design.hasOutbox() &&
                                 std::ranges::any_of(history.attempts, [](const auto &one) { return one.message.has_value(); });
        const auto crashedAfterRecord = [isUpToRelay](const RequestHistory::Attempt &one) {
            return one.crashed && one.recordedAt >= 0 && one.message.has_value() == isUpToRelay;
        };
        return (!evidence.hasEveryJob() || evidence.lacksOutside()) && std::ranges::any_of(history.attempts, crashedAfterRecord);
    }
    const Design &retry = experiment.designOfTry(2);
    return (history.hasCrashedAfter(Counted::Jobs) && retry.steps.contains(Step::InsertJob)) ||
           history.hasCrashedAfter(Counted::Mails) ||
           (history.hasCrashedAfter(Counted::Charges) && !retry.steps.contains(Step::ChargeWithKey));
}

RequestCell duplicatedCell(const RequestAssessment &request)
{
    return {RequestState::Duplicated, quint8(std::clamp(request.judgement.copies, 2, RequestCell::maxCopies))};
}

RequestState stateOfCompleted(const RequestAssessment &request, bool isShared)
{
    if (request.evidence.unsent > 0)
        return RequestState::Unsent;
    if (!request.evidence.acknowledged || (request.hasGivenUp && !isShared)) // A reply may have come too late.
        return RequestState::Unanswered;
    switch (request.judgement.qualifier) {
    case Qualifier::Uncertain: return RequestState::Uncertain;
    case Qualifier::Repaired: return RequestState::Repaired;
    default: return request.wasKilled ? RequestState::Survived : RequestState::Once;
    }
}

RequestCell finishedCell(const RequestAssessment &request, const Experiment &experiment)
{
    if (request.isCorrectlyRefused() && !experiment.isTraffic())
        return {RequestState::Rejected};
    switch (request.verdict()) {
    case Verdict::Once:
    case Verdict::OnceNoRecord: return {stateOfCompleted(request, experiment.sharedRequest)};
    case Verdict::Nothing:
        return {request.evidence.robbed ? RequestState::Deleted
                : request.hasGivenUp    ? RequestState::GaveUp
                                        : RequestState::NotDone};
    case Verdict::Half: return {RequestState::HalfDone};
    case Verdict::ReusedId: return {RequestState::ReusedId};
    case Verdict::Duplicate:
        return request.judgement.otherHarms.contains(Verdict::Lost) ? RequestCell{RequestState::DuplicatedAndLost}
                                                                    : duplicatedCell(request);
    case Verdict::Lost: return {RequestState::Lost};
    case Verdict::Corrupt: break;
    }
    return {RequestState::Corrupt};
}

/// The requests that a client or a process is still working on.
QList<int> activeRequests(const Moment &moment)
{
    const Assessment &assessment = moment.assessment();
    QList<int> active;
    QBitArray isListed(assessment.requestCount());
    const auto add = [&](int index) {
        if (index >= 0 && !isListed.testBit(index)) {
            isListed.setBit(index);
            active << index;
        }
    };
    for (const Moment::Client &client : moment.clients()) {
        if (isTrying(client))
            add(assessment.indexOf(client.request));
    }
    for (const Moment::OnItsWay &message : moment.onTheWay())
        add(message.operation >= 0 ? assessment.indexOfOperation(message.operation) : assessment.indexOf(message.request));
    for (int worker = 0; worker < moment.workers().size(); ++worker) {
        if (moment.workers()[worker].isWorking())
            add(assessment.indexOfWorker(worker));
    }
    for (const Moment::Message &message : moment.outbox()) {
        if (!message.row.sentAt)
            add(assessment.indexOf(message.origin));
    }
    return active;
}

/// Nothing that is still under way can change the request's verdict for the better.
bool isDecided(const RequestAssessment &request)
{
    return request.verdict() == Verdict::Duplicate || request.evidence.undone ||
           (request.verdict() == Verdict::Lost && request.evidence.isWedged());
}

} // namespace

QSet<int> pendingRequests(const Moment &moment)
{
    QSet<int> pending;
    for (const int index : moment.hasEnded() ? QList<int>() : activeRequests(moment)) {
        if (!isDecided(moment.assessment().requests()[index]))
            pending << index;
    }
    return pending;
}

int startOfActiveRequests(const Moment &moment)
{
    const QList<int> active = activeRequests(moment);
    if (active.isEmpty())
        return moment.eventCount();
    const Request &oldest = moment.assessment().requests()[*std::min_element(active.begin(), active.end())].request;
    const RequestLedger &ledger = moment.assessment().ledger();
    return ledger.tally(ledger.operationOf(oldest)).sentAt;
}

QList<RequestCell> requestCells(const Moment &moment)
{
    const Assessment &assessment = moment.assessment();
    QList<RequestCell> cells(assessment.requestCount(), {RequestState::Corrupt});
    if (moment.verdict() == Verdict::Corrupt)
        return cells;
    std::ranges::transform(assessment.requests(), cells.begin(),
                           [&moment](const RequestAssessment &one) { return finishedCell(one, moment.experiment()); });
    for (const int index : moment.hasEnded() ? QList<int>() : activeRequests(moment)) {
        if (cells[index].state == RequestState::DuplicatedAndLost) // Its missing effect may still come.
            cells[index] = duplicatedCell(assessment.requests()[index]);
        if (isDecided(assessment.requests()[index]))
            continue;
        const bool isRisky = isAtRisk(assessment.requests()[index].evidence, assessment.history(index), moment.experiment());
        const bool awaitsRelay = cells[index].state == RequestState::Unsent && assessment.requests()[index].evidence.acknowledged;
        cells[index] = {isRisky ? RequestState::AtRisk : awaitsRelay ? RequestState::Unsent : RequestState::InProgress};
    }
    for (const Moment::Client &client : moment.clients()) {
        const int index = isTrying(client) ? assessment.indexOf(client.request) : -1;
        if (index < 0 || cells[index].state != RequestState::InProgress)
            continue;
        const RequestAssessment &request = assessment.requests()[index];
        const bool wasCut = moment.cut() ? assessment.history(index).powerCutAt >= 0 : moment.hasLostPower();
        const bool hasFailed = request.wasRetried || request.wasKilled || wasCut ||
                               client.state == Moment::Client::State::BackingOff;
        if (hasFailed && (client.tryNo < moment.experiment().policy.tries || (wasCut && request.wasRetried)))
            cells[index] = {RequestState::AwaitingRetry};
    }
    return cells;
}

QString encodeCells(const QList<RequestCell> &cells)
{
    QString text;
    for (const RequestCell &cell : cells)
        text += cell.state == RequestState::Duplicated ? QChar(u'0' + cell.copies) : kCellCodes[int(cell.state)];
    return text;
}

std::optional<QList<RequestCell>> decodeCells(QStringView text)
{
    QList<RequestCell> cells;
    for (const QChar code : text) {
        if (code >= u'2' && code <= u'9')
            cells.append({RequestState::Duplicated, quint8(code.digitValue())});
        else if (kCellCodes.contains(code))
            cells.append({RequestState(kCellCodes.lastIndexOf(code))});
        else
            return std::nullopt;
    }
    return cells;
}

} // namespace retrylab
