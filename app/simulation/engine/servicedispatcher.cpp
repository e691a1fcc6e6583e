#include "simulation/engine/servicedispatcher.h"

#include <QFileInfo>

#include <utility>

namespace retrylab {

using namespace protocol;

namespace {
bool changesSomething(const Command &command)
{
    const auto *serve = std::get_if<Serve>(&command);
    return serve && serve->call.kind != Call::Kind::Find;
}
} // namespace

QString outsidePathOf(const QString &labFile)
{
    return labFile + QStringLiteral("-outside");
}

Result<> createLabFiles(const QString &labFile, TableKeys keys, FileCare care)
{
    if (const QString services = outsidePathOf(labFile); QFileInfo::exists(services) && !QFileInfo::exists(labFile)) {
        const auto file = OutsideFile::open(services, false);
        auto emptied = file ? (*file)->clear() : file.error();
        if (!emptied && (file || file.error().isMachineProblem())) // A run that needs a foreign file reports it.
            return emptied;
    }
    return LabFile::create(labFile, keys, care);
}

ServiceDispatcher::ServiceDispatcher(const Experiment &experiment, QString path, WorkerPool &pool, const LabClock &clock,
                                     bool skipsSyncs)
    : m_experiment(experiment), m_path(std::move(path)), m_skipsSyncs(skipsSyncs), m_pool(pool), m_clock(clock)
{
}

ServiceDispatcher::~ServiceDispatcher()
{
    if (!m_process)
        return;
    m_process->disconnect(this);
    if (m_isOpen && !m_isBusy)
        m_pool.giveBack(std::move(m_process));
}

Result<> ServiceDispatcher::open(bool isUsed)
{
    // The services' database lasts as long as the lab file and is emptied with it.
    if (!isUsed && (m_experiment.clients > 0 || !QFileInfo::exists(m_path)))
        return Done{};
    auto file = OutsideFile::open(m_path, m_skipsSyncs);
    if (!file)
        return file.error();
    m_file = std::move(*file);
    return m_experiment.emptyFirst ? m_file->clear() : Done{};
}

Result<> ServiceDispatcher::continueFrom(const ServiceDispatcher &other)
{
    m_callsServed = other.m_callsServed;
    m_newestKeySeconds = other.m_newestKeySeconds;
    if (!other.m_file)
        return Done{};
    const auto copied = other.m_file->copyTo(m_path);
    auto file = copied ? OutsideFile::open(m_path, m_skipsSyncs) : copied.error();
    if (!file)
        return file.error();
    m_file = std::move(*file);
    const auto known = m_file->look(); // The run has seen these rows already.
    return known ? Result<>(Done{}) : known.error();
}

std::shared_ptr<const SeenOutside> ServiceDispatcher::look(const Origin &origin)
{
    if (!m_file)
        return nullptr;
    auto rows = m_file->look();
    if (!rows) {
        reportError(rows.error());
        return nullptr;
    }
    if (rows->isEmpty())
        return nullptr;
    auto seen = std::make_shared<SeenOutside>();
    seen->mailOrigins = QList<Origin>(rows->added.mails.size(), origin);
    seen->chargeOrigins = QList<Origin>(rows->added.charges.size(), origin);
    seen->numberOrigins = QList<Origin>(rows->added.numbers.size(), origin);
    seen->rows = std::move(*rows);
    return seen;
}

void ServiceDispatcher::clearCache()
{
    if (!m_file)
        return;
    if (const auto forgotten = m_file->forget(); !forgotten)
        reportError(forgotten.error());
}

bool ServiceDispatcher::expireCache(qint64 storedUpTo)
{
    if (!m_newestKeySeconds || *m_newestKeySeconds > storedUpTo)
        return false;
    m_newestKeySeconds.reset();
    clearCache();
    return true;
}

void ServiceDispatcher::reportError(const Error &error)
{
    Event failure = m_clock.event(EventKind::Failed);
    failure.error = error;
    Q_EMIT happened(failure);
}

void ServiceDispatcher::order(const Order &order)
{
    if (const auto *serve = std::get_if<Serve>(&order.command); serve && serve->call.kind == Call::Kind::Keep)
        m_newestKeySeconds = m_clock.seconds();
    m_orders.append(order);
    serveNext();
}

void ServiceDispatcher::killIfBusy()
{
    if (m_isBusy && m_process)
        m_process->kill();
}

void ServiceDispatcher::dismiss()
{
    if (!m_process)
        return;
    m_dismissed = std::move(m_process);
    m_dismissed->disconnect(this);
    m_dismissed->kill();
    m_isOpen = m_isBusy = false;
}

void ServiceDispatcher::serveNext()
{
    if (m_isBusy || m_orders.isEmpty())
        return;
    m_order = m_orders.takeFirst();
    m_isBusy = true;
    if (m_experiment.service == ServiceFate::Down)
        answer({0, false, QStringLiteral("connection refused"), false});
    else if (!m_process)
        startProcess();
    else if (m_isOpen)
        sendOrder();
    else
        openFile(); // The previous attempt to open it failed.
}

/// Its first order waits until it has opened its file.
void ServiceDispatcher::startProcess()
{
    m_process = m_pool.take();
    connect(m_process.get(), &WorkerProcess::message, this, &ServiceDispatcher::onMessage);
    connect(m_process.get(), &WorkerProcess::ended, this, &ServiceDispatcher::onEnded);
    connect(m_process.get(), &WorkerProcess::failed, this, [this](const Error &error) {
        if (error.code != ErrorCode::Protocol)
            Q_EMIT failed(error);
    });
    const auto open = [this] {
        Event started = m_clock.event(EventKind::ServiceStarted);
        started.pid = m_process->pid();
        Q_EMIT happened(started);
        openFile();
    };
    if (m_process->isReady())
        open();
    else
        connect(m_process.get(), &WorkerProcess::ready, this, open);
}

void ServiceDispatcher::openFile()
{
    m_process->send(OpenOutside{m_path, m_experiment.receiverRecognises, m_skipsSyncs});
}

void ServiceDispatcher::sendOrder()
{
    Command command = m_order.command;
    if (auto *serve = std::get_if<Serve>(&command);
        serve && changesSomething(command) && m_callsServed == m_experiment.fatefulCall) {
        if (m_experiment.service == ServiceFate::DiesBeforeStoring)
            serve->stop = Serve::Stop::BeforeStoring;
        else if (m_experiment.service == ServiceFate::DiesBeforeAnswering)
            serve->stop = Serve::Stop::BeforeAnswering;
    }
    m_process->send(command);
}

void ServiceDispatcher::onMessage(const Message &message)
{
    Q_EMIT heartbeat();
    if (!m_isBusy || std::holds_alternative<At>(message)) { // An unsolicited message, or its kill point.
        m_process->kill();
    } else if (std::holds_alternative<Opened>(message)) {
        m_isOpen = true;
        sendOrder();
    } else if (const auto *done = std::get_if<Served>(&message)) {
        answer({done->id, done->known, {}, false});
    } else if (const auto *trouble = std::get_if<Trouble>(&message)) {
        if (!m_isOpen || trouble->error.isMachineProblem())
            reportError(trouble->error);
        answer({0, false, trouble->error.detail.isEmpty() ? trouble->error.text() : trouble->error.detail, false});
    }
}

void ServiceDispatcher::onEnded(int signal)
{
    Event ended = m_clock.event(EventKind::ServiceEnded);
    ended.pid = m_process->pid();
    ended.signal = signal;
    if (const auto *serve = std::get_if<Serve>(&m_order.command); serve && m_isBusy)
        ended.call = serve->call;
    clearCache(); // A real cache keeps its keys in memory.
    // It may have committed a row without replying.
    ended.outside = look(m_order.origin);
    Q_EMIT happened(ended);
    m_process.release()->deleteLater(); // We are inside its signal.
    m_isOpen = false;
    if (m_isBusy)
        answer({0, false, QStringLiteral("connection lost"), true});
}

void ServiceDispatcher::answer(const CallAnswer &answer)
{
    m_isBusy = false;
    m_callsServed += changesSomething(m_order.command) ? 1 : 0;
    Q_EMIT served(Order(m_order), answer); // A copy, since the receiver may place the next order.
    serveNext();
    Q_EMIT changed();
}

} // namespace retrylab
