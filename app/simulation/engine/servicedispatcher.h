#pragma once

#include "simulation/engine/labclock.h"
#include "simulation/worker/workerpool.h"
#include "storage/labfile/labfile.h"

#include <QObject>

#include <memory>

namespace retrylab {

/// The database of the external services, next to the lab file.
QString outsidePathOf(const QString &labFile);
/// As LabFile::create(). If a deleted lab file of that name has left its services' database, that is emptied first.
Result<> createLabFiles(const QString &labFile, TableKeys keys = {}, FileCare care = FileCare::Durable);

/// Passes calls to the process that simulates the external services, one at a time, and injects that process's crashes.
class ServiceDispatcher : public QObject
{
    Q_OBJECT
public:
    struct Order
    {
        protocol::Command command; ///< Serve or Refund.
        int caller = -1;           ///< The waiting worker, or -1 for reconciliation.
        Origin origin;             ///< Of the rows that the call inserts.
    };

    /// path is the services' database. The other arguments must outlive the dispatcher.
    ServiceDispatcher(const Experiment &experiment, QString path, WorkerPool &pool, const LabClock &clock, bool skipsSyncs);
    ~ServiceDispatcher() override;

    /// Opens the database, and creates it if the experiment uses it.
    Result<> open(bool isUsed);
    /// Instead of open(): starts with a copy of another run's database.
    Result<> continueFrom(const ServiceDispatcher &other);
    /// The changes since the last call, attributed to origin; null if there are none.
    std::shared_ptr<const SeenOutside> look(const Origin &origin);
    void clearCache();
    /// Clears the cache if its newest key was stored by this time, in seconds of the lab clock. Returns whether it did.
    bool expireCache(qint64 storedUpTo);

    void order(const Order &order);
    bool isBusy() const { return m_isBusy; }
    /// Excludes read-only calls.
    int callsServed() const { return m_callsServed; }
    /// The caller gets a connection error.
    void killIfBusy();
    /// Ends the process without an event. The next order starts another.
    void dismiss();

Q_SIGNALS:
    void happened(const retrylab::Event &event);
    void heartbeat();
    void served(const retrylab::ServiceDispatcher::Order &order, const retrylab::protocol::CallAnswer &answer);
    /// Emitted after served(), once any next order has started.
    void changed();
    /// The process cannot be started.
    void failed(const retrylab::Error &error);

private:
    void serveNext();
    void startProcess();
    void openFile();
    void reportError(const Error &error);
    void sendOrder();
    void onMessage(const protocol::Message &message);
    void onEnded(int signal);
    void answer(const protocol::CallAnswer &answer);

    const Experiment &m_experiment;
    QString m_path;
    bool m_skipsSyncs;
    WorkerPool &m_pool;
    const LabClock &m_clock;
    std::unique_ptr<OutsideFile> m_file; ///< Null if the run uses no service.
    std::unique_ptr<WorkerProcess> m_process;
    std::unique_ptr<WorkerProcess> m_dismissed; ///< Kept, because dismiss() may be called from one of its signals.
    bool m_isOpen = false;                      ///< The process has opened the file.
    QList<Order> m_orders;                      ///< Not started yet.
    Order m_order;                              ///< The latest one started.
    bool m_isBusy = false;                      ///< With m_order.
    int m_callsServed = 0;
    std::optional<qint64> m_newestKeySeconds;
};

} // namespace retrylab
