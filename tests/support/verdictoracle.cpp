#include "support/verdictoracle.h"

#include "simulation/engine/run.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTest>

#include <algorithm>
#include <functional>

namespace retrylab {

namespace {

using RowVisitor = std::function<void(const QSqlQuery &)>;

void visitTables(const QString &file, const QMap<QString, RowVisitor> &visitors)
{
    const QString connection = QStringLiteral("oracle");
    [&] {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), connection);
        database.setDatabaseName(file);
        database.setConnectOptions(QStringLiteral("QSQLITE_OPEN_READONLY"));
        QVERIFY(database.open());
        for (auto it = visitors.begin(); it != visitors.end(); ++it) {
            QSqlQuery row(database);
            QVERIFY(row.exec(QStringLiteral("SELECT * FROM ") + it.key()));
            while (row.next())
                (*it)(row);
        }
    }();
    QSqlDatabase::removeDatabase(connection);
}

} // namespace

int VerdictOracle::Rows::jobs() const
{
    return jobsByItem.isEmpty() ? 0 : *std::max_element(jobsByItem.begin(), jobsByItem.end());
}

VerdictOracle::VerdictOracle(const Recording &run) : m_design(run.experiment.design)
{
    // The jobs table has no scope. SQLite reuses an ID only after a rollback, so the last worker to insert it owns it.
    QMap<qint64, QString> scopeOfJob;
    QMap<qint64, QString> scopeOfRecord;
    QSet<QString> cached;
    for (const Event &event : run.events) {
        const bool deletes = event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged;
        for (const qint64 rowid : deletes &&event.changes ? event.changes->rows.recordsRemoved : QList<qint64>())
            m_deleted << scopeOfRecord.value(rowid);
        for (const RecordRow &row : event.changes ? event.changes->rows.recordsAdded : QList<RecordRow>())
            scopeOfRecord[row.rowid] = row.scope;
        for (const Origin &origin : event.outside ? event.outside->numberOrigins : QList<Origin>())
            cached << origin.scope;
        if (event.kind == EventKind::RecordsDeleted)
            m_deleted += std::exchange(cached, {});
        if (event.kind == EventKind::RequestSent) {
            m_rows.insert(event.request->scope, {});
            m_retried |= event.tryNo > 1;
        }
        if (event.kind == EventKind::Replied && !event.lost)
            m_replies[event.request->scope] << event.reply->kind;
        if (event.kind == EventKind::StepDone && event.facts->job)
            scopeOfJob[*event.facts->job] = run.experiment.requestOf(event.client).scope;
        m_fault |= event.kind == EventKind::Killed || event.kind == EventKind::MessageDoubled || event.lost;
        m_reconciled |= event.kind == EventKind::Refunded || (event.kind == EventKind::CallAnswered && event.worker < 0);
    }
    readFiles(run.file, scopeOfJob);
}

void VerdictOracle::readFiles(const QString &labFile, const QMap<qint64, QString> &scopeOfJob)
{
    const auto owner = [this](const QSqlQuery &row, const char *column) -> Rows & {
        return m_rows[row.value(QString::fromLatin1(column)).toString().section(u':', 0, 0)];
    };
    QMap<QString, RowVisitor> lab, outside;
    lab["jobs"] = [&](const QSqlQuery &row) {
        ++m_rows[scopeOfJob[row.value("id").toLongLong()]].jobsByItem[row.value("payload").toString()];
    };
    lab["requests"] = [&](const QSqlQuery &row) {
        ++owner(row, "scope").records;
        owner(row, "scope").inProgress += row.isNull("result");
    };
    lab["outbox"] = [&](const QSqlQuery &row) {
        Rows &recipient = owner(row, "recipient");
        ++(row.isNull("sent_at") ? recipient.unsent : recipient.marked);
    };
    outside["mails"] = [&](const QSqlQuery &row) { ++owner(row, "recipient").emails; };
    outside["numbers"] = [&](const QSqlQuery &row) { ++owner(row, "key").cached; };
    outside["charges"] = [&](const QSqlQuery &row) {
        Rows &payer = owner(row, "reference");
        ++(row.value("refunded").toBool() ? payer.refunds : payer.charges);
    };
    visitTables(labFile, lab);
    if (QFileInfo::exists(outsidePathOf(labFile)))
        visitTables(outsidePathOf(labFile), outside);
}

bool VerdictOracle::isAcknowledged(const QString &scope) const
{
    return m_replies[scope].contains(ReplyKind::New) || m_replies[scope].contains(ReplyKind::Replay);
}

Verdict VerdictOracle::verdictOf(const QString &scope) const
{
    const Rows r = m_rows[scope];
    if (std::max({r.jobs(), r.emails, r.charges}) > 1)
        return Verdict::Duplicate;
    const bool hasJobs = r.jobsByItem.size() == std::max(1, m_design.itemCount());
    if (hasJobs && (r.emails + r.unsent > 0) == m_design.sendsMail() && (r.charges > 0) == m_design.charges()) {
        const QList<Step> beforeAgeCheck = m_design.steps.mid(0, m_design.steps.indexOf(Step::CheckAge));
        const auto hasEffect = [](Step step) { return storesJob(step) || hasExternalEffect(step) || step == Step::InsertOutbox; };
        const bool isRemembered = r.records + r.cached > 0 ||
                                  (m_design.hasKeyedJobs() && !m_design.steps.contains(Step::InsertJob)) ||
                                  (m_replies[scope].contains(ReplyKind::Expired) &&
                                   std::ranges::none_of(beforeAgeCheck, hasEffect));
        const auto storesKey = [](Step step) {
            return step == Step::InsertRecord || step == Step::ReserveRecord || step == Step::KeepInCache;
        };
        if (!isRemembered && (std::ranges::none_of(m_design.steps, storesKey) || m_deleted.contains(scope)))
            return Verdict::OnceNoRecord;
        return isRemembered && r.records <= 1 && r.inProgress == 0 ? Verdict::Once : Verdict::Half;
    }
    const bool isStuck = r.inProgress > 0 && m_design.leaseSeconds == 0 && !m_design.goesOnFromRecord();
    if (isAcknowledged(scope) || (!hasJobs && isStuck && m_replies[scope].contains(ReplyKind::InProgress)))
        return Verdict::Lost;
    return r.jobs() + r.records + r.cached + r.emails + r.charges == 0 ? Verdict::Nothing : Verdict::Half;
}

std::array<int, kVerdicts> VerdictOracle::endings() const
{
    std::array<int, kVerdicts> counts{};
    for (auto scope = m_rows.keyBegin(); scope != m_rows.keyEnd(); ++scope)
        ++counts[std::size_t(verdictOf(*scope))];
    return counts;
}

bool VerdictOracle::isOnce() const
{
    return endings()[std::size_t(Verdict::Once)] == m_rows.size();
}

bool VerdictOracle::allows(const Claim &claim) const
{
    const int n = claim.values.value(0).toInt();
    int refunds = 0;
    for (const Rows &r : m_rows)
        refunds += r.refunds;
    const auto acknowledged = [this](const QString &scope) { return isAcknowledged(scope); };
    const auto holdsFor = [&](const QString &scope) {
        const Rows r = m_rows[scope];
        switch (claim.says) {
        case SentenceId::IsSafe:
            return isOnce() && m_fault && m_retried && !m_reconciled &&
                   std::all_of(m_rows.keyBegin(), m_rows.keyEnd(), acknowledged);
        case SentenceId::IsOnce:
        case SentenceId::IsOnceInThisOrder: return isOnce() && !m_reconciled;
        case SentenceId::IsOnceWithoutRecord:
        case SentenceId::DoneOnceWithoutRecord: return verdictOf(scope) == Verdict::OnceNoRecord && !m_reconciled;
        case SentenceId::EachOnceWithoutRecord:
            return endings()[std::size_t(Verdict::OnceNoRecord)] == n &&
                   endings()[std::size_t(Verdict::Once)] + n == m_rows.size();
        case SentenceId::IsRepaired:
        case SentenceId::ChargedLater: return m_reconciled;
        case SentenceId::Refunded: return refunds == n;
        case SentenceId::NoFault: return !m_fault;
        case SentenceId::OthersToo:
        case SentenceId::OthersWrote: return false;
        case SentenceId::IsTwice: return verdictOf(scope) == Verdict::Duplicate;
        case SentenceId::IsLost: return verdictOf(scope) == Verdict::Lost;
        case SentenceId::NothingLeft: return r.jobs() + r.records == 0 && !acknowledged(scope);
        case SentenceId::DoneOnce: return r.jobs() == 1 && r.records == 1;
        case SentenceId::EachDoneOnce:
            return std::all_of(m_rows.begin(), m_rows.end(), [](const Rows &each) { return each.records == 1; });
        case SentenceId::DoneOnceByCache: return r.jobs() == 1 && r.cached == 1;
        case SentenceId::OneMail: return r.emails == 1;
        case SentenceId::OneCharge: return r.charges == 1 && r.refunds == 0;
        case SentenceId::DoneAgain: return r.jobs() == n;
        case SentenceId::MailedTwice:
        case SentenceId::MessageTwice: return r.emails == n;
        case SentenceId::ChargedTwice: return r.charges == n;
        case SentenceId::ExtraRecords: return r.jobs() == 1 && r.records == n;
        case SentenceId::NoKeyRefused: return r.records > 1;
        case SentenceId::JobWithoutRecord: return r.jobs() > 0 && r.records == 0;
        case SentenceId::RecordWithoutJob: return r.jobs() == 0 && r.records + r.cached > 0;
        case SentenceId::MailWithoutJob: return r.jobs() == 0 && r.emails > 0;
        case SentenceId::ChargeWithoutRecord: return r.records == 0 && r.charges > 0;
        case SentenceId::MailIsMissing: return r.jobs() > 0 && m_design.sendsMail() && r.emails == 0;
        case SentenceId::ChargeIsMissing: return r.jobs() > 0 && m_design.charges() && r.charges + r.refunds == 0;
        case SentenceId::ToldButNoJob: return acknowledged(scope) && r.jobs() == 0;
        case SentenceId::ToldButNoMail: return acknowledged(scope) && r.emails == 0;
        case SentenceId::ToldButOnlyMarked: return acknowledged(scope) && r.emails == 0 && r.marked > 0;
        case SentenceId::ToldButNoCharge: return acknowledged(scope) && r.charges + r.refunds == 0;
        case SentenceId::ToldButPaidBack: return acknowledged(scope) && r.charges == 0 && r.refunds > 0;
        default: return true;
        }
    };
    return std::any_of(m_rows.keyBegin(), m_rows.keyEnd(), holdsFor);
}

bool VerdictOracle::allows(const Headline &headline) const
{
    if (headline.verdict == Verdict::Once && (!isOnce() || m_reconciled))
        return false;
    if (m_rows.size() > 1)
        return true;
    // Every count in the sentence, such as "2 jobs" or "no charge", must match the files.
    static const QRegularExpression count(QStringLiteral("\\b(\\d+|no) e?(job|record|mail|charge)"));
    const Rows &r = m_rows.first();
    const int charges = r.charges + (headline.text.contains(u"refund") ? r.refunds : 0);
    const QMap<QString, int> actual{{"job", r.jobs()},
                                    {"record", r.records},
                                    {"mail", m_design.sendsMail() ? r.emails : -1},
                                    {"charge", m_design.charges() ? charges : -1}};
    for (auto matches = count.globalMatch(headline.text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (actual[match.captured(2)] != match.captured(1).toInt())
            return false;
    }
    return true;
}

QString VerdictOracle::summary() const
{
    QStringList parts;
    for (auto r = m_rows.begin(); r != m_rows.end(); ++r) {
        parts << verdictId(verdictOf(r.key())) +
                     QString::asprintf(": jobs %d, records %d, cached %d, emails %d, charges %d, refunds %d", r->jobs(),
                                       r->records, r->cached, r->emails, r->charges, r->refunds);
    }
    return parts.join(QStringLiteral("; "));
}

} // namespace retrylab
