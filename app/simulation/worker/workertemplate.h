#pragma once

#include <QProcess>

#include <optional>

namespace retrylab {

/// The sockets for a worker's standard input and output. With one for both, reading a reply would wake the waiting worker.
struct WorkerChannel
{
    int input;
    int output; ///< The first message comes with credentials (SO_PASSCRED).

    void close() const;
};

/// A process that has loaded all that a worker needs, and forks one whenever it is asked to: that takes a fraction of what
/// a start takes. Only Linux can fork a child for somebody else; elsewhere, and where a program is no template, nobody is
/// forked. Same thread as its workers.
class WorkerTemplate
{
public:
    explicit WorkerTemplate(const QString &program);
    /// No template outlives its object; what it has forked does.
    ~WorkerTemplate();
    WorkerTemplate(const WorkerTemplate &) = delete;
    WorkerTemplate &operator=(const WorkerTemplate &) = delete;

    /// The app's ends. The output ends without a word if no worker comes.
    std::optional<WorkerChannel> fork();
    /// SIGKILL: for one that does not answer.
    void end();

    /// What the template itself does: waits for each fork(). True in the new process, which has its input and output and is
    /// a child of the app; false when the app is gone.
    static bool serve();

private:
    QProcess m_process;
    int m_orders = -1; ///< The app's end of the template's standard input.
};

} // namespace retrylab
