#include "handlers/report/requestdiagnosis.h"

#include "handlers/checks/textvariants.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/tracequery.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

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
        for (const auto rule : {&RequestRules::endlessLoop, &RequestRules::formattedSql, &RequestRules::invalidReply,
                                &RequestRules::error, &RequestRules::missingCommit, &RequestRules::confusedKeys,
                                &RequestRules::falseConflict, &RequestRules::unusualValue}) {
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

    Finding endlessLoop() const
    {
        const std::optional<SourceLine> &line = m_run.end.lastLine;
        if (m_run.endedByItself() || !line)
            return std::nullopt;
        const TraceEntry *caught = firstCaughtError(m_trace);
        return {{ProgramText::tr("The program did not finish. Check for an endless loop at line %1.").arg(line->line) +
                     (caught ? u' ' + caughtErrorText(*caught) : QString()),
                 line}};
    }

    Finding formattedSql() const
    {
        static const QRegularExpression badSyntax(u"^OperationalError: .*(syntax error|unrecognized token)"_s);
        const TraceEntry *raised = m_failure.codingError();
        if (m_failure.check != ProgramCheck::SpecialText || !raised || !raised->text.contains(badSyntax))
            return std::nullopt;
        return {{ProgramText::tr("Pass values to SQL as ? parameters, not as part of the statement’s text."), raised->source}};
    }

    Finding invalidReply() const
    {
        const QString printed = misspeltReply(m_failure);
        if (printed.isEmpty())
            return std::nullopt;
        return {
            {ProgramText::tr("%1 is not a valid reply. Expected NEW n, REPLAY n or PAYLOAD_CONFLICT.").arg(quotedText(printed)),
             m_failure.steps.constLast().source}};
    }

    Finding error() const
    {
        const TraceEntry *caught = lastCaughtError(m_trace);
        const bool isLastAction = caught && !lastStatement(entriesAfter(m_trace, *caught), uR"((?!ROLLBACK)\w)"_s);
        if (!isLastAction || (m_reply && !m_failure.isUncommitted()))
            return std::nullopt;
        return {{caughtErrorText(*caught), caught->source}};
    }

    Finding missingCommit() const
    {
        if (!m_failure.isUncommitted() || !endsInTransaction(m_trace) || !lastStatement(m_trace, u"INSERT"_s))
            return std::nullopt;
        return {
            {ProgramText::tr("Is COMMIT missing? SQLite rolls back a transaction that is still open when the program exits.")}};
    }

    /// The second of two requests with different keys is taken for the first.
    Finding confusedKeys() const
    {
        const Request &earlier = m_failure.steps.constFirst().step.request;
        if (m_failure.steps.size() != 2 || earlier.hasSameKey(m_request) || !m_reply || m_reply->kind == ReplyKind::New)
            return std::nullopt;
        if (m_failure.check == ProgramCheck::SimilarKeys) // The keys may have been changed long before the lookup.
            return {
                {ProgramText::tr("These are two different keys. Compare the scope and the request ID separately and exactly.")}};
        const std::optional<SourceLine> source = lookup() ? lookup()->source : std::nullopt;
        if (earlier.rid == m_request.rid) {
            return {{ProgramText::tr(
                         "The same request ID in another scope is a new request. Look up the scope and the request ID together."),
                     source}};
        }
        return {
            {ProgramText::tr("Another request ID is a new request, even with the same scope or payload. It needs its own job."),
             source, u"01-first-request"_s}};
    }

    Finding falseConflict() const
    {
        static const QRegularExpression hashValue(uR"(\d{15})"_s);
        if (m_failure.check != ProgramCheck::Replay || !m_reply || m_reply->kind != ReplyKind::PayloadConflict)
            return std::nullopt;
        const QString text = ProgramText::tr("The retry has the same payload, so it is not a conflict.");
        const QString found = lookup() ? lookup()->rows.value_or(QStringList()).join(u' ') : QString();
        const auto identity = lineMatching(uR"(\bis\s+(not\s+)?+(?!None\b|True\b|False\b)\w)"_s, lineOfEntry(lookup()));
        if (identity && found.contains(m_request.payload)) {
            return {{ProgramText::tr("Line %1 tests identity with “is”. Values are compared with == or !=.").arg(identity->line) +
                         u' ' + text,
                     identity}};
        }
        if (const auto hash = lineMatching(uR"((?<![\w.])hash\()"_s, 1); hash && found.contains(hashValue)) {
            return {
                {ProgramText::tr("Line %1 calls hash(), whose result differs in every process.").arg(hash->line) + u' ' + text,
                 hash}};
        }
        return {{text}};
    }

    Finding unusualValue() const
    {
        if (m_failure.check != ProgramCheck::SpecialText)
            return std::nullopt;
        if (hasEmptyKey(m_request) && m_failure.violation.hasExtraJob())
            return {{ProgramText::tr("An empty scope or request ID must be refused, or used as it is.")}};
        if (!m_reply && (m_request.payload == u"-n" || m_request.rid == u"-n"))
            return {{ProgramText::tr("An argument that begins with “-” is data here, not an option.")}};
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
        return {{ProgramText::tr("Store and compare all times in UTC.")}};
    return failure.cause().step.isFault() ? std::nullopt : RequestRules(failure).first();
}

} // namespace retrylab
