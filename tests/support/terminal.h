#pragma once

#include <QHash>
#include <QJsonArray>
#include <QString>
#include <QStringList>

namespace retrylab {

/// The result of a finished process. `code` is -1 if a signal terminated it.
struct Ended
{
    int code = -1;
    QString out;
    QString err;
};

/// Runs a program and waits for it. A program that cannot start or does not end fails the test.
Ended runProgram(const QString &program, const QStringList &arguments);
/// Adds --unconfined to the command `grade` on a system without Landlock.
QStringList agreeingToGrade(QStringList arguments);
/// Runs the retrylab executable with agreeingToGrade(arguments), and waits for it.
Ended retrylabRun(const QStringList &arguments, const QHash<QString, QString> &environment = {});

/// The rows printed with --format json.
QJsonArray rowsOf(const Ended &ended);
/// Splits a command line at spaces. Quoting is not supported.
QStringList words(const char *text);

/// Runs a program under a setrlimit(2) resource limit.
Ended limitedRun(int resource, int limit, const QString &program, const QStringList &arguments);

/// Runs SQL in the sqlite3 shell. Windows has no such shell, so a separate connection is used there.
/// Waits for locks, because a worker can still be closing the file after its run has ended.
Ended sqliteShell(const QString &file, const QString &sql);

} // namespace retrylab
