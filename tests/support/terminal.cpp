#include "support/terminal.h"

#include "support/landlock.h"
#include "support/waitlimit.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

#ifdef Q_OS_WIN
#include <sqlite3.h>
#else
#include <sys/resource.h>
#endif

namespace retrylab {

namespace {

Ended ended(QProcess &process)
{
    if (!process.waitForFinished(waitLimitMs()))
        qFatal("%s did not finish: %s", qPrintable(process.program()), qPrintable(process.errorString()));
    return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
            QString::fromUtf8(process.readAllStandardOutput()), QString::fromUtf8(process.readAllStandardError())};
}

} // namespace

Ended runProgram(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.start(program, arguments);
    return ended(process);
}

QStringList agreeingToGrade(QStringList arguments)
{
    if (arguments.value(0) == u"grade" && !hasLandlock())
        arguments.insert(1, QStringLiteral("--unconfined"));
    return arguments;
}

Ended retrylabRun(const QStringList &arguments, const QHash<QString, QString> &environment)
{
    QProcess process;
    QProcessEnvironment env = QProcessEnvironment::systemEnvironment();
    env.remove(QStringLiteral("LANGUAGE"));
    env.insert(QStringLiteral("COLUMNS"), QStringLiteral("10000")); // No wrapping, so that tests can search for sentences.
    for (auto it = environment.cbegin(); it != environment.cend(); ++it)
        env.insert(it.key(), it.value());
    process.setProcessEnvironment(env);
    process.start(QCoreApplication::applicationDirPath() + QStringLiteral("/retrylab"), agreeingToGrade(arguments));
    return ended(process);
}

QJsonArray rowsOf(const Ended &ended)
{
    return QJsonDocument::fromJson(ended.out.toUtf8()).object()[u"rows"].toArray();
}

QStringList words(const char *text)
{
    return QString::fromUtf8(text).split(u' ', Qt::SkipEmptyParts);
}

#ifdef Q_OS_WIN

Ended sqliteShell(const QString &file, const QString &sql)
{
    sqlite3 *other = nullptr;
    QString out;
    const auto print = [](void *to, int count, char **values, char **) {
        QStringList row;
        for (int i = 0; i < count; ++i)
            row << QString::fromUtf8(values[i]);
        *static_cast<QString *>(to) += row.join(u'|') + u'\n';
        return 0;
    };
    int code = sqlite3_open_v2(file.toUtf8().constData(), &other, SQLITE_OPEN_READWRITE, nullptr);
    sqlite3_busy_timeout(other, 5000);
    if (code == SQLITE_OK)
        code = sqlite3_exec(other, sql.toUtf8().constData(), print, &out, nullptr);
    const QString err = code == SQLITE_OK ? QString() : QString::fromUtf8(sqlite3_errmsg(other));
    sqlite3_close(other);
    return {code, out, err};
}

#else

Ended limitedRun(int resource, int limit, const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.setChildProcessModifier([resource, limit] { // Some shells' ulimit lacks some of the limits.
        const rlimit both{rlim_t(limit), rlim_t(limit)};
        setrlimit(decltype(RLIMIT_AS)(resource), &both);
    });
    process.start(program, arguments);
    return ended(process);
}

Ended sqliteShell(const QString &file, const QString &sql)
{
    return runProgram(QStringLiteral("sqlite3"), {QStringLiteral("-cmd"), QStringLiteral(".timeout 5000"), file, sql});
}

#endif

} // namespace retrylab
