#include "simulation/worker/service.h"

namespace retrylab {

using namespace protocol;

namespace {
Trouble disorder(const QString &why)
{
    return {{ErrorCode::Protocol, {}, why}};
}
} // namespace

bool Service::isAddressed(const Command &command)
{
    return std::holds_alternative<OpenOutside>(command) || std::holds_alternative<Serve>(command)
        || std::holds_alternative<Refund>(command);
}

void Service::obey(const Command &command)
{
    if (const auto *open = std::get_if<OpenOutside>(&command))
        this->open(*open);
    else if (std::holds_alternative<Close>(command))
        m_file.reset();
    else if (!m_file)
        m_say(disorder(QStringLiteral("no service database is open")));
    else if (const auto *serve = std::get_if<Serve>(&command))
        this->serve(*serve);
    else if (const auto *refund = std::get_if<Refund>(&command))
        answer(m_file->refund(refund->charge));
}

void Service::open(const OpenOutside &command)
{
    m_file.reset(); // Its locks would go with the look into the new one, if that is the same.
    auto opened = OutsideFile::open(command.file, command.skipsSyncs);
    if (!opened)
        return m_say(Trouble{opened.error()});
    m_file = std::move(*opened);
    m_recognises = command.recognises;
    m_say(Opened{});
}

void Service::serve(const Serve &command)
{
    if (!passes(Serve::Stop::BeforeStoring, command.stop))
        return;
    const auto row = [this, &command, &call = command.call] {
        switch (call.kind) {
        case Call::Kind::Charge: return charge(call, command.payload);
        case Call::Kind::Find: return m_file->find(call.number);
        case Call::Kind::Keep: return m_file->keep(call.number, call.text.toLongLong());
        case Call::Kind::Mail: break;
        }
        return m_file->send({0, m_recognises ? call.number : QString(), call.recipient, call.text});
    }();
    if (passes(Serve::Stop::BeforeAnswering, command.stop))
        answer(row);
}

/// Like a real payment service, it refuses a key that it knows with other arguments.
Result<OutsideFile::Row> Service::charge(const Call &call, const QString &payload)
{
    auto row = m_file->charge(call.number, call.text, payload);
    if (!row || !row->known)
        return row;
    const auto first = m_file->payloadOfCharge(row->id);
    if (!first)
        return first.error();
    if (!isEquivalentPayload(first->value_or(payload), payload))
        return Error{ErrorCode::DuplicateKeys, {}, keyConflictError.toString()};
    return row;
}

void Service::answer(const Result<OutsideFile::Row> &row)
{
    if (row)
        m_say(Served{row->id, row->known});
    else
        m_say(Trouble{row.error()});
}

/// Waits at the point where it is to die. Told to go on instead, it does.
bool Service::passes(Serve::Stop point, Serve::Stop stop)
{
    if (point != stop)
        return true;
    m_say(At{int(point)});
    const auto command = m_await();
    if (command && !std::holds_alternative<Go>(*command))
        m_say(disorder(QStringLiteral("expected a go message")));
    return command && std::holds_alternative<Go>(*command);
}

} // namespace retrylab
