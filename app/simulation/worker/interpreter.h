#pragma once

#include "simulation/worker/protocol.h"
#include "storage/labfile/recordingvfs.h"

#include <QHash>

#include <functional>
#include <memory>
#include <string>

class QSqlQuery;

namespace retrylab {

/// Runs the steps of a Design or of its relay on a lab file, in the worker process. One thread; waits inside obey() for each Go.
class Interpreter
{
public:
    using Say = std::function<void(const protocol::Message &)>;
    /// Waits for the app's next command; none when the app is gone. What is neither Go nor GiveUp gives the handling up;
    /// within a step nothing can be given up, so that the process ends there.
    using Await = std::function<std::optional<protocol::Command>()>;

    Interpreter(Say say, Await await);
    ~Interpreter();

    void obey(const protocol::Command &command);
    /// Goes once through every step that needs nobody outside, in memory and without a word: whatever is done for the first
    /// time is done then.
    void rehearse();

private:
    struct Session;
    struct Handling;

    void open(const protocol::Open &command);
    void handle(const protocol::Handle &command);
    std::optional<protocol::StepDone> readAtLast(Handling &handling);
    protocol::StepDone perform(Handling &handling);
    // Each says whether its statements worked; used is the last of them.
    bool lookUp(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    bool insertJob(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    /// Inserts the record before the job, with the ID that the job will get.
    bool promiseJob(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    /// An SQL expression for the ID of a new job, and the values of its parameters.
    static std::u16string newJobIdSql();
    static void bindNewJobId(const Handling &handling, QSqlQuery &query);
    bool insertKeyedJob(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    bool setValue(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    bool checkVersion(Handling &handling, protocol::StepDone &done, QSqlQuery *&used);
    void waitBefore(int index, const FileOp &op);
    protocol::Command awaitInStep();
    protocol::CallAnswer ask(const protocol::Call &call);
    static int onBusy(void *self, int tries);

    Say m_say;
    Await m_await;
    RecordingVfs m_files; ///< Outlives the session, whose files it opens.
    std::unique_ptr<Session> m_session;
    bool m_isRefused = false; ///< The last file: the Handle that was sent with it has had its answer.
    int m_step = 0; ///< The step being done.
    protocol::Go m_go; ///< The last.
    struct Remembered { QString payload; qint64 result; };
    QHash<QPair<QString, QString>, Remembered> m_memory;
};

} // namespace retrylab
