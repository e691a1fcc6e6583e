#pragma once

#include "support/waitlimit.h"

#include <QFile>
#include <QProcess>
#include <QTest>

namespace retrylab {

/// Makes the modules installed by tests/nodesqlite.sh available to child processes and turns Node's warnings off.
/// Fails the current test if Node or its SQLite binding is missing.
inline void setUpNodeWithSqlite(const QString &sourceDir)
{
    qputenv("NODE_PATH", QFile::encodeName(sourceDir + "/build/node_modules"));
    qputenv("NODE_NO_WARNINGS", "1");
    qunsetenv("NODE_OPTIONS");
    qunsetenv("NODE_EXTRA_CA_CERTS"); // Node warns about a missing certificate file despite NODE_NO_WARNINGS.
    QProcess node;
    node.start("node", {"-r", sourceDir + "/tests/programs/node-sqlite.js", "-e", "require('node:sqlite')"});
    QVERIFY2(node.waitForFinished(waitLimitMs()) && node.exitStatus() == QProcess::NormalExit && node.exitCode() == 0,
             "Node with SQLite is required. Run sh tests/run.sh to install it.");
}

} // namespace retrylab
