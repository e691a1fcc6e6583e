#pragma once

#include "app/handlers/stages/freeport.h"
#include "support/classfolder.h"
#include "support/files/atomicwrite.h"
#include "support/terminal.h"
#include "support/waitlimit.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>
#include <QVersionNumber>

#include <algorithm>
#include <csignal>
#include <grp.h>
#include <sys/prctl.h>
#include <unistd.h>

namespace retrylab {

/// A PostgreSQL server of the test's own, in a temporary folder and on a free loopback port. It has no Unix socket.
/// It stops when this object is destroyed, or when the test's process dies.
class PostgresCluster
{
public:
    ~PostgresCluster()
    {
        if (m_server.state() == QProcess::Running && ::kill(pid_t(m_server.processId()), SIGQUIT) == 0)
            m_server.waitForFinished(waitLimitMs());
    }

    void start()
    {
        QVERIFY2(!tool("initdb").isEmpty(), "PostgreSQL is not installed; run sh tests/run.sh --postgresql");
        QVERIFY(m_folder.isValid() && writeWhole(m_folder.filePath("password"), m_password.toUtf8()));
        for (const QString &path : {m_folder.path(), m_folder.filePath("password")})
            QVERIFY(geteuid() != 0 || chown(QFile::encodeName(path), kNobody, kNobody) == 0);
        m_server.setWorkingDirectory(m_folder.path());
        m_server.setProcessChannelMode(QProcess::MergedChannels);
        m_server.setStandardOutputFile(m_folder.filePath("log"));
        m_server.setChildProcessModifier([] {
            if (geteuid() == 0 && (setgroups(0, nullptr) != 0 || setgid(kNobody) != 0 || setuid(kNobody) != 0))
                _exit(1);
            prctl(PR_SET_PDEATHSIG, SIGQUIT);
        });
        m_server.start(tool("initdb"), words("-D data -U test --pwfile=password --auth=password -E UTF8 --no-locale --no-sync"));
        QVERIFY2(m_server.waitForFinished(waitLimitMs()) && m_server.exitCode() == 0, log());

        m_port = freePort();
        QVERIFY(m_port > 0);
        m_server.start(tool("postgres"), words("-D data -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -p")
                                             << QString::number(m_port));
        const auto isReady = [this] { return log().contains("ready to accept connections"); };
        QVERIFY2(QTest::qWaitFor([&] { return isReady() || m_server.state() == QProcess::NotRunning; }, waitLimitMs()) &&
                     isReady(),
                 log());
    }

    QString url(const QString &database = "postgres") const
    {
        return QString("postgresql://test:%1@127.0.0.1:%2/%3").arg(m_password, QString::number(m_port), database);
    }

    /// Starts a psql that runs the statements written to it.
    void openSession(QProcess &psql) const { psql.start(tool("psql"), psqlArguments("postgres")); }

    /// Returns the rows, one on each line, with "|" between the columns.
    QString query(const QString &sql, const QString &database = "postgres") const
    {
        const Ended ended = runProgram(tool("psql"), psqlArguments(database) << "-c" << sql);
        if (ended.code != 0)
            QTest::qFail(qPrintable(sql + "\n" + ended.err), __FILE__, __LINE__);
        return ended.out.trimmed();
    }

private:
    static constexpr uid_t kNobody = 65534; ///< PostgreSQL refuses to run as root.

    /// Debian keeps each version in a folder of its own, outside PATH. The newest is used.
    static QString tool(const QString &name)
    {
        const QDir versions("/usr/lib/postgresql");
        QStringList names = versions.entryList(QDir::Dirs | QDir::NoDotAndDotDot), folders;
        std::ranges::sort(names, {}, [](const QString &version) { return QVersionNumber::fromString(version).majorVersion(); });
        for (const QString &version : names)
            folders.prepend(versions.filePath(version + "/bin"));
        return QStandardPaths::findExecutable(name, folders); // Searches PATH if the list is empty.
    }

    QStringList psqlArguments(const QString &database) const
    {
        return words("-X -q -A -t -v ON_ERROR_STOP=1 -d") << url(database);
    }
    QByteArray log() const { return bytesOfFile(m_folder.filePath("log")); }

    QTemporaryDir m_folder;
    QString m_password = QUuid::createUuid().toString(QUuid::Id128);
    int m_port = 0;
    QProcess m_server;
};

} // namespace retrylab
