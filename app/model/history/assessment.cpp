#include "model/history/assessment.h"

#include "model/history/lossdiagnosis.h"
#include "model/history/moment.h"
#include "model/history/trafficscore.h"
#include "model/history/repeatdiagnosis.h"

namespace retrylab {

namespace {

Qualifier qualifierOf(Verdict verdict, bool mayHaveMoreRows, bool wasCorrected)
{
    if (mayHaveMoreRows && verdict != Verdict::Duplicate && verdict != Verdict::Corrupt)
        return Qualifier::Uncertain;
    return wasCorrected && tookEffectOnce(verdict) ? Qualifier::Repaired : Qualifier::None;
}

} // namespace

QList<Cause> RequestAssessment::causesOf(Verdict harm) const
{
    QList<Cause> own = causes;
    own.removeIf([harm](const Cause &cause) { return cause.harm != harm; });
    return own;
}

void Assessment::apply(const Event &event, const Moment &now, bool isIntact)
{
    m_eventIndex += event.whole ? 0 : 1; // Otherwise it is merged into the previous event.
    m_isIntact = isIntact;
    m_changed.clear();
    m_haveRowMarksChanged = false;
    if (event.kind == EventKind::RunStarted && !now.clients().isEmpty())
        findUnattributedRows(now);
    for (const int operation : m_ledger.takeChanged())
        m_changed.append(track(operation, event, now));
    if (event.kind == EventKind::RequestSent)
        noteAttempt(event, now);
    if (event.kind == EventKind::RunEnded) {
        for (const int index : m_byVerdict[std::size_t(Verdict::Lost)].keys())
            m_requests[index].wasLost = true;
    }
    if (m_uncertain > 0 && event.changes && event.kind != EventKind::StepDone) { // They may have been deleted or claimed.
        findUnattributedRows(now);
        for (int index = 0; index < m_requests.size(); ++index) {
            if (m_requests[index].matchesUnattributedRow && !matchesUnattributedRow(m_requests[index].request, now)) {
                m_requests[index].matchesUnattributedRow = false;
                --m_uncertain;
                m_changed.append(index);
            }
        }
    }
    m_histories.apply(event, m_eventIndex, now, m_ledger, m_changed);
    if (event.kind == EventKind::Killed && !event.powerCut && event.tryNo > 0 && indexOfWorker(event.worker) >= 0)
        m_requests[indexOfWorker(event.worker)].wasKilled = true;
    if (const int index = event.kind == EventKind::ClientGaveUp ? indexOf(now.clients()[event.client].request) : -1; index >= 0)
        m_requests[index].hasGivenUp = !now.clients()[event.client].hasResult;
    if (const int index = isAcknowledgement(event) ? indexOf(*event.request) : -1; index >= 0) // It was sent again later.
        m_requests[index].hasGivenUp = false;
    std::ranges::sort(m_changed);
    m_changed.erase(std::unique(m_changed.begin(), m_changed.end()), m_changed.end());
    for (const int index : std::as_const(m_changed))
        reassess(index);
}

int Assessment::track(int operation, const Event &event, const Moment &now)
{
    if (const int known = m_histories.indexOf(operation); known >= 0)
        return known;
    const int index = m_histories.add(operation, event.request->rid, m_ledger.tally(operation));
    RequestAssessment &added = m_requests.emplace_back();
    added.request = *event.request;
    added.client = event.client;
    added.matchesUnattributedRow = matchesUnattributedRow(added.request, now);
    m_uncertain += added.matchesUnattributedRow ? 1 : 0;
    addToTotals(index, 1);
    return index;
}

void Assessment::noteAttempt(const Event &event, const Moment &now)
{
    const int index = indexOf(*event.request);
    if (index < 0 || event.tryNo < 2 || m_ledger.tally(m_histories.operation(index)).sentAt == now.eventCount())
        return;
    RequestAssessment &own = m_requests[index];
    own.wasRetried = true;
    const Moment::Client &client = now.clients()[event.client];
    const bool hadResult = client.reply && client.reply->acknowledges() && indexOf(client.by.request) == index;
    if (hadResult && own.verdict() == Verdict::Lost) // A scripted retry, which comes before the end of the run.
        own.wasLost = true;
}

void Assessment::findUnattributedRows(const Moment &now)
{
    const auto isUnattributed = [](const auto &entry) { return entry.seenAt <= 1 && !entry.origin.hasKey(); };
    m_unattributedJobs.clear();
    m_unattributedMails.clear();
    for (const Moment::Job &job : now.jobs()) {
        if (isUnattributed(job))
            m_unattributedJobs.insert(job.row.payload);
    }
    for (const Moment::Mail &mail : now.mails()) {
        if (isUnattributed(mail))
            m_unattributedMails.insert({mail.row.recipient, mail.row.text});
    }
}

bool Assessment::matchesUnattributedRow(const Request &request, const Moment &now) const
{
    return m_unattributedMails.contains({request.scope, request.payload}) ||
           (!m_unattributedJobs.isEmpty() && m_unattributedJobs.contains(now.experiment().design.jobPayload(request.payload, 0)));
}

RequestAssessment Assessment::assess(RequestAssessment request, const RequestLedger::Tally &tally, bool mayComplete) const
{
    request.evidence = m_ledger.evidence(tally);
    request.evidence.abandoned = tally.inProgress > 0 && !mayComplete;
    request.rows = {request.evidence.items > 1 ? 0 : request.evidence.jobs, tally.records};
    for (int item = 0; request.evidence.items > 1 && item < request.evidence.items; ++item)
        request.rows.jobs += tally.jobs.of(item);
    request.refunds = tally.refunds;
    request.addedCharges = tally.addedCharges;
    const Verdict verdict = judge(request.evidence);
    const bool wasCorrected = tally.refunds + tally.addedCharges > 0 || request.wasLost;
    request.judgement = {verdict, qualifierOf(verdict, request.matchesUnattributedRow, wasCorrected)};
    request.judgement.otherHarms = harmsOf(request.evidence).mid(1);
    if (verdict == Verdict::Duplicate)
        request.judgement.copies = int(decisive(request.evidence).number);
    request.causes.clear();
    return request;
}

void Assessment::reassess(int index)
{
    addToTotals(index, -1);
    RequestAssessment &own = m_requests[index];
    const bool wasAbandoned = own.evidence.abandoned, wasLost = own.verdict() == Verdict::Lost;
    const RequestLedger::Tally &tally = m_ledger.tally(m_histories.operation(index));
    // Without a lease or a way to resume, only the attempt that reserved the key can complete its record.
    const auto holdsKey = [](const RequestHistory::Attempt &attempt) {
        return attempt.reservedAt >= 0 && attempt.recordedAt < 0 && attempt.interruptedAt < 0;
    };
    const bool mayComplete = tally.inProgress > 0 && m_histories.isActive(index) &&
                             (m_ledger.canResume() || std::ranges::any_of(m_histories.history(index).attempts, holdsKey));
    own = assess(own, tally, mayComplete);
    const bool wasUnrecorded = own.hasUnrecordedJob;
    own.hasUnrecordedJob = own.verdict() == Verdict::Half && own.evidence.records == 0 &&
                           m_histories.history(index).hasCrashedAfter(Counted::Jobs);
    m_haveRowMarksChanged |= own.evidence.abandoned != wasAbandoned || own.hasUnrecordedJob != wasUnrecorded ||
                             (own.verdict() == Verdict::Lost) != wasLost;
    own.causes = diagnose(index);
    addToTotals(index, 1);
}

QList<Cause> Assessment::diagnose(int index) const
{
    const RequestAssessment &own = m_requests[index];
    QList<Cause> causes;
    for (const Verdict harm : own.harms()) {
        if (harm == Verdict::Duplicate)
            causes += duplicateCauses(history(index), own.evidence);
        else if (harm == Verdict::ReusedId)
            causes += causesOfReuse(index);
        else
            causes += diagnoseIncomplete(history(index), own.evidence, m_isServiceDown);
    }
    return causes;
}

QList<Cause> Assessment::causesOfReuse(int index) const
{
    const RequestHistory &own = history(index);
    const RequestHistory earlierRun{.rid = {}, .hasEarlierEffects = true};
    for (const RequestHistory::Attempt &attempt : own.attempts) {
        const RequestKey key{m_requests[index].request.scope, attempt.rid};
        const int owner = m_histories.indexOf(m_ledger.operations().ownerOf(key));
        if (m_ledger.operations().isReusedBy(key, m_histories.operation(index)))
            return diagnoseReuse(own, owner < 0 ? earlierRun : history(owner), attempt.rid);
    }
    return diagnoseReuse(own, earlierRun, own.rid);
}

void Assessment::addToTotals(int index, int sign)
{
    const RequestAssessment &own = std::as_const(m_requests)[index];
    const auto verdict = std::size_t(own.verdict());
    if (own.isCorrectlyRefused())
        m_refused += sign;
    else if (sign > 0)
        m_byVerdict[verdict].insert(index, true);
    else
        m_byVerdict[verdict].remove(index);
    for (const Verdict harm : own.harms())
        m_harmCounts[std::size_t(harm)] += sign;
    for (const Cause &cause : own.causes)
        m_causes.add(cause, sign);
    if (own.verdict() == Verdict::Duplicate && (m_duplicatesByCopies[own.judgement.copies] += sign) == 0)
        m_duplicatesByCopies.remove(own.judgement.copies);
    m_unrecorded += own.hasUnrecordedJob ? sign : 0;
    m_awaitingRelay += own.awaitsRelay() ? sign : 0;
    m_unanswered += tookEffectOnce(own.verdict()) && !own.evidence.acknowledged ? sign : 0;
    m_recoveredLosses += own.isRecoveredLoss() ? sign : 0;
    m_refunds += sign * own.refunds;
    m_addedCharges += sign * own.addedCharges;
}

Verdict Assessment::verdict() const
{
    if (!m_isIntact)
        return Verdict::Corrupt;
    std::optional<Verdict> worst;
    for (const Verdict one : kAllVerdicts) {
        if (count(one) > 0)
            worst = worse(worst.value_or(one), one);
    }
    return worst.value_or(Verdict::Nothing);
}

Judgement Assessment::judgement() const
{
    const Verdict worst = verdict();
    const bool wasCorrected = m_refunds + m_addedCharges + m_recoveredLosses > 0;
    Judgement result{worst, qualifierOf(worst, m_uncertain > 0, wasCorrected)};
    if (worst == Verdict::Duplicate)
        result.copies = m_duplicatesByCopies.size() == 1 ? m_duplicatesByCopies.firstKey() : Judgement::variousCopies;
    for (const Verdict harm : kHarms) {
        if (m_isIntact && harm != worst && harmCount(harm) > 0)
            result.otherHarms.insert(harm);
    }
    return result;
}

RequestAssessment Assessment::at(int index) const
{
    RequestAssessment request = m_requests.value(index);
    if (!m_isIntact) {
        request.evidence.intact = false;
        request.judgement = Verdict::Corrupt;
        request.causes.clear();
    }
    return request;
}

RequestAssessment Assessment::of(const Request &request) const
{
    const int index = indexOf(request);
    if (index >= 0 || !m_isIntact)
        return at(index);
    return assess({request}, m_ledger.tally(m_ledger.operationOf(request)), false);
}

RequestAssessment Assessment::worst() const
{
    const QMap<int, bool> &requests = m_byVerdict[std::size_t(verdict())];
    return at(requests.isEmpty() ? 0 : requests.firstKey());
}

QList<CauseCount> Assessment::causeCounts(std::optional<Verdict> harm) const
{
    return m_isIntact ? m_causes.counts(harm) : QList<CauseCount>();
}

qint64 Assessment::recordsOf(const RecordRow &record) const
{
    return m_ledger.tally(ownerOf(record)).records;
}

bool Assessment::isAbandoned(const RecordRow &record) const
{
    const int index = indexOf(ownerOf(record));
    return index >= 0 && m_requests[index].evidence.abandoned;
}

bool Assessment::isUnrecorded(const Origin &job) const
{
    const int index = m_unrecorded > 0 ? indexOf(job) : -1;
    return index >= 0 && m_requests[index].hasUnrecordedJob;
}

int Assessment::copiesOf(Counted what, const Origin &origin) const
{
    const RequestLedger::Tally &tally = m_ledger.tally(origin);
    switch (what) {
    case Counted::Jobs: return int(tally.jobs.of(origin.item));
    case Counted::Mails: return int(tally.mails);
    case Counted::Charges: return int(tally.charges);
    }
    return 0;
}

} // namespace retrylab
