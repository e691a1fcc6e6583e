#pragma once

#include "handlers/tracing/tracedcommand.h"
#include "support/platform/boundprocess.h"

#include <QDeadlineTimer>

#include <memory>

namespace retrylab {

/// A BoundProcess with the limits of a TracedCommand. It needs no event loop. The process and its children are killed
/// when the run ends.
class WatchedProcess
{
public:
    explicit WatchedProcess(const TracedCommand &command) : m_command(command) {}
    Q_DISABLE_COPY_MOVE(WatchedProcess)

    /// The other functions require that it has succeeded.
    Result<> start();
    void write(const QByteArray &bytes) { m_process->write(bytes); }
    void closeInput() { m_process->closeWriteChannel(); }
    /// Blocks until there is more standard output, and appends it. Returns false once the run has ended.
    bool readInto(QByteArray &output);
    /// Restarts the idle timeout. `pausedMs` does not count towards the total time.
    void noteActivity(qint64 pausedMs = 0);
    /// Ends the run. Only the first reason is recorded.
    void finish(ProgramEnd::Reason reason, int code = 0);
    bool isFinished() const { return m_isFinished; }
    qint64 processId() const { return m_process->processId(); }
    const QByteArray &errorOutput() const { return m_end.errorOutput; }
    /// Waits until the process is gone, because Windows cannot delete the files that it has open.
    ProgramEnd takeEnd();

private:
    static constexpr int memoryCheckMs = 50;

    bool exceedsMemoryLimit();

    const TracedCommand &m_command;
    std::unique_ptr<BoundProcess> m_process;
    QDeadlineTimer m_idleDeadline, m_runDeadline, m_memoryCheck{memoryCheckMs};
    ProgramEnd m_end;
    bool m_isFinished = false;
};

} // namespace retrylab
