#pragma once

#include "support/base/error.h"

#include <QObject>

#include <functional>
#include <optional>

namespace retrylab {

/// The error of background work that starts without a button, such as the search for guarantees. The window shows it for as long
/// as it is set, and offers to try again. Use it in the GUI thread.
class FailedWork
{
public:
    /// `retry` restarts the work. The error has been cleared by then.
    explicit FailedWork(std::function<void()> retry) : m_retry(std::move(retry)) {}
    Q_DISABLE_COPY_MOVE(FailedWork)
    ~FailedWork() { clear(); }

    void report(const Error &error);
    /// Call it when the work restarts or is no longer needed.
    void clear();
    /// For work that goes on while its page is hidden. Its error is not shown then, and it is retried when the page returns.
    void setPageVisible(bool isVisible);
    const std::optional<Error> &error() const { return m_error; }

private:
    friend class FailedWorkList;

    void unlist();
    void retry();

    std::function<void()> m_retry;
    std::optional<Error> m_error;
    bool m_isPageVisible = true;
};

/// Every FailedWork whose error is to be shown.
class FailedWorkList : public QObject
{
    Q_OBJECT
public:
    static FailedWorkList &instance();

    std::optional<Error> latestError() const;
    void retryAll();

Q_SIGNALS:
    void reported();
    /// Connect it with a queued connection, because it is also emitted while a window is being destroyed.
    void cleared();

private:
    friend class FailedWork;

    QList<FailedWork *> m_failed;
};

} // namespace retrylab
