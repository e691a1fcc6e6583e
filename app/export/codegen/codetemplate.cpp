#include "export/codegen/codetemplate.h"

#include "model/design/jobids.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

CodeTemplate::CodeTemplate(const Design &design, CodeLanguage language)
{
    const auto has = [&design](Step step) { return design.steps.contains(step); };
    const bool isPython = language == CodeLanguage::Python;
    const bool hasLease = design.leaseSeconds > 0;
    const struct
    {
        const char *word;
        bool isNeeded;
    } needs[]{
        {"lookup", has(Step::LookUp) || has(Step::LookUpMemory) || has(Step::CheckVersion) || design.claimsFirst() ||
                       (has(Step::InsertKeyedJob) && !design.goesOnFromRecord())},
        {"record", has(Step::InsertRecord)},
        {"reserve", has(Step::ReserveRecord)},
        {"promise", promisesJobId(design)},
        {"lease", hasLease},
        {"key", design.recordKey},
        {"memory", design.uses(StepTarget::Memory)},
        {"age", has(Step::CheckAge)},
        {"clock", hasLease || has(Step::CheckAge)},
        {"json", design.payloadAsJson && !design.anyPayload},
        {"any", design.anyPayload},
        {"keyed", design.hasKeyedJobs()},
        {"version", has(Step::CheckVersion)},
        {"goeson", design.goesOnFromRecord()},
        {"cache", design.usesCache()},
        {"mail", design.sendsMail()},
        {"charge", design.charges()},
        {"chargekey", has(Step::ChargeWithKey)},
        {"number", has(Step::ChargeWithKey) || design.usesCache()},
        {"outside", design.goesOutside()},
        {"relay", !design.relay.isEmpty()},
        {"after", design.worksAfterReply()},
    };
    for (const auto &one : needs) {
        if (one.isNeeded)
            m_needs.insert(QString::fromLatin1(one.word));
    }
    QString fields = QStringLiteral("scope, rid, payload");
    if (has(Step::CheckAge))
        fields += isPython ? QStringLiteral(", first_sent") : QStringLiteral(", firstSent");
    if (has(Step::CheckVersion))
        fields += QStringLiteral(", follows");
    set("fields", fields);
    set("now", this->needs("clock") ? QStringLiteral(", now") : QString());
    set("lease", QString::number(design.leaseSeconds));
    set("maxage", QString::number(std::max<qint64>(design.maxAgeSeconds, 1))); // A request that was just sent is never too old.
    set("known", CodeText::tr("Return the reply for a request already handled."));
    set("serve", CodeText::tr("On any error, roll back uncommitted changes."));
    set("goeson", CodeText::tr("Sends the reply (for a queue, the ack). The server then runs its remaining steps."));
    set("version", CodeText::tr("Reject the update if the value has changed since the version that this request expects."));
    set("promise", CodeText::tr("The next job ID that no job has and no record refers to."));
    set("nothing", CodeText::tr("nothing to roll back"));
    set("reserve", CodeText::tr("Reserve the key, or take it over if its %1 s lease has expired.").arg(design.leaseSeconds));
}

QStringList CodeTemplate::tables() const
{
    QString jobs = QStringLiteral("CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL");
    if (needs("keyed"))
        jobs += QStringLiteral(",\n                  scope TEXT, rid TEXT, UNIQUE(scope, rid)");
    QString requests = QStringLiteral("CREATE TABLE requests(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL,\n"
                                      "                      result INTEGER");
    if (!needs("reserve"))
        requests += QStringLiteral(" NOT NULL");
    if (needs("lease"))
        requests += QStringLiteral(", stored_at INTEGER NOT NULL");
    if (needs("key"))
        requests += QStringLiteral(", PRIMARY KEY(scope, rid)");
    QStringList statements{jobs + QStringLiteral(");"), requests + QStringLiteral(");")};
    if (needs("relay")) {
        statements << QStringLiteral(
            "CREATE TABLE outbox(id INTEGER PRIMARY KEY, recipient TEXT NOT NULL, text TEXT NOT NULL, sent_at TEXT);");
    }
    return statements;
}

QStringList CodeTemplate::filled(const char *text) const
{
    static const QRegularExpression need(QStringLiteral("^\\[(!?)([a-z]+)\\]"));
    static const QRegularExpression word(QStringLiteral("@([a-z]+)@"));
    QStringList lines;
    for (QString line : QString::fromLatin1(text).sliced(1).chopped(1).split(u'\n')) { // Strip the outer line breaks.
        bool isWanted = true;
        for (auto found = need.match(line); found.hasMatch(); found = need.match(line)) {
            isWanted = isWanted && m_needs.contains(found.captured(2)) == found.captured(1).isEmpty();
            line.remove(0, found.capturedLength());
        }
        if (!isWanted)
            continue;
        // Substitute in one pass, so that placeholders in the user's text stay as they are.
        QString whole;
        qsizetype from = 0;
        for (auto words = word.globalMatch(line); words.hasNext();) {
            const auto found = words.next();
            whole += line.sliced(from, found.capturedStart() - from) + m_values.value(found.captured(1));
            from = found.capturedEnd();
        }
        lines << whole + line.sliced(from);
    }
    return lines;
}

} // namespace retrylab
