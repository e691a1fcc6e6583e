#include "handlers/report/requestdiagnosis.h"

#include "handlers/checks/textvariants.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/runtext.h"
#include "handlers/report/tracequery.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// What follows WHERE, without the values. Empty if there is no WHERE.
QString conditionOf(const TraceEntry &query)
{
    static const QRegularExpression value(u"'[^']*'"_s), where(uR"(\bWHERE\b)"_s, QRegularExpression::CaseInsensitiveOption);
    return QString(query.text).remove(value).section(where, 1).toLower();
}

bool readsRecords(const TraceEntry &entry)
{
    return lastStatement({entry}, uR"(SELECT\b[\s\S]*\bFROM\s+requests\b)"_s) != nullptr;
}

/// Each rule looks for one mistake, and returns nothing unless the last run shows it.
class RequestRules
{
public:
    using Finding = std::optional<ProgramDiagnosis>;

    explicit RequestRules(const ProgramFailure &failure)
        : m_failure(failure), m_run(failure.lastRun()), m_trace(m_run.end.trace), m_request(m_run.exchange.request),
          m_reply(m_run.exchange.reply)
    {
    }

    Finding first() const
    {
        for (const auto rule : {&RequestRules::formattedSql, &RequestRules::invalidReply, &RequestRules::missingCommit,
                                &RequestRules::unusualValue, &RequestRules::payloadInLookup, &RequestRules::unrecognisedRetry,
                                &RequestRules::confusedKeys, &RequestRules::falseConflict}) {
            if (Finding found = (this->*rule)())
                return found;
        }
        return std::nullopt;
    }

private:
    /// The last query that found a row.
    const TraceEntry *lookup() const
    {
        const auto found = std::find_if(m_trace.crbegin(), m_trace.crend(), [](const TraceEntry &one) {
            return one.rows && !one.rows->isEmpty() && one.text.contains(u"FROM", Qt::CaseInsensitive) &&
                   !one.text.contains(u"FROM jobs", Qt::CaseInsensitive);
        });
        return found == m_trace.crend() ? nullptr : &*found;
    }

    /// The first line from `from` to the reply whose code, without strings and comments, matches.
    std::optional<SourceLine> lineMatching(const QString &pattern, int from) const
    {
        static const QRegularExpression text(uR"("[^"]*"|'[^']*'|#.*)"_s);
        const QRegularExpression expression(pattern);
        const std::optional<SourceLine> &reply = m_failure.steps.constLast().source;
        for (int line = from; reply && line <= reply->line; ++line) {
            if (m_failure.code.value(line - 1).remove(text).contains(expression))
                return SourceLine{reply->file, line, {}};
        }
        return std::nullopt;
    }

    /// Whether the history consists of two requests with one key.
    bool repeatsKey() const
    {
        const auto hasKey = [this](const ExecutedStep &one) { return one.step.request.hasSameKey(m_request); };
        return m_failure.steps.size() == 2 && std::ranges::all_of(m_failure.steps, hasKey);
    }

    Finding formattedSql() const
    {
        static const QRegularExpression badSyntax(u"^OperationalError: .*(syntax error|unrecognized token)"_s);
        const TraceEntry *raised = m_failure.codingError();
        if (m_failure.check != ProgramCheck::SpecialText || !raised || !raised->text.contains(badSyntax))
            return std::nullopt;
        return {{ProgramText::tr("A quote in a value broke the SQL statement."),
                 ProgramText::tr("Pass values to SQL as ? parameters, not as part of the statement’s text."), raised->source}};
    }

    Finding invalidReply() const
    {
        const QString printed = misspeltReply(m_failure);
        if (printed.isEmpty())
            return std::nullopt;
        // The line that prints or returns the reply may not be the one that composes it.
        const std::optional<SourceLine> &line = m_failure.steps.constLast().source;
        const bool composesReply = line && line->text.contains(printed.section(u' ', 0, 0));
        return {{ProgramText::tr("%1 is not a valid reply.").arg(quotedText(printed)),
                 ProgramText::tr("A reply is NEW n, REPLAY n or PAYLOAD_CONFLICT."), composesReply ? line : std::nullopt}};
    }

    Finding missingCommit() const
    {
        for (const ExecutedStep &executed : m_failure.steps) {
            const ProgramRun run = executed.result.runs.value(0);
            if (run.exchange.reply && run.exchange.reply->kind == ReplyKind::New && abandonsWrites(run.end))
                return missingCommitDiagnosis();
        }
        return std::nullopt;
    }

    /// A request with another payload inserts a job, because no lookup can find the key's record.
    Finding payloadInLookup() const
    {
        static const QRegularExpression matchesPayload(uR"(\band\s+(\w+\.)?payload\s*=|\bpayload\s*=+\s*\??\s*and\b)"_s);
        const TraceEntry *insert = lastStatement(m_trace, kInsertsJob);
        if (!insert || !repeatsKey() || m_failure.steps.constFirst().step.request == m_request || m_failure.codingError())
            return std::nullopt;
        QList<TraceEntry> lookups = entriesBefore(m_trace, *insert);
        lookups.removeIf([](const TraceEntry &one) { return !readsRecords(one); });
        if (lookups.size() != 1 || !conditionOf(lookups.constFirst()).contains(matchesPayload))
            return std::nullopt;
        return {{ProgramText::tr("The query also filters by payload, so it misses the record when the payload differs."),
                 ProgramText::tr("Look up only the scope and the request ID, and then compare the stored payload."),
                 lookups.constFirst().source, u"02-other-payload"_s}};
    }

    Finding unrecognisedRetry() const
    {
        const ExecutedStep &first = m_failure.steps.constFirst();
        const TraceEntry *insert = lastStatement(m_trace, kInsertsJob);
        if (!insert || !repeatsKey() || first.step.request != m_request || m_failure.codingError() ||
            !first.result.runs.constLast().exchange.reply)
            return std::nullopt;
        const QString remedy = ProgramText::tr("Store a record with each job. Look it up before you insert a job, and reply "
                                               "REPLAY with its result if it exists.");
        const QString lesson = u"01-first-request"_s, writesRecord = uR"((INSERT|REPLACE|UPDATE)\b(?![^(]*\bjobs\b))"_s;
        const bool readsFirst = lastStatement(entriesBefore(m_trace, *insert), u"SELECT|WITH|"_s + writesRecord) != nullptr;
        if (!readsFirst && m_failure.violation.hasExtraJob())
            return {{ProgramText::tr("The retry inserts a job without looking up its key."), remedy, {}, lesson}};
        const auto query = std::find_if(m_trace.crbegin(), m_trace.crend(), readsRecords);
        if (query == m_trace.crend() || !query->rows || !query->rows->isEmpty())
            return std::nullopt;
        if (first.result.contents.records > 0) // Either the query or the record may be wrong.
            return {{ProgramText::tr("The first attempt stored a record, but the retry’s query does not find it."),
                     ProgramText::tr("Pass the same scope and request ID, in the same order, to the SELECT and the INSERT.")}};
        if (lastStatement(first.result.runs.constLast().end.trace, writesRecord))
            return std::nullopt;
        return {{ProgramText::tr("The first attempt stored no record, so the retry finds none."), remedy, {}, lesson}};
    }

    /// The second of two requests with different keys is taken for the first.
    Finding confusedKeys() const
    {
        static const QRegularExpression inexact(uR"(\bor\b|\blike\b|[<>])"_s);
        const Request &earlier = m_failure.steps.constFirst().step.request;
        if (m_failure.steps.size() != 2 || earlier.hasSameKey(m_request) || !m_reply || m_reply->kind == ReplyKind::New)
            return std::nullopt;
        // Otherwise, the key may have been changed before the lookup, or stored wrongly.
        const TraceEntry *query = lookup();
        const QString condition = query ? conditionOf(*query) : QString();
        const QRegularExpression column(earlier.rid == m_request.rid ? uR"(\bscope\b)"_s : uR"(\brid\b)"_s);
        const bool isQueryWrong = query && readsRecords(*query) && (!condition.contains(column) || condition.contains(inexact));
        return {{ProgramText::tr("%1 and %2 have different keys, but were treated as one request.")
                     .arg(requestText(earlier), requestText(m_request)),
                 ProgramText::tr("Store and compare both the scope and the request ID, separately and exactly."),
                 isQueryWrong ? query->source : std::nullopt,
                 m_failure.check == ProgramCheck::OtherId ? u"01-first-request"_s : QString()}};
    }

    Finding falseConflict() const
    {
        static const QRegularExpression hashValue(uR"(\d{15})"_s);
        if (m_failure.check != ProgramCheck::Replay || !m_reply || m_reply->kind != ReplyKind::PayloadConflict)
            return std::nullopt;
        const QString remedy = ProgramText::tr(
            "Store the payload itself, and compare that column with the new payload by == or !=.");
        const QString found = lookup() ? lookup()->rows.value_or(QStringList()).join(u' ') : QString();
        const auto identity = lineMatching(uR"(\bis\s+(not\s+)?+payload\b|\bpayload\s+is\s+(not\s+)?+(?!None\b))"_s,
                                           lineOfEntry(lookup()));
        if (identity && found.contains(m_request.payload))
            return {{ProgramText::tr("Line %1 tests identity with “is”, not equality.").arg(identity->line), remedy, identity}};
        if (const auto hash = lineMatching(uR"((?<![\w.])hash\()"_s, 1); hash && found.contains(hashValue))
            return {
                {ProgramText::tr("Line %1 calls hash(), whose result differs in every process.").arg(hash->line), remedy, hash}};
        return {{.remedy = remedy}};
    }

    Finding unusualValue() const
    {
        if (m_failure.check != ProgramCheck::SpecialText)
            return std::nullopt;
        if (hasEmptyKey(m_request) && m_failure.violation.hasExtraJob())
            return {{.remedy = ProgramText::tr("An empty scope or request ID must be refused, or used as it is.")}};
        if (!m_reply && (m_request.payload == u"-n" || m_request.rid == u"-n"))
            return {{.remedy = ProgramText::tr("An argument that begins with “-” is data here, not an option.")}};
        return std::nullopt;
    }

    const ProgramFailure &m_failure;
    const ProgramRun &m_run;
    const QList<TraceEntry> &m_trace;
    const Request &m_request;
    const std::optional<Reply> &m_reply;
};

} // namespace

std::optional<ProgramDiagnosis> requestDiagnosisOf(const ProgramFailure &failure)
{
    // Shrinking removes the time zone unless the failure needs it.
    if (failure.steps.constFirst().step.kind == ProgramStep::Kind::TimeZone)
        return {{.remedy = ProgramText::tr("Store and compare all times in UTC.")}};
    return RequestRules(failure).first();
}

ProgramDiagnosis missingCommitDiagnosis()
{
    return {ProgramText::tr("The program ends with its transaction still open, so SQLite rolls back its writes."),
            ProgramText::tr("Execute COMMIT after the last write.")};
}

} // namespace retrylab
