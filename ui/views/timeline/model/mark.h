#pragma once

#include "model/design/step.h"
#include "views/timeline/model/tone.h"

#include <QList>

#include <optional>

namespace retrylab {

/// One element of a sequence diagram, independent of language and geometry.
struct Mark
{
    enum class Kind : quint8 {
        Send,    ///< A request or reply leaves.
        Arrive,  ///< It reaches the other side.
        Lost,    ///< It never arrives.
        NoReply, ///< A worker died before it replied.
        Step,
        Wait, ///< For another worker's lock.
        Death,
        PowerCut,
        ClientNote,
        NeverRetries, ///< The client already had its reply when the server failed.
        State,        ///< The rows in the database.
        Service,      ///< Something happened at an external service without a worker's step.
    };
    /// What a step found or caused, if that is worth a label.
    enum class Finding : quint8 {
        None,
        Found,
        InProgress,
        LeaseExpired,
        NoRecord,
        Duplicate,
        Stale,
        Failed,
        RolledBack,
        WriteLock,
        Interrupted, ///< Its process died between two of its file operations.
    };
    static constexpr int everyRow = -1, noRow = -2;

    Kind kind = Kind::Step;
    int event = 0;
    Tone tone = Tone::Plain;
    int row = everyRow; ///< The row of the RequestLog in whose diagram it appears.
    int handling = -1;
    int client = -1;
    int tryNo = 0;

    bool isReply = false;
    int send = -1; ///< Arrive and Lost: the index of the Send mark, if known.

    Step step = Step::Reply;
    Finding finding = Finding::None;
    bool inTransaction = false;
    int completed = -1; ///< The event that completed the step.
    int effect = -1;    ///< The event with the step's commit or service call.
    Tone effectTone = Tone::Plain;
    /// How the mark looked until a later event showed that it caused harm.
    struct Blame
    {
        int event = -1;
        Tone earlierTone = Tone::Plain;
        Finding earlierFinding = Finding::None;
    };
    Blame blame = {};
    bool isOutsideDeletion = false; ///< State: its event was the first to miss the records that another program deleted.
    int uncommittedRows = 0;        ///< State: the rows that a kill or a rollback discarded.
    int restoredPages = 0;          ///< State: the pages that SQLite copied back from the journal of an interrupted step.
};

/// One attempt handled by one worker, or one pass of a relay.
struct Handling
{
    int worker = -1;
    bool isRelay = false;
    int firstEvent = 0;
    int lastEvent = 0;
    int row = Mark::noRow;
    int client = -1;
    int tryNo = 0;
    QList<int> marks = {};
    bool owesReply = false;
    bool inTransaction = false;
    bool holdsWriteLock = false;
    int uncommittedRows = 0;
    std::optional<qint64> uncommittedRecord = {}; ///< Counts once, even if it is reserved and then finished.
};

} // namespace retrylab
