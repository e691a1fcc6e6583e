#include "simulation/lab/lab.h"
#include "support/labtest.h"

#include <QDirIterator>
#include <QSettings>
#include <QSignalSpy>

#include <malloc.h>

using namespace retrylab;

namespace {

/// What a session holds on to.
struct Holdings
{
    qint64 heapBytes = 0;
    qint64 workerBytes = 0; ///< The largest worker's memory.
    qsizetype handles = 0;
    qsizetype processes = 0;
    qsizetype files = 0; ///< In the folders that it works in.
};

Holdings holdingsOf(const QString &folder)
{
    Holdings now;
    const auto heap = mallinfo2(); // Nothing under a sanitizer, which has a heap of its own and looks for leaks itself.
    now.heapBytes = qint64(heap.uordblks + heap.hblkhd);
    const QList<qint64> children = childProcesses();
    for (qint64 pid : children) {
        QFile memory(QStringLiteral("/proc/%1/statm").arg(pid));
        if (memory.open(QIODevice::ReadOnly))
            now.workerBytes = std::max(now.workerBytes, memory.readAll().split(' ').value(1).toLongLong() * 4096);
    }
    now.handles = QDir("/proc/self/fd").entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size();
    now.processes = children.size();
    for (QDirIterator it(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); it.hasNext(); it.next())
        ++now.files;
    return now;
}

} // namespace

/// One session of the window's lab with run after run. RETRYLAB_RUNS: how many.
class TestSession : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { failOnWarnings(); }

    void runsLeaveNothingBehind()
    {
        QTemporaryDir folder;
        qputenv("TMPDIR", folder.path().toUtf8());
        QCoreApplication::setOrganizationName("retrylab-test");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
        Lab lab(WorkerPool::defaultProgram());
        connect(&lab, &Lab::happened, &lab, &Lab::takenIn, Qt::QueuedConnection);
        QSignalSpy settled(&lab, &Lab::settled), cases(&lab, &Lab::casesEnded);
        lab.open(folder.filePath("lab.sqlite"));
        QVERIFY(!settled.isEmpty() || settled.wait());
        // All designs, every tenth run with another journal, which ends all workers; now and then all cases of one.
        const auto runs = [&](int count) {
            for (int i = 0; i < count; ++i) {
                Experiment experiment;
                experiment.design = builtInDesigns()[i % builtInDesigns().size()];
                experiment.file = {i / 10 % 2 ? Journal::Wal : Journal::Delete, Synchronous::Off};
                if (i % 3 == 0)
                    experiment.fault.place = FaultPlace::beforeStep(i % experiment.design.killPointCount());
                settled.clear();
                lab.start(experiment, Run::Unlimited);
                QVERIFY(!settled.isEmpty() || settled.wait(60'000));
                if (i % 50 == 0) {
                    cases.clear();
                    lab.runCases(i, killPointCases(experiment).mid(0, 3));
                    QVERIFY(cases.wait(60'000));
                }
            }
        };
        const int count = std::max(60, qEnvironmentVariableIntValue("RETRYLAB_RUNS"));
        runs(60); // Caches fill.
        const Holdings before = holdingsOf(folder.path());
        runs(count);
        const Holdings after = holdingsOf(folder.path());
        const QByteArray said = QStringLiteral("%1 runs: heap %2 bytes, worker %3 bytes, handles %4, processes %5, files %6")
                                    .arg(count).arg(after.heapBytes - before.heapBytes).arg(after.workerBytes - before.workerBytes)
                                    .arg(after.handles - before.handles).arg(after.processes - before.processes)
                                    .arg(after.files - before.files).toUtf8();
        qInfo("%s", said.constData());
        // One more worker may be waiting than then; what a run forgets comes a hundred times and more.
        QVERIFY2(after.heapBytes - before.heapBytes < 500'000 && after.workerBytes - before.workerBytes < 1'000'000, said);
        QVERIFY2(after.handles - before.handles < 30 && after.processes - before.processes < 4 && after.files - before.files < 10, said);
    }
};

RETRYLAB_TEST(TestSession)
#include "tst_session.moc"
