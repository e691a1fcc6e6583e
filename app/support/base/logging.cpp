#include "support/base/logging.h"

namespace retrylab {

const QLoggingCategory &workerLog()
{
    static const QLoggingCategory category("retrylab.workers", QtWarningMsg);
    return category;
}

const QLoggingCategory &fileLog()
{
    static const QLoggingCategory category("retrylab.files", QtWarningMsg);
    return category;
}

const QLoggingCategory &checkerLog()
{
    static const QLoggingCategory category("retrylab.checker", QtWarningMsg);
    return category;
}

} // namespace retrylab
