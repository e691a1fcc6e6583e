#include "handlers/report/faultdiagnosis.h"

#include "handlers/report/playback.h"
#include "handlers/report/powerdiagnosis.h"
#include "handlers/report/replydiagnosis.h"
#include "handlers/report/tracequery.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Each rule looks for one mistake, and returns nothing unless the trace shows it.
class FaultRules
{
public:
    using Finding = std::optional<ProgramDiagnosis>;

    explicit FaultRules(const ProgramFailure &failure)
        : m_failure(failure), m_step(failure.cause().step), m_result(failure.cause().result), m_run(m_result.runs.constLast()),
          m_trace(m_run.end.trace), m_fault(failure.violation.fault)
    {
    }

    Finding first() const
    {
        for (const auto rule :
             {&FaultRules::keptLock, &FaultRules::deletedJournal, &FaultRules::missingJournal, &FaultRules::powerCut,
              &FaultRules::ignoredBegin, &FaultRules::commitAfterError, &FaultRules::replyAfterTimeout, &FaultRules::staleLookup,
              &FaultRules::halfMigration, &FaultRules::halfRequest}) {
            if (Finding found = (this->*rule)())
                return found;
        }
        return std::nullopt;
    }

private:
    static QString transactionLesson() { return u"80-where-did-it-crash"_s; }

    bool isKill() const { return m_step.kind == ProgramStep::Kind::Kill; }
    bool failsAtOnce() const { return &m_failure.cause() == &m_failure.steps.constLast(); }
    QList<TraceEntry> beforeFault() const { return m_result.call ? traceBefore(m_trace, *m_result.call) : m_trace; }

    Finding keptLock() const
    {
        if (!m_result.keepsWriteLock)
            return std::nullopt;
        return {{ProgramText::tr("After the error, the program never finishes and keeps the write lock, which blocks every other "
                                 "request."),
                 ProgramText::tr("Execute ROLLBACK before you try again.")}};
    }

    Finding deletedJournal() const
    {
        const FolderState &left = m_failure.steps.constLast().before.files;
        for (const TraceEntry &entry : m_failure.lastRun().end.trace) {
            if (entry.text == u"open "_s + requestfile::name) // From here on, SQLite deletes them itself.
                break;
            for (const QString &name : {requestfile::journalName, requestfile::walName}) {
                if (entry.text == u"delete "_s + name && left.files().contains(name)) {
                    return {
                        {ProgramText::tr("The program deletes the -journal or -wal file, which SQLite needs to recover from a "
                                         "crash."),
                         ProgramText::tr("Leave these files to SQLite."), entry.source}};
                }
            }
        }
        return std::nullopt;
    }

    bool writesNoJournal() const
    {
        const auto isLogged = [](const FileOp &op) { return op.role == FileRole::Journal || op.role == FileRole::Wal; };
        return m_step.cut && !m_step.cut->settings && m_step.cut->lostFiles.isEmpty() && !m_step.cut->loss.trace.ops.empty() &&
               std::ranges::none_of(m_step.cut->loss.trace.ops, isLogged);
    }

    Finding missingJournal() const
    {
        const TraceEntry *pragma = lastStatement(m_trace, uR"(PRAGMA\s+(\w+\.)?journal_mode\W+(OFF|MEMORY))"_s);
        if (!writesNoJournal() && !(pragma && isKill() && isKilledDuringLine(m_result)))
            return std::nullopt;
        return {{ProgramText::tr("The program writes no journal file, so SQLite cannot roll back a partial commit."),
                 ProgramText::tr("Use PRAGMA journal_mode=DELETE, which is the default, or WAL."),
                 pragma ? pragma->source : std::nullopt}};
    }

    Finding powerCut() const { return m_step.cut ? Finding(powerDiagnosisOf(m_failure, *m_step.cut)) : std::nullopt; }

    Finding ignoredBegin() const
    {
        const TraceEntry *begin = lastStatement(m_trace, u"BEGIN"_s), *error = lastCaughtError(m_trace);
        if (!m_result.timedOut || !begin || !error || error->source != begin->source || error->order < begin->order ||
            !lastStatement(entriesAfter(m_trace, *error), u"INSERT"_s))
            return std::nullopt;
        return {{ProgramText::tr("BEGIN failed, and the program continued without a transaction."),
                 remedyForError(),
                 {},
                 transactionLesson()}};
    }

    Finding commitAfterError() const
    {
        if (m_step.kind != ProgramStep::Kind::StatementError)
            return std::nullopt;
        const QList<TraceEntry> before = beforeFault(), after = m_trace.sliced(before.size());
        const TraceEntry *commit = lastStatement(after, u"COMMIT|END"_s);
        if (!commit || !endsInTransaction(before) || lastStatement(entriesBefore(after, *commit), u"ROLLBACK"_s))
            return std::nullopt;
        return {{ProgramText::tr("The transaction was committed after an error, with only some of its writes."), remedyForError(),
                 isInErrorHandler(m_failure, commit->source) ? commit->source : std::nullopt}};
    }

    Finding replyAfterTimeout() const
    {
        const std::optional<Reply> &reply = m_run.exchange.reply;
        if (!m_step.isLockWait() || !m_result.timedOut || !failsAtOnce() || !reply)
            return std::nullopt;
        if (reply->kind != ReplyKind::PayloadConflict && m_fault != ProgramFault::Lost)
            return std::nullopt;
        return {{.remedy = remedyForError()}};
    }

    /// The paused process inserted its job on the strength of a lookup that was not in the same transaction.
    Finding staleLookup() const
    {
        const TraceEntry *insert = lastStatement(m_trace, kInsertsJob);
        if (!m_step.isRace() || !m_failure.violation.hasExtraJob() || !m_result.call || !insert)
            return std::nullopt;
        QList<TraceEntry> queries = entriesBefore(m_trace, *insert);
        queries.removeIf([this](const TraceEntry &one) {
            return !one.text.contains(m_step.request.rid) && !(one.rows && one.rows->isEmpty());
        });
        const TraceEntry *lookup = lastStatement(queries, u"SELECT"_s);
        if (!lookup || lookup->call >= *m_result.call)
            return std::nullopt;
        const QList<TraceEntry> between = entriesAfter(entriesBefore(m_trace, *insert), *lookup);
        const TraceEntry *commit = lastStatement(between, u"COMMIT|END"_s);
        if (endsInTransaction(entriesBefore(m_trace, *lookup)) && !lastStatement(between, u"COMMIT|END|ROLLBACK"_s))
            return std::nullopt;
        const QString text = ProgramText::tr(
                                 "The query at line %1 ran before the pause, so it missed the second process’s changes.")
                                 .arg(lineOfEntry(lookup));
        return {{commit ? text + u' ' + previousCommitText(*commit) : text,
                 ProgramText::tr("Execute BEGIN IMMEDIATE before the lookup, and commit only after the last INSERT."),
                 commit ? std::nullopt : lookup->source, u"25-look-up-too-early"_s}};
    }

    static QString previousCommitText(const TraceEntry &commit)
    {
        return ProgramText::tr("The previous transaction was committed at line %1.").arg(lineOfEntry(&commit));
    }

    /// The statement that made the last commit before the fault.
    std::optional<TraceEntry> lastCommitter() const
    {
        std::optional<TraceEntry> running, committer;
        for (const TraceEntry &entry : beforeFault()) {
            if (entry.kind == TraceEntry::Kind::Statement)
                running = entry;
            else if (entry.kind == TraceEntry::Kind::Unlock)
                committer = running;
        }
        const bool mayLeaveHalf = !m_step.isRace() && !m_step.cut;
        return mayLeaveHalf && committer && committer->source && firstWordOf(committer->text) != u"ROLLBACK" ? committer
                                                                                                             : std::nullopt;
    }

    QString autocommitText(const TraceEntry &statement) const
    {
        QString text = ProgramText::tr("No transaction was open, so the %1 at line %2 committed by itself.")
                           .arg(firstWordOf(statement.text))
                           .arg(lineOfEntry(&statement));
        const QList<TraceEntry> before = entriesBefore(m_trace, statement);
        if (const TraceEntry *commit = lastStatement(before, u"COMMIT|END"_s))
            return text + u' ' + previousCommitText(*commit);
        if (const auto &assumed = m_run.end.assumedTransaction)
            return text + u' ' +
                   ProgramText::tr("Line %1 does not start one: with isolation_level=None, only BEGIN does.").arg(assumed->line);
        return text;
    }

    Finding halfMigration() const
    {
        const auto committer = lastCommitter();
        if (!committer || !QStringList{u"ALTER"_s, u"CREATE"_s}.contains(firstWordOf(committer->text)) ||
            !m_failure.codingError() || !m_failure.lastRun().end.errorOutput.contains("OperationalError"))
            return std::nullopt;
        return {{autocommitText(*committer), ProgramText::tr("Check and change the schema in one transaction.")}};
    }

    Finding halfRequest() const
    {
        const auto committer = lastCommitter();
        const qint64 jobs = m_result.contents.jobs.size(), records = m_result.contents.records;
        const bool lacksRecord = jobs > records && m_failure.violation.hasExtraJob();
        const bool lacksJob = records > jobs && (m_fault == ProgramFault::Lost || m_fault == ProgramFault::Half);
        if (!committer || failsAtOnce() || (!lacksRecord && !lacksJob))
            return std::nullopt;
        const QList<TraceEntry> committed = entriesBefore(m_trace, *committer) << *committer;
        if (!lastStatement(committed, lacksRecord ? kInsertsJob : uR"((INSERT|REPLACE)\b[^(]*\brequests\b)"_s))
            return std::nullopt;
        const QString half = lacksRecord
                                 ? ProgramText::tr("The job was committed without its record, so the retry inserted another.")
                                 : ProgramText::tr("The record was committed without its job, and the retry did not create one.");
        const bool isAutocommit = QStringList{u"INSERT"_s, u"REPLACE"_s}.contains(firstWordOf(committer->text));
        // A COMMIT is too early only if the program still had something to write.
        const TraceEntry *interrupted = interruptedStatement(m_result);
        const bool isTooEarly = !isAutocommit && (!interrupted || interrupted->order != committer->order);
        return {{isAutocommit ? half + u' ' + autocommitText(*committer) : half,
                 ProgramText::tr("Insert the job and its record in one transaction: BEGIN before both, and COMMIT after both."),
                 isTooEarly ? committer->source : std::nullopt,
                 m_fault == ProgramFault::Lost ? u"42-a-record-of-nothing"_s : transactionLesson()}};
    }

    const ProgramFailure &m_failure;
    const ProgramStep &m_step; ///< The last one with a fault.
    const StepResult &m_result;
    const ProgramRun &m_run; ///< In a race, that of the paused process.
    const QList<TraceEntry> &m_trace;
    ProgramFault m_fault;
};

} // namespace

std::optional<ProgramDiagnosis> faultDiagnosisOf(const ProgramFailure &failure)
{
    return FaultRules(failure).first();
}

} // namespace retrylab
