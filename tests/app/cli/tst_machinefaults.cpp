#include "support/classfolder.h"
#include "support/disktrouble.h"
#include "support/labtest.h"
#include "support/preload/callfaults.h"
#include "support/tools.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

#include <cerrno>
#include <limits>
#include <sys/shm.h>

using namespace retrylab;

/// Fails the writes and process starts of real commands. Each must print what it prints on a healthy machine, or else exit with 3
/// and name the cause. The next healthy attempt, with the same cache and folders, must be right.
class TestMachineFaults : public QObject
{
    Q_OBJECT

    struct Fault
    {
        CallFaults::Calls calls;
        int error;
        bool lasts; ///< Every later call fails too.
    };
    static constexpr std::array kFaults{Fault{CallFaults::Writes, ENOSPC, false}, Fault{CallFaults::Writes, EIO, false},
                                        Fault{CallFaults::Writes, ENOSPC, true}, Fault{CallFaults::ProcessStarts, EAGAIN, false},
                                        Fault{CallFaults::ProcessStarts, EAGAIN, true}};

    /// A computer with a home and a temporary folder of its own.
    class Machine
    {
    public:
        Machine()
        {
            QDir(m_root.path()).mkpath("disk/tmp");
            if (m_memory < 0)
                qFatal("cannot create the fault plan");
            m_plan = new (shmat(m_memory, nullptr, 0)) CallFaults;
            shmctl(m_memory, IPC_RMID, nullptr); // Linux removes it when the last process detaches.
        }
        ~Machine() { shmdt(m_plan); }

        /// `$D` in an argument is a folder on the disk. With `first` 0, the calls are only counted.
        Ended run(QStringList arguments, const Fault &fault = kFaults[0], int first = 0)
        {
            const QString disk = QDir(m_root.filePath("disk")).canonicalPath();
            m_plan->calls = fault.calls;
            m_plan->error = fault.error;
            m_plan->first = first;
            m_plan->last = fault.lasts && first > 0 ? std::numeric_limits<int>::max() : first;
            m_plan->count = 0;
            auto environment = preloading(RETRYLAB_FAILINGCALLS);
            environment.insert({{"RETRYLAB_FAULT_PLAN", QString::number(m_memory)},
                                {"RETRYLAB_FAULT_FOLDER", disk},
                                {"TMPDIR", disk + "/tmp"},
                                {"XDG_CACHE_HOME", disk + "/cache"},
                                {"XDG_DATA_HOME", disk + "/data"}});
            return retrylabRun(arguments.replaceInStrings("$D", disk) << "--lang"
                                                                      << "en",
                               environment);
        }
        int calls() const { return m_plan->count; }

    private:
        QTemporaryDir m_root;
        int m_memory = shmget(IPC_PRIVATE, sizeof(CallFaults), 0600);
        CallFaults *m_plan = nullptr;
    };

    static bool namesCause(const QString &message, const Fault &fault)
    {
        static const QRegularExpression full("is full|No space left"), failing("disk I/O error|Input/output error"),
            limit("too many processes|Resource temporarily unavailable");
        if (fault.calls == CallFaults::ProcessStarts)
            return message.contains(limit);
        // SQLite does not always pass the errno on, and here the disk does not look full afterwards.
        return message.contains(failing) || message.contains("unable to open database file") ||
               (fault.error == ENOSPC && message.contains(full));
    }

    /// A grading prints a row even then, which must not have a score.
    static bool hasNoVerdict(const Ended &ended)
    {
        const QJsonArray rows = rowsOf(ended);
        return ended.out.isEmpty() || (rows.size() == 1 && rows[0][u"status"] == "error" && rows[0][u"score"] == 0);
    }

    /// The rows of a JSON result, or else all of it.
    static QString resultOf(const Ended &ended)
    {
        return rowsOf(ended).isEmpty() ? ended.out : QString::fromUtf8(QJsonDocument(rowsOf(ended)).toJson());
    }

    static void failCall(const QStringList &command, const Ended &healthy, const Fault &fault, int call)
    {
        Machine machine;
        const Ended ended = machine.run(command, fault, call);
        const QString context = QString("call %1 fails with \"%2\"%3: exit code %4\n%5\n%6\nhealthy:\n%7")
                                    .arg(QString::number(call), qt_error_string(fault.error), fault.lasts ? " from then on" : "",
                                         QString::number(ended.code), ended.err, ended.out, healthy.out);
        if (ended.code == 3) {
            QVERIFY2(namesCause(ended.err + ended.out, fault), qPrintable(context));
            // The feedback page is written after the program has been graded.
            QVERIFY2(hasNoVerdict(ended) || resultOf(ended) == resultOf(healthy), qPrintable(context));
        } else {
            QVERIFY2(ended.code == healthy.code && resultOf(ended) == resultOf(healthy), qPrintable(context));
        }
        const Ended next = machine.run(command);
        QVERIFY2(next.code == healthy.code && resultOf(next) == resultOf(healthy), qPrintable(context + "\nnext:\n" + next.out));
    }

    /// Returns the number of calls of that kind.
    static int countCalls(const QStringList &command, const Fault &fault, Ended &healthy)
    {
        Machine machine;
        healthy = machine.run(command, fault);
        return machine.calls();
    }

    /// Fails 20 seeded calls, or those of them that `sample` selects.
    static void failSomeCalls(const QStringList &command, int healthyCode, Sample &sample)
    {
        constexpr int kCases = 20;
        Ended healthy;
        QHash<int, int> calls;
        QRandomGenerator random(qHash(command.constFirst().size()));
        for (int i = 0; i < kCases && !QTest::currentTestFailed(); ++i) {
            const Fault &fault = kFaults[i % kFaults.size()];
            const double position = random.generateDouble();
            if (!sample.selects())
                continue;
            if (!calls.contains(fault.calls))
                calls[fault.calls] = countCalls(command, fault, healthy);
            QVERIFY2(healthy.code == healthyCode && calls[fault.calls] > 0, qPrintable(healthy.err));
            failCall(command, healthy, fault, 1 + int(position * calls[fault.calls]));
        }
    }

    QTemporaryDir m_sources;

    QString sourceFile(const QString &name, const QByteArray &code) const
    {
        QDir(m_sources.path()).mkpath(QFileInfo(name).path());
        QFile file(m_sources.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(code) != code.size())
            qFatal("cannot write %s", qPrintable(name));
        return file.fileName();
    }

private Q_SLOTS:
    void everyCallOfARun_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<int>("faultIndex");
        const std::array commands{std::pair("kill", "check one-commit --kill before-commit"),
                                  std::pair("outbox", "check outbox --kill after-commit --journal WAL"),
                                  std::pair("power cut", "check one-commit --kill after-commit --power-cut --synchronous NORMAL"),
                                  std::pair("traffic", "run traffic effect-first --requests 3 --clients 1 --journal WAL")};
        Sample sample = Sample::of({"kill 0", "kill 4"});
        for (const auto &[name, command] : commands) {
            for (int i = 0; i < int(kFaults.size()); ++i)
                sample.newRow(QString("%1 %2").arg(name).arg(i)) << QString(command) << i;
        }
    }
    SLOW EXHAUSTIVE void everyCallOfARun()
    {
        QFETCH(QString, command);
        QFETCH(int, faultIndex);
        const QStringList arguments = command.split(u' ') << "--format"
                                                          << "csv";
        const Fault &fault = kFaults[faultIndex];
        Ended healthy;
        const int calls = countCalls(arguments, fault, healthy);
        QVERIFY2(healthy.code == 0 && calls > 1, qPrintable(healthy.err));
        for (int call = 1; call <= calls && !QTest::currentTestFailed(); ++call)
            failCall(arguments, healthy, fault, call);
    }

    /// A worker's failed write once made this design "fail", and the cache kept that.
    SLOW EXHAUSTIVE void guarantees()
    {
        Sample sample = Sample::everyNth(20);
        failSomeCalls(words("guarantees one-commit --format csv"), 0, sample);
    }

    FULL_ONLY void otherSearches_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command : {"attack effect-first", "chaos effect-first --kills 20", "powercut --journal WAL"})
            QTest::newRow(command) << command;
    }
    FULL_ONLY void otherSearches()
    {
        QFETCH(QString, command);
        Ended healthy;
        const QStringList arguments = command.split(u' ') << "--format"
                                                          << "csv";
        QRandomGenerator random(1);
        for (const Fault &fault : kFaults) {
            const int calls = countCalls(arguments, fault, healthy);
            for (int i = 0; i < 4 && calls > 0 && !QTest::currentTestFailed(); ++i)
                failCall(arguments, healthy, fault, 1 + random.bounded(calls));
        }
        QVERIFY(healthy.code != 3 && !healthy.out.isEmpty());
    }

    SLOW EXHAUSTIVE void checkOfAProgram()
    {
        Sample sample = Sample::everyNth(40, 1);
        const QString path = sourceFile("racy.py", programTemplate("racy.py"));
        failSomeCalls({"test", path, "--assignment", "handler", "--format", "csv"}, 1, sample);
    }

    FULL_ONLY void checkUnderSeccomp()
    {
        const QString path = sourceFile("submit.py", programTemplate("submit.py"));
        const QStringList command{"attack", "--program", testPython() + u' ' + path, "--tracer", "seccomp", "--format", "csv"};
        Ended healthy;
        QRandomGenerator random(2);
        for (const Fault &fault : kFaults) {
            const int calls = countCalls(command, fault, healthy);
            QCOMPARE(healthy.code, 0);
            for (int i = 0; i < 2 && !QTest::currentTestFailed(); ++i)
                failCall(command, healthy, fault, 1 + random.bounded(calls));
        }
    }

    SLOW EXHAUSTIVE void grading()
    {
        Sample sample = Sample::everyNth(60);
        const QString path = sourceFile("class/ada.py", programTemplate("submit.py"));
        failSomeCalls({"grade", QFileInfo(path).path(), "-o", "$D/pages", "--format", "json"}, 0, sample);
    }
};

RETRYLAB_TEST(TestMachineFaults)
#include "tst_machinefaults.moc"
