#pragma once

#include "simulation/worker/requesthandler.h"
#include "storage/labfile/recordingvfs.h"

#include <functional>
#include <memory>

namespace retrylab {

/// The worker's side of the protocol. It announces each step, waits for permission, has a RequestHandler execute it, and reports
/// the result.
class Interpreter
{
public:
    using Say = std::function<void(const protocol::Message &)>;
    /// Waits for the next command, and returns nothing if the app has gone. Between steps, an unexpected command abandons the
    /// request. Inside a step, it ends the process.
    using Await = std::function<std::optional<protocol::Command>()>;

    Interpreter(Say say, Await await);
    ~Interpreter();

    void obey(const protocol::Command &command);
    /// Silently handles one request in memory, so that forked workers need no lazy initialisation.
    void rehearse();

private:
    void open(const protocol::Open &command);
    Result<protocol::Opened> connect(const protocol::Open &command);
    void close();
    void handle(const protocol::Handle &command);
    bool awaitStep(RequestHandler &handler);
    protocol::Message runStep(RequestHandler &handler);
    std::optional<Error> machineProblem(const QString &stepError);
    bool awaitInStep();
    protocol::CallAnswer callService(const protocol::Call &call);
    void onFileOp(int index, const FileOp &op);
    static int onBusy(void *context, int attempts);

    Say m_say;
    Await m_await;
    QString m_path;       ///< Of the lab file.
    RecordingVfs m_files; ///< Must outlive the database.
    std::unique_ptr<WorkerDatabase> m_database;
    RequestHandler::Memory m_memory;
    bool m_hasOpenFailed = false; ///< That error also answers the next Handle, which the app has already sent.
    int m_step = 0;
    protocol::Go m_go; ///< The latest permission.
};

} // namespace retrylab
