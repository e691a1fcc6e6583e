#pragma once

#include <QDir>
#include <QFileInfo>
#include <QMap>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTest>

namespace retrylab {

/// The Python that has the libraries of the sample programs.
inline QString testPython()
{
    return qEnvironmentVariable("RETRYLAB_PYTHON", QStringLiteral("/usr/bin/python3"));
}

/// Sets environment variables until the result is destroyed.
[[nodiscard]] inline auto withVariables(const QMap<QByteArray, QString> &values)
{
    QMap<QByteArray, QByteArray> old;
    for (auto one = values.cbegin(); one != values.cend(); ++one) {
        old[one.key()] = qgetenv(one.key());
        qputenv(one.key(), one.value().toUtf8());
    }
    return qScopeGuard([old] {
        for (auto one = old.cbegin(); one != old.cend(); ++one)
            one.value().isNull() ? qunsetenv(one.key()) : qputenv(one.key(), one.value());
    });
}

/// For a program that tests/run.sh cannot install everywhere. It lists the skipped tests, and in CI they are errors.
#define SKIP_WITHOUT(program)                                              \
    if (QStandardPaths::findExecutable(QStringLiteral(program)).isEmpty()) \
    QSKIP(program " is not installed")

#define SKIP_WITHOUT_STATIC_SQLITE()                                      \
    if (!QFileInfo(RETRYLAB_SQLITE_LIBRARY).dir().exists("libsqlite3.a")) \
    QSKIP("a static SQLite library is not installed")

} // namespace retrylab
