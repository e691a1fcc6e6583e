#include "simulation/lab/lab.h"
#include "support/labtest.h"

#include <QDirIterator>
#include <QScopeGuard>
#include <QSettings>
#include <QSignalSpy>

#include <malloc.h>
#include <sys/prctl.h>

using namespace retrylab;

namespace {

/// What a session holds on to.
struct Holdings
{
    qint64 heapBytes = 0;
    qsizetype handles = 0;
    qsizetype processes = 0;
    qsizetype files = 0; ///< In the folders that it works in.
};

Holdings holdingsOf(const QString &folder)
{
    Holdings now;
    const auto heap = mallinfo2(); // Nothing under a sanitizer, which has a heap of its own and looks for leaks itself.
    now.heapBytes = qint64(heap.uordblks + heap.hblkhd);
    now.handles = QDir("/proc/self/fd").entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot).size();
    now.processes = childProcesses().size();
    for (QDirIterator it(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); it.hasNext(); it.next())
        ++now.files;
    return now;
}

/// Resident memory without file-backed pages, which the kernel maps and drops as it likes. 0 if the process has ended.
qint64 anonymousBytes(qint64 pid)
{
    QFile memory(QStringLiteral("/proc/%1/smaps_rollup").arg(pid));
    const QString text = memory.open(QIODevice::ReadOnly) ? QString::fromLatin1(memory.readAll()) : QString();
    return text.section("Anonymous:", 1).simplified().section(' ', 0, 0).toLongLong() * 1024;
}

} // namespace

/// One session of the window's lab with run after run. RETRYLAB_RUNS: how many.
class TestSession : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Follows one process, so the runs need no second one, have no kill and keep their journal mode.
    void reusedWorkerDoesNotGrow()
    {
        // Huge pages and ASan's quarantine of freed blocks raise a worker's resident size without a leak.
        QCOMPARE(prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0), 0);
        const QByteArray options = qgetenv("ASAN_OPTIONS");
        const auto restore = qScopeGuard([&options] { qputenv("ASAN_OPTIONS", options); });
        qputenv("ASAN_OPTIONS", options + ":quarantine_size_mb=0:thread_local_quarantine_size_kb=0:malloc_context_size=0");

        QTemporaryDir folder;
        QCoreApplication::setOrganizationName("retrylab-test");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
        Lab lab(WorkerPool::defaultProgram());
        connect(&lab, &Lab::happened, &lab, &Lab::takenIn, Qt::QueuedConnection);
        QSignalSpy settled(&lab, &Lab::settled);
        lab.open(folder.filePath("lab.sqlite"));
        QVERIFY(!settled.isEmpty() || settled.wait(waitLimitMs()));
        QList<Design> designs = builtInDesigns();
        designs.removeIf([](const Design &design) { return design.hasOutbox() || design.sendsMail() || design.charges(); });
        const auto runs = [&](int count) {
            for (int i = 0; i < count; ++i) {
                Experiment experiment;
                experiment.design = designs[i % designs.size()];
                experiment.file.synchronous = Synchronous::Off;
                settled.clear();
                lab.start(experiment, Run::Unlimited);
                QVERIFY(!settled.isEmpty() || settled.wait(waitLimitMs()));
            }
        };
        runs(60);
        const QList<qint64> workers = childProcesses();
        QVERIFY(!workers.isEmpty());
        const qint64 busiest = *std::ranges::max_element(workers, {}, anonymousBytes);
        const qint64 before = anonymousBytes(busiest);
        runs(std::max(60, qEnvironmentVariableIntValue("RETRYLAB_RUNS")));
        const qint64 after = anonymousBytes(busiest);
        qInfo("worker: %lld bytes, growth %lld", before, after - before);
        QVERIFY2(before > 0 && after > 0, "the worker was not reused");
        QCOMPARE_LT(after - before, 1'000'000);
    }

    SLOW void runsLeaveNothingBehind()
    {
        QTemporaryDir folder;
        qputenv("TMPDIR", folder.path().toUtf8());
        QCoreApplication::setOrganizationName("retrylab-test");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
        Lab lab(WorkerPool::defaultProgram());
        connect(&lab, &Lab::happened, &lab, &Lab::takenIn, Qt::QueuedConnection);
        QSignalSpy settled(&lab, &Lab::settled), cases(&lab, &Lab::casesEnded);
        lab.open(folder.filePath("lab.sqlite"));
        QVERIFY(!settled.isEmpty() || settled.wait(waitLimitMs()));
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
                QVERIFY(!settled.isEmpty() || settled.wait(waitLimitMs()));
                if (i % 50 == 0) {
                    cases.clear();
                    lab.runCases(i, killPointCases(experiment).mid(0, 3));
                    QVERIFY(cases.wait(waitLimitMs()));
                }
            }
        };
        const int count = std::max(60, qEnvironmentVariableIntValue("RETRYLAB_RUNS"));
        runs(60); // Caches fill.
        const Holdings before = holdingsOf(folder.path());
        runs(count);
        const Holdings after = holdingsOf(folder.path());
        const QByteArray said = QStringLiteral("%1 runs: heap %2 bytes, handles %3, processes %4, files %5")
                                    .arg(count).arg(after.heapBytes - before.heapBytes)
                                    .arg(after.handles - before.handles).arg(after.processes - before.processes)
                                    .arg(after.files - before.files).toUtf8();
        qInfo("%s", said.constData());
        // One more worker may be waiting than then; what a run forgets comes a hundred times and more.
        QVERIFY2(after.heapBytes - before.heapBytes < 500'000, said);
        QVERIFY2(after.handles - before.handles < 30 && after.processes - before.processes < 4 && after.files - before.files < 10, said);
    }
};

RETRYLAB_TEST(TestSession)
#include "tst_session.moc"
