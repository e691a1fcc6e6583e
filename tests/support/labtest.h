#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/run.h"
#include "support/testprogram.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace retrylab {

/// A lab file and a pool of real workers for a test. They are forked, as in a search, which saves loading each one.
class LabTest
{
public:
    explicit LabTest(bool recordKey = true, bool forksWorkers = true);

    QString file() const { return m_folder.filePath(QStringLiteral("lab.sqlite")); }
    QString folder() const { return m_folder.path(); }
    WorkerPool &pool() { return m_pool; }
    /// The right design on this file, quick to time out.
    static Experiment experiment(QStringView design = u"one-commit", std::optional<QString> killPoint = {});
    /// Runs to the end, or fails the test.
    Timeline run(const Experiment &experiment);
    /// Waits for a run to settle.
    static void settle(Run &run);

private:
    QTemporaryDir m_folder;
    WorkerPool m_pool; // After the folder, so that its workers end before the folder goes.
};

/// Starts each worker with QProcess, as the Lab does.
struct UnforkedLabTest : LabTest
{
    explicit UnforkedLabTest(bool recordKey = true) : LabTest(recordKey, false) {}
};

int countOf(const Timeline &timeline, EventKind kind);
/// The last event of this kind. Fails the test if there is none.
Event lastEventOfKind(const Timeline &timeline, EventKind kind);
/// The rows of the trace of all requests, one to a line.
QString describedEvents(const Timeline &timeline);
/// The fields of an event that are the same whenever the run is repeated, to compare events and to report a difference.
QString fieldsOf(const Event &event);
QList<Reply> repliesOf(const Timeline &timeline);

/// What another program does to the file; a failure fails the test.
void execute(const LabTest &lab, const QString &sql);
/// "1,1": what the tables hold, as another program sees them.
QString countsByShell(const QString &file);

bool processExists(qint64 pid);
/// Those that a program has started and that still run: this one, if no other is named.
QList<qint64> childProcesses(qint64 parent = QCoreApplication::applicationPid());

} // namespace retrylab
