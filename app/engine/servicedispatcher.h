#pragma once

#include "engine/labclock.h"
#include "worker/workerpool.h"

#include <QObject>

#include <memory>

namespace retrylab {

/// Serves the calls to the services outside, one after the other, through a process of their own.
class ServiceDispatcher : public QObject
{
    Q_OBJECT
public:
    struct Order
    {
        protocol::Command command; ///< Serve or Refund.
        int caller = -1;           ///< The worker that waits for the answer; -1: the lab itself.
        Origin origin;             ///< Of what will be stored.
    };

    /// path: where the services keep what they have done. The other three must outlive the desk.
    ServiceDispatcher(const Experiment &experiment, QString path, WorkerPool &pool, const LabClock &clock);
    ~ServiceDispatcher() override;

    /// Opens that file, and makes it if the requests will use it. Without one there is nothing to see, and no error.
    Result<> open(bool isUsed);
    /// What they have done since the last look, if anything; it stems from origin.
    std::shared_ptr<const SeenOutside> look(const Origin &origin);
    /// The cache loses its numbers.
    void forget();
    void order(const Order &order);
    bool isBusy() const { return m_isBusy; }
    /// Without the questions that change nothing.
    int callsServed() const { return m_callsServed; }
    /// Ends the process, if it has an order in hand: whoever asked is told so.
    void endBusy();

Q_SIGNALS:
    void happened(const retrylab::Event &event);
    /// The process gave a sign of life.
    void heard();
    void served(const retrylab::ServiceDispatcher::Order &order, const retrylab::protocol::CallAnswer &answer);
    /// After served(), and after the next order has begun, if there is one.
    void wentOn();
    /// No other process will do better.
    void failed(const retrylab::Error &error);

private:
    void serveNext();
    void startProcess();
    void openFile();
    void tell(const Error &error);
    void giveOrder();
    void onMessage(const protocol::Message &message);
    void onEnded(int signal);
    void answer(const protocol::CallAnswer &answer);

    const Experiment &m_experiment;
    QString m_path;
    WorkerPool &m_pool;
    const LabClock &m_clock;
    std::unique_ptr<OutsideFile> m_file; ///< None: nothing of this run reaches beyond the lab file.
    std::unique_ptr<WorkerProcess> m_process;
    bool m_isOpen = false; ///< The process has opened the file.
    QList<Order> m_orders; ///< Not begun yet.
    Order m_order;         ///< The last that was begun.
    bool m_isBusy = false; ///< With that one.
    int m_callsServed = 0;
};

} // namespace retrylab
