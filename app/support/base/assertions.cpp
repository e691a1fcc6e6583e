#include "support/base/assertions.h"

#include <QFile>

#include <atomic>

namespace retrylab {

bool areAssertionsFatal() noexcept
{
    static const bool areFatal = !qEnvironmentVariableIsEmpty(kAssertionReportVariable);
    return areFatal;
}

void reportFailedAssertion(const char *description) noexcept
{
    if (areAssertionsFatal()) {
        // Tests kill workers and discard their error output, so an abort alone could go unnoticed.
        QFile report(qEnvironmentVariable(kAssertionReportVariable));
        if (report.open(QIODevice::Append | QIODevice::Unbuffered))
            report.write(QByteArray("assertion failed: ") + description + '\n');
        qFatal("assertion failed: %s", description);
    }
    static std::atomic_flag wasLogged;
    if (!wasLogged.test_and_set())
        qCritical("assertion failed: %s", description);
}

} // namespace retrylab
