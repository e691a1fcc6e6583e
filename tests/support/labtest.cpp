#include "support/labtest.h"

#include "export/sheet/story.h"
#include "model/events/eventkinds.h"
#include "support/answerfirst.h"
#include "support/terminal.h"

#include <QCoreApplication>
#include <QDebug>
#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QSqlQuery>

#ifdef Q_OS_WIN
#include <windows.h>

#include <psapi.h>
#include <tlhelp32.h>
#endif

namespace retrylab {

LabTest::LabTest(bool recordKey, bool forksWorkers) : m_pool(WorkerPool::defaultProgram(), 1, true)
{
    const auto made = LabFile::create(file(), recordKey);
    if (!made)
        qFatal("%s", qPrintable(made.error().text()));
    if (forksWorkers)
        m_pool.forkWorkers();
    m_pool.replenish();
}

Experiment LabTest::experiment(QStringView design, std::optional<QString> killPoint)
{
    Experiment e;
    e.design = anyDesign(design.toString());
    return killPoint ? killedAt(e, *killPoint).value() : e;
}

Timeline LabTest::run(const Experiment &experiment)
{
    Run run(experiment, file(), m_pool);
    run.start();
    settle(run);
    return run.timeline();
}

void LabTest::settle(Run &run)
{
    if (run.isSettled())
        return;
    QSignalSpy spy(&run, &Run::settled);
    QVERIFY2(spy.wait(waitLimitMs()), "the run never settled");
}

int countOf(const Timeline &timeline, EventKind kind)
{
    int n = 0;
    for (const Event &event : timeline.events())
        n += event.kind == kind;
    return n;
}

Event lastEventOfKind(const Timeline &timeline, EventKind kind)
{
    const auto found = std::ranges::find(timeline.events().crbegin(), timeline.events().crend(), kind, &Event::kind);
    if (found != timeline.events().crend())
        return *found;
    QTest::qFail("The run has no such event", __FILE__, __LINE__);
    return {};
}

QString describedEvents(const Timeline &timeline)
{
    return storyOf({timeline.experiment(), {}, timeline.events()}).join(u'\n');
}

QString fieldsOf(const Event &event)
{
    QString text = eventKindName(event.kind);
    QDebug out(&text);
    out.noquote() << "client" << event.client << "worker" << event.worker << "attempt" << event.tryNo << "step" << event.step << "op"
                  << event.op << "ms" << event.ms << "lost" << event.lost << "late" << event.late;
    if (event.request)
        out << event.request->reference() << event.request->payload;
    if (event.reply)
        out << event.reply->text() << event.reply->retryAfterSeconds;
    if (event.facts)
        out << "job" << event.facts->job.value_or(-1) << "found" << event.facts->foundResult.value_or(-1) << event.facts->error;
    if (event.call)
        out << event.call->number << event.call->text;
    if (event.callAnswer)
        out << event.callAnswer->id << event.callAnswer->known << event.callAnswer->error;
    if (event.changes && event.kind == EventKind::FileRead)
        out << "jobs" << event.changes->rows.counts.jobs << "records" << event.changes->rows.counts.records;
    return text;
}

QList<Reply> repliesOf(const Timeline &timeline)
{
    QList<Reply> replies;
    for (const Event &event : timeline.events()) {
        if (event.reply)
            replies << *event.reply;
    }
    return replies;
}

void execute(const LabTest &lab, const QString &sql)
{
    auto other = LabFile::open(lab.file(), {});
    QVERIFY(other);
    QVERIFY2(QSqlQuery((*other)->database()).exec(sql), qPrintable(sql));
}

QString countsByShell(const QString &file)
{
    return sqliteShell(file, QStringLiteral("SELECT (SELECT COUNT(*) FROM jobs) || ',' || (SELECT COUNT(*) FROM requests)")).out.trimmed();
}

#ifdef Q_OS_WIN

bool processExists(qint64 pid)
{
    const HANDLE process = OpenProcess(SYNCHRONIZE | PROCESS_QUERY_INFORMATION | PROCESS_VM_READ, FALSE, DWORD(pid));
    PROCESS_MEMORY_COUNTERS memory = {}; // Wine lists a process before there is one.
    const bool runs = process && WaitForSingleObject(process, 0) == WAIT_TIMEOUT &&
                      K32GetProcessMemoryInfo(process, &memory, sizeof memory) && memory.WorkingSetSize > 0;
    if (process)
        CloseHandle(process);
    return runs;
}

QList<qint64> childProcesses(qint64 parent)
{
    QList<qint64> children;
    const HANDLE all = CreateToolhelp32Snapshot(TH32CS_SNAPPROCESS, 0);
    PROCESSENTRY32W one = {};
    one.dwSize = sizeof one;
    for (BOOL isThere = Process32FirstW(all, &one); isThere; isThere = Process32NextW(all, &one)) {
        // Its console is one, too, and at first has no name.
        if (one.th32ParentProcessID == DWORD(parent) && QString::fromWCharArray(one.szExeFile).startsWith(u"retrylab"))
            children << one.th32ProcessID;
    }
    CloseHandle(all);
    return children;
}

#else

namespace {

/// What the kernel says of a process from its state on: state, parent, …; empty if there is none.
/// A killed process that nobody has reaped yet is gone too.
QList<QByteArray> factsOf(const QString &pid)
{
    QFile stat(QStringLiteral("/proc/%1/stat").arg(pid));
    if (!stat.open(QIODevice::ReadOnly))
        return {};
    const QByteArray line = stat.readAll();
    const auto facts = line.mid(line.lastIndexOf(')') + 2).split(' ');
    return line.isEmpty() || facts.constFirst() == "Z" ? QList<QByteArray>() : facts;
}

} // namespace

bool processExists(qint64 pid)
{
    return !factsOf(QString::number(pid)).isEmpty();
}

QList<qint64> childProcesses(qint64 parent)
{
    QList<qint64> children;
    const QByteArray wanted = QByteArray::number(parent);
    for (const QString &pid : QDir(QStringLiteral("/proc")).entryList(QDir::Dirs)) {
        bool isProcess = false;
        const qint64 number = pid.toLongLong(&isProcess);
        // A sanitizer starts its symbolizer to match a suppression, and keeps it running.
        if (isProcess && factsOf(pid).value(1) == wanted &&
            !QFile::symLinkTarget(QStringLiteral("/proc/%1/exe").arg(pid)).contains(u"llvm-symbolizer"))
            children << number;
    }
    return children;
}

#endif

} // namespace retrylab
