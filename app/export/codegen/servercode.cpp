#include "export/codegen/servercode.h"

#include "export/codegen/codetemplate.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kLongestLine = 104;

/// The step can determine the reply, so that later steps are skipped.
bool mayAnswer(const Design &design, Step step)
{
    switch (step) {
    case Step::ReserveRecord: return design.claimsFirst();
    case Step::InsertKeyedJob: return !design.goesOnFromRecord();
    default: return isRead(step);
    }
}

/// Which result of an SQL statement the code uses.
enum class QueryResult { Nothing, Id, Row, Next, Changes };

/// Generates steps as nested blocks. After a step that can determine the reply, the following steps go inside an if, up to the
/// COMMIT of its transaction or the reply.
class ServerWriter
{
public:
    ServerWriter(const Design &design, CodeLanguage language, const QStringList &killPoints)
        : m_design(design), m_isPython(language == CodeLanguage::Python), m_killPoints(killPoints), m_template(design, language)
    {
    }

    QList<CodeLine> generate()
    {
        writeSubmit();
        if (!m_design.relay.isEmpty())
            writeRelay();
        for (const QString &line : m_template.filled((m_isPython ? pythonTexts() : javaScriptTexts()).helpers))
            m_lines.append({line});
        return m_lines;
    }

private:
    void writeSubmit();
    void writeStep(Step step);
    void writeRelay();
    void writeLookupResult();
    void reserve();
    bool isRecordStored() const { return m_design.steps.first(m_step).contains(Step::InsertRecord); }
    void insertRecord();
    void insertJob();
    void insertKeyedJob();

    // ---- lines ----
    QString either(const char *python, const char *javaScript) const
    {
        return QString::fromLatin1(m_isPython ? python : javaScript);
    }
    void add(const QString &text) { m_lines.append({QString(m_depth * (m_isPython ? 4 : 2), u' ') + text, m_step, m_inRelay}); }
    void addStatement(const QString &statement) { add(m_isPython ? statement : statement + u';'); }
    void open(const QString &head)
    {
        add(head);
        ++m_depth;
    }
    void closeTo(int depth)
    {
        for (; m_depth > depth;) {
            --m_depth;
            if (!m_isPython)
                m_lines.append({QString(m_depth * 2, u' ') + u'}', -1, m_inRelay});
        }
    }
    void gap(const QString &killPoint)
    {
        if (m_killPoints.contains(killPoint))
            addStatement(either("kill_point(\"%1\")", "killPoint(\"%1\")").arg(killPoint));
    }
    /// values is a comma-separated list of names. Wraps a long statement onto two lines.
    void query(const char *into, const char *sql, const QString &values = {}, QueryResult result = QueryResult::Nothing);
    /// The call that sends a reply, for designs that continue after replying.
    QString sendReply(const QString &reply) const
    {
        const bool isBareTuple = reply.startsWith(u'"');
        return either(isBareTuple ? "send_reply((%1))" : "send_reply(%1)", "sendReply(%1)").arg(reply);
    }
    /// Generates an early return for the case that the previous statement changed no row.
    void returnUnless(const char *changed, const char *word, const char *result = nullptr)
    {
        const bool hasAnswered = m_step > m_design.steps.indexOf(Step::Reply);
        const QString with = result ? QString::fromLatin1(result) : either("None", "null");
        const QString answer = either("\"%1\", %2", "[\"%1\", %2]").arg(QLatin1StringView(word), with);
        const QString refusal = hasAnswered ? QString() : u' ' + (m_design.worksAfterReply() ? sendReply(answer) : answer);
        if (m_isPython) {
            add(QStringLiteral("if not %1:").arg(QLatin1StringView(changed)));
            add(QStringLiteral("    return") + refusal);
        } else {
            add(QStringLiteral("if (!%1) return%2;").arg(QLatin1StringView(changed), refusal));
        }
    }

    const Design &m_design;
    bool m_isPython;
    QStringList m_killPoints;
    CodeTemplate m_template;
    QList<CodeLine> m_lines;
    int m_depth = 0;
    int m_step = -1;
    bool m_inRelay = false;
    bool m_mayHaveReply = false; ///< The reply may already be determined at this point.
};

void ServerWriter::query(const char *into, const char *sql, const QString &values, QueryResult result)
{
    const QString before = QString::fromLatin1(into);
    QString text = u'"' + QString::fromLatin1(sql) + u'"';
    if (text.contains(u"{NEXT_JOB}")) // The constant is interpolated.
        text = m_isPython ? u'f' + text : text.replace(u'"', u'`').replace(u'{', QStringLiteral("${"));
    QString first, second;
    if (m_isPython) {
        static constexpr const char *wanted[]{"", ".lastrowid", ".fetchone()", ".fetchone()[0]", ".rowcount"};
        first = QStringLiteral("%1db.execute(%2").arg(before, text);
        if (!values.isEmpty()) {
            first += u',';
            second = (values.contains(u',') ? QStringLiteral("(%1)") : QStringLiteral("(%1,)")).arg(values);
        }
        second += u')' + QString::fromLatin1(wanted[int(result)]);
    } else if (result == QueryResult::Nothing && values.isEmpty()) {
        second = QStringLiteral("db.exec(%1)").arg(text);
    } else {
        static constexpr const char *wanted[]{"run(%1)", "run(%1).lastInsertRowid", "get(%1)", "get(%1).next", "run(%1).changes"};
        first = QStringLiteral("%1db.prepare(%2)").arg(before, text);
        second = u'.' + QString::fromLatin1(wanted[int(result)]).arg(values);
    }
    const QString between = m_isPython && !values.isEmpty() ? QStringLiteral(" ") : QString();
    if (m_depth * 4 + first.size() + second.size() < kLongestLine)
        return addStatement(first + between + second);
    add(first);
    addStatement(QString(m_isPython ? before.size() + QStringLiteral("db.execute(").size() : 2, u' ') + second);
}

void ServerWriter::writeSubmit()
{
    const QList<Step> &steps = m_design.steps;
    open(either("def submit(db, %1%2):", "function submit(db, %1%2) {").arg(m_template.value("fields"), m_template.value("now")));
    if (!m_isPython) {
        QStringList known; // Variables with function scope.
        if (std::any_of(steps.begin(), steps.end(), [this](Step step) { return mayAnswer(m_design, step); }))
            known << QStringLiteral("answer");
        if (m_design.firstJob() >= 0 || steps.contains(Step::InsertRecord))
            known << QStringLiteral("job");
        if (!known.isEmpty())
            addStatement(QStringLiteral("let ") + known.join(QStringLiteral(", ")));
    }
    int begun = 1; // The nesting depth of the last BEGIN.
    for (m_step = 0; m_step < steps.size(); ++m_step) {
        const Step step = steps[m_step];
        if (step == Step::Commit || step == Step::Reply) {
            const int depth = step == Step::Commit ? begun : 1;
            m_mayHaveReply = m_mayHaveReply || m_depth > depth;
            closeTo(depth);
            if (m_depth < depth) // BEGIN was inside a block that the reply has since closed.
                open(either("if answer is None:", "if (!answer) {"));
        } else if (m_mayHaveReply) {
            const int own = m_step; // The condition belongs to the step that can determine the reply.
            m_step = mayAnswer(m_design, steps[own - 1]) ? own - 1 : -1;
            open(either("if answer is None:", "if (!answer) {"));
            m_step = own;
            m_mayHaveReply = false;
        }
        gap(killPointId(m_design, m_step));
        if (beginsTransaction(step))
            begun = m_depth;
        writeStep(step);
    }
    m_step = -1;
    closeTo(0);
}

void ServerWriter::writeLookupResult()
{
    addStatement(
        QStringLiteral("answer = known(old, payload%1)").arg(m_design.leaseSeconds > 0 ? QStringLiteral(", now") : QString()));
    m_mayHaveReply = true;
}

/// Before the job, the record gets the ID that the job will have. Unless both are in one transaction, the statement that
/// chooses the ID must also store it, or two requests could choose the same one.
void ServerWriter::insertRecord()
{
    QString values = QStringLiteral("scope, rid, payload");
    const char *sql = "INSERT INTO requests(scope, rid, payload, result) VALUES(?, ?, ?, %1)";
    const auto insert = [&](const QString &id) { query("", qPrintable(QString::fromLatin1(sql).arg(id)), values); };
    if (m_design.itemOf(m_step) > 0) {
        values += QStringLiteral(", job");
        return insert(QStringLiteral("?"));
    }
    QString existing = QStringLiteral("%1"), key; // A job with a key reuses the row that has this key.
    if (m_design.steps.contains(Step::InsertKeyedJob)) {
        existing = QStringLiteral("IFNULL((SELECT id FROM jobs WHERE scope=? AND rid=?), %1)");
        key = QStringLiteral("scope, rid");
    } else if (m_design.steps.contains(Step::SetValue)) {
        existing = QStringLiteral("IFNULL((SELECT id FROM jobs WHERE scope=?), %1)");
        key = QStringLiteral("scope");
    }
    if (m_template.needs("promise")) {
        values += key.isEmpty() ? key : QStringLiteral(", ") + key;
        insert(existing.arg(QStringLiteral("{NEXT_JOB}")));
        return query("job = ", "SELECT result AS next FROM requests WHERE rowid=last_insert_rowid()", {}, QueryResult::Next);
    }
    const QString next = existing.arg(QStringLiteral("IFNULL(MAX(id), 0) + 1"));
    query("job = ", qPrintable(QStringLiteral("SELECT %1 AS next FROM jobs").arg(next)), key, QueryResult::Next);
    values += QStringLiteral(", job");
    insert(QStringLiteral("?"));
}

void ServerWriter::insertJob()
{
    const int item = m_design.itemOf(m_step);
    const QString payload = m_design.itemCount() < 2
                                ? QStringLiteral("payload")
                                : QStringLiteral("payload + \" %1/%2\"").arg(item + 1).arg(m_design.itemCount());
    if (item > 0 && m_template.needs("promise"))
        query("", "INSERT INTO jobs(id, payload) VALUES({NEXT_JOB}, ?)", payload);
    else if (item > 0)
        query("", "INSERT INTO jobs(payload) VALUES(?)", payload);
    else if (isRecordStored()) // The record already contains the job's ID.
        query("", "INSERT INTO jobs(id, payload) VALUES(?, ?)", QStringLiteral("job, ") + payload);
    else
        query("job = ", "INSERT INTO jobs(payload) VALUES(?)", payload, QueryResult::Id);
}

void ServerWriter::insertKeyedJob()
{
    const bool goesOn = m_design.goesOnFromRecord();
    const QString declare = m_isPython ? QString() : QStringLiteral("const ");
    const bool hasId = isRecordStored();
    query(goesOn ? "" : qPrintable(declare + QStringLiteral("stored = ")),
          hasId ? "INSERT OR IGNORE INTO jobs(id, payload, scope, rid) VALUES(?, ?, ?, ?)"
                : "INSERT OR IGNORE INTO jobs(payload, scope, rid) VALUES(?, ?, ?)",
          hasId ? QStringLiteral("job, payload, scope, rid") : QStringLiteral("payload, scope, rid"),
          goesOn ? QueryResult::Nothing : QueryResult::Changes);
    query(qPrintable(declare + QStringLiteral("own = ")), "SELECT payload, id AS result FROM jobs WHERE scope=? AND rid=?",
          QStringLiteral("scope, rid"), QueryResult::Row);
    addStatement(either("job = own[\"result\"]", "job = own.result"));
    if (goesOn)
        return;
    addStatement(either("answer = None if stored else known(own, payload)", "answer = stored ? null : known(own, payload)"));
    m_mayHaveReply = true;
}

void ServerWriter::reserve()
{
    const bool goesOn = m_design.goesOnFromRecord(); // The remaining steps run no matter which attempt stored the record.
    const char *into = goesOn ? "" : m_isPython ? "reserved = " : "const reserved = ";
    if (m_design.leaseSeconds > 0) { // The statement is long, so it is a named constant.
        const QString values = QStringLiteral("scope, rid, payload, now");
        addStatement(m_isPython ? QStringLiteral("reserved = db.execute(RESERVE, (%1)).rowcount").arg(values)
                                : QStringLiteral("const reserved = db.prepare(RESERVE).run(%1).changes").arg(values));
    } else {
        query(into, "INSERT OR IGNORE INTO requests(scope, rid, payload) VALUES(?, ?, ?)", QStringLiteral("scope, rid, payload"),
              goesOn ? QueryResult::Nothing : QueryResult::Changes);
    }
    if (m_design.claimsFirst()) {
        query(m_isPython ? "old = " : "const old = ", "SELECT payload, result FROM requests WHERE scope=? AND rid=?",
              QStringLiteral("scope, rid"), QueryResult::Row);
        addStatement(
            either("answer = None if reserved else known(old, payload)", "answer = reserved ? null : known(old, payload)"));
        m_mayHaveReply = true;
    } else if (!goesOn) {
        returnUnless("reserved", "IN_PROGRESS");
    }
}

void ServerWriter::writeStep(Step step)
{
    const bool hasLease = m_design.leaseSeconds > 0;
    switch (step) {
    case Step::BeginImmediate: return query("", "BEGIN IMMEDIATE");
    case Step::BeginDeferred: return query("", "BEGIN DEFERRED");
    case Step::Commit: return query("", "COMMIT");
    case Step::LookUp: {
        const auto reserved = m_design.steps.indexOf(Step::ReserveRecord);
        const char *sql = reserved >= 0 && reserved < m_step // A record in progress can only be this attempt's own.
                              ? "SELECT payload, result FROM requests WHERE scope=? AND rid=? AND result IS NOT NULL"
                              : hasLease ? "SELECT payload, result, stored_at FROM requests WHERE scope=? AND rid=?"
                                         : "SELECT payload, result FROM requests WHERE scope=? AND rid=?";
        query(m_isPython ? "old = " : "const old = ", sql, QStringLiteral("scope, rid"), QueryResult::Row);
        return writeLookupResult();
    }
    case Step::LookUpMemory:
        addStatement(either("old = memory.get((scope, rid))", "const old = memory.get(JSON.stringify([scope, rid]))"));
        return writeLookupResult();
    case Step::LookUpCache:
        addStatement(
            either("cached = cache_get(json.dumps([scope, rid]))", "const cached = cacheGet(JSON.stringify([scope, rid]))"));
        m_mayHaveReply = true;
        return addStatement(
            either("answer = (\"REPLAY\", cached) if cached else None", "answer = cached ? [\"REPLAY\", cached] : null"));
    case Step::KeepInCache:
        return addStatement(either("cache_set(json.dumps([scope, rid]), job)", "cacheSet(JSON.stringify([scope, rid]), job)"));
    case Step::CheckVersion:
        query(m_isPython ? "last = " : "const last = ", "SELECT payload, id AS result, rid FROM jobs WHERE scope=?",
              QStringLiteral("scope"), QueryResult::Row);
        m_mayHaveReply = true;
        return addStatement(
            either("answer = check_version(last, rid, payload, follows)", "answer = checkVersion(last, rid, payload, follows)"));
    case Step::Remember:
        return addStatement(either("memory[scope, rid] = {\"payload\": payload, \"result\": job}",
                                   "memory.set(JSON.stringify([scope, rid]), { payload, result: job })"));
    case Step::CheckAge:
        m_mayHaveReply = true;
        return addStatement(either("answer = (\"EXPIRED\", None) if now - first_sent >= MAX_AGE_SECONDS else None",
                                   "answer = now - firstSent >= MAX_AGE_SECONDS ? [\"EXPIRED\", null] : null"));
    case Step::InsertJob: return insertJob();
    case Step::InsertKeyedJob: return insertKeyedJob();
    case Step::SetValue:
        if (isRecordStored())
            return query("", "INSERT OR REPLACE INTO jobs(id, payload, scope, rid) VALUES(?, ?, ?, ?)",
                         QStringLiteral("job, payload, scope, rid"));
        return query(
            "job = ", "INSERT OR REPLACE INTO jobs(id, payload, scope, rid) VALUES((SELECT id FROM jobs WHERE scope=?), ?, ?, ?)",
            QStringLiteral("scope, payload, scope, rid"), QueryResult::Id);
    case Step::InsertRecord: return insertRecord();
    case Step::ReserveRecord: return reserve();
    case Step::FinishRecord:
        query(m_isPython ? "finished = " : "const finished = ",
              hasLease ? "UPDATE requests SET result=? WHERE scope=? AND rid=? AND result IS NULL AND stored_at=?"
                       : "UPDATE requests SET result=? WHERE scope=? AND rid=? AND result IS NULL",
              hasLease ? QStringLiteral("job, scope, rid, now") : QStringLiteral("job, scope, rid"), QueryResult::Changes);
        return m_design.goesOnFromRecord() ? returnUnless("finished", "REPLAY", "job") : returnUnless("finished", "KEY_TAKEN");
    case Step::InsertOutbox:
        return query("", "INSERT INTO outbox(recipient, text) VALUES(?, ?)", QStringLiteral("scope, payload"));
    case Step::SendMail: return addStatement(either("send_email(scope, payload)", "sendEmail(scope, payload)"));
    case Step::Charge: return addStatement(QStringLiteral("charge(payload)"));
    case Step::ChargeWithKey:
        return addStatement(either("charge(payload, json.dumps([scope, rid]))", "charge(payload, JSON.stringify([scope, rid]))"));
    case Step::Reply: {
        const int stored = m_design.firstJob();
        const QString job = stored >= 0 && stored < m_step ? QStringLiteral("job") : either("None", "null");
        const QString reply = m_mayHaveReply ? either("answer or (\"NEW\", %1)", "answer ?? [\"NEW\", %1]").arg(job)
                                             : either("\"NEW\", %1", "[\"NEW\", %1]").arg(job);
        addStatement(m_design.worksAfterReply() ? sendReply(reply) : QStringLiteral("return ") + reply);
        if (m_design.isQueue())
            m_lines.last().text += either("  # ", " // ") + stepLine(m_design, step);
        return;
    }
    case Step::PickMessage:
        query(m_isPython ? "message = " : "const message = ", "SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1",
              {}, QueryResult::Row);
        return open(either("if message:", "if (message) {"));
    case Step::SendMessage:
        return addStatement(either("send_email(message[\"recipient\"], message[\"text\"], message_id=message[\"id\"])",
                                   "sendEmail(message.recipient, message.text, message.id)"));
    case Step::MarkSent:
        return query("", "UPDATE outbox SET sent_at=CURRENT_TIMESTAMP WHERE id=?", either("message[\"id\"]", "message.id"));
    }
}

void ServerWriter::writeRelay()
{
    m_inRelay = true;
    for (int blank = m_isPython ? 2 : 1; blank > 0; --blank)
        m_lines.append(CodeLine());
    open(either("def relay(db):", "function relay(db) {"));
    for (m_step = 0; m_step < m_design.relay.size(); ++m_step) {
        gap(relayKillPointId(m_design, m_step));
        writeStep(m_design.relay[m_step]);
    }
    gap(relayKillPointId(m_design, m_step));
    m_step = -1;
    closeTo(1);
    addStatement(QStringLiteral("return message"));
    closeTo(0);
}

} // namespace

QString textOfCode(const QList<CodeLine> &lines)
{
    QStringList texts;
    for (const CodeLine &line : lines)
        texts << line.text;
    return texts.join(u'\n');
}

QList<CodeLine> serverCode(const Design &design, CodeLanguage language, const QStringList &killPoints)
{
    return ServerWriter(design, language, killPoints).generate();
}

QList<CodeLine> durabilityCode(const Experiment &experiment, CodeLanguage language)
{
    const auto &file = experiment.file, usual = Experiment().file;
    if (!experiment.fault.cutsPower() && file.journal == usual.journal && file.synchronous == usual.synchronous)
        return {};
    const QString pragma = language == CodeLanguage::Python ? QStringLiteral("db.execute(\"PRAGMA %1=%2\")")
                                                            : QStringLiteral("db.exec(\"PRAGMA %1=%2\");");
    QList<CodeLine> lines{{pragma.arg(u"journal_mode", journalWord(file.journal))},
                          {pragma.arg(u"synchronous", synchronousWord(file.synchronous))},
                          {}};
    if (file.journal == Journal::Wal) { // Of two connections that switch at once, one fails despite its busy timeout.
        const QString marker = language == CodeLanguage::Python ? QStringLiteral("# ") : QStringLiteral("// ");
        lines.prepend({marker + CodeText::tr("Switch to WAL once, before any worker starts.")});
    }
    return lines;
}

} // namespace retrylab
