#include "support/assertionreport.h"

#include "support/base/assertions.h"

#include <QTemporaryDir>

#include <cstdio>

namespace retrylab {

int runWithFatalAssertions(const std::function<int()> &main)
{
    if (!qEnvironmentVariableIsEmpty(kAssertionReportVariable)) // The test that started this process reads the report.
        return main();
    const QTemporaryDir folder;
    QFile report(folder.filePath("assertions.txt"));
    if (!folder.isValid() || !report.open(QIODevice::WriteOnly))
        qFatal("cannot create a file for failed assertions");
    report.close();
    // Some tests start a program as another user.
    QFile::setPermissions(folder.path(), QFile::permissions(folder.path()) | QFile::ExeGroup | QFile::ExeOther);
    report.setPermissions(report.permissions() | QFile::WriteGroup | QFile::WriteOther);
    qputenv(kAssertionReportVariable, QFile::encodeName(report.fileName()));
    if (!areAssertionsFatal())
        qFatal("the engine ran before assertions were made fatal");

    const int status = main();
    const QByteArray failures = report.open(QIODevice::ReadOnly) ? report.readAll() : "the report of failed assertions is gone\n";
    if (failures.isEmpty())
        return status;
    std::fprintf(stderr, "FAIL!  : in a child process: %s", failures.constData());
    return 1;
}

} // namespace retrylab
