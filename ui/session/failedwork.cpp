#include "session/failedwork.h"

#include "support/base/errorhistory.h"

#include <utility>

namespace retrylab {

void FailedWork::report(const Error &error)
{
    FailedWorkList &list = FailedWorkList::instance();
    m_error = error;
    recordError(error);
    if (!m_isPageVisible)
        return;
    list.m_failed.removeOne(this);
    list.m_failed << this;
    Q_EMIT list.reported();
}

void FailedWork::clear()
{
    m_error.reset();
    unlist();
}

void FailedWork::setPageVisible(bool isVisible)
{
    const bool wasVisible = std::exchange(m_isPageVisible, isVisible);
    if (!isVisible)
        unlist();
    else if (m_error && !wasVisible)
        retry();
}

void FailedWork::unlist()
{
    if (FailedWorkList &list = FailedWorkList::instance(); list.m_failed.removeOne(this))
        Q_EMIT list.cleared();
}

void FailedWork::retry()
{
    clear();
    m_retry();
}

FailedWorkList &FailedWorkList::instance()
{
    static FailedWorkList list;
    return list;
}

std::optional<Error> FailedWorkList::latestError() const
{
    return m_failed.isEmpty() ? std::nullopt : m_failed.constLast()->error();
}

void FailedWorkList::retryAll()
{
    for (FailedWork *work : QList(m_failed)) {
        if (m_failed.contains(work)) // An earlier retry may have cleared or deleted it.
            work->retry();
    }
}

} // namespace retrylab
