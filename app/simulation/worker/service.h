#pragma once

#include "simulation/worker/protocol.h"
#include "storage/services/outsidefile.h"

#include <functional>
#include <memory>
#include <optional>

namespace retrylab {

/// The mail service, the payment service and a cache: a process of their own, the worker program in another role. One thread.
class Service
{
public:
    using Say = std::function<void(const protocol::Message &)>;
    using Await = std::function<std::optional<protocol::Command>()>;

    /// await waits for the app's next command; none when the app is gone.
    Service(Say say, Await await) : m_say(std::move(say)), m_await(std::move(await)) {}

    /// Whether this is a command for a service and not for a worker.
    static bool isAddressed(const protocol::Command &command);
    void obey(const protocol::Command &command);

private:
    void open(const protocol::OpenOutside &command);
    void serve(const protocol::Serve &command);
    Result<OutsideFile::Row> charge(const protocol::Call &call, const QString &payload);
    void answer(const Result<OutsideFile::Row> &row);
    bool passes(protocol::Serve::Stop point, protocol::Serve::Stop stop);

    Say m_say;
    Await m_await;
    std::unique_ptr<OutsideFile> m_file;
    bool m_recognises = false;
};

} // namespace retrylab
