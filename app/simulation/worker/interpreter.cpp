#include "simulation/worker/interpreter.h"

#include "storage/labfile/labfile.h"

#include <cstdlib>

namespace retrylab {

using namespace protocol;

namespace {
QString connectionName()
{
    return QStringLiteral("worker");
}
}

Interpreter::Interpreter(Say say, Await await)
    : m_say(std::move(say)), m_await(std::move(await)), m_files(QStringLiteral("retrylab-worker"), RecordingVfs::Capture::Kinds)
{
    m_files.setGate([this](int index, const FileOp &op) { onFileOp(index, op); });
}

Interpreter::~Interpreter()
{
    close();
}

void Interpreter::obey(const Command &command)
{
    if (const auto *file = std::get_if<Open>(&command))
        open(*file);
    else if (const auto *request = std::get_if<Handle>(&command))
        handle(*request);
    else if (std::holds_alternative<Close>(command))
        close();
    else
        m_say(Trouble{{ErrorCode::Protocol, {}, QStringLiteral("unexpected message")}});
}

void Interpreter::open(const Open &command)
{
    close();
    m_memory.clear();
    m_files.setSkipsSyncs(command.skipsSyncs);
    m_files.setKeepsWrites(command.reportsData);
    m_path = command.file;
    (void)m_files.takeFailure(m_path); // It concerns the previous file.
    Result<Opened> opened = connect(command);
    if (const auto failure = m_files.takeFailure(m_path))
        opened = *failure;
    m_hasOpenFailed = !opened;
    if (opened)
        return m_say(*opened);
    close();
    m_say(Trouble{opened.error()});
}

Result<Opened> Interpreter::connect(const Open &command)
{
    if (const Result<> isLabFile = LabFile::inspect(command.file); !isLabFile)
        return isLabFile.error();
    const auto db = openUnread(connectionName(), command.file, 0, m_files.uriQuery());
    if (!db) {
        QSqlDatabase::removeDatabase(connectionName());
        return db.error();
    }
    m_database = std::make_unique<WorkerDatabase>(*db, command.file);
    const Result<> configured = m_database->configure(command.settings);
    if (!configured && configured.error().code != ErrorCode::Locked)
        return configured.error();
    sqlite3_busy_handler(m_database->handle(), &Interpreter::onBusy, this);
    return Opened{.isLocked = !configured};
}

void Interpreter::close()
{
    if (!m_database)
        return;
    m_database.reset();
    QSqlDatabase::removeDatabase(connectionName());
}

void Interpreter::rehearse()
{
    const Say say = std::exchange(m_say, [](const Message &message) { encode(message); });
    const Await await = std::exchange(m_await, [] { return std::optional(*decodeCommand(encode(Command(Go{})).chopped(1))); });
    // This opens the database, but fails to set its journal mode.
    (void)openConnection(connectionName(), QStringLiteral(":memory:"), {}, m_files.uriQuery());
    if (const auto db = QSqlDatabase::database(connectionName(), false); db.isOpen()) {
        for (const QString &table : LabFile::tables())
            QSqlQuery(db).exec(table);
        m_database = std::make_unique<WorkerDatabase>(db, QString());
        handle({.design = *findDesign(u"one-commit"), .request = {QStringLiteral("scope"), QStringLiteral("rid"), {}}});
    }
    close();
    m_say = say;
    m_await = await;
}

void Interpreter::handle(const Handle &command)
{
    if (std::exchange(m_hasOpenFailed, false))
        return;
    if (!m_database)
        return m_say(Trouble{{ErrorCode::Protocol, {}, QStringLiteral("no lab file is open")}});
    if (const Result<> exists = m_database->checkFile(); !exists)
        return m_say(Trouble{exists.error()});
    if (command.clearsMemory)
        m_memory.clear();
    RequestHandler handler(command, *m_database, m_memory, [this](const Call &call) { return callService(call); });
    const QList<Step> &steps = handler.steps();
    bool hasReplied = false;
    m_go = {};
    for (m_step = 0; m_step < steps.size(); ++m_step) {
        if (handler.skips(steps[m_step]))
            continue;
        if (!awaitStep(handler))
            return;
        const Message done = runStep(handler);
        const QString &error = std::get<StepDone>(done).error;
        const std::optional<Error> problem = machineProblem(error);
        if (error.isEmpty() || !problem) // To the app, a failed step means that a FAILED reply follows.
            m_say(done);
        if (problem)
            return m_say(Trouble{*problem});
        if (!error.isEmpty())
            break;
        if (steps[m_step] == Step::Reply && m_step + 1 < steps.size()) {
            m_say(Answer{handler.reply(), true});
            hasReplied = true;
        }
    }
    if (const Result<> exists = m_database->checkFile(); !exists) // A commit to a deleted file must not be acknowledged.
        m_say(Trouble{exists.error()});
    else if (hasReplied)
        m_say(Finished{});
    else
        m_say(Answer{handler.reply(), false});
}

/// Announces the step, and returns whether it may run.
bool Interpreter::awaitStep(RequestHandler &handler)
{
    m_say(At{m_step});
    if (m_step < m_go.until)
        return true;
    auto next = m_await();
    for (; next && std::holds_alternative<Handle>(*next); next = m_await()) // Repeated after the clock was moved.
        handler.setClock(std::get<Handle>(*next).labSeconds);
    const auto *go = next ? std::get_if<Go>(&*next) : nullptr;
    if (go)
        m_go = *go;
    return go != nullptr;
}

/// Returns a StepDone.
Message Interpreter::runStep(RequestHandler &handler)
{
    // If the file was locked when it was opened, the first step that uses it waits for that lock.
    const Result<> configured = usesFile(handler.steps()[m_step]) ? m_database->applyPendingSettings() : Done{};
    m_files.start();
    Message message = configured ? handler.perform(m_step) : handler.abort(m_step, configured.error());
    m_files.stop();
    m_go.untilOp.reset(); // It applies to one step.
    std::get<StepDone>(message).ops = m_files.ops();
    return message;
}

std::optional<Error> Interpreter::machineProblem(const QString &stepError)
{
    if (auto failure = m_files.takeFailure(m_path))
        return failure;
    const Error error{ErrorCode::Sql, m_path, stepError};
    return error.isMachineProblem() ? std::optional(error) : std::nullopt;
}

/// Returns true for Go and false for GiveUp. SQLite is executing a statement, so anything else ends the process.
bool Interpreter::awaitInStep()
{
    const auto command = m_await();
    if (command && std::holds_alternative<GiveUp>(*command))
        return false;
    if (!command || !std::holds_alternative<Go>(*command))
        std::_Exit(1);
    m_go = std::get<Go>(*command);
    return true;
}

/// The app forwards the call. It is part of a step, so the process ends unless the answer arrives.
CallAnswer Interpreter::callService(const Call &call)
{
    m_say(call);
    const auto command = m_await();
    if (!command || !std::holds_alternative<CallAnswer>(*command))
        std::_Exit(1);
    return std::get<CallAnswer>(*command);
}

void Interpreter::onFileOp(int index, const FileOp &op)
{
    if (!m_go.untilOp || index < *m_go.untilOp || m_files.hasFailure()) // A kill here would hide the failure.
        return;
    m_say(At{m_step, index, op, m_files.ops()});
    awaitInStep();
}

int Interpreter::onBusy(void *context, int)
{
    auto *self = static_cast<Interpreter *>(context);
    self->m_say(Blocked{self->m_step});
    return self->awaitInStep() ? 1 : 0;
}

} // namespace retrylab
