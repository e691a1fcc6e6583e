#include "ui/pages/lab/consistency/runtruth.h"

#include <QJsonDocument>
#include <QSqlDatabase>
#include <QSqlQuery>

#include <algorithm>

namespace retrylab::consistency {

namespace {

bool keepsRecords(const Design &design)
{
    return design.uses(StepTarget::Records) || design.usesCache() || design.hasKeyedJobs();
}

QString canonicalPayload(const QString &payload)
{
    const QJsonDocument json = QJsonDocument::fromJson(payload.toUtf8());
    return json.isNull() ? payload : QString::fromUtf8(json.toJson(QJsonDocument::Compact));
}

} // namespace

QString nameOf(Ending ending)
{
    return QStringList{"once", "repaired", "not done", "half", "reused ID", "duplicate", "lost", "corrupt"}.at(int(ending));
}

RunTruth::RunTruth(const Experiment &experiment, std::span<const Event> events) : m_experiment(experiment), m_events(events)
{
    m_startedEmpty = experiment.emptyFirst; // A repeated run has that setting too, but restores the original's rows.
    for (int index = 0; index < int(events.size()); ++index) {
        apply(events[index], index);
        if (events[index].changes)
            applyRows(events[index], index);
        if (events[index].outside)
            applyServices(*events[index].outside, index);
        m_counts.append({m_tables["jobs"].size(), m_tables["requests"].size()});
        if (index == 0)
            m_startedEmpty &= std::ranges::all_of(m_tables, &Table::isEmpty);
    }
    const Design &first = experiment.design, &later = experiment.designOfTry(2);
    m_isDecidable &= keepsRecords(first) == keepsRecords(later) && first.hasKeyedJobs() == later.hasKeyedJobs();
    for (const Table &rows : std::as_const(m_tables))
        m_isDecidable &= std::ranges::none_of(rows, [](const StoredRow &row) { return row.request.isEmpty(); });
}

QString RunTruth::requestOf(const Request &request) const
{
    const QString name = canonicalPayload(request.payload) + u' ' + request.reference();
    return m_aliases.value(name, name);
}

QString RunTruth::recordedRequest(const QString &key) const
{
    const Table records = table("requests");
    const auto found = std::ranges::find(records, key, &StoredRow::key);
    return found == records.end() ? QString() : found->request;
}

void RunTruth::applySend(const Event &event, int index)
{
    const Request &request = *event.request;
    QList<Request> &sent = m_sentByClient[event.client];
    const bool setsValue = eitherDesign([](const Design &design) { return design.steps.contains(Step::SetValue); });
    const bool namesOriginal = event.wish && !setsValue && sent.contains(*event.wish);
    const auto retried = std::find_if(sent.crbegin(), sent.crend(), [&](const Request &one) {
        return one.scope == request.scope && canonicalPayload(one.payload) == canonicalPayload(request.payload) &&
               (!namesOriginal || one == *event.wish);
    });
    if (event.tryNo > 1 && !m_requests.contains(requestOf(request)) && retried != sent.crend() &&
        (!setsValue || retried == sent.crbegin())) {
        const bool isTaken = std::ranges::any_of(m_tables, [&](const Table &rows) { // By an earlier run.
            return std::ranges::any_of(rows, [&](const StoredRow &row) { return row.request == requestOf(request); });
        });
        m_isDecidable &= !isTaken;
        if (!isTaken)
            m_aliases.insert(requestOf(request), requestOf(*retried));
    }
    sent << request;
    RequestState &state = m_requests[requestOf(request)];
    state.clients << event.client;
    if (++state.sends == 1)
        state.firstSent = index;
    m_hasEnded = false;
}

void RunTruth::apply(const Event &event, int index)
{
    const QString request = event.request ? requestOf(*event.request) : QString();
    const bool endsWithReply = !m_experiment.messages && !m_experiment.designOfTry(event.tryNo).worksAfterReply();
    switch (event.kind) {
    case EventKind::RequestSent: applySend(event, index); break;
    case EventKind::RequestReceived:
        m_hasEnded = false; // A delayed request can arrive after the end.
        if (!event.relay) {
            endAttempt(event.worker, index);
            m_attemptOfWorker[event.worker] = int(m_attempts.size());
            m_attempts.append({request, event.request->rid, event.worker, event.client, event.tryNo, index});
        }
        break;
    case EventKind::StepDone: {
        const bool isLast = event.step + 1 == m_experiment.designOfTry(event.tryNo).steps.size() || !event.facts->error.isEmpty();
        if (!event.relay && isLast && !endsWithReply)
            endAttempt(event.worker, index);
        break;
    }
    case EventKind::WorkFinished: endAttempt(event.worker, index); break;
    case EventKind::Killed:
    case EventKind::WorkerEnded:
        for (const int worker : event.powerCut ? m_attemptOfWorker.keys() : QList<int>{event.worker})
            endAttempt(worker, index);
        break;
    case EventKind::Replied:
        if (endsWithReply)
            endAttempt(event.worker, index);
        if (!event.lost) {
            RequestState &state = m_requests[request];
            state.isAcknowledged |= event.reply->kind == ReplyKind::New || event.reply->kind == ReplyKind::Replay;
            state.wasToldToWait |= event.reply->kind == ReplyKind::InProgress;
            state.wasToldOfConflict |= event.reply->kind == ReplyKind::PayloadConflict;
            state.hasExpired |= event.reply->kind == ReplyKind::Expired;
        }
        break;
    case EventKind::RunEnded:
        m_hasEnded = true;
        for (const QString &one : m_requests.keys()) // From now on, only the user can undo a loss.
            m_requests[one].isRepaired |= endingOf(one) == Ending::Lost;
        break;
    default: break;
    }
    m_isCorrupt |= !event.intact || (event.changes && event.changes->rows.damage.any());
}

void RunTruth::endAttempt(int worker, int index)
{
    if (m_attemptOfWorker.contains(worker))
        m_attempts[m_attemptOfWorker.take(worker)].last = index;
}

RunTruth::StoredRow RunTruth::rowFrom(const Origin &origin, int index, const QString &payload, bool isOpen) const
{
    const Request request{origin.scope, origin.rid, payload};
    StoredRow row{origin.hasKey() && !payload.isNull() ? requestOf(request) : QString(), index, -1, isOpen, request.reference()};
    for (int i = int(m_attempts.size()) - 1; i >= 0 && row.attempt < 0; --i) {
        const Attempt &attempt = m_attempts[i]; // The copies of a duplicated message differ only in their worker.
        if (attempt.worker == origin.worker && attempt.client == origin.client && attempt.tryNo == origin.tryNo &&
            attempt.rid == origin.rid) {
            row.attempt = i;
            row.request = attempt.request;
        }
    }
    return row;
}

void RunTruth::applyRows(const Event &event, int index)
{
    const SeenChanges &seen = *event.changes;
    const TableChanges &rows = seen.rows;
    Table replaced;
    for (const qint64 id : rows.jobsRemoved)
        replaced[id] = m_tables["jobs"].take(id);
    for (qsizetype i = 0; i < rows.jobsAdded.size(); ++i) {
        const JobRow &job = rows.jobsAdded[i];
        StoredRow &row = m_tables["jobs"][job.id] = rowFrom(seen.jobOrigins.value(i), index, job.payload);
        if (job.hasKey()) {
            row.request = requestOf({job.scope, job.rid, job.payload});
            row.key = Request{job.scope, job.rid, {}}.reference();
        }
        if (m_requests.contains(row.request))
            m_requests[row.request].isSuperseded = false;
        const QString previous = replaced.value(job.id).request;
        m_isDecidable &= !event.cut || previous.isEmpty(); // The cut may have undone several writes.
        const bool isNewer = state(row.request).firstSent > state(previous).firstSent;
        if (previous != row.request && isNewer && !previous.isEmpty())
            m_supersededValues << replaced[job.id];
        if (previous != row.request && m_requests.contains(previous))
            (isNewer ? m_requests[previous].isSuperseded : m_requests[previous].isOverwritten) = true;
    }
    m_isDecidable &= !event.cut || replaced.isEmpty() || m_supersededValues.isEmpty();
    for (const qint64 id : rows.recordsRemoved) {
        const QString request = m_tables["requests"].take(id).request;
        const bool isDeletion = event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged;
        if (isDeletion && m_requests.contains(request) && m_requests[request].forgotten < 0)
            m_requests[request].forgotten = index;
    }
    for (const RecordRow &record : rows.recordsAdded) {
        const Request named{record.scope, record.rid, record.payload};
        const int attempt = rowFrom(seen.recordOrigins.value(&record - rows.recordsAdded.constData()), index, {}).attempt;
        m_tables["requests"][record.rowid] = {requestOf(named), index, attempt, !record.result, named.reference()};
        if (const auto job = m_tables["jobs"].find(record.result.value_or(-1));
            index == 0 && job != m_tables["jobs"].end() && job->request.isEmpty())
            *job = {requestOf(named), index, -1, false, named.reference()};
    }
    for (const qint64 id : rows.outboxRemoved)
        m_tables["outbox"].remove(id);
    for (qsizetype i = 0; i < rows.outboxAdded.size(); ++i)
        m_tables["outbox"][rows.outboxAdded[i].id] = rowFrom(seen.outboxOrigins.value(i), index, rows.outboxAdded[i].text,
                                                             !rows.outboxAdded[i].sentAt);
}

void RunTruth::applyServices(const SeenOutside &outside, int index)
{
    const OutsideTables &added = outside.rows.added;
    if (outside.rows.all) {
        m_tables.remove("mails");
        m_tables.remove("charges");
    }
    if (outside.rows.all || outside.rows.forgotten) {
        for (const StoredRow &row : m_tables.take("cache")) {
            const EventKind kind = m_events[index].kind;
            if ((kind == EventKind::RecordsDeleted || kind == EventKind::RecordsPurged) && m_requests.contains(row.request) &&
                m_requests[row.request].forgotten < 0)
                m_requests[row.request].forgotten = index;
        }
    }
    for (qsizetype i = 0; i < added.mails.size(); ++i)
        m_tables["mails"][added.mails[i].id] = rowFrom(outside.mailOrigins.value(i), index, added.mails[i].text);
    for (qsizetype i = 0; i < added.numbers.size(); ++i)
        m_tables["cache"][added.numbers[i].id] = rowFrom(outside.numberOrigins.value(i), index, {});
    const auto repair = [this](const QString &request) {
        if (m_requests.contains(request))
            m_requests[request].isRepaired = true;
    };
    for (qsizetype i = 0; i < added.charges.size(); ++i) {
        const ChargeRow &charge = added.charges[i];
        StoredRow &row = m_tables["charges"][charge.id] = rowFrom(outside.chargeOrigins.value(i), index, {}, !charge.refunded);
        if (row.attempt < 0) // An earlier run's repair is ambiguous.
            row.request = charge.refunded ? QString() : recordedRequest(charge.reference);
        if (m_events[index].kind == EventKind::CallAnswered && m_events[index].worker < 0)
            repair(row.request);
    }
    for (const qint64 id : outside.rows.refunded) {
        m_tables["charges"][id].isOpen = false;
        repair(m_tables["charges"][id].request);
    }
}

bool RunTruth::has(EventKind kind) const
{
    return std::ranges::any_of(m_events, [kind](const Event &event) { return event.kind == kind; });
}

bool RunTruth::hadFault() const
{
    using enum EventKind;
    const auto faults = {Killed,         WorkerEnded,   RequestLost, MessageDoubled, MessageHeld,
                         RecordsDeleted, RecordsPurged, ClockMoved,  ClientTimedOut, ServiceEnded};
    return std::ranges::any_of(faults, [this](EventKind kind) { return has(kind); }) ||
           std::ranges::any_of(m_events, &Event::lost) || m_experiment.service != ServiceFate::Up ||
           std::ranges::any_of(m_requests, [](const RequestState &state) { return state.sends > 1; });
}

int RunTruth::rowsOf(const QString &request, const QString &name) const
{
    const bool mustBeOpen = name == "charges" || name == "outbox";
    const Table rows = table(name);
    return int(
        std::ranges::count_if(rows, [&](const StoredRow &row) { return row.request == request && (row.isOpen || !mustBeOpen); }));
}

int RunTruth::copiesOf(const QString &request) const
{
    return std::max({rowsOf(request, "jobs"), rowsOf(request, "mails"), rowsOf(request, "charges")});
}

bool RunTruth::isKeyHeld(const QString &request) const
{
    return std::ranges::any_of(table("requests"), [&](const StoredRow &row) {
        return row.request == request && row.isOpen && row.attempt >= 0 && m_attempts[row.attempt].last < 0;
    });
}

QStringList RunTruth::requests(int client) const
{
    QStringList found;
    for (auto it = m_requests.begin(); it != m_requests.end(); ++it) {
        if (client < 0 || it->clients.contains(client))
            found << it.key();
    }
    return found;
}

bool RunTruth::eitherDesign(bool (*matches)(const Design &)) const
{
    return matches(m_experiment.design) || matches(m_experiment.designOfTry(2));
}

bool RunTruth::isRemembered(const QString &request) const
{
    return rowsOf(request, "requests") + rowsOf(request, "cache") > 0 || m_experiment.design.hasKeyedJobs() ||
           state(request).hasExpired;
}

bool RunTruth::isLost(const QString &request) const
{
    const RequestState own = state(request);
    const bool lacksJob = rowsOf(request, "jobs") + own.isSuperseded == 0;
    const bool lacksMail = eitherDesign([](const Design &d) { return d.sendsMail(); }) &&
                           rowsOf(request, "mails") + rowsOf(request, "outbox") == 0;
    const bool lacksCharge = eitherDesign([](const Design &d) { return d.charges(); }) && rowsOf(request, "charges") == 0;
    const Design &retry = m_experiment.designOfTry(2);
    const bool isStuck = !isKeyHeld(request) && retry.leaseSeconds == 0 && !retry.goesOnFromRecord() &&
                         std::ranges::any_of(table("requests"),
                                             [&](const StoredRow &row) { return row.request == request && row.isOpen; });
    return own.isOverwritten || (own.isAcknowledged && (lacksJob || lacksMail || lacksCharge)) ||
           (lacksJob && isStuck && own.wasToldToWait);
}

bool RunTruth::reusesId(const QString &request) const
{
    const QList<StoredRow> jobs = table("jobs").values() + m_supersededValues;
    return std::ranges::any_of(jobs, [&](const StoredRow &own) {
        if (own.request != request)
            return false;
        const StoredRow *oldest = &own;
        for (const StoredRow &other : jobs)
            oldest = other.key == own.key && other.event < oldest->event ? &other : oldest;
        return oldest->request != request;
    });
}

Ending RunTruth::endingOf(const QString &request) const
{
    if (m_isCorrupt)
        return Ending::Corrupt;
    const RequestState own = state(request);
    const int jobs = rowsOf(request, "jobs") + own.isSuperseded, records = rowsOf(request, "requests");
    const int mails = rowsOf(request, "mails"), charges = rowsOf(request, "charges"), cached = rowsOf(request, "cache");
    if (std::max({jobs, mails, charges}) > 1)
        return Ending::Duplicate;
    if (isLost(request))
        return Ending::Lost;
    if (reusesId(request))
        return Ending::ReusedId;
    const Table stored = table("requests");
    const bool isInProgress = std::ranges::any_of(stored,
                                                  [&](const StoredRow &row) { return row.request == request && row.isOpen; });
    const bool lacksMail = eitherDesign([](const Design &d) { return d.sendsMail(); }) && mails + rowsOf(request, "outbox") == 0;
    const bool lacksCharge = eitherDesign([](const Design &d) { return d.charges(); }) && charges == 0;
    if (jobs == 1 && !lacksMail && !lacksCharge) {
        const bool isComplete = records <= 1 && !isInProgress &&
                                (isRemembered(request) || own.forgotten >= 0 || !eitherDesign(keepsRecords));
        return !isComplete ? Ending::Half : own.isRepaired ? Ending::Repaired : Ending::Once;
    }
    return jobs + records + cached + mails + charges == 0 ? Ending::Nothing : Ending::Half;
}

bool RunTruth::hasEnding(const QString &request, Ending ending) const
{
    return endingOf(request) == ending ||
           (!m_isCorrupt && ((ending == Ending::Lost && isLost(request)) || (ending == Ending::ReusedId && reusesId(request))));
}

bool RunTruth::isRefused(const QString &request) const
{
    return state(request).wasToldOfConflict && endingOf(request) == Ending::Nothing;
}

Ending RunTruth::worstEnding() const
{
    std::optional<Ending> worst;
    for (const QString &request : requests()) {
        if (!isRefused(request))
            worst = std::max(worst.value_or(Ending::Once), endingOf(request));
    }
    return m_isCorrupt ? Ending::Corrupt : worst.value_or(Ending::Nothing);
}

std::optional<QList<qint64>> keysInFile(const QString &file, const QString &table)
{
    const QString connection = "consistency";
    std::optional<QList<qint64>> keys;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase("QSQLITE", connection);
        database.setDatabaseName(file);
        database.setConnectOptions("QSQLITE_OPEN_READONLY");
        database.open();
        if (QSqlQuery query(database); query.exec("SELECT rowid FROM " + table + " ORDER BY rowid")) {
            keys.emplace();
            while (query.next())
                keys->append(query.value(0).toLongLong());
        }
    }
    QSqlDatabase::removeDatabase(connection);
    return keys;
}

} // namespace retrylab::consistency
