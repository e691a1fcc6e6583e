#pragma once

#include "handlers/checks/assignment.h"
#include "handlers/report/tablesnapshot.h"

namespace retrylab {

/// A history of a user's program as one list of events, for stepping through it.
struct Playback
{
    static constexpr int maxEventsOfProcess = 60;

    struct UncommittedRow
    {
        QString table;
        QStringList cells;
        int process = 0;
        bool isRolledBack = false;
    };

    struct Event
    {
        enum class Kind {
            Request,
            Statement,
            Commit, ///< A change of the tables that does not directly follow its statement.
            Wait,   ///< For a lock, or in a sleep.
            Pause,  ///< By the checker, so that another process can run.
            Error,  ///< An injected error or an exception.
            Caught, ///< An exception that the program handled.
            Reply,
            NoReply,
            Kill,
            PowerCut,
            Time,
            State, ///< The tables after recovery, if they differ from those shown before.
            Call,  ///< To the service.
        };
        Kind kind = Kind::Request;
        int process = 0;     ///< 1 for the second process of a race.
        QString label = {};  ///< A word or two.
        QString detail = {}; ///< The whole statement, or a sentence.
        std::optional<SourceLine> source = {};
        int tables = 0;               ///< The index of the committed rows after this event.
        bool isInTransaction = false; ///< Statement or Commit: from BEGIN to COMMIT or ROLLBACK.
        bool precedesLine = false;    ///< Kill: it came before its line had begun.
        bool isMalformed = false;     ///< NoReply: the program exited normally, and its output is not a valid reply.
        bool isException = false;     ///< Error: the program did not catch it.
        QString found = {};           ///< Statement: the first row that it returned, or that there was none. Empty if unknown.
        bool isWrong = false;         ///< The specification is violated here.
        bool isChecked = true;        ///< Reply: it was compared with the specification.
        EntryPoint entry = EntryPoint::Submit;
        std::optional<ServiceCall> call = {};
        QList<UncommittedRow> uncommitted = {}; ///< After this event. Only Try it knows them.
        int attemptNumber = 0;                  ///< Only in Try it; see InteractiveRun::Attempt::number.

        /// The number in "process 2".
        int processNumber() const { return attemptNumber > 0 ? attemptNumber : process + 1; }
    };
    const Assignment *assignment = &handlerAssignment();
    QList<Event> events;
    QList<TableSnapshot> tables; ///< The first is the empty database.
    std::optional<Violation> violation;
    QList<qint64> duplicateJobs; ///< The IDs of the jobs that one request created, if there are several.
    QList<qint64> duplicateEffects;

    /// Reads the tables in a temporary folder. Blocks. Texts are in the current language.
    static Result<Playback> of(const QList<ExecutedStep> &steps, const std::optional<Violation> &violation,
                               const Assignment &assignment = handlerAssignment());
    /// The events of one step, without those that only the tables can show. It reads no file.
    static QList<Event> eventsOf(const ExecutedStep &executed, const Assignment &assignment, int maxEvents);
    /// A commit that directly follows its statement becomes part of it.
    void append(const Event &event);
    /// Marks what went wrong from this event on: a change of the jobs, a reply, or else the last event.
    /// `exchanges` ends with the failing request.
    void blame(const Violation &found, QMap<qint64, QString> jobs, const QList<Exchange> &exchanges, qsizetype firstEvent);

    bool changesTables(qsizetype event) const { return events[event].tables != (event > 0 ? events[event - 1].tables : 0); }
};

/// The statement that was running when the fault of this step was injected; null if none was or it is unknown.
const TraceEntry *interruptedStatement(const StepResult &result);
/// Whether a kill came after its line had begun to change files.
bool isKilledDuringLine(const StepResult &result);

/// For example "COMMIT".
QString firstWordOf(const QString &sql);

} // namespace retrylab
