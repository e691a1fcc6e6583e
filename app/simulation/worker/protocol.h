#pragma once

#include "model/design/design.h"
#include "model/design/request.h"
#include "model/events/stepreport.h"
#include "storage/labfile/fileop.h"
#include "storage/labfile/settings.h"

#include <QByteArray>

#include <optional>
#include <variant>

// One JSON object a line, both ways. The app asks on the worker's standard input, the worker answers on its standard
// output. A worker announces each step and waits for Go: that is how it can be killed at exactly one place.
namespace retrylab::protocol {

/// A longer line is refused: three texts of Request::longestText escaped to six bytes a character leave room.
inline constexpr qsizetype maxLineBytes = 32 * 1024 * 1024;

// From the app.

/// Opens a lab file (closing the one before) and forgets what the worker kept in memory.
struct Open
{
    QString file;
    FileSettings settings;
    bool skipsSyncs = false; ///< See RecordingVfs::setSkipsSyncs().
    bool reportsData = false; ///< Writes are reported with their bytes, for simulating a power cut.
    bool operator==(const Open &) const = default;
};

/// Handles one request by a design, or one message by its relay: the oldest that is not marked as sent. The relay's Answer
/// is NEW with the message's number, or with none when there was nothing to send; FAILED or BUSY when it could not.
struct Handle
{
    Design design;
    Request request;
    qint64 labSeconds = 0; ///< The lab clock, for stored_at and sent_at.
    qint64 firstSentSeconds = 0; ///< When the client sent this request for the first time, as it says itself.
    bool relay = false;    ///< Run design.relay; there is no request.
    QString follows = {};  ///< The number of the request that its client has made before this one; empty: none.
    /// Records may refer to jobs that do not exist yet, so a new job must not take their IDs. This costs a scan of the records.
    bool skipsPromisedIds = false;
    bool clearsMemory = false; ///< The keys in the worker's memory have expired.
    bool operator==(const Handle &) const = default;
};

/// Do the step that you announced, and those after it without waiting, up to this one (which is announced and waits).
/// To a blocked worker: try the lock again.
struct Go
{
    int until = 0; ///< No further than the announced step if it is not greater.
    /// Within the announced step: its file operations from this one on (0 is its first) are announced and wait too.
    std::optional<int> untilOp = {};
    bool operator==(const Go &) const = default;
};

/// To a blocked worker: stop waiting for the lock; the step fails with SQLITE_BUSY. To one that waits before a step: forget
/// the request, without an answer.
struct GiveUp
{
    bool operator==(const GiveUp &) const = default;
};

/// Close the lab file.
struct Close
{
    bool operator==(const Close &) const = default;
};

/// To a service: opens its file, and whether it keeps the numbers of messages and sends none twice.
struct OpenOutside
{
    QString file;
    bool recognises = false;
    bool skipsSyncs = false;
    bool operator==(const OpenOutside &) const = default;
};

/// To a service: do this. It is one transaction of its own; Served follows.
struct Serve
{
    Call call;
    /// It announces the point (At, with this number as the step) and waits for its death: before it stores anything, or
    /// before it answers. Told to Go, it goes on.
    enum class Stop { Never = -1, BeforeStoring, BeforeAnswering };
    Stop stop = Stop::Never;
    QString payload = {}; ///< What a charge is for.
    bool operator==(const Serve &) const = default;
};

/// To a service: pay a charge back. Once is enough: a second time changes nothing. Served follows.
struct Refund
{
    qint64 charge = 0;
    bool operator==(const Refund &) const = default;
};

using Command = std::variant<Open, Handle, Go, GiveUp, Close, CallAnswer, OpenOutside, Serve, Refund>;

// From the worker.

struct Hello
{
    qint64 pid = 0;
    QString sqlite; ///< Version of the SQLite library that the worker runs on.
    QString version; ///< Of the worker program.
    bool operator==(const Hello &) const = default;
};

struct Opened
{
    /// Another has locked the file, so that it could not be read yet: the first step that needs it waits for that.
    bool isLocked = false;
    bool operator==(const Opened &) const = default;
};

struct Closed
{
    bool operator==(const Closed &) const = default;
};

/// The next step, not yet begun, or the next file operation within a step; the worker waits for Go.
struct At
{
    int step = 0;
    int op = -1;              ///< Number of the file operation within the step; -1: the step itself.
    std::optional<FileOp> file = {}; ///< What that operation is.
    QList<FileOp> done = {};  ///< The step's earlier file operations.
    bool operator==(const At &) const = default;
};

/// The step met another connection's lock, says SQLite's busy handler, which now waits for Go or GiveUp: how long a lock
/// is waited for is the app's to decide, on the lab clock.
struct Blocked
{
    int step = 0;
    bool operator==(const Blocked &) const = default;
};

/// The reply to the client. The handling has ended with it, unless more steps follow: then Finished says when.
struct Answer
{
    Reply reply;
    bool goesOn = false;
    bool operator==(const Answer &) const = default;
};

/// A handling that went on after its answer has ended.
struct Finished
{
    bool operator==(const Finished &) const = default;
};

/// A command could not be obeyed; the worker waits for the next one.
struct Trouble
{
    Error error;
    bool operator==(const Trouble &) const = default;
};

/// Of a service: it is done.
struct Served
{
    qint64 id = 0;
    bool known = false; ///< As in CallAnswer.
    bool operator==(const Served &) const = default;
};

using Message = std::variant<Hello, Opened, Closed, At, Blocked, StepDone, Answer, Finished, Trouble, Call, Served>;

/// One line with its end.
QByteArray encode(const Command &command);
QByteArray encode(const Message &message);
/// Refuses everything that is not exactly a command or message of this protocol.
Result<Command> decodeCommand(QByteArrayView line);
Result<Message> decodeMessage(QByteArrayView line);

} // namespace retrylab::protocol
