#include "handlers/report/faultdiagnosis.h"

#include "handlers/report/failureadvice.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/playback.h"
#include "handlers/report/tracequery.h"
#include "handlers/tracing/tracerecorder.h"
#include "support/i18n/contexts.h"

#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

const QString kInsertsJob = uR"(INSERT\b[^(]*\bjobs\b)"_s;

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
        for (const auto rule : {&FaultRules::earlyReply, &FaultRules::keptLock, &FaultRules::deletedJournal,
                                &FaultRules::missingJournal, &FaultRules::synchronousLevel, &FaultRules::ignoredBegin,
                                &FaultRules::commitAfterError, &FaultRules::replyAfterError, &FaultRules::replyAfterTimeout,
                                &FaultRules::staleLookup, &FaultRules::halfMigration, &FaultRules::halfRequest}) {
            if (Finding found = (this->*rule)())
                return found;
        }
        return std::nullopt;
    }

private:
    static QString transactionLesson() { return u"80-where-did-it-crash"_s; }
    static QString powerCutLesson() { return u"10-power-cut"_s; }

    bool isKill() const { return m_step.kind == ProgramStep::Kind::Kill; }
    bool failsAtOnce() const { return &m_failure.cause() == &m_failure.steps.constLast(); }
    QList<TraceEntry> beforeFault() const { return m_result.call ? traceBefore(m_trace, *m_result.call) : m_trace; }

    Finding earlyReply() const
    {
        if (const TraceEntry *reply = earlyReplyOf(m_failure)) {
            return {{ProgramText::tr(
                         "Line %1 prints the reply while the transaction is still open. Reply only after it has committed.")
                         .arg(lineOfEntry(reply)),
                     reply->source}};
        }
        if (isKill() && failsAtOnce() && m_run.exchange.reply && m_fault == ProgramFault::Lost && m_result.call)
            return {{ProgramText::tr("The client already had its reply, so it never retries. Reply only after COMMIT.")}};
        return std::nullopt;
    }

    Finding keptLock() const
    {
        if (!m_result.keepsWriteLock)
            return std::nullopt;
        return {{ProgramText::tr("After the error, the program never finishes and keeps the write lock, which blocks every other "
                                 "request. Roll back before you try again.")}};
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
                                         "crash. Leave them to SQLite."),
                         entry.source}};
                }
            }
        }
        return std::nullopt;
    }

    Finding missingJournal() const
    {
        const TraceEntry *pragma = lastStatement(m_trace, uR"(PRAGMA\s+(\w+\.)?journal_mode\W+(OFF|MEMORY))"_s);
        const bool isInCommit = (isKill() && isKilledDuringLine(m_result)) || (m_step.cut && !m_step.cut->reply);
        if (!pragma || !isInCommit)
            return std::nullopt;
        return {{ProgramText::tr("Line %1 turns off the journal file, so SQLite cannot roll back a partial commit.")
                     .arg(lineOfEntry(pragma)),
                 pragma->source}};
    }

    Finding synchronousLevel() const
    {
        const auto &cut = m_step.cut;
        if (!cut || !cut->lostFiles.isEmpty() || !cut->settings || cut->settings->levels.contains(Synchronous::Extra))
            return std::nullopt;
        const auto blame = [](const TraceEntry *pragma, const QString &text) {
            return Finding({text, pragma->source, powerCutLesson()});
        };
        const QString setsLevel = uR"(PRAGMA\s+(\w+\.)?synchronous\s*[=(])"_s;
        const TraceEntry *setting = lastStatement(m_trace, setsLevel);
        if (const QString text = ineffectiveLevelText(*cut); setting && !text.isEmpty())
            return blame(setting, text);
        const QString misspellsName = uR"(PRAGMA\s+(\w+\.)?+(?!synchronous\b)(s[iy]n?c\w*\s*[=(]|\w+\s*[=(]\W*EXTRA\b))"_s;
        if (const TraceEntry *misspelt = lastStatement(m_trace, misspellsName))
            return blame(misspelt,
                         ProgramText::tr("Line %1 misspells “synchronous”, so SQLite ignores it.").arg(lineOfEntry(misspelt)));
        if (!setting) {
            const ExecutedStep &first = m_failure.steps.constFirst();
            const TraceEntry *earlier = lastStatement(first.result.runs.constLast().end.trace, setsLevel);
            if (!earlier || first.step.cut)
                return std::nullopt;
            return blame(earlier, ProgramText::tr("PRAGMA synchronous is not stored in the file. Set it on every connection."));
        }
        if (setting != lastStatement(m_trace, setsLevel + uR"(\W*(OFF|NORMAL|FULL|EXTRA|ON|NO|YES|TRUE|FALSE|\d+)\b)"_s))
            return blame(
                setting,
                ProgramText::tr("Line %1 sets an unknown level, which SQLite treats as NORMAL.").arg(lineOfEntry(setting)));
        if (m_step.withholdsFix)
            return std::nullopt;
        return blame(setting, ProgramText::tr("Line %1 sets the synchronous level.").arg(lineOfEntry(setting)));
    }

    Finding ignoredBegin() const
    {
        const TraceEntry *begin = lastStatement(m_trace, u"BEGIN"_s), *error = lastCaughtError(m_trace);
        if (!m_result.timedOut || !begin || !error || error->source != begin->source || error->order < begin->order ||
            !lastStatement(entriesAfter(m_trace, *error), u"INSERT"_s))
            return std::nullopt;
        return {
            {ProgramText::tr("If BEGIN fails, do not carry on without a transaction. Exit without a final reply, and the client "
                             "will retry."),
             begin->source, transactionLesson()}};
    }

    Finding commitAfterError() const
    {
        if (m_step.kind != ProgramStep::Kind::StatementError)
            return std::nullopt;
        const QList<TraceEntry> before = beforeFault(), after = m_trace.sliced(before.size());
        const TraceEntry *commit = lastStatement(after, u"COMMIT|END"_s);
        if (!commit || !endsInTransaction(before) || lastStatement(entriesBefore(after, *commit), u"ROLLBACK"_s))
            return std::nullopt;
        return {
            {ProgramText::tr("Line %1 committed after the error.").arg(lineOfEntry(commit)) + u' ' +
                 ProgramText::tr("A failed statement does not undo the earlier ones. After an error, execute ROLLBACK instead of "
                                 "COMMIT, and give no final reply."),
             commit->source}};
    }

    /// The wrong reply follows an error of SQLite, with no attempt to do the work again.
    Finding replyAfterError() const
    {
        static const QRegularExpression fromSqlite(u"^(Operational|Integrity|Database)Error"_s);
        const auto &wrong = m_failure.violation.exchange;
        for (const ProgramRun &run : m_result.runs) {
            const TraceEntry *error = lastCaughtError(run.end.trace);
            const bool isWrong = run.exchange.reply &&
                                 (wrong ? wrong->reply == run.exchange.reply : m_fault == ProgramFault::Lost);
            if (!failsAtOnce() || m_step.cut || !isWrong || !error || !error->text.contains(fromSqlite) ||
                lastStatement(entriesAfter(run.end.trace, *error), uR"((?!ROLLBACK)\w)"_s))
                continue;
            return {{caughtErrorText(*error) + u' ' +
                         ProgramText::tr("It still replied %1. Exit without a final reply, and the client will retry.")
                             .arg(replyText(run.exchange.reply)),
                     error->source}};
        }
        return std::nullopt;
    }

    Finding replyAfterTimeout() const
    {
        const std::optional<Reply> &reply = m_run.exchange.reply;
        if (!m_step.isLockWait() || !m_result.timedOut || !failsAtOnce() || !reply)
            return std::nullopt;
        if (reply->kind == ReplyKind::PayloadConflict)
            return {
                {ProgramText::tr("A busy database is not a conflict. Exit without a final reply, and the client will retry.")}};
        if (m_fault != ProgramFault::Lost)
            return std::nullopt;
        return {{ProgramText::tr("After an error, roll back before you try again, and reply only after COMMIT has succeeded.")}};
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
        return {{commit ? text + u' ' + previousCommitText(*commit) : text, lookup->source, u"25-look-up-too-early"_s}};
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
        return {{autocommitText(*committer), committer->source}};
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
        QString text = (lacksRecord
                            ? ProgramText::tr(
                                  "Line %1 had already committed the job, but no record, so the retry inserted another.")
                            : ProgramText::tr(
                                  "Line %1 had already committed the record, but no job, and the retry did not create one."))
                           .arg(lineOfEntry(&*committer));
        if (QStringList{u"INSERT"_s, u"REPLACE"_s}.contains(firstWordOf(committer->text)))
            text += u' ' + autocommitText(*committer);
        return {{text, committer->source, m_fault == ProgramFault::Lost ? u"42-a-record-of-nothing"_s : transactionLesson()}};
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
    return failure.cause().step.isFault() ? FaultRules(failure).first() : std::nullopt;
}

} // namespace retrylab
