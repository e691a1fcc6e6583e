#include "simulation/worker/interpreter_p.h"

#include "storage/labfile/labfile.h"

#include <cstdlib>

namespace retrylab {

using namespace protocol;

namespace {
const QString &connectionName()
{
    static const QString name = QStringLiteral("worker");
    return name;
}
}

Interpreter::Interpreter(Say say, Await await)
    : m_say(std::move(say)), m_await(std::move(await)),
      m_files(QStringLiteral("retrylab-worker"), RecordingVfs::Capture::Kinds)
{
    m_files.setGate([this](int index, const FileOp &op) { waitBefore(index, op); });
}

Interpreter::~Interpreter()
{
    obey(Close{});
}

void Interpreter::obey(const Command &command)
{
    if (const auto *c = std::get_if<Open>(&command)) {
        open(*c);
    } else if (const auto *request = std::get_if<Handle>(&command)) {
        handle(*request);
    } else if (std::holds_alternative<Close>(command)) {
        if (m_session) {
            m_session.reset();
            QSqlDatabase::removeDatabase(connectionName());
        }
    } else {
        m_say(Trouble{{ErrorCode::Protocol, {}, QStringLiteral("unexpected message")}});
    }
}

void Interpreter::open(const Open &command)
{
    obey(Close{});
    m_memory.clear();
    m_files.setSkipsSyncs(command.skipsSyncs);
    m_files.setKeepsWrites(command.reportsData);
    Result<> lab = LabFile::inspect(command.file);
    if (lab) {
        if (const auto db = openUnread(connectionName(), command.file, 0, m_files.uriQuery())) {
            m_session = std::make_unique<Session>(*db, command.file);
            lab = applySettings(*db, command.file, command.settings);
            if (!lab && lab.error().code == ErrorCode::Locked) {
                m_session->unread = command;
                lab = Done{};
            }
            sqlite3_busy_handler(m_session->handle, &Interpreter::onBusy, this);
        } else {
            lab = db.error();
            QSqlDatabase::removeDatabase(connectionName());
        }
    }
    m_isRefused = !lab;
    if (lab) {
        m_say(Opened{m_session->unread.has_value()});
    } else {
        obey(Close{});
        m_say(Trouble{lab.error()});
    }
}

void Interpreter::rehearse()
{
    const Say say = std::exchange(m_say, [](const Message &message) { encode(message); });
    const Await await = std::exchange(m_await, [] { return std::optional(*decodeCommand(encode(Command(Go{})).chopped(1))); });
    (void)openConnection(connectionName(), QStringLiteral(":memory:"), {}, m_files.uriQuery()); // It misses the journal.
    if (const auto db = QSqlDatabase::database(connectionName(), false); db.isOpen()) {
        for (const QString &table : LabFile::tables())
            QSqlQuery(db).exec(table);
        m_session = std::make_unique<Session>(db, QString());
        handle({.design = *findDesign(u"one-commit"), .request = {QStringLiteral("scope"), QStringLiteral("rid"), {}}});
    }
    obey(Close{});
    m_say = say;
    m_await = await;
}

/// SQLite is in the middle of a step: nothing but going on or dying is possible.
Command Interpreter::awaitInStep()
{
    const auto command = m_await();
    if (!command || !(std::holds_alternative<Go>(*command) || std::holds_alternative<GiveUp>(*command)))
        std::_Exit(1);
    return *command;
}

int Interpreter::onBusy(void *context, int)
{
    auto *self = static_cast<Interpreter *>(context);
    self->m_say(Blocked{self->m_step});
    const Command command = self->awaitInStep();
    if (const auto *go = std::get_if<Go>(&command))
        self->m_go = *go;
    return std::holds_alternative<Go>(command) ? 1 : 0;
}

/// Has the app ask a service. Like a file operation it is a part of the step: it is answered, or the process dies.
CallAnswer Interpreter::ask(const Call &call)
{
    m_say(call);
    const auto command = m_await();
    const auto *answer = command ? std::get_if<CallAnswer>(&*command) : nullptr;
    if (!answer)
        std::_Exit(1);
    return *answer;
}

void Interpreter::waitBefore(int index, const FileOp &op)
{
    if (!m_go.untilOp || index < *m_go.untilOp)
        return;
    m_say(At{m_step, index, op, m_files.ops()});
    const Command command = awaitInStep();
    if (const auto *go = std::get_if<Go>(&command))
        m_go = *go;
}

void Interpreter::handle(const Handle &command)
{
    if (std::exchange(m_isRefused, false))
        return;
    if (!m_session)
        return m_say(Trouble{{ErrorCode::Protocol, {}, QStringLiteral("no lab file is open")}});
    // What is done in a file that nobody can find any more is no answer to anybody.
    if (const auto there = isStillThere(m_session->db, m_session->file); !there)
        return m_say(Trouble{there.error()});
    Handling handling{.command = command, .now = command.labSeconds};
    const auto &steps = handling.steps();
    const auto answer = [&](bool goesOn) {
        const auto result = command.relay ? std::optional(handling.message.id) : handling.job;
        m_say(Answer{handling.reply.value_or(Reply{ReplyKind::New, result, {}}), goesOn});
    };
    bool hasAnswered = false;
    m_go = {};
    for (; handling.step < steps.size(); ++handling.step) {
        if (handling.skips(steps[handling.step], m_session->inTransaction()))
            continue;
        m_say(At{handling.step});
        if (handling.step >= m_go.until) {
            auto next = m_await();
            for (; next && std::holds_alternative<Handle>(*next); next = m_await()) // Repeated after the clock was moved.
                handling.now = std::get<Handle>(*next).labSeconds;
            const auto *go = next ? std::get_if<Go>(&*next) : nullptr;
            if (!go)
                return;
            m_go = *go;
        }
        m_step = handling.step;
        const auto failed = readAtLast(handling);
        m_files.start();
        Message message = failed ? *failed : perform(handling);
        m_files.stop();
        m_go.untilOp.reset(); // It was for this step alone.
        auto &done = std::get<StepDone>(message);
        done.ops = m_files.ops();
        m_say(message);
        if (!done.error.isEmpty())
            break;
        if (steps[handling.step] == Step::Reply && handling.step + 1 < steps.size()) {
            answer(true);
            hasAnswered = true;
        }
    }
    if (const auto there = isStillThere(m_session->db, m_session->file); !there)
        return m_say(Trouble{there.error()});
    if (hasAnswered)
        m_say(Finished{});
    else
        answer(false);
}

} // namespace retrylab
