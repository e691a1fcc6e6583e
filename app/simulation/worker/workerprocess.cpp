#include "simulation/worker/workerprocess.h"

#include "simulation/worker/forkedprocess.h"
#include "support/base/errorhistory.h"
#include "support/base/logging.h"
#include "support/platform/death.h"
#include "support/platform/pipes.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <cerrno>
#include <utility>

namespace retrylab {

namespace {
/// To one command there is less to say, whatever the design.
constexpr int kMostMessages = 1000;
/// A system that has no process to spare, or looks for viruses in the program, may start it a moment later.
constexpr int kMostStarts = 4, kPauseMs = 50;

/// The name of an errno value that means a system limit was reached, or an empty string. Error::text() explains these names.
QString limitErrorName(int number)
{
    switch (number) {
    case EMFILE: return QStringLiteral("EMFILE");
    case ENFILE: return QStringLiteral("ENFILE");
    case EAGAIN: return QStringLiteral("EAGAIN");
    case ENOMEM: return QStringLiteral("ENOMEM");
    default: return {};
    }
}
}

WorkerProcess::WorkerProcess(const QString &program, QObject *parent) : QObject(parent)
{
    m_process.setProgram(program);
    m_process.setArguments({QStringLiteral("--parent"), QString::number(QCoreApplication::applicationPid())});
    m_process.setStandardErrorFile(QProcess::nullDevice());
    connect(&m_process, &QProcess::readyReadStandardOutput, this, [this] { hear(m_process.readAllStandardOutput()); });
    connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        const bool couldNotBegin = !m_ready && !m_ended && (status == QProcess::NormalExit || !m_wasKilled);
        m_ended = true;
        if (couldNotBegin) { // It lacks a library, or is no worker.
            const QString how = status == QProcess::NormalExit ? QStringLiteral("exit code %1").arg(code) : deathText(code);
            Q_EMIT failed({ErrorCode::WorkerMissing, m_process.program(), how});
            return;
        }
        // Qt gives the signal's number, or on Windows the exit code, as the code of a crash.
        Q_EMIT ended(status == QProcess::CrashExit ? code : 0);
    });
    connect(this, &WorkerProcess::ended, this, [this](int signal) { qCDebug(workerLog) << "process" << m_hello.pid << "ended, signal" << signal; });
    connect(this, &WorkerProcess::failed, this, [](const Error &error) { qCDebug(workerLog).noquote() << shareableText(error); });
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &WorkerProcess::startProgram);
    // Queued: without a process or a file to spare it fails inside start(), before anybody could listen.
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            couldNotStart();
    }, Qt::QueuedConnection);
}

WorkerProcess::~WorkerProcess()
{
    m_process.disconnect(this);
    if (m_process.state() != QProcess::NotRunning) {
        m_process.kill();
        m_process.waitForFinished(-1);
    }
}

void WorkerProcess::start(const std::shared_ptr<WorkerTemplate> &parentTemplate)
{
    m_forked = ForkedProcess::from(parentTemplate);
    if (!m_forked)
        return startProgram();
    connect(m_forked.get(), &ForkedProcess::heard, this, &WorkerProcess::hear);
    connect(m_forked.get(), &ForkedProcess::forkFailed, this, [this] {
        m_forked.release()->deleteLater(); // It is its own signal that led here.
        startProgram();
    });
    connect(m_forked.get(), &ForkedProcess::ended, this, [this](int signal) {
        m_ended = true;
        Q_EMIT ended(signal);
    });
}

void WorkerProcess::startProgram()
{
    ++m_starts;
    qCDebug(workerLog) << "starting" << m_process.program() << "attempt" << m_starts;
    keepPipeNotifiersActive();
    bindToThisProcess(m_process);
    errno = 0; // QProcess does not always report why pipe() or fork() failed.
    m_process.start();
    m_limitError = m_process.state() == QProcess::NotRunning ? limitErrorName(errno) : QString();
    if (m_process.state() == QProcess::NotRunning) // Not always with an error of its own.
        QMetaObject::invokeMethod(this, &WorkerProcess::couldNotStart, Qt::QueuedConnection);
}

void WorkerProcess::couldNotStart()
{
    if (m_process.state() != QProcess::NotRunning || m_again.isActive())
        return; // It was told twice, and begins again.
    if (!m_ended && m_starts < kMostStarts && QFileInfo(m_process.program()).isExecutable())
        return m_again.start(kPauseMs);
    if (!std::exchange(m_ended, true))
        Q_EMIT failed({ErrorCode::WorkerMissing, m_process.program(), m_limitError.isEmpty() ? m_process.errorString() : m_limitError});
}

void WorkerProcess::send(const protocol::Command &command)
{
    m_said = 0;
    const QByteArray line = protocol::encode(command);
    if (m_forked)
        m_forked->write(line);
    else
        m_process.write(line);
}

void WorkerProcess::kill()
{
    qCDebug(workerLog) << "killing process" << m_hello.pid;
    m_wasKilled = true;
    if (m_forked)
        m_forked->kill();
    else
        m_process.kill();
}

void WorkerProcess::hear(const QByteArray &bytes)
{
    if (m_ended)
        return; // It was refused.
    qsizetype from = m_heard.size();
    m_heard += bytes;
    for (qsizetype end = 0; (end = m_heard.indexOf('\n', from)) >= 0; from = 0) {
        const auto message = protocol::decodeMessage(QByteArrayView(m_heard).first(end));
        m_heard.remove(0, end + 1);
        if (!message)
            return refuse(ErrorCode::Protocol, message.error().detail);
        const auto *hello = std::get_if<protocol::Hello>(&*message);
        if (hello && hello->version != QStringLiteral(RETRYLAB_VERSION))
            return refuse(ErrorCode::WorkerVersion, hello->version);
        if (bool(hello) == m_ready || ++m_said > kMostMessages) // It introduces itself, once, and then only answers.
            return refuse(ErrorCode::Protocol, QStringLiteral("message out of order"));
        if (hello) {
            m_hello = *hello;
            m_ready = true;
            qCDebug(workerLog) << "process" << m_hello.pid << (m_forked ? "forked" : "started");
            Q_EMIT ready();
        } else {
            Q_EMIT this->message(*message);
        }
    }
    if (m_heard.size() > protocol::maxLineBytes)
        refuse(ErrorCode::Protocol, QStringLiteral("line too long; limit: %1 MiB").arg(protocol::maxLineBytes >> 20));
}

void WorkerProcess::refuse(ErrorCode code, const QString &why)
{
    m_ended = true;
    const QString who = code != ErrorCode::Protocol ? m_process.program() : QString::number(m_forked ? m_hello.pid : m_process.processId());
    kill();
    Q_EMIT failed({code, who, why});
}

} // namespace retrylab
