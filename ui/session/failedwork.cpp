#include "session/failedwork.h"

#include "support/base/errorhistory.h"

#include <utility>

namespace retrylab {

void FailedWork::report(const Error &error)
{
    FailedWorkList &list = FailedWorkList::instance();
    m_error = error;
    recordError(error);
    list.m_failed.removeOne(this);
    list.m_failed << this;
    Q_EMIT list.reported();
}

void FailedWork::clear()
{
    if (!std::exchange(m_error, std::nullopt))
        return;
    FailedWorkList &list = FailedWorkList::instance();
    list.m_failed.removeOne(this);
    Q_EMIT list.cleared();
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
        if (!m_failed.contains(work)) // An earlier retry has cleared or deleted it.
            continue;
        work->clear();
        work->m_retry();
    }
}

} // namespace retrylab
