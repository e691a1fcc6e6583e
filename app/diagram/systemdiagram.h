#pragma once

#include "model/history/moment.h"

#include <span>

// What the diagram of clients, workers and the file shows at one moment of a run. Its texts are in the current language.
namespace retrylab {

class WorkerSlots;

struct DiagramMessage
{
    enum class State { InFlight, Delayed, Queued, Arrived, Lost };

    State state = State::InFlight;
    bool isReply = false;
    int client = 0;
    int tryNo = 0;
    QString rid = {};
    QString text = {};
    int worker = -1;        ///< The one that has received or sent it.
    qsizetype position = 0; ///< A position of the run at which it is in flight.
    int which = -1;         ///< See Choice::which. -1 unless it is in flight now.

    bool isSameAs(const DiagramMessage &other) const;
};

/// It has only what the client knows.
struct DiagramClient
{
    using State = Moment::Client::State;

    int number = 0;
    State state = State::Idle;
    bool hasResult = false;
    QString name = {}, status = {}, note = {};
    /// Those of its current attempt, and any earlier ones that are still in flight. Requests come first.
    QList<DiagramMessage> messages = {};
};

enum class DiagramRow { Job, Record, Message };

/// A worker or a relay.
struct DiagramProcess
{
    enum class State { NotStarted, Idle, Working, Blocked, Dead };

    int worker = -1;
    State state = State::NotStarted;
    bool holdsLock = false;
    QString name = {};
    QString status = {};   ///< Its latest step, or that it waits, is idle or is dead.
    QString result = {};   ///< Of that step, or where it died.
    QString request = {};  ///< Only if the run has several.
    QString nextStep = {}; ///< Empty unless it has announced one.
    qint64 pid = 0;        ///< 0 in a masked run.
    QList<DiagramRow> uncommitted = {}, rolledBack = {};
};

struct DiagramFile
{
    QString name = {};
    Counts counts = {};
    qsizetype messages = 0; ///< In the outbox, sent or not.
    QStringList lines = {};
    QString note = {};
    int writer = -1; ///< The worker that last added a row, if that was recent.
};

struct DiagramService
{
    QString name = {}, status = {}, note = {};
    bool isDown = false;
    int caller = -1; ///< The process whose latest step is a call to it.
};

struct SystemDiagram
{
    static constexpr int maxClients = 5, maxWorkers = 3;

    qsizetype position = 0; ///< The number of events that have happened.
    QList<DiagramClient> clients = {};
    int otherClients = 0;
    QList<DiagramProcess> workers = {}, otherWorkers = {}, relays = {};
    /// A killed worker whose place another has taken, for as long as its client waits for it.
    std::optional<DiagramProcess> replaced = {};
    DiagramFile file = {};
    QList<DiagramService> services = {};
    bool isPowerOff = false;
    bool isCovered = false;
    QString clientSummary = {}, serverSummary = {}; ///< For the folded diagram.

    /// Without anything that the clients cannot know.
    SystemDiagram covered() const;
};

/// A run up to one position. Nothing later can be reached through it.
struct DiagramSource
{
    const Moment &now;
    std::span<const Event> events; ///< Those that led to `now`.
    const WorkerSlots &places;
    QString fileName = {};
    int selectedClient = -1; ///< It always gets a box.
};

SystemDiagram diagramOf(const DiagramSource &source);
/// Before the first run: what a client, a worker and the database are.
SystemDiagram introductoryDiagram();
QString rowName(DiagramRow row);

} // namespace retrylab
